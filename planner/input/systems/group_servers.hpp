#pragma once
// Says which servers of one system form a cluster together.
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems {

/// A service, with what its model does not hold.
struct NamedService {
  const model::Service* service = nullptr;
  std::string hostname = {};  // in lower case; may be a template
  std::string stack = {};     // of a running service: its short name is valid there
  std::vector<model::Pair> container_labels = {};
  bool on_host_network = false;
  bool has_unread_variables = false;  // of an env file
};

struct Member {
  const NamedService* named = nullptr;
  MemberConfig config = {};
};

/// `servers` are of one system, `all` are all services. Each server is in one group; the order is kept. With
/// `by_name`, all servers that give their cluster the same name are one.
std::vector<std::vector<Member>> group_servers(std::vector<Member> servers, std::span<const NamedService> all,
                                               bool by_name);

/// The name inside its stack, in lower case.
std::string short_name(const NamedService& named);

/// What siblings have in common: "etcd" for etcd1, etcd-b and etcd_primary.
std::string stem_of(std::string_view name);

}  // namespace planner::systems
