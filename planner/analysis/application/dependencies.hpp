#pragma once
// Builds and searches the dependency graph of the parts of an application. A part is one thing that the application
// needs, such as a service, a data quorum (a replicated store) or the entry (load balancers and proxies). The graph
// decides which parts are required, and which parts fail when another one stops.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run.
#include <span>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/graph/reachable.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// Records which parts each part uses (Part::dependencies), whether the application needs it (Part::required), and if
/// not, why (Part::optional). A part that the user has declared optional is not required. A tool (such as Grafana) or a
/// one-off job is required only if a required part uses it, or if such services make up the whole application.
void link_parts(const model::Cluster& cluster, Application& application);

/// Finds the users of a part, that is, the other parts that cannot work without it.
class Users {
 public:
  /// `application` must outlive this object.
  explicit Users(const Application& application);

  /// The `direct` users depend on the part themselves, and the `further` users only through other parts. Both lists are
  /// in the order of Application::parts. A quorum such as etcd is listed in place of its services etcd1, etcd2 and
  /// etcd3. The entry is never listed.
  struct Of {
    std::vector<const Part*> direct, further;
  };
  Of of(const Part& part) const;

  /// Returns for each part its direct and indirect dependencies that stop or may stop after a failure. `outcomes` has
  /// the state of every part after that failure, in the order of Application::parts.
  std::vector<std::vector<const Part*>> blocked_by(std::span<const Outcome> outcomes) const;

 private:
  const Application& application_;
  graph::DirectedGraph used_by_;
};

/// Returns for each part how many required parts, other than the entry, use it directly.
std::vector<int> count_users(const Application& application);

}  // namespace planner::application
