// The proposal for a service that asks for managers, in a spec that drains them all.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/fixes/proposals.hpp"

namespace planner::fixes {

bool activate_managers(const Asked& asked, Fix& fix) {
  if (!asked.service || !asked.cluster().has_layout() || asked.cluster().live || !nodes_of(asked).empty()) return false;
  const auto is_active_manager = [](const model::Pool& pool) {
    return pool.role == model::Role::manager && pool.availability == model::Availability::active;
  };
  if (std::ranges::any_of(asked.topology().pools, is_active_manager)) return false;
  fix.edit.active_managers = true;
  fix.words = fmt::format("only managers may run {}, and they are drained: let them run tasks", asked.part.id);
  return true;
}

}  // namespace planner::fixes
