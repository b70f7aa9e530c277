// Appwrite's orchestrator and its executor start plain containers through the Docker socket, and they can join only an
// attachable overlay network. Source: open-runtimes/orchestrator 2.2.4; swarmkit manager/resourceapi/allocator.go.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::compose {
namespace {

/// Returns the names that the networks have in the engine.
std::set<std::string> networks_of_builds(const yaml::YamlValue& services) {
  std::set<std::string> names;
  for (const yaml::YamlField& entry : services.entries) {
    const model::Service image{.image = docker::read_text(entry.value.get("image"))};
    if (!stackfile::is_orchestrator(image) && !stackfile::is_executor(image)) continue;
    const model::Service service = stackfile::read_service(entry);
    for (const std::string_view variable : {"ORCHESTRATOR_NETWORK", "DOCKER_NETWORK", "OPR_EXECUTOR_NETWORK"})
      if (const model::Text* list = stackfile::variable_of(service, variable))
        for (std::string& name : docker::split_options(**list)) names.insert(std::move(name));
  }
  return names;
}

}  // namespace

void open_networks_of_orchestrator(Conversion& conversion, yaml::YamlValue& root) {
  const std::set<std::string> names = networks_of_builds(yaml::mapping_in(root, "services"));
  yaml::YamlValue* networks = yaml::value_in(root, "networks");
  if (names.empty() || networks == nullptr) return;
  for (yaml::YamlField& network : networks->entries) {
    const stackfile::StackObject object = stackfile::read_object(network);
    const std::string name = object.name.value_or(fmt::format("{}_{}", conversion.stack, network.key));
    const auto means_it = [&](const std::string& each) {  // A variable may stand for the name of the stack.
      return each == name || (each.starts_with('$') && each.ends_with("_" + network.key));
    };
    if (std::ranges::none_of(names, means_it) || object.external || network.value.get("attachable") != nullptr)
      continue;
    yaml::YamlValue at = network.value;
    at.where = network.where;
    yaml::set(network.value, "attachable", yaml::new_plain("true", at));
    conversion.rewritten(at, "networks." + network.key, "becomes attachable, because Appwrite starts containers on it");
  }
}

}  // namespace planner::compose
