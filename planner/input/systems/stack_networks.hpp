#pragma once
// Works out which networks of a stack file may be the same network in the Swarm, and so whether two services may reach
// each other. Different keys can mean one network because of `name`, the stack's prefix or a variable.
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::systems {

/// Returns the networks that the service joins, each with the service's aliases there. A service that lists none is on
/// the network "default".
std::vector<model::Attachment> attachments_of(const model::Service& service);

class StackNetworks {
 public:
  /// `networks` are the entries of the stack's top-level key `networks`.
  explicit StackNetworks(std::span<const yaml::YamlField> networks);

  /// Returns the `name` of the network with this key, or the key itself if it has none. Two keys may have the same
  /// name.
  const std::string& name_of(const std::string& key) const;

  /// Returns true if two results of name_of may mean the same network. A name with a variable may mean any network.
  bool may_be_same(const std::string& one, const std::string& other) const;

  /// Returns true if one of the service's networks may be the network `name`, which is a result of name_of.
  bool may_join(const model::Service& service, const std::string& name) const;

 private:
  /// Maps the key of a network to its explicit `name`.
  std::map<std::string, std::string> names_;
  /// Docker does not prefix these names with the name of the stack.
  std::set<std::string> final_names_;
};

}  // namespace planner::systems
