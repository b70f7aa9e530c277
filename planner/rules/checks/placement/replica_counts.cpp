// The mode of a service, and the number of its replicas.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::mode_contradicted {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  const auto add_finding = [&](bool assumed, text::SourceRange where, text::Statement message, std::string help) {
    findings.push_back(unless_set(assumed || service.mode.is_assumed(),
                                  {.message = std::move(message), .where = where, .help = std::move(help)}));
  };
  const bool job = service.is_job();
  if (service.is_global() && service.replicas.value_or(0) > 0)
    add_finding(
        service.replicas.is_assumed(), service.replicas.where,
        {fmt::format("services.{} is {} and asks for {} replicas", service.name, *service.mode, *service.replicas),
         "docker stack deploy refuses it"},
        "remove replicas: a global service has one task on each node that meets its constraints");
  if (job && service.update)
    add_finding(false, service.update->where,
                {fmt::format("services.{} is a {} and has an update_config", service.name, *service.mode),
                 "the engine refuses it"},
                "remove update_config: Swarm runs a job again, it does not update it");
  return findings;
}

}  // namespace planner::rules::mode_contradicted

namespace planner::rules::scheduler_not_single {
namespace {

text::Finding run_twice(const model::Service& service, const std::string& how, std::string help) {
  return {.severity = text::Severity::warning,
          .message = {fmt::format("services.{} is a scheduler of Appwrite and runs {}", service.name, how),
                      "it takes no lock, so each copy starts the same scheduled work"},
          .where = service.where,
          .place = service.name,
          .help = std::move(help)};
}

std::vector<text::Finding> in_swarm(const model::Service& service) {
  const bool once = !service.is_global() && !service.per_zone && service.count() < 2;
  if (once || !stackfile::is_appwrite_scheduler(service)) return {};
  return {run_twice(service,
                    service.is_global() ? "on every node that it may use"
                    : service.per_zone  ? "in every zone"
                                        : fmt::format("{} times", service.count()),
                    "give it one replica; Swarm starts it on another node when its node fails")};
}

/// Without a Swarm, schedulers that run on one host stop with that host, because nothing moves them.
void add_started_by_hand(const Facts& facts, std::vector<text::Finding>& findings) {
  const yaml::YamlValue* services = facts.cluster.compose_source.tree.root().get("services");
  if (services == nullptr) return;
  std::vector<std::string> names;
  std::string profile;
  for (const yaml::YamlField& entry : services->entries) {
    const yaml::YamlValue* profiles = entry.value.get("profiles");
    if (profiles == nullptr || !stackfile::is_appwrite_scheduler(stackfile::read_service(entry))) continue;
    names.push_back(entry.key);
    profile = profiles->items.front().text;
  }
  if (names.empty()) return;
  findings.push_back({.severity = text::Severity::info,
                      .message = {fmt::format("Appwrite's schedulers ({}) run only on the host where you start them",
                                              text::folded(names, 2)),
                                  "when that host fails, scheduled work stops until you start them on another"},
                      .where = facts.cluster.compose.front().where,
                      .help = fmt::format("run services.sh --profile {} HOST for one host, and monitor it; a "
                                          "centralized plan moves them by itself",
                                          profile)});
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  const bool on_hosts = facts.cluster.control == model::Control::decentralized;
  const int hosts = on_hosts ? task_nodes(facts.cluster).count : 0;
  for (const model::Service& service : facts.cluster.services) {
    if (!on_hosts)
      for (text::Finding& finding : in_swarm(service)) findings.push_back(std::move(finding));
    if (hosts > 1 && stackfile::is_appwrite_scheduler(service))
      findings.push_back(run_twice(service, fmt::format("on each of the {} service hosts", hosts),
                                   "give it a profile in the compose file, and start it on one host with services.sh "
                                   "--profile NAME HOST"));
  }
  if (on_hosts) add_started_by_hand(facts, findings);
  return findings;
}

std::vector<text::Finding> check(const ServiceInFile& in) { return in_swarm(in.service); }

}  // namespace planner::rules::scheduler_not_single

namespace planner::rules::service_without_replicas {
namespace {

bool has_no_replicas(const model::Service& service) {
  return !service.is_global() && !model::is_run_once(service) && service.replicas && *service.replicas == 0;
}

/// Returns the services that the report takes for optional. The stack of a dump lacks the labels that show it.
std::set<std::string> optional_services(const FileAndLayout& in) {
  std::set<std::string> names;
  const auto add = [&](const std::vector<model::Service>& services, const std::vector<model::ServiceRole>& roles) {
    for (std::size_t i = 0; i < roles.size(); ++i)
      if (roles[i].optional != model::Optional::no) names.insert(services[i].name);
  };
  add(in.stack.services, systems::find_roles(named_services(in.stack), {}).of);
  add(in.layout.services, in.layout.roles);
  return names;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  if (std::ranges::none_of(in.stack.services, has_no_replicas)) return findings;
  const std::set<std::string> optional = optional_services(in);
  for (const model::Service& service : in.stack.services)
    if (has_no_replicas(service) && !optional.contains(service.name))
      findings.push_back({.severity = text::Severity::info,
                          .message = fmt::format("services.{} has 0 replicas, so it does not run", service.name),
                          .where = service.where,
                          .place = service.name,
                          .help = "give it replicas, or the label swarmplan.optional=true if the application does not "
                                  "need it"});
  return findings;
}

}  // namespace planner::rules::service_without_replicas
