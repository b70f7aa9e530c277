#pragma once
// Distinguishes a database server from the clients and routers that come in the same image, by the entrypoint and the
// command of the service. Only a server has data that a node failure can put at risk.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/model/service.hpp"

namespace planner::catalogue {

/// Returns the words of the entrypoint and the command. An option and its value are two words, however they are
/// written.
std::vector<std::string> start_words_of(const model::Service& service);

/// Returns true if the service only creates folders or sets their owner, whatever server its image has.
bool only_prepares_files(const model::Service& service);

/// Returns the product of the service, or null if it has none or runs only a client or a helper from its image.
const Product* product_served(const model::Service& service);

/// Returns the database product that the service runs as a server, such as "PostgreSQL". Returns an empty string if the
/// image has no database, or if the service runs a program such as psql, mongos or a setup script.
std::string_view database_served(const model::Service& service);

}  // namespace planner::catalogue
