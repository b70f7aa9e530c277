#include "planner/commands/init/like_compose.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/own_names.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::init {
namespace {

/// A variable that several services have is meant for the clients of a service, and not for the service itself.
std::set<std::string> variables_of_several(const std::vector<model::Service>& services) {
  std::set<std::string> seen, shared;
  for (const model::Service& service : services)
    for (const model::Pair& variable : service.env)
      if (const std::string entry = *variable.name + "=" + *variable.value; !seen.insert(entry).second)
        shared.insert(entry);
  return shared;
}

/// Returns the services that show no sign of a server, and have no restart policy although all servers have one.
std::vector<std::string> helpers_without_policy(const model::Cluster& cluster) {
  std::set<std::string> used;
  for (const model::ServiceRole& role : cluster.roles) used.insert(role.uses.begin(), role.uses.end());
  std::vector<std::string> helpers;
  bool has_server = false;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (model::is_run_once(service) || !service.stack.empty()) continue;
    if (cluster.roles[i].optional == model::Optional::tool) continue;  // An exporter keeps running.
    const bool is_server = !service.ports.empty() || stackfile::has_health_check(service) || cluster.roles[i].routed ||
                           used.contains(service.name) || catalogue::product_served(service) != nullptr;
    if (is_server && !service.restart) return {};
    has_server = has_server || is_server;
    if (!service.restart && !service.is_global() && service.count() == 1) helpers.push_back(service.name);
  }
  return has_server ? helpers : std::vector<std::string>();
}

}  // namespace

void add_host_names(const rules::Facts& facts, std::span<const text::Finding> findings, ServiceLines& lines) {
  const std::set<std::string> shared = variables_of_several(facts.cluster.services);
  for (const model::Service& service : facts.cluster.services) {
    if (service.is_global() || service.count() != 1 || !service.stack.empty()) continue;
    const bool names_data = std::ranges::any_of(findings, [&](const text::Finding& each) {
      return rules::id_of(each) == rules::RuleId::rabbitmq_name_changes && each.place == service.name;
    });
    const std::string own =
        stackfile::unresolved_own_name(service, service.other_keys, stackfile::hosts_in_settings(service, shared));
    if (!names_data && (own.empty() || service.other_keys.get("hostname") != nullptr)) continue;
    lines[service.name] +=
        fmt::format("hostname = {}  # {}\n", toml_text::TomlLanguage::quote(own.empty() ? service.name : own),
                    names_data ? "its data is kept under this name; for data that exists, write its present host name"
                               : "its settings use this name, which must lead to its own container");
  }
}

void add_restart_policies(const rules::Facts& facts, ServiceLines& lines) {
  for (const std::string& name : helpers_without_policy(facts.cluster))
    lines[name] +=
        "restart = \"on-failure\"  # it may end, as with Compose; write \"always\" if it must keep running\n";
  for (const model::Service& service : facts.cluster.services)
    if (model::is_run_once(service) && service.restart_condition() == "on-failure" &&
        *service.restart->max_attempts == 0)
      lines[service.name] +=
          "restart_policy = { condition = \"on-failure\", max_attempts = 10 }  # it is repeated only with a limit\n";
}

}  // namespace planner::init
