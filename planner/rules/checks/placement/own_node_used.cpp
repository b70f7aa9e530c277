// Reports a service that reaches a server on the node of its task, and that Swarm may move to another node.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::own_node_used {
namespace {

/// The addresses are the usual ones of the bridges docker0 and docker_gwbridge.
constexpr std::string_view kOwnNode =
    " host-gateway host.docker.internal gateway.docker.internal 172.17.0.1 172.18.0.1 ";

struct Use {
  std::string host;
  text::SourceRange where;
  int port = 0;  // The port is 0 if it is not known.
};

/// Returns the name and the address of each entry of extra_hosts.
std::vector<model::Pair> extra_hosts_of(const yaml::YamlField& written) {
  std::vector<model::Pair> hosts = stackfile::read_pairs(written.value.get("extra_hosts"));
  for (auto& [name, address] : hosts) {
    const std::string entry = systems::plain_text(name);
    const std::size_t colon = entry.find(':');
    if (address.is_given() || colon == std::string::npos) continue;
    address = {entry.substr(colon + 1), name.where};
    name = {entry.substr(0, colon), name.where};
  }
  return hosts;
}

/// Such a setting names the clients of the service, or an address that it tells them.
bool is_about_clients(const std::string& key) {
  return systems::contains_any(key, {"advertise", "no_proxy", "trust", "allow", "whitelist", "proxies", "origin"});
}

void add_uses(const model::Text& setting, const std::set<std::string>& hosts, std::vector<Use>& uses) {
  const std::string value = systems::plain_text(setting);
  if (std::ranges::none_of(hosts, [&](const std::string& host) { return value.find(host) != std::string::npos; }))
    return;
  for (const std::string& word : systems::split_at(value, " \n\t\"'/@=,;()[]?")) {
    const std::size_t colon = std::min(word.find(':'), word.size());
    Use use{word.substr(0, colon), setting.where};
    if (!hosts.contains(use.host)) continue;
    if (colon < word.size()) std::from_chars(word.data() + colon + 1, word.data() + word.size(), use.port);
    uses.push_back(std::move(use));
  }
}

/// An entry of extra_hosts that no setting names is taken to be for a configuration file.
std::vector<Use> uses_of(const model::Service& service, const yaml::YamlField& written) {
  const std::vector<std::string> usual = systems::split_at(kOwnNode, " ");
  std::set<std::string> hosts(usual.begin(), usual.end());
  std::vector<Use> entries;
  for (const auto& [name, address] : extra_hosts_of(written)) {
    if (!text::is_listed(*address, kOwnNode)) {
      hosts.erase(*name);
      continue;
    }
    hosts.insert(*name);
    entries.push_back({*name, name.where});
  }
  std::vector<Use> uses;
  for (const auto& [name, value] : service.env)
    if (!is_about_clients(systems::key_of(*name))) add_uses(value, hosts, uses);
  for (const model::Text& word : service.command)
    if (!is_about_clients(systems::key_of(word->substr(0, word->find('='))))) add_uses(word, hosts, uses);
  return uses.empty() ? entries : uses;
}

/// Returns the ports that every node forwards to a task of the stack.
std::set<int> ports_of_mesh(const stackfile::StackFile& stack) {
  std::set<int> ports;
  for (const model::Service& service : stack.services)
    for (const model::PortMapping& port : service.ports)
      if (port.published && *port.published > 0 && (!port.is_host() || service.is_global()))
        ports.insert(*port.published);
  return ports;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::set<int> on_every_node = ports_of_mesh(stack);
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (service.is_global() || std::ranges::any_of(service.constraints, names_one_node)) continue;
    const std::vector<Use> uses = uses_of(service, stackfile::written_services(stack)[i]);
    const auto use = std::ranges::find_if(uses, [&](const Use& each) { return !on_every_node.contains(each.port); });
    if (use == uses.end()) continue;
    const std::string host = text::shortened(use->host);
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("services.{} uses {}, which means the node that it runs on", service.name, host),
                     "if Swarm moves it, it reaches a different machine"},
         .where = use->where,
         .place = service.name,
         .help = "name the server by an address that all nodes reach, or pin the service to the node of that server",
         .bearing = {.kind = text::Bearing::Kind::condition,
                     .clause = fmt::format("the server at {} runs on every node that may run {{}}", host),
                     .subject = {std::string(host)}}});
  }
  return findings;
}

}  // namespace planner::rules::own_node_used
