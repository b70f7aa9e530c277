// A database whose port every node publishes.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::database_on_mesh {
namespace {

bool is_database(const model::Service& service) {
  using enum catalogue::Role;
  const catalogue::Product* product = catalogue::product_of(service);
  return product != nullptr &&
         (product->role == database || product->role == store || product->role == cache || product->role == memory);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const auto port = std::ranges::find_if(
      service.ports, [](const model::PortMapping& each) { return !each.is_host() && each.published; });
  if (port == service.ports.end() || !is_database(service)) return {};
  return {
      {.severity = text::Severity::info,
       .message = {fmt::format("services.{} is a database, and every node answers on port {}", service.name,
                               *port->published),
                   "whoever reaches 1 node reaches it"},
       .where = port->where,
       .help = fmt::format("leave the port out: services on one network reach {}:{}", service.name, *port->target)}};
}

}  // namespace

extern const RulePage page;  // database_on_mesh.md

extern const Rule rule{
    .name = "database-on-mesh",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::database_on_mesh
