#include "planner/commands/pipeline/open_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::pipeline {
namespace {

/// True if nothing is left of the last part of its name: ${IMAGE} and registry.example/${NAME}:1, but not
/// ${REGISTRY}etcd:${TAG}.
bool is_hidden_image(const model::Text& image) {
  if (image) return !docker::parse_image_name(*image);
  std::string name = docker::with_variables_as(*image, "");
  name.erase(0, name.rfind('/') + 1);
  return std::ranges::none_of(name.substr(0, name.find_first_of(":@")), text::is_ascii_alnum);
}

/// The images of the services that take requests from outside, and that no other service needs.
std::set<std::string> images_in_front(const model::Cluster& cluster) {
  std::set<std::string> used, routed, images;
  for (const model::ServiceRole& role : cluster.roles) {
    (role.proxy ? routed : used).insert(role.uses.begin(), role.uses.end());
    routed.insert(role.routes.begin(), role.routes.end());
  }
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (const model::Service& service = cluster.services[i];
        (cluster.roles[i].published || routed.contains(service.name)) && !used.contains(service.name))
      images.insert(*service.image);
  return images;
}

/// What is behind the front of the application may well be a database, so there it is a condition of the verdict.
void tell_hidden_images(model::Cluster& cluster) {
  const std::set<std::string> in_front = images_in_front(cluster);
  std::vector<std::string> hidden, doubtful, doubtful_services;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (!is_hidden_image(service.image)) continue;
    const bool settled = in_front.contains(*service.image) || cluster.roles[i].optional != model::Optional::no ||
                         !service.label(model::kDataLabel).empty() || !service.label(model::kQuorumLabel).empty();
    (settled ? hidden : doubtful).push_back(fmt::format("{} ({})", service.name, text::shortened(*service.image)));
    if (!settled) doubtful_services.push_back(service.name);
  }
  const auto clause = [](const std::vector<std::string>& images) {
    return images.size() == 1
               ? fmt::format("the unknown image of {} is not a database or a cluster", images.front())
               : fmt::format("the unknown images of {} are not databases or clusters", text::enumerate(images));
  };
  model::AsWritten& written = *cluster.as_written;
  if (!doubtful.empty()) written.conditions.push_back({"unknown-image", clause(doubtful), {}, doubtful_services});
  if (!hidden.empty()) written.assumed.push_back("T" + clause(hidden).substr(1) + ".");
}

void tell_open_replicas(model::Cluster& cluster) {
  std::vector<std::string> names;
  for (const model::Service& service : cluster.services)
    if (service.replicas.how() == model::Given::at_deploy) names.push_back(service.name);
  if (!names.empty())
    cluster.as_written->assumed.push_back(
        fmt::format("{} {} one replica, because the number is a variable. --env-file or --interpolate gives its value.",
                    text::enumerate(names), names.size() == 1 ? "has" : "have"));
}

void tell_empty_variables(model::Cluster& cluster) {
  const std::vector<std::string>& names = cluster.compose_source.empty_variables;
  if (!names.empty())
    cluster.as_written->assumed.push_back(fmt::format(
        fmt::runtime(names.size() == 1 ? "The variable {} is empty, because it is not set and has no default."
                                       : "The variables {} are empty, because they are not set and have "
                                         "no default."),
        text::enumerate(names)));
}

}  // namespace

void tell_open_values(model::Cluster& cluster) {
  tell_open_replicas(cluster);
  tell_hidden_images(cluster);
  tell_empty_variables(cluster);
}

}  // namespace planner::pipeline
