// Settings of a compose file that a process needs and a Swarm service cannot have.
//
// The conversion removes every key that `docker stack deploy` ignores. Most of them make no difference: `expose`,
// `depends_on`. Those listed here change what the process works with, or who can reach it.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/rules/rule.hpp"
#include "planner/rules/services/dropped_ports.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::need_not_kept {
namespace {

/// After "services.NAME."; * is the name of a network.
constexpr std::array<std::string_view, 40> kNeeds{"blkio_config",
                                                  "cgroup",
                                                  "cgroup_parent",
                                                  "cgroupns_mode",
                                                  "cpu_count",
                                                  "cpu_percent",
                                                  "cpu_rt_period",
                                                  "cpu_rt_runtime",
                                                  "cpu_shares",
                                                  "cpuset",
                                                  "deploy.placement.preferences",
                                                  "deploy.resources.reservations.devices",
                                                  "device_cgroup_rules",
                                                  "devices",
                                                  "dns_opt",
                                                  "external_links",
                                                  "gpus",
                                                  "group_add",
                                                  "ipc",
                                                  "label_file",
                                                  "mac_address",
                                                  "mem_swappiness",
                                                  "memswap_limit",
                                                  "networks.*.ipv4_address",
                                                  "networks.*.ipv6_address",
                                                  "networks.*.link_local_ips",
                                                  "networks.*.mac_address",
                                                  "oom_kill_disable",
                                                  "pid",
                                                  "post_start",
                                                  "pre_stop",
                                                  "privileged",
                                                  "runtime",
                                                  "security_opt",
                                                  "storage_opt",
                                                  "tmpfs",
                                                  "use_api_socket",
                                                  "userns_mode",
                                                  "uts",
                                                  "volumes.bind.selinux"};

/// The part of "services.web.networks.front.ipv4_address" that is in the list; empty for other keys. Names of services
/// and networks may contain dots, keys do not.
std::string_view need_of(std::string_view path) {
  if (!path.starts_with("services.")) return {};
  for (const std::string_view need : kNeeds) {
    const std::size_t star = need.find('*');
    const std::string_view end = star == std::string_view::npos ? need : need.substr(star + 1);
    if (!path.ends_with(end)) continue;
    const std::string_view front = path.substr(0, path.size() - end.size());
    if (star == std::string_view::npos ? front.ends_with('.') && front.find(".networks.") == std::string_view::npos
                                       : front.find(".networks.") != std::string_view::npos)
      return need;
  }
  return {};
}

std::string cure_of(std::string_view need) {
  if (need == "deploy.placement.preferences")
    return "give the nodes that label in the spec, and spread over node.labels.NAME";
  if (need == "volumes.bind.selinux") return "where SELinux is enforced, label the folder on each node";
  return "remove the setting if the service works without it; otherwise run that container outside the Swarm";
}

void add_built_image(const model::Cluster& cluster, const model::ComposeChange& change,
                     std::vector<text::Finding>& findings) {
  for (const model::Service& service : cluster.services) {
    if (change.path != "services." + service.name + ".build") continue;
    // Whoever writes a pin into a Compose file builds on that node, but a pin in the spec may be a guess.
    const auto pin = std::ranges::find_if(service.constraints, is_pin);
    if (pin != service.constraints.end() && pin->where.file > 0) continue;
    std::optional<text::Finding> finding = built_without_registry(change.path, service.image);
    if (!finding) continue;
    if (pin != service.constraints.end()) {
      finding->severity = text::Severity::info;
      finding->bearing.clause = "you build or load the image {} on the node of its service";
    }
    finding->file = change.file;
    finding->where = change.where;
    finding->place = service.name;
    findings.push_back(std::move(*finding));
  }
}

text::Finding finding_on_jobs(const model::ComposeChange& change) {
  return {.severity = text::Severity::warning,
          .message = {"the top-level key jobs is left out of the stack", "none of these jobs runs"},
          .file = change.file,
          .where = change.where,
          .help =
              "make each job a service with the label swarmplan.once=true and the restart condition none. Swarm "
              "has no schedule, so a job that repeats needs a scheduler such as swarm-cronjob",
          .bearing = {text::Bearing::Kind::none}};
}

text::Finding finding_on_ports(const std::string& service, const DroppedPorts& dropped) {
  static constexpr std::array<std::string_view, 1> kSaysMore{"only-port-dropped"};
  const model::ComposeChange& change = *dropped.change;
  return {.severity = text::Severity::warning,
          .message = {change.path + " is left out of the stack", change.explanation},
          .file = change.file,
          .where = change.where,
          .place = service,
          .help = "remove the port if only other services use it. Otherwise " + how_to_publish(dropped),
          .same_as = kSaysMore,
          .bearing = without_clients(dropped),
          .has_lines = true};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.control != model::Control::centralized) return findings;  // its hosts run the compose file as it is
  for (const model::ComposeChange& change : facts.cluster.changes) {
    if (change.kind != model::ComposeChange::Kind::left_out) continue;
    if (change.path == "jobs") findings.push_back(finding_on_jobs(change));
    if (change.path.ends_with(".build") && facts.cluster.topology.nodes.size() > 1)
      add_built_image(facts.cluster, change, findings);
    const std::string_view need = need_of(change.path);
    if (need.empty()) continue;
    const std::size_t name = std::string_view("services.").size();
    const std::size_t star = need.find('*');
    const std::size_t end =
        star == std::string_view::npos ? change.path.size() - need.size() - 1 : change.path.rfind(".networks.");
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("{}{} is left out of the stack, and the service runs without it",
                                                need == "tmpfs" ? "a part of " : "", change.path),
                                    change.explanation},
                        .file = change.file,
                        .where = change.where,
                        .place = change.path.substr(name, end - name),
                        .help = cure_of(need),
                        .bearing = {need == "deploy.placement.preferences" ? text::Bearing::Kind::none
                                                                           : text::Bearing::Kind::condition,
                                    "the application works without {}",
                                    {change.path}}});
  }
  for (const auto& [service, dropped] : dropped_ports(facts.cluster))
    findings.push_back(finding_on_ports(service, dropped));
  return findings;
}

}  // namespace

extern const RulePage page;  // need_not_kept.md

extern const Rule rule{
    .name = "need-not-kept",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,

    .page = page,
    .check = check,
};

}  // namespace planner::rules::need_not_kept
