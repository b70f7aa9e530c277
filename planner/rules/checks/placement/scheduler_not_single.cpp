// Reports schedulers of Appwrite that run several times, or that nothing starts.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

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

std::vector<text::Finding> check_service(const ServiceInFile& in) { return in_swarm(in.service); }

}  // namespace

extern const RulePage page;  // scheduler_not_single.md

extern const Rule rule{
    .name = "scheduler-not-single",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
    .also = check_service,
};

}  // namespace planner::rules::scheduler_not_single
