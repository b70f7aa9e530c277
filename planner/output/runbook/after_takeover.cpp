// The part of the runbook that follows when one manager leads again: more managers, the services, and new hosts.
// lost_for_good.cpp says which step worked on which engine.
#include <algorithm>

#include "embedded/takeover.md.hpp"
#include "planner/analysis/failure/capacity_after.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace takeover_md = embedded::takeover_md;

Runbook more_managers(const model::Cluster& cluster, const quorum::Quorum& quorum, const StepNumbers& numbers) {
  const int wanted = quorum.managers % 2 == 0 ? quorum.managers - 1 : quorum.managers;
  RunbookSteps steps;
  add_promotion(steps, cluster);
  steps.add(takeover_md::wait_for_promoted,
            {.expected = std::string(docker::kWorkingManager), .waits = true, .may_fail = true},
            "fix_manager"_is(numbers.fix_manager));
  return steps.section(kReplaceDead, fill_in(takeover_md::replace_dead, "number"_is(numbers.replace_dead),
                                             "nodes"_is(text::counted(std::max(wanted, 3), "node"))));
}

Markdown deployed_names(const rules::Facts& facts, const std::vector<std::string>& services) {
  std::vector<std::string> names;
  for (const std::string& service : services)
    names.push_back("`" + stackfile::deployed_name(facts.stack.name, service) + "`");
  return markdown_sentence(text::enumerate(names));
}

Markdown services_without_node(const rules::Facts& facts, const report::Outlook& outlook) {
  Markdown text;
  for (const report::Case& lost : outlook.cases) {
    const failure::FailureReading reading = failure::read_failure(facts.cluster.topology, {{lost.id}, {}, {}});
    if (!reading.errors.empty()) continue;
    const std::vector<std::string> names = failure::stranded_services(facts.cluster, facts.stack, reading.failure);
    if (!names.empty())
      text += fill_in(takeover_md::stranded_services, "domain"_is(markdown_code(lost.id)),
                      "services"_is(deployed_names(facts, names)));
  }
  return text.empty() ? "" : text + "\n";
}

Markdown services(const rules::Facts& facts, const report::Outlook& outlook, const StepNumbers& numbers) {
  std::vector<std::string> local;
  const stackfile::DataPlaces places(facts.stack);
  for (const model::Service& service : facts.stack.services)
    if (places.of(service).reach == stackfile::DataReach::node) local.push_back(service.name);
  RunbookSteps steps;
  steps.add(takeover_md::count_replicas, "list_services"_is(list_services(facts.stack)));
  steps.add(takeover_md::find_reason);
  Markdown text = fill_in(takeover_md::check_services, "number"_is(numbers.check_services)) + steps.text() +
                  services_without_node(facts, outlook);
  if (!local.empty())
    text += fill_in(takeover_md::lost_data, "services"_is(deployed_names(facts, local)),
                    "keep"_is(local.size() == 1 ? "keeps" : "keep"));
  return text;
}

Runbook new_hosts(const model::Cluster& cluster, const StepNumbers& numbers) {
  RunbookSteps steps;
  add_way_back(steps, cluster);
  steps.add(takeover_md::restart_leader);
  const Markdown lead =
      fill_in(takeover_md::new_hosts, "number"_is(numbers.new_hosts), "replace_dead"_is(numbers.replace_dead));
  return steps.section(kNewHosts, lead) + Runbook{takeover_md::troubles_of_hosts};
}

}  // namespace

Runbook after_takeover(const rules::Facts& facts, const report::Outlook& outlook, const StepNumbers& numbers) {
  return more_managers(facts.cluster, outlook.quorum, numbers) + Runbook{services(facts, outlook, numbers)} +
         new_hosts(facts.cluster, numbers);
}

}  // namespace planner::runbook
