// Reports a database that its clients reach through a virtual IP, which forgets idle connections. libnetwork sets no
// timeout (service_linux.go), so the kernel's applies: see tcp_timeouts in net/netfilter/ipvs/ip_vs_proto_tcp.c.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::idle_connections_behind_vip {
namespace {

constexpr int kForgottenAfter = 900;  // The unit is seconds.

/// Returns true for databases that leave the keepalive to the kernel. Redis and MongoDB set a short one themselves.
bool uses_kernel_keepalive(const model::Service& service) {
  const std::string_view product = catalogue::database_served(service);
  return product == "PostgreSQL" || product == "MySQL" || product == "MariaDB";
}

bool has_virtual_ip(const model::Service& service) {
  const auto is_host = [](const model::Attachment& network) { return network.name == "host"; };
  return !(service.endpoint_mode == "dnsrr") && service.endpoint_mode.how() != model::Given::at_deploy &&
         std::ranges::none_of(service.networks, is_host);
}

/// Returns true if `key` sets the time after which an idle connection is probed or closed, as "tcp_keepalives_idle" and
/// "wait_timeout" do.
bool limits_idle_time(std::string key) {
  std::erase_if(key, [](char letter) { return !text::is_ascii_alnum(letter); });
  return systems::contains_any(key, {"keepalivesidle", "keepaliveidle", "keepalivetime", "keepidle",
                                     "idlesessiontimeout", "maxlifetime", "poolrecycle"}) ||
         key == "waittimeout";
}

/// `key` and `value` are in lower case. A variable without a default may have any value.
bool is_short_enough(std::string_view key, std::string value) {
  if (value.starts_with('$')) return true;
  if (value.ends_with("min")) value.erase(value.rfind("in"));  // Docker writes minutes as m.
  int number = 0;
  const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
  const bool plain = error == std::errc() && end == value.data() + value.size();
  const bool in_ms = key.ends_with("ms") || systems::contains_any(key, {"hikari", "millis", "idle_session_timeout"});
  const double seconds = plain ? number / (in_ms ? 1000.0 : 1.0) : docker::parse_docker_duration(value).value_or(0);
  return seconds > 0 && seconds < kForgottenAfter;
}

/// Returns the service's command, variables and sysctls in lower case: "name=value name=value".
std::string assignments_of(const model::Service& service, const yaml::YamlField& written) {
  const systems::ProgramSettings& settings = systems::settings_of(service);
  std::string all = settings.text;
  for (const systems::Setting& setting : settings.settings) all += fmt::format(" {}={}", setting.key, setting.value);
  if (const yaml::YamlValue* sysctls = written.value.get("sysctls")) {
    for (const yaml::YamlField& entry : sysctls->entries) all += fmt::format(" {}={}", entry.key, entry.value.text);
    for (const yaml::YamlValue& item : sysctls->items) all += " " + item.text;
  }
  return text::lower_case(all);
}

bool keeps_connections_alive(const model::Service& service, const yaml::YamlField& written) {
  const std::vector<std::string> words = systems::split_at(assignments_of(service, written), " \t\r\n&?;,\"'");
  return std::ranges::any_of(words, [](const std::string& word) {
    const std::size_t equals = word.rfind('=');
    if (equals == std::string::npos) return false;
    const std::string key = word.substr(0, equals);
    return limits_idle_time(key) && is_short_enough(key, word.substr(equals + 1));
  });
}

/// Returns true if the client calls the database by a name that resolves to the address of a task.
bool names_the_task(const systems::NamedService& client, std::size_t database,
                    std::span<const systems::NamedService> services, const systems::ServiceNames& names) {
  const systems::NamedService& named = services[database];
  const std::vector<systems::HostWord> words = systems::host_words_of(systems::settings_of(*client.service));
  return std::ranges::any_of(words, [&](const systems::HostWord& word) {
    const bool by_host_name = word.name == named.hostname && word.name != systems::short_name(named);
    return (word.name.starts_with("tasks.") || by_host_name) &&
           std::ranges::count(names.resolve(word.name, client.stack), database) > 0;
  });
}

text::Finding finding_on(const model::Service& database, const std::vector<std::string>& clients) {
  // Swarm refuses dnsrr for a service with a port on the routing mesh.
  const bool on_mesh = !std::ranges::all_of(database.ports, &model::PortMapping::is_host);
  return {.severity = text::Severity::info,
          .message = {fmt::format("services.{} is a database that {} {} through a virtual IP, which forgets a "
                                  "connection after {} idle seconds",
                                  database.name, text::enumerate(clients), clients.size() == 1 ? "reaches" : "reach",
                                  kForgottenAfter),
                      "such a connection in a pool hangs or fails at its next use"},
          .where = database.where,
          .place = database.name,
          .help = fmt::format("{}connect to tasks.{}; or set a keepalive below {} s, such as the sysctl "
                              "net.ipv4.tcp_keepalive_time: 600 on {}",
                              on_mesh ? "" : fmt::format("set deploy.endpoint_mode: dnsrr on {}; or ", database.name),
                              database.name, kForgottenAfter, database.name)};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (std::ranges::none_of(stack.services, uses_kernel_keepalive)) return {};
  const std::span<const yaml::YamlField> written = stackfile::written_services(stack);
  const std::vector<systems::NamedService> services = named_services(stack);
  const systems::ServiceNames names(services);
  const std::vector<model::ServiceRole> roles = systems::find_roles(services, {}).of;
  std::vector<text::Finding> findings;
  for (std::size_t number = 0; number < services.size(); ++number) {
    const model::Service& database = stack.services[number];
    if (!uses_kernel_keepalive(database) || !has_virtual_ip(database) ||
        keeps_connections_alive(database, written[number]))
      continue;
    std::vector<std::string> clients;
    for (std::size_t i = 0; i < services.size(); ++i) {
      // Jobs, tools and other stores keep no pool.
      const bool may_have_pool =
          !roles[i].store && roles[i].optional != model::Optional::job && roles[i].optional != model::Optional::tool;
      if (may_have_pool && std::ranges::count(roles[i].uses, database.name) > 0 &&
          !names_the_task(services[i], number, services, names) &&
          !keeps_connections_alive(stack.services[i], written[i]))
        clients.push_back(stack.services[i].name);
    }
    if (!clients.empty()) findings.push_back(finding_on(database, clients));
  }
  return findings;
}

}  // namespace planner::rules::idle_connections_behind_vip
