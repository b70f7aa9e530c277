#pragma once
// Recognises which database product the image of a service contains, from the image name, the environment and the
// mounts. swarmplan uses this to find the services that keep data, and to give advice on replicating them.
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns the name of the product, such as "PostgreSQL", also for a custom image that is built on it. Returns an empty
/// string if nothing shows a database. The service may still run only a client from that image, which database_served
/// in database_server.hpp checks.
std::string_view database_in_image(const model::Service& service);

/// Returns the words with which advice names the product's own replication, such as " with Galera" for MariaDB. Returns
/// an empty string if swarmplan has no such words for the product.
std::string_view own_replication(std::string_view product);

}  // namespace planner::stackfile
