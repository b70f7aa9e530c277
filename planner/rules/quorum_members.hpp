#pragma once
// Helps lint rules to find the data quorums of a stack file, and words the advice that pins replicas to separate nodes.
// A data quorum is a replicated system, such as etcd or Galera, of which a certain number of members must be up. A
// layout describes the nodes and zones of the cluster; the user may give one together with the stack file. A
// FileAndLayout holds the stack file and the layout. Without a layout, the parameter `layout` is an empty Cluster.
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/input/systems/group_servers.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// Returns the services of the file in their order, each with its host name and with its use of the host network.
std::vector<systems::NamedService> named_services(const stackfile::StackFile& stack);

/// ServerInFile describes a service that runs a replicated system which swarmplan knows.
struct ServerInFile {
  const systems::System& system;
  systems::Member member;  // The member consists of the service and its cluster settings.
};

/// Returns those of a file's `services` that run a known replicated system. The result points into `services`.
std::vector<ServerInFile> servers_of(std::span<const systems::NamedService> services);

/// ClusterMembers tells which services are members of a data quorum. Recognising quorums is slow, so it is deferred
/// until the first call of `has`.
class ClusterMembers {
 public:
  /// `services` must outlive this object.
  explicit ClusterMembers(std::span<const systems::NamedService> services) : services_(services) {}

  /// Returns true if `service` forms a cluster with other services or among its own tasks.
  bool has(const model::Service& service);

 private:
  std::span<const systems::NamedService> services_;
  std::optional<std::set<std::string>> names_;
};

/// Returns the quorums that the user has `declared`, followed by those that are recognised among the file's services.
std::vector<model::DataQuorum> quorums_of(const stackfile::StackFile& stack,
                                          std::vector<model::DataQuorum> declared = {});

/// CountedQuorum describes a quorum whose number of members follows from the stack file alone.
struct CountedQuorum {
  model::DataQuorum quorum;
  std::vector<const model::Service*> services;
  int members = 0, needs = 0;  // The quorum works while `needs` of its `members` are up.
};

/// Returns the quorums of the file whose members can be counted. Returns none if a layout is given, because other rules
/// then check the quorums against the actual nodes.
std::vector<CountedQuorum> quorums_without_layout(const FileAndLayout& in);

/// Names the quorum in a message: "the etcd cluster of etcd1, etcd2 and etcd3".
std::string cluster_words(const model::DataQuorum& quorum);

/// Returns a verb phrase for the behaviour of the system when too few members are up, such as "stops".
std::string_view without_quorum_words(const model::DataQuorum& quorum);

/// Returns true if the layout declares `service` a member of a quorum, or if its settings are those of a member. Unlike
/// ClusterMembers::has, it does not look for the other members in the stack file.
bool may_be_member(const model::Service& service, const model::Cluster& layout);

/// Returns advice on pinning the service's tasks to the nodes with their data, without putting several on one node.
/// Returns nullopt for a service with one task that is not a member of a quorum.
std::optional<std::string> pin_apart(const model::Service& service, const model::Cluster& layout);

/// Returns the complete advice for a service whose local data stays behind when a task moves: pin it, or use shared
/// storage. The advice on pinning is that of pin_apart, if that gives any. The text excludes databases from shared
/// storage, because the rule single-writer-runs-twice warns of that.
std::string keep_with_data(const model::Service& service, const model::Cluster& layout);

}  // namespace planner::rules
