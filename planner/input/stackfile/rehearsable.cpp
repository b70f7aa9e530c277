#include "planner/input/stackfile/rehearsable.hpp"

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::stackfile {
namespace {

/// "1000", "1000:1000"
bool is_number(std::string_view user) { return user.find_first_not_of("0123456789:") == std::string_view::npos; }

}  // namespace

std::string cannot_be_rehearsed(const model::Service& service) {
  for (const model::Mount& mount : service.volumes)
    if (mount.type == "bind") return "it mounts " + *mount.source + " of the host, which a rehearsal refuses";
  if (service.reserve && !service.reserve->generic.empty())
    return "it reserves " + *service.reserve->generic.front().kind + ", which no machine here has";
  if (!service.entrypoint.empty() || !service.command.empty()) return "its command needs its own image";
  if (service.healthcheck && !service.healthcheck->test.empty() && service.healthcheck->test.front() != "NONE")
    return "its health check needs its own image";
  if (service.image->find('@') != std::string::npos)
    return "its image is named by a digest, which the placeholder image does not have";
  if (model::is_run_once(service)) return "it is a job, and the placeholder image never finishes";
  if (const yaml::YamlField* user = service.other_keys.find("user"); user != nullptr && !is_number(user->value.text))
    return "it runs as " + user->value.text + ", a user that the placeholder image lacks";
  return "";
}

std::vector<std::string> variables_required(std::string_view stack) {
  std::vector<std::string> names;
  for (const docker::VariableUse& use : docker::variables_of(stack).found) {
    if (!use.braced) continue;
    const std::string_view rest = stack.substr(use.at + 2 + use.name.size());
    if (rest.starts_with("?") || rest.starts_with(":?")) names.emplace_back(use.name);
  }
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

std::string image_of(const model::Service& service, const model::Variables& variables) {
  if (!service.image.has_variable()) return *service.image;
  const std::optional<docker::Template> parts = docker::parse_template(service.image.written);
  return parts ? docker::evaluate(*parts, variables).text : service.image.written;
}

}  // namespace planner::stackfile
