// The names and addresses by which services reach each other.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/ambiguous_hosts.hpp"
#include "planner/input/systems/outside_stores.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/input/systems/unreached_hosts.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::listens_on_host_name {
namespace {

/// Returns true if the command has the host name before the port, or after an option such as --bind. A server may
/// also tell its peers that address, and listen on all.
bool has_host_name_as_address(const std::string& script, int port) {
  for (const std::string_view sign : {"$(hostname", "`hostname", "$hostname", "${hostname"})
    for (std::size_t at = script.find(sign); at != std::string::npos; at = script.find(sign, at + 1)) {
      const std::vector<std::string> before = systems::split_at(script.substr(0, at), " \t\n\"'=");
      const std::string option = before.empty() ? "" : before.back();
      if (systems::contains_any(option, {"advertis", "announce", "public", "-url", "_url"})) continue;
      if (option.starts_with('-') && (systems::contains_any(option, {"listen", "bind"}) || option == "--host"))
        return true;
      const std::size_t end = sign == "$hostname" ? at + sign.size() - 1 : script.find_first_of(")`}", at + 1);
      if (end != std::string::npos && script.substr(end + 1).starts_with(fmt::format(":{}", port))) return true;
    }
  return false;
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  if (service.ports.empty()) return {};
  const systems::ProgramSettings& settings = systems::settings_of(service);
  if (systems::contains_any(settings.text, {"0.0.0.0", "[::]"})) return {};
  std::string check;
  if (service.healthcheck)
    for (const model::Text& word : service.healthcheck->test) check += systems::plain_text(word) + " ";
  for (const model::PortMapping& port : service.ports) {
    const bool is_in_command = has_host_name_as_address(settings.command, *port.target);
    if (!is_in_command && !has_host_name_as_address(check, *port.target)) continue;
    return {{.severity = is_in_command ? text::Severity::warning : text::Severity::info,
             .message = text::service_that(
                 service.name,
                 {is_in_command ? "listens on the address of its host name"
                                : "may listen only on the address of its host name, which its health check calls",
                  fmt::format("requests for its port {} arrive at another address, and are refused", *port.target)}),
             .where = port.where,
             .help = "let it listen on 0.0.0.0. If it reads its address from the variable HOSTNAME, as Next.js does, "
                     "set that variable to 0.0.0.0"}};
  }
  return {};
}

}  // namespace planner::rules::listens_on_host_name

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

}  // namespace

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

}  // namespace planner::rules::loopback_address

namespace planner::rules::name_in_several_stacks {
namespace {

/// No service has the full name of one that is split into zones.
std::string help_for(const systems::AmbiguousHost& found) {
  const model::Service& meant = found.own != nullptr ? *found.own : *found.others.front();
  const std::string host = text::shortened(found.host);
  const std::string rename = "give that service a name or an alias that no other stack has, and call that";
  if (meant.stack.empty() || !meant.part_of.empty())
    return fmt::format("decide which service {} means, {}", host, rename);
  if (found.own == nullptr)
    return fmt::format("replace {} with the full name of the service that you mean, such as {}", host, meant.name);
  return fmt::format("replace {} with {}, or {}", host, meant.name, rename);
}

text::Finding finding_of(const systems::AmbiguousHost& found) {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> others;
  for (const model::Service* other : found.others) others.push_back(other->name);
  const std::string fact =
      fmt::format("calls {} in {}, and on the network {} that name {}belongs to {}", text::shortened(found.host),
                  text::shortened(found.setting), text::shortened(found.network), found.own != nullptr ? "also " : "",
                  text::folded(others, kNamed));
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("{} {}", found.user->declared_name(), fact), "its connections may go to the wrong stack"},
      .where = found.user->where,
      .place = found.user->name,
      .help = help_for(found)};
}

std::vector<text::Finding> findings_among(std::span<const model::Service> services) {
  std::vector<text::Finding> findings;
  for (const systems::AmbiguousHost& found : systems::find_ambiguous_hosts(services))
    findings.push_back(finding_of(found));
  return findings;
}

/// Only the dump has the aliases of running services. It names their networks by ID.
std::vector<model::Service> running_services(const live::Swarm& dump) {
  std::vector<model::Service> services(dump.services.begin(), dump.services.end());
  for (model::Service& service : services)
    for (model::Attachment& network : service.networks)
      if (const auto known = std::ranges::find(dump.networks, *network.name, &live::Network::id);
          known != dump.networks.end())
        network.name = known->name;
  return services;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.only_runs()) return findings_among(facts.cluster.services);
  return facts.dump ? findings_among(running_services(*facts.dump)) : std::vector<text::Finding>();
}

}  // namespace planner::rules::name_in_several_stacks

namespace planner::rules::no_common_network {
namespace {

/// The key extra_hosts gives a name another address, and `uses` says what a service really needs.
bool is_explained(const systems::UnreachedHost& found, const systems::NamedService& used, const model::Service& user,
                  const yaml::YamlValue& written) {
  if (const yaml::YamlValue* hosts = written.get("extra_hosts")) {
    const auto names_it = [&](const yaml::YamlValue& item) {
      return item.text.substr(0, item.text.find_first_of(":=")) == found.host;
    };
    if (hosts->get(found.host) != nullptr || std::ranges::any_of(hosts->items, names_it)) return true;
  }
  const auto uses = std::ranges::find_if(user.labels, [](const auto& each) { return each.name == model::kUsesLabel; });
  return uses != user.labels.end() && !systems::has_word(systems::plain_text(uses->value), {systems::short_name(used)});
}

bool may_be_spared(const model::Service& used) {
  return used.label(model::kOptionalLabel) == "true" || catalogue::is_tool(used);
}

text::Finding finding_of(const systems::UnreachedHost& found, const model::Service& user, const model::Service& used) {
  const std::string why = fmt::format("{} points to {}, and that name exists on none of the networks of {}",
                                      text::shortened(found.setting), text::shortened(found.host), user.name);
  const bool certain = found.certain && !may_be_spared(used);
  text::Finding finding{.severity = certain ? text::Severity::error : text::Severity::info,
                        .message = text::service_that(user.name, {fmt::format("cannot reach {}", used.name), why}),
                        .where = user.where,
                        .place = user.name,
                        .help = fmt::format("add the network {} to {}{}", text::shortened(found.network), user.name,
                                            user.networks.empty() ? ", and list default too" : ""),
                        .bearing = {text::Bearing::Kind::certain, why}};
  if (!certain)
    finding.bearing = {text::Bearing::Kind::condition,
                       fmt::format("{} works without {{}}, with which it shares no network", user.name),
                       {used.name}};
  const bool is_server =
      systems::is_store(user) || systems::server_of(user) || !user.label(model::kQuorumLabel).empty();
  if (may_be_spared(used) || (!certain && is_server)) finding.bearing = {text::Bearing::Kind::none};
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::span<const yaml::YamlField> networks;
  if (const yaml::YamlValue* defined = stack.root.get("networks")) networks = defined->entries;
  std::vector<text::Finding> findings;
  for (const systems::UnreachedHost& found : systems::find_unreached_hosts(services, networks)) {
    const model::Service& user = stack.services[found.user];
    if (is_explained(found, services[found.used], user, stackfile::written_services(stack)[found.user].value)) continue;
    text::Finding finding = finding_of(found, user, stack.services[found.used]);
    if (found.certain || finding.bearing.kind != text::Bearing::Kind::none) findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::no_common_network
