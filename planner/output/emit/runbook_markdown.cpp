// Generates RUNBOOK.md, which says what to do in an outage and names the hosts of this layout. The runbook has only the
// sections that apply to the spec.
#include <algorithm>
#include <vector>

#include "embedded/runbook.md.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/emit/guide.hpp"
#include "planner/output/runbook/application_stops.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::emit {
namespace {

namespace runbook_md = embedded::runbook_md;

struct Situation {
  MarkdownPart<Placeholder<"section">> row;
  std::string_view heading;
  Markdown section;  // It is empty if the situation cannot arise.
};

/// The loss that the report names first comes first here too.
std::vector<Situation> outages_of(const rules::Facts& facts) {
  std::vector<Situation> outages{
      {runbook_md::application_stops, runbook::kApplicationStops, runbook::application_stops(facts)},
      {runbook_md::nothing_to_spare, runbook::kNothingToSpare,
       runbook::nothing_to_spare(facts.cluster, *facts.quorum).text},
      {runbook_md::no_leader, runbook::kNoLeader, runbook::quorum_lost_runbook(facts).text + "\n"}};
  const std::vector<application::Weakness>& weaknesses = facts.verdict.weaknesses;
  if (!weaknesses.empty() && weaknesses.front().hit.part->kind == application::PartKind::swarm)
    std::rotate(outages.begin(), outages.end() - 1, outages.end());
  std::erase_if(outages, [](const Situation& each) { return each.section.empty(); });
  return outages;
}

void add_swarm_runbook(Guide& guide, const rules::Facts& facts) {
  guide.add(runbook_md::introduction);
  if (facts.cluster.network.wireguard_port) guide.add(runbook_md::tunnels);
  guide.add(runbook_md::situations);
  Markdown sections;
  for (const Situation& each : outages_of(facts)) {
    guide.add(each.row, "section"_is(each.heading));
    sections += each.section;
  }
  guide.add(runbook_md::backups, "back_up"_is(runbook::kBackUp), "restore"_is(runbook::kRestore));
  guide.text += sections + runbook::state_backup(facts.cluster, *facts.quorum);
}

}  // namespace

Markdown emit_runbook_markdown(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  Guide guide;
  guide.add(runbook_md::title, "cluster"_is(facts.cluster.name));
  if (facts.cluster.control == model::Control::decentralized) {
    guide.add(runbook_md::without_swarm);
    guide.add_step(runbook_md::update_dns);
    guide.add_step(runbook_md::replace_host);
  } else if (facts.quorum) {
    add_swarm_runbook(guide, facts);
  } else {
    guide.add(runbook_md::no_manager);
  }
  return guide.text;
}

}  // namespace planner::emit
