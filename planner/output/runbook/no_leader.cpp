// The steps are those of lost_for_good.cpp, for a Swarm of which at most the addresses of the managers are known.
// With autolock, the key of a manager is encrypted as soon as it has joined, and until some seconds after its demotion.
// While `docker info` says "pending" after an unlock, `docker swarm init` does not return.
#include "planner/output/runbook/no_leader.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "embedded/no_leader.md.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/membership.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/page/page.hpp"
#include "planner/output/report/json/report_json.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace no_leader_md = embedded::no_leader_md;

/// A manager that is alone elects itself, so a list of one is not complete.
bool knows_managers(const live::NoLeader& lost) { return lost.managers.size() > 1; }

int managers_needed(const live::NoLeader& lost) { return quorum::majority_of(static_cast<int>(lost.managers.size())); }

/// Adds the paragraph of a part, and its commands. `marker` is the number of a step, or empty.
template <class Part, class... Values>
void add_paragraph(report::Section& section, const std::string& marker, Part part, const Values&... values) {
  section.blocks.emplace_back(report::Paragraph{plain_text(words_of_step(part), values...), "", marker, 0});
  for (std::string& line : docker::split_template(plain_text(commands_of_step(part), values...), '\n'))
    if (!line.empty()) section.blocks.emplace_back(report::Command{std::move(line), 0});
}

report::Paragraph leaderless_verdict(const live::NoLeader& lost, bool observed) {
  const auto cause = "cause"_is(no_leader_md::cause.text);
  const auto effect = "effect"_is(no_leader_md::effect.text);
  if (!observed) return report::plain(plain_text(no_leader_md::signs, cause, effect));
  if (lost.only_deadline)
    return {plain_text(no_leader_md::no_answer, effect), plain_text(no_leader_md::probably_lost), "", 0};
  return {plain_text(no_leader_md::no_leader, cause, effect), plain_text(no_leader_md::lost), "", 0};
}

report::Section known_managers(const live::NoLeader& lost) {
  constexpr std::size_t kManagersListed = 30;
  report::Section section;
  if (lost.managers.empty()) {
    add_paragraph(section, "", no_leader_md::unknown_managers);
    return section;
  }
  const auto source = "source"_is(lost.seen_on.empty() ? plain_text(no_leader_md::list_has)
                                                       : plain_text(no_leader_md::node_knows, "node"_is(lost.seen_on)));
  if (knows_managers(lost))
    add_paragraph(section, "", no_leader_md::several_managers, source, "count"_is(lost.managers.size()),
                  "needed"_is(managers_needed(lost)));
  else
    add_paragraph(section, "", no_leader_md::one_manager, source);
  std::set<std::string_view> endpoints;
  std::vector<std::string> twice;
  report::Table table{{"manager", "address"}, {}, {}};
  for (const live::KnownManager& manager : lost.managers) {
    if (!manager.endpoint.empty() && !endpoints.insert(manager.endpoint).second) twice.push_back(manager.endpoint);
    if (table.rows.size() < kManagersListed)
      table.rows.push_back(
          {manager.name.empty() ? "-" : manager.name, manager.endpoint.empty() ? "-" : manager.endpoint});
  }
  section.blocks.emplace_back(std::move(table));
  if (lost.managers.size() > kManagersListed)
    add_paragraph(section, "", no_leader_md::more_managers, "count"_is(lost.managers.size() - kManagersListed));
  if (!twice.empty()) add_paragraph(section, "", no_leader_md::listed_twice, "addresses"_is(text::enumerate(twice)));
  add_paragraph(section, "", lost.seen_on.empty() ? no_leader_md::old_list : no_leader_md::old_memory);
  return section;
}

/// Numbers the steps of several sections in a row.
struct NumberedSteps {
  std::vector<report::Section> sections;
  int last = 0;

  template <class Part, class... Values>
  void add(Part part, const Values&... values) {
    add_paragraph(sections.back(), fmt::format("{}.", ++last), part, values...);
  }
};

void add_return(const live::NoLeader& lost, NumberedSteps& steps) {
  steps.sections.push_back({plain_text(no_leader_md::bring_back), {}});
  steps.add(no_leader_md::find_leader);
  steps.add(no_leader_md::start_managers, "needed"_is(knows_managers(lost) ? std::to_string(managers_needed(lost))
                                                                           : plain_text(no_leader_md::any_majority)));
  steps.add(no_leader_md::find_reason);
}

