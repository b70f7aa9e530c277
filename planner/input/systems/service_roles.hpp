#pragma once
// Says whom each service uses, which ones are proxies, and which ones the application may not need.
#include <span>
#include <vector>

#include "planner/base/model/data_quorum.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct Roles {
  std::vector<model::ServiceRole> of;     // by service
  std::vector<text::Finding> in_spec{};   // unknown names in the key `uses`; these findings have no rule and no file
  std::vector<text::Finding> in_label{};  // the same in labels, and values that cannot be used
};

/// `quorums` are those of the services, with the assumed ones.
Roles find_roles(std::span<const NamedService> services, std::span<const model::DataQuorum> quorums);

}  // namespace planner::systems
