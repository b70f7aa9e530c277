#pragma once
// Matches the nodes of two cluster layouts by host name, so that a migration from the first (the start) to the second
// (the target) can work on one list of machines. A layout is a Swarm's nodes with their roles and places (regions,
// zones and racks). The code also merges their failure domains: the sets of nodes that can fail together. A domain is a
// place, such as a zone, or is declared by the user, such as a power feed.
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/roles/exposure.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/live/swarm.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::migration {

/// Refers to the start (`from`) or the target (`to`) of a migration.
struct Side {
  /// Messages call the layout by this file name.
  std::string file;
  /// `cluster` has the parsed nodes and services, and `stack` has those services as they are deployed.
  const model::Cluster& cluster;
  const stackfile::Stack& stack;
  /// The pointer is set if the layout was read from the output of a running Swarm, and null for a TOML spec.
  const live::Swarm* dump = nullptr;
};

/// Describes a machine that is in either layout, or in both.
struct Host {
  std::string name;
  /// These are its nodes in the start and in the target. A new host has no `from`, and one that leaves has no `to`.
  std::optional<model::NodeIndex> from = {}, to = {};
  /// Docker commands use this reference: the name, or the node id if several nodes have that name.
  std::string known_as = {};
  /// The id names the host's zone or rack. It is empty if the place is not known.
  std::string place = {};
  /// Other nodes reach the host at this address, which may be empty.
  std::string address = {};
  std::string public_address = {};
  /// The host is down at the start.
  bool down = false;
  /// The host is a running worker without a `to`, which the migration leaves alone. Either it belongs to an autoscaled
  /// pool of the target, or the target has such a pool that does not say which nodes are its own.
  bool scaled = false;
};

/// Identifies a failure domain, such as the id "us.west" at the level "region".
struct NamedDomain {
  std::string id;
  std::string level;
};

/// Holds the merged layouts. Host numbers are indices into `hosts`, and domain numbers are indices into `domains`.
struct Hosts {
  /// The hosts of the target come first, in its order, followed by those that only the start has.
  std::vector<Host> hosts;
  /// Element i says whether host i is a manager before and after the migration, and lists its domains from both
  /// layouts, as match_hosts merges them.
  std::vector<roles::Machine> machines;
  /// The domains of the target come first.
  std::vector<NamedDomain> domains;
  /// These hosts have different zones in the two layouts.
  std::vector<std::size_t> relocated;
  /// This copy of `machines` has each host in the domains that the start gives it, so a relocated host is in its old
  /// zone. At a level that the start lacks, the host keeps the domain of the target.
  std::vector<roles::Machine> at_start;
  /// Each pair is a host and a declared domain that exists in both layouts, but contains the host only in the start.
  /// For example, both have the power feed "a", but only the start connects w1 to it.
  std::vector<std::pair<std::size_t, int>> disputed;
  /// `swarmplan import` and `suggest` invent a region and a zone with these ids for a Swarm whose nodes have no known
  /// places. The ids mean nothing to the user.
  std::vector<std::string> made_up = {};
};

/// Compares addresses to find a name that the layouts give to different machines, or a machine that has two names.
/// Returns a clause that describes the conflict, or an empty string if there is none.
std::string host_identity_conflict(const Side& from, const Side& to);

/// Merges the two layouts, assuming that no machine physically moves. If they give a machine different places, the
/// target's place applies; if they give it different declared domains, both apply. A domain of the start maps to the
/// target's domain of the same name. Failing that, a place maps to the target's place of the same level that contains
/// all of its nodes that are in both layouts. Any other domain stays separate.
Hosts match_hosts(const Side& from, const Side& to);

}  // namespace planner::migration