void add_last_resort(const live::NoLeader& lost, NumberedSteps& steps) {
  steps.sections.push_back({plain_text(no_leader_md::last_resort), {}});
  add_paragraph(steps.sections.back(), "", no_leader_md::risks);
  steps.add(no_leader_md::power_off);
  steps.add(no_leader_md::check_lock, "count_locked_keys"_is(kCountLockedKeys));
  steps.add(no_leader_md::restart_survivors,
            "release"_is(docker::over_since(docker::engine_fact("promotion-asks-dead-manager"))));
  const bool has_address = layout::is_address(lost.address);
  const std::string address = has_address ? plain_text(no_leader_md::known_address, "address"_is(lost.address))
                                          : plain_text(no_leader_md::unknown_address);
  steps.add(no_leader_md::take_over, "address"_is(address),
            "take_over"_is(docker::force_command(has_address ? lost.address : "")));
  steps.add(no_leader_md::remove_nodes);
  steps.add(no_leader_md::check_survivors, "working_manager"_is(docker::kWorkingManager),
            "counted_manager"_is(docker::kCountedManager), "membership"_is(docker::kMembershipFormat));
}

report::Story no_leader_story(const std::optional<live::NoLeader>& observed, int columns) {
  const live::NoLeader lost = observed.value_or(live::NoLeader());
  const report::Section verdict{"", {leaderless_verdict(lost, observed.has_value())}};
  NumberedSteps steps{{verdict, known_managers(lost)}};
  add_return(lost, steps);
  add_last_resort(lost, steps);
  add_paragraph(steps.sections.emplace_back(), "", no_leader_md::see_runbook);
  return {"quorum-lost", "what to do", "any Swarm", std::move(steps.sections), columns};
}

JsonText no_leader_json(const live::Swarm& dump, std::span<const text::Finding> findings) {
  const live::NoLeader& lost = *dump.no_leader;
  const auto or_null = [](const std::string& value) { return value.empty() ? Json(nullptr) : Json(value); };
  Json known = Json::array(), found = Json::array();
  for (const live::KnownManager& manager : lost.managers)
    known.push_back({{"name", or_null(manager.name)}, {"address", or_null(manager.endpoint)}});
  for (const text::Finding& finding : findings) found.push_back(report::json_finding(finding));
  const std::size_t count = lost.managers.size();
  const Json nodes = {{"manager", count}, {"loadbalancer", 0}, {"worker", 0}, {"service", 0}, {"total", count}};
  const Json no_leader = {{"certain", !lost.only_deadline},
                          {"seen_on", or_null(lost.seen_on)},
                          {"known_managers", std::move(known)},
                          {"needed", knows_managers(lost) ? Json(managers_needed(lost)) : Json(nullptr)}};
  const Json state = {{"managers", knows_managers(lost) ? Json(count) : Json(nullptr)},
                      {"reachable", nullptr},
                      {"down", Json::array()},
                      {"spare", 0},
                      {"quorum", false},
                      {"unplaced", Json::array()},
                      {"placed_by", Json::object()},
                      {"no_leader", no_leader}};
  const Json cluster = {{"name", layout::name_from_file(dump.file)}, {"topology", "centralized"}, {"nodes", nodes}};
  const Json not_judged = {{"what", "nodes and services, which no manager can list"}, {"given", false}};
  return json_text(Json{{"cluster", cluster},
                        {"quorum", nullptr},
                        {"live", state},
                        {"capacity", nullptr},
                        {"services", nullptr},
                        {"findings", std::move(found)},
                        {"not_judged", Json::array({not_judged})}}) +
         "\n";
}

}  // namespace

std::string no_leader_steps(const std::optional<live::NoLeader>& lost, int columns) {
  return terminal_lines(report::story_text(no_leader_story(lost, columns))).text();
}

std::string no_leader_report(const live::Swarm& dump, std::span<const text::Finding> findings, std::string_view emitter,
                             int columns) {
  if (emitter == "report-json") return no_leader_json(dump, findings).text();
  report::Story story = no_leader_story(dump.no_leader, columns);
  story.name = layout::name_from_file(dump.file);
  story.findings = text::counted(static_cast<int>(findings.size()), "error");
  story.file = dump.file;
  story.result = dump.no_leader->only_deadline ? "the quorum is probably lost" : "the quorum is lost";
  if (emitter == "report-html") return page::story_page(story).text();
  if (emitter.starts_with("report-markdown")) return report::story_markdown(story).text();
  return emitter.starts_with("report-text") ? terminal_lines(report::story_text(std::move(story))).text() : "";
}

}  // namespace planner::runbook
