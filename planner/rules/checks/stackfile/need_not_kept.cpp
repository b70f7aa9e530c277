// Settings of a compose file that a process needs and a Swarm service cannot have.
//
// The conversion removes every key that `docker stack deploy` ignores. Most of them make no difference: `expose`,
// `depends_on`. The conversion marks those that change what the process works with, or who can reach it.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/rules/rule.hpp"
#include "planner/rules/services/dropped_ports.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::need_not_kept {
namespace {

/// Returns the service in a path such as "services.web.privileged", or an empty string. Its name may have dots.
std::string service_in(const std::string& path, const std::set<std::string>& paths_of_services) {
  for (std::size_t end = path.rfind('.'); end != std::string::npos && end > 0; end = path.rfind('.', end - 1))
    if (paths_of_services.contains(path.substr(0, end))) return path.substr(0, end).substr(path.find('.') + 1);
  return "";
}

text::Finding finding_on_setting(const model::ComposeChange& change, std::string service) {
  const bool is_preference = change.path.ends_with(".placement.preferences");
  const char* cure =
      "remove the setting if the service works without it; otherwise run that container outside the Swarm";
  if (service.empty())
    cure =
        "remove the setting if the services work without it; otherwise create that object yourself, and declare it "
        "external";
  if (is_preference) cure = "give the nodes that label in the spec, and spread over node.labels.NAME";
  if (change.path.ends_with(".bind.selinux")) cure = "where SELinux is enforced, label the folder on each node";
  const bool may_harm = !is_preference && !service.empty();
  return {.severity = text::Severity::warning,
          .message = {fmt::format("{}{} is left out of the stack{}", change.lost == change.path ? "" : "a part of ",
                                  change.path, service.empty() ? "" : ", and the service runs without it"),
                      change.explanation},
          .file = change.file,
          .where = change.where,
          .place = std::move(service),
          .help = cure,
          .bearing = {may_harm ? text::Bearing::Kind::condition : text::Bearing::Kind::none,
                      "the application works without {}",
                      {change.lost}}};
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

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.control != model::Control::centralized) return findings;  // its hosts run the compose file as it is
  std::set<std::string> paths_of_services;
  for (const model::Service& service : facts.cluster.services) paths_of_services.insert("services." + service.name);
  for (const model::ComposeChange& change : facts.cluster.changes) {
    if (change.kind != model::ComposeChange::Kind::left_out) continue;
    if (change.path == "jobs") findings.push_back(finding_on_jobs(change));
    if (change.path.ends_with(".build") && facts.cluster.topology.nodes.size() > 1)
      add_built_image(facts.cluster, change, findings);
    if (!change.lost.empty() && change.path != "jobs")
      findings.push_back(finding_on_setting(change, service_in(change.path, paths_of_services)));
  }
  for (const auto& [service, dropped] : dropped_ports(facts.cluster))
    findings.push_back(finding_on_ports(service, dropped));
  return findings;
}

}  // namespace planner::rules::need_not_kept
