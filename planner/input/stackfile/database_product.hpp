#pragma once
// Says which database is in the image of a service.
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// "PostgreSQL", also for an image of the user's own that is built on it; empty if nothing shows a database. The
/// command of the service may still start a client: see database_served.
std::string_view database_in_image(const model::Service& service);

/// How a database without a recipe is replicated: " with Galera" for MariaDB. Empty if that is not known.
std::string_view own_replication(std::string_view product);

}  // namespace planner::stackfile
