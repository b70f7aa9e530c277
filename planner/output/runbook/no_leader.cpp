// The steps are those of lost_for_good.cpp, for a Swarm of which at most the addresses of the managers are known.
// With autolock, the key of a manager is encrypted as soon as it has joined, and until some seconds after its demotion.
// While `docker info` says "pending" after an unlock, `docker swarm init` does not return.
#include "planner/output/runbook/no_leader.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/membership.hpp"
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

/// A manager that is alone elects itself, so a list of one is not complete.
bool knows_managers(const live::NoLeader& lost) { return lost.managers.size() > 1; }

int managers_needed(const live::NoLeader& lost) { return quorum::majority_of(static_cast<int>(lost.managers.size())); }

report::Section leaderless_verdict(const live::NoLeader& lost, bool observed) {
  const char* const effect = "Containers keep serving. Nothing is restarted, moved, scaled or deployed.";
  const char* const cause = "No more than half of the managers are up and connected to each other.";
  if (!observed)
    return {
        "",
        {report::plain(fmt::format("The quorum is lost if `docker node ls` on a manager says \"The swarm does not have "
                                   "a leader\", or ends with \"context deadline exceeded\". {} {}",
                                   cause, effect))}};
  if (lost.only_deadline)
    return {"",
            {report::Paragraph{fmt::format("no leader has answered in time. {}", effect),
                               "THE QUORUM IS PROBABLY LOST:", "", 0}}};
  return {
      "",
      {report::Paragraph{fmt::format("this Swarm has no leader. {} {}", cause, effect), "THE QUORUM IS LOST:", "", 0}}};
}

report::Section known_managers(const live::NoLeader& lost) {
  constexpr std::size_t kManagersListed = 30;
  if (lost.managers.empty())
    return {"",
            {report::plain("More than half of the managers must be up, for example 2 of 3, 3 of 4, or 3 of 5. A dead "
                           "manager counts until it is demoted. To see which managers a node knows, run there:"),
             report::Command{"docker info | swarmplan report -", 0}}};
  const std::string source = lost.seen_on.empty() ? "The last list of nodes has" : lost.seen_on + " knows";
  report::Section section{
      "",
      {report::plain(knows_managers(lost)
                         ? fmt::format("{} {} managers, and {} of them must be up:", source, lost.managers.size(),
                                       managers_needed(lost))
                         : source + " only one manager. There must be more, and more than half of them must be up:")}};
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
    section.blocks.emplace_back(report::plain(fmt::format("And {} more.", lost.managers.size() - kManagersListed)));
  if (!twice.empty())
    section.blocks.emplace_back(report::plain(fmt::format(
        "{} is listed more than once: that machine has joined again, and its stale node counts but never votes. When "
        "there is a leader again, see swarmplan explain manager-replaced.",
        text::enumerate(twice))));
  section.blocks.emplace_back(
      report::plain(lost.seen_on.empty()
                        ? "The list may be out of date; docker info on a manager shows which managers it knows."
                        : "The list is what this node remembers, and may be out of date: compare it with docker info "
                          "on the other managers."));
  return section;
}

/// Numbers the steps of several sections in a row.
struct NumberedSteps {
  std::vector<report::Section> sections;
  int last = 0;

  void add(std::string words, std::string command = {}) {
    sections.back().blocks.emplace_back(report::Paragraph{std::move(words), "", fmt::format("{}.", ++last), 0});
    if (!command.empty()) sections.back().blocks.emplace_back(report::Command{std::move(command), 0});
  }
};

void add_return(const live::NoLeader& lost, NumberedSteps& steps) {
  steps.sections.push_back({"First bring managers back: this loses nothing", {}});
  steps.add(
      "Run `docker node ls` on every manager that you can reach; an election may take a minute. If one of them lists "
      "the nodes, the Swarm works there and the others are only cut off: repair the network, and force nothing.");
  steps.add(
      fmt::format("Start the managers that are down, and open port 2377/tcp between all of them. The quorum returns "
                  "by itself as soon as {} are up. Do not run `docker swarm leave` on a manager, and do not delete "
                  "/var/lib/docker/swarm: that manager would never vote again.",
                  knows_managers(lost) ? std::to_string(managers_needed(lost)) : "more than half"));
  steps.add(
      "If a manager runs and does not count, check that it has its old address and free disk space, and ask it for the "
      "reason. If it is locked, run `docker swarm unlock` there.",
      "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
}

void add_last_resort(const live::NoLeader& lost, NumberedSteps& steps) {
  steps.sections.push_back(
      {"Only if too few managers can ever return: one takes over",
       {report::plain("This keeps services, secrets and the list of nodes as that one manager has them; changes that "
                      "it has missed are lost. It is then the only manager, and tasks may restart. Never do it on two "
                      "managers, or while the others may still run: there would be two Swarms.")}});
  steps.add("Switch off the managers that you give up, so that none returns by itself.");
  steps.add(
      "Choose ONE manager that is left, and run there the command below. It must print 0: otherwise the Swarm is "
      "autolocked, no manager can take over, and only a backup made without the lock or a new Swarm helps.",
      kCountLockedKeys);
  steps.add(fmt::format("On Docker before {}, restart docker on the other managers that are left.",
                        docker::over_since(docker::engine_fact("promotion-asks-dead-manager"))));
  const bool has_address = layout::is_address(lost.address);
  steps.add(
      fmt::format("On the chosen manager, copy the state, take over, and restart docker. {}:",
                  has_address
                      ? lost.address + " is right only on the node that was asked; on another one write its own address"
                      : "Write its address in place of ITS-IP"),
      "sudo cp -a /var/lib/docker/swarm /var/lib/docker/swarm.before");
  steps.sections.back().blocks.emplace_back(report::Command{docker::force_command(has_address ? lost.address : ""), 0});
  steps.sections.back().blocks.emplace_back(report::Command{"sudo systemctl restart docker", 0});
  steps.add("When `docker node ls` shows it as Leader, remove each dead node:", "docker node rm --force NODE");
  steps.add(
      fmt::format("The other managers that are left join again by themselves. After two minutes each must print "
                  "{}; if it prints {}, restart docker there. Then promote workers, one at a time, until there are "
                  "3 or 5 managers.",
                  docker::kWorkingManager, docker::kCountedManager),
      fmt::format("docker info --format '{}'", docker::kMembershipFormat));
}

report::Story no_leader_story(const std::optional<live::NoLeader>& observed, int columns) {
  const live::NoLeader lost = observed.value_or(live::NoLeader());
  NumberedSteps steps{{leaderless_verdict(lost, observed.has_value()), known_managers(lost)}};
  add_return(lost, steps);
  add_last_resort(lost, steps);
  steps.sections.push_back(
      {"",
       {report::plain("The runbook that swarmplan plan writes has these steps for your hosts, and those for "
                      "autolocked Swarms and expired certificates.")}});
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
