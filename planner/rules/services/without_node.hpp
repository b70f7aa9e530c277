// Words what happens to a service that no node may run.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::rules {

/// Tells which services are agents, as the verdict does. The roles in a stack file are found only when they are needed.
class Agents {
 public:
  explicit Agents(const model::Cluster& cluster) { take(cluster.services, cluster.roles); }
  explicit Agents(const stackfile::StackFile& stack) : unread_(&stack) {}

  bool has(const model::Service& service);

 private:
  void take(std::span<const model::Service> services, std::span<const model::ServiceRole> roles);

  const stackfile::StackFile* unread_ = nullptr;
  std::set<std::string_view> names_;
};

/// Adds the consequence to `cause`. A global service has no task then. That is only a warning if it `may_wait`, as an
/// agent may whose nodes are not merely drained.
text::Finding without_node(const model::Service& service, bool may_wait, std::string cause, text::Finding finding);

}  // namespace planner::rules
