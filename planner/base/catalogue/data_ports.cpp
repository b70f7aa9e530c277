#include "planner/base/catalogue/data_ports.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::catalogue {
namespace {

/// Returns true if an option or a variable moves the server to this port.
bool is_chosen_port(const model::Service& service, const std::string& number) {
  const std::vector<std::string> words = start_words_of(service);
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i] == number && text::is_listed(words[i - 1], " --port -p port ")) return true;
  return std::ranges::any_of(service.env, [&](const model::Pair& variable) {
    return *variable.value == number &&
           text::is_listed(*variable.name,
                           " PGPORT POSTGRESQL_PORT_NUMBER MYSQL_TCP_PORT MYSQL_PORT_NUMBER MARIADB_PORT_NUMBER "
                           "MONGODB_PORT_NUMBER MSSQL_TCP_PORT REDIS_PORT_NUMBER VALKEY_PORT_NUMBER ");
  });
}

}  // namespace

bool is_data_port(const model::Service& service, const model::PortMapping& port) {
  const Product* product = port.target ? product_served(service) : nullptr;
  if (product == nullptr || product->data_ports.empty()) return false;
  for (int offset = 0; offset < port.count; ++offset)
    if (has_name(product->data_ports, std::to_string(*port.target + offset))) return true;
  return is_chosen_port(service, std::to_string(*port.target));
}

bool is_private_port(const model::Service& service, const model::PortMapping& port) {
  return !port.may_be_public && is_data_port(service, port);
}

bool is_port_for_clients(const model::Service& service, const model::PortMapping& port) {
  return port.is_fixed_tcp() && !is_private_port(service, port);
}

}  // namespace planner::catalogue
