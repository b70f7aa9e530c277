#pragma once
// Distinguishes a database server from the clients and routers that come in the same image, by the entrypoint and the
// command of the service. Only a server has data that a node failure can put at risk.
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns the database product that the service runs as a server, such as "PostgreSQL". Returns an empty string if the
/// image has no database, or if the service runs a program such as psql, mongos or a setup script.
std::string_view database_served(const model::Service& service);

}  // namespace planner::stackfile
