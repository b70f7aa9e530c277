#pragma once
// Finds the stores (databases, caches and queues) that services connect to, as with DB_HOST=db, but that no service of
// the input provides. The application depends on such stores, and swarmplan cannot analyse them. A NamedService is a
// Swarm service with its host name and the name of its stack, and `services` lists all that are analysed.
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/data_plane.hpp"
#include "planner/base/model/service_role.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

/// Returns the host of the store that the setting names, such as "db" for DB_HOST=db, or an empty string.
std::string store_in(const Setting& setting);

/// Returns the sorted host names of the stores that are outside the input but seem to be in the Swarm, such as "db".
/// Only a name without a dot counts, because no public DNS resolves it. `roles[i]` says whether `services[i]` is itself
/// a store, or is optional like a tool or a job. The settings of such services are skipped.
/// The `declared` database of a spec is analysed, so one host is left out: the only one that can be this database, or
/// else the host that the spec gives.
std::vector<std::string> outside_stores(std::span<const NamedService> services,
                                        std::span<const model::ServiceRole> roles,
                                        const std::optional<model::Database>& declared);

/// Works like outside_stores, but also returns domain names and IP addresses outside the Swarm.
std::vector<std::string> all_outside_stores(std::span<const NamedService> services,
                                            std::span<const model::ServiceRole> roles);

}  // namespace planner::systems
