// Reports a service that looks for another service at its own loopback address.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/outside_stores.hpp"
#include "planner/input/systems/unreached_hosts.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::loopback_address {
namespace {

/// Returns true for DB_HOST=localhost, and for API_URL=http://localhost:8000 beside a service api.
bool seeks_other_at_loopback(const systems::Setting& setting, const std::string& own,
                             const std::set<std::string>& all) {
  const auto names_other = [&](const std::string& word) {
    const catalogue::Product* product = catalogue::find_product(word);
    return word != own && (all.contains(word) || (product != nullptr && product->is_store()));
  };
  const bool is_connection_string = setting.key.starts_with("connectionstrings") &&
                                    systems::contains_any(setting.value, {"=localhost", "=127.0.0.1"});
  return is_connection_string || docker::is_loopback(systems::store_in(setting)) ||
         (std::ranges::any_of(systems::split_at(setting.key, "_"), names_other) &&
          std::ranges::any_of(systems::connected_hosts(setting), docker::is_loopback));
}

/// Returns the names of the settings. A store may name itself for its own clients, such as its health check.
std::vector<std::string> settings_with_loopback(const model::Service& service, const std::set<std::string>& all) {
  std::vector<std::string> names;
  if (const auto endpoint = traefik::remote_endpoint_of(service); endpoint && docker::is_loopback(endpoint->host))
    names.emplace_back("its endpoint for Docker");
  const auto mentions_loopback = [](const model::Text& text) {
    return systems::contains_any(*text, {"localhost", "127.0.0.1"});
  };
  const bool may_have_one = std::ranges::any_of(service.env, mentions_loopback, &model::Pair::value) ||
                            std::ranges::any_of(service.command, mentions_loopback);
  if (!may_have_one || systems::is_store(service) || systems::server_of(service)) return names;
  for (const systems::Setting& setting : systems::settings_of(service).settings)
    if (seeks_other_at_loopback(setting, text::lower_case(service.key()), all))
      names.push_back(text::shortened(setting.written));
  return names;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::set<std::string> all;
  for (const model::Service& service : stack.services) all.insert(text::lower_case(service.key()));
  std::vector<text::Finding> findings;
  for (const systems::NamedService& named : named_services(stack)) {
    const model::Service& service = *named.service;
    const std::vector<std::string> names = settings_with_loopback(service, all);
    if (named.on_host_network || names.empty()) continue;
    const std::string settings = text::enumerate(names);
    findings.push_back(
        {.severity = text::Severity::info,
         .message =
             text::service_that(service.name, {"has a loopback address in " + settings,
                                               "that address leads to its own container, and to no other service"}),
         .where = service.where,
         .place = service.name,
         .help = "use the name of the service that it needs, unless that server runs in the same container",
         .bearing = {text::Bearing::Kind::condition,
                     fmt::format("the server that {} names as localhost runs in the container of {{}}", settings)}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // loopback_address.md

extern const Rule rule{
    .name = "loopback-address",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::loopback_address
