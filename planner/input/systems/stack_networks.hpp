#pragma once
// Says which networks of a stack may be the same one in the Swarm.
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::systems {

/// A service that lists no network is on the one called "default".
std::vector<model::Attachment> attachments_of(const model::Service& service);

class StackNetworks {
 public:
  /// `networks` are the definitions of a stack.
  explicit StackNetworks(std::span<const yaml::YamlField> networks);

  /// Its key `name`, or else its own key. Two keys may have the same.
  const std::string& name_of(const std::string& key) const;

  /// Both are results of name_of.
  bool may_be_same(const std::string& one, const std::string& other) const;

  /// `name` is a result of name_of.
  bool may_join(const model::Service& service, const std::string& name) const;

 private:
  std::map<std::string, std::string> names_;  // by key
  std::set<std::string> final_names_;         // those that Docker does not prefix with the name of the stack
};

}  // namespace planner::systems
