#include "planner/commands/pipeline/open_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::pipeline {
namespace {

/// Returns true if variables hide the whole last component of the image's name, as in ${IMAGE} and
/// registry.example/${NAME}:1, but not in ${REGISTRY}etcd:${TAG}.
bool is_hidden_image(const model::Text& image) {
  if (image) return !docker::parse_image_name(*image);
  std::string name = docker::with_variables_as(*image, "");
  name.erase(0, name.rfind('/') + 1);
  return std::ranges::none_of(name.substr(0, name.find_first_of(":@")), text::is_ascii_alnum);
}

/// Returns the images of the services that take requests from outside, and that no other service needs.
std::set<std::string> frontend_images(const model::Cluster& cluster) {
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

/// An absent env file or a variable can hide that a service needs another stack.
void record_hidden_ties(model::Cluster& cluster) {
  std::map<std::string, std::set<std::string>> stacks_with_store;  // The keys are networks.
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    for (const model::Attachment& network : cluster.services[i].networks)
      if (cluster.roles[i].store) stacks_with_store[*network.name].insert(cluster.roles[i].stack);
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    const auto has_other_store = [&](const model::Attachment& network) {
      const std::set<std::string>& stacks = stacks_with_store[*network.name];
      return stacks.size() > stacks.count(cluster.roles[i].stack);
    };
    const auto hides_middleware = [](const model::Pair& label) {
      return label.name->ends_with(".middlewares") && !label.value && label.value->starts_with('$');
    };
    if (std::ranges::any_of(service.labels, hides_middleware) ||
        (service.other_keys.get("env_file") != nullptr && std::ranges::any_of(service.networks, has_other_store))) {
      cluster.conditions.push_back(
          {"unknown-variables", "the unknown variables of {} name nothing in another stack", {service.name}});
      cluster.conditions.back().stack = cluster.roles[i].stack;
    }
  }
}

/// The unknown image of a backend service may well be a database, so the verdict gets the condition that it is not.
void record_unknown_images(model::Cluster& cluster) {
  const std::set<std::string> in_front = frontend_images(cluster);
  std::vector<std::string> hidden;
  std::map<std::string, std::vector<std::string>> uncertain, uncertain_services;  // The keys are stacks.
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (!service.as_written || !is_hidden_image(service.image)) continue;
    const bool settled = in_front.contains(*service.image) || cluster.roles[i].optional != model::Optional::no ||
                         !service.label(model::kDataLabel).empty() || !service.label(model::kQuorumLabel).empty();
    const std::string stack(service.stack);
    (settled ? hidden : uncertain[stack])
        .push_back(fmt::format("{} ({})", service.name, text::shortened(*service.image)));
    if (!settled) uncertain_services[stack].push_back(service.name);
  }
  const auto clause = [](const std::vector<std::string>& images) {
    return images.size() == 1
               ? fmt::format("the unknown image of {} is not a database or a cluster", images.front())
               : fmt::format("the unknown images of {} are not databases or clusters", text::enumerate(images));
  };
  for (const auto& [stack, images] : uncertain) {
    cluster.conditions.push_back({"unknown-image", clause(images), {}, uncertain_services[stack]});
    cluster.conditions.back().stack = stack;
  }
  if (!hidden.empty()) cluster.assumed.push_back("T" + clause(hidden).substr(1) + ".");
}

void record_unknown_replicas(model::Cluster& cluster) {
  std::vector<std::string> names;
  for (const model::Service& service : cluster.services)
    if (service.as_written && service.replicas.how() == model::Given::at_deploy) names.push_back(service.name);
  if (!names.empty())
    cluster.assumed.push_back(
        fmt::format("{} {} one replica, because the number is a variable. --env-file or --interpolate gives its value.",
                    text::enumerate(names), names.size() == 1 ? "has" : "have"));
}

void record_unresolved_lines(model::Cluster& cluster) {
  std::set<std::string> lines;
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.input)
      for (const auto& [name, at] : stack.input->unresolved) lines.insert(fmt::format("{} of {}", name, at.file));
  if (!lines.empty())
    cluster.assumed.push_back(fmt::format("The shell that deploys sets the unknown variables in {}.",
                                          text::enumerate({lines.begin(), lines.end()})));
}

void record_empty_variables(model::Cluster& cluster) {
  const std::vector<std::string>& names = cluster.compose_source.empty_variables;
  if (!names.empty())
    cluster.assumed.push_back(fmt::format(
        fmt::runtime(names.size() == 1 ? "The variable {} is empty, because it is not set and has no default."
                                       : "The variables {} are empty, because they are not set and have "
                                         "no default."),
        text::enumerate(names)));
}

}  // namespace

void record_variable_assumptions(model::Cluster& cluster) {
  record_unknown_replicas(cluster);
  record_unknown_images(cluster);
  if (cluster.stacks.size() > 1) record_hidden_ties(cluster);
  record_empty_variables(cluster);
  record_unresolved_lines(cluster);
}

}  // namespace planner::pipeline
