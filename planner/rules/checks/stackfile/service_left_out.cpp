// Reports addresses that name a service which the plan leaves out because of its profile.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::service_left_out {
namespace {

bool is_in_host_name(char c) { return text::is_ascii_alnum(c) || c == '-' || c == '_' || c == '.'; }

/// Returns whether the name of a variable or option says that its value is an address: DB_HOST does, DB_TYPE does not.
bool is_for_address(std::string_view name) {
  constexpr std::array<std::string_view, 9> kWords{"host",     "server", "addr",  "url",     "uri",
                                                   "endpoint", "broker", "nodes", "upstream"};
  const std::string lower = text::lower_case(name);
  return std::ranges::any_of(kWords, [&](std::string_view word) { return lower.find(word) != std::string::npos; });
}

/// Finds `host` in a URL, before a port, or as an item of a value that is known to be an address.
bool names_host(std::string_view value, std::string_view host, bool is_address) {
  for (std::size_t at = value.find(host); !host.empty() && at != value.npos; at = value.find(host, at + 1)) {
    const std::string_view before = value.substr(0, at), after = value.substr(at + host.size());
    if ((!before.empty() && is_in_host_name(before.back())) || (!after.empty() && is_in_host_name(after.front())))
      continue;
    // The match is in a user name or a password.
    if (after.substr(0, after.find_first_of("/ ,")).find('@') != after.npos) continue;
    // A port must have at least four digits, or be 80 or 443, because postgres:16 is an image.
    const std::string_view port =
        after.starts_with(':') ? after.substr(1, after.find_first_not_of("0123456789", 1) - 1) : "";
    if (before.ends_with("://") || before.ends_with('@') || text::lower_case(before).ends_with("host=")) return true;
    if (port.size() >= 4 || port == "80" || port == "443" || (is_address && !port.empty())) return true;
    if (is_address && (before.empty() || before.ends_with(',')) && (after.empty() || after.starts_with(',')))
      return true;
  }
  return false;
}

/// Returns the variables of the service that name the host, and "its command" if the command or the entrypoint does.
std::vector<std::string> users_of(const model::Service& service, const std::string& host) {
  std::vector<std::string> users;
  for (const model::Pair& each : service.env)
    if (each.value && names_host(*each.value, host, is_for_address(*each.name)))
      users.push_back(each.value.is_assumed() ? "the default of " + *each.name : *each.name);
  const auto names_it = [&](const model::Text& word) { return word && names_host(*word, host, false); };
  if (std::ranges::any_of(service.command, names_it) || std::ranges::any_of(service.entrypoint, names_it))
    users.emplace_back("its command");
  return users;
}

bool resolves(const model::Cluster& cluster, const std::string& host) {
  return std::ranges::any_of(cluster.services, [&](const model::Service& service) {
    return service.name == host || std::ranges::any_of(service.networks, [&](const model::Attachment& network) {
             return std::ranges::any_of(network.aliases, [&](const model::Text& alias) { return alias == host; });
           });
  });
}

/// Adds one finding for all services that use the name.
void check_name(const Facts& facts, const std::string& absent, const std::string& host,
                std::vector<text::Finding>& findings) {
  if (resolves(facts.cluster, host)) return;
  const model::Service* first = nullptr;
  std::vector<std::string> others;
  for (const model::Service& service : facts.stack.services) {
    if (users_of(service, host).empty()) continue;
    if (first == nullptr) first = &service;
    const std::string& name = service.declared_name();
    if (name != first->declared_name() && (others.empty() || others.back() != name)) others.push_back(name);
  }
  if (first == nullptr) return;
  const model::StackSource* stack = model::find_stack(facts.cluster, "");
  const std::string table = stack == nullptr || stack->of_cluster ? "" : "stacks." + stack->name + ".";
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = fmt::format("services.{} names the host {} in {}, but the plan leaves out services.{} because it has "
                              "a profile, so the name does not resolve{}",
                              first->declared_name(), host, text::enumerate(users_of(*first, host)), absent,
                              others.empty() ? "" : "; the same in " + text::folded(others, 3)),
       .where = first->where,
       .place = first->declared_name(),
       .help = fmt::format("write the real address, or require it at deploy time with ${{NAME:?}}; or add "
                           "[{}services.{}] to the spec to run it",
                           table, absent),
       .bearing = {.clause = fmt::format("you can run {{}} without {}, which has a profile and is left out", absent)}});
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::LeftOutService& absent : facts.cluster.compose_source.left_out) {
    check_name(facts, absent.name, absent.name, findings);
    for (const std::string& alias : absent.aliases)
      if (alias != absent.name) check_name(facts, absent.name, alias, findings);
  }
  return findings;
}

}  // namespace planner::rules::service_left_out
