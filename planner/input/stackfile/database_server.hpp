#pragma once
// Tells the server of a database from the clients and routers that come in the same image.
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// "PostgreSQL"; empty for other images, and for a service that runs psql, mongos or a script that sets a database up.
std::string_view database_served(const model::Service& service);

}  // namespace planner::stackfile
