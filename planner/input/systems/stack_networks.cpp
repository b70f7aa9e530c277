#include "planner/input/systems/stack_networks.hpp"

#include <algorithm>

#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

std::vector<model::Attachment> attachments_of(const model::Service& service) {
  if (service.networks.empty()) return {model::Attachment{"default"}};
  return service.networks;
}

StackNetworks::StackNetworks(std::span<const yaml::YamlField> networks) {
  for (const yaml::YamlField& entry : networks) {
    const stackfile::StackObject network = stackfile::read_object(entry);
    if (network.name.is_given()) names_.emplace(entry.key, *network.name);
    if (network.name.is_given() || network.external) final_names_.insert(name_of(entry.key));
  }
}

const std::string& StackNetworks::name_of(const std::string& key) const {
  const auto found = names_.find(key);
  return found == names_.end() ? key : found->second;
}

/// Docker calls the network "back" of a stack STACK_back, and another file may join it under that name.
bool StackNetworks::may_be_same(const std::string& one, const std::string& other) const {
  const auto is_deployed_name = [&](const std::string& longer, const std::string& key) {
    return longer.ends_with("_" + key) && final_names_.contains(longer);
  };
  return one == other || is_deployed_name(one, other) || is_deployed_name(other, one) ||
         contains_any(one + other, {"$"});
}

bool StackNetworks::may_join(const model::Service& service, const std::string& name) const {
  return std::ranges::any_of(attachments_of(service),
                             [&](const model::Attachment& each) { return may_be_same(name_of(*each.name), name); });
}

}  // namespace planner::systems
