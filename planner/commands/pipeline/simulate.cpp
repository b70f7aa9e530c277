#include "planner/commands/pipeline/simulate.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/failure/capacity_after.hpp"
#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/commands/pipeline/asked_labels.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/commands/pipeline/rebalance_swarm.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/verdict/live_state.hpp"
#include "planner/rules/wording/keep_in_place.hpp"

namespace planner::pipeline {
namespace {

std::vector<model::QuestionError> check_level(const model::Cluster& cluster, const std::string& level) {
  const std::vector<std::string>& levels = cluster.topology.levels;
  if (level.empty()) return {};
  if (cluster.control == model::Control::decentralized || model::managers_of(cluster.topology).empty())
    return {{model::Asking::max, "", "this plan has no managers, so nothing has to be kept up for a quorum"}};
  if (std::ranges::find(levels, level) != levels.end()) return {};
  const std::vector<std::string_view> names(levels.begin(), levels.end());
  const std::string_view near = text::nearest(level, names);
  return {{model::Asking::max, level,
           fmt::format("this layout has no such kind of failure domain; {}it has {}",
                       near.empty() ? "" : fmt::format("did you mean {}? ", near), fmt::join(levels, ", "))}};
}

/// Predicts what happens to the spec's own services, not to placeholders.
void judge_services(const model::Cluster& cluster, const stackfile::Stack& stack, const failure::Failure& failure,
                    std::optional<int> seeds, report::Simulated& simulated) {
  failure::Simulation& simulation = simulated.simulation;
  if (!simulation.quorum || std::ranges::all_of(cluster.services, &model::Service::placeholder)) return;
  if (cluster.topology.labels_unknown) {  // the scheduler needs the labels
    stackfile::EligibleNodes nodes(cluster.topology);
    if (std::ranges::any_of(stack.services, [&](const auto& each) { return !nodes.of(each).unseen.empty(); })) return;
  }
  simulated.forecast = failure::forecast_services(cluster, stack, failure, simulation, seeds);
  if (simulated.forecast)
    simulated.short_networks = failure::withhold_addresses(cluster, stack, failure, *simulated.forecast);
  for (const failure::CapacityGoalAfter& goal : failure::capacity_goals_after(cluster, stack, failure))
    simulation.goals.push_back(
        {goal.goal, goal.met,
         goal.met ? "" : "it promises room for all after this loss: " + capacity::bottlenecks_words(goal.after)});
}

/// The services with one replica that only a drain interrupts, and whose update starts the new task first.
void find_moves(const stackfile::Stack& stack, report::Simulated& simulated) {
  const failure::Simulation& simulation = simulated.simulation;
  const auto starts_first = [](const model::Service& service) { return service.update_order() == "start-first"; };
  if (simulation.asked.drain.empty() || !simulation.asked.fail.empty() || !simulation.asked.cut.empty()) return;
  if (std::ranges::none_of(stack.services, starts_first)) return;
  std::set<std::string_view> interrupted;
  for (std::size_t i = 0; i < simulation.parts.size(); ++i)
    if (simulation.parts[i].state == application::State::recovers)
      interrupted.insert(simulated.application.parts[i].id);
  for (failure::ServiceMoves& service :
       failure::find_service_moves(simulated.cluster, stack, simulated.application)) {
    if (!service.starts_first || !interrupted.contains(service.name)) continue;
    service.name = stackfile::deployed_name(stack.name, service.name);
    simulated.move_first.push_back(std::move(service));
  }
}

/// What the failure breaks for edges that stay up.
std::vector<std::string> broken_for_edges(const model::Cluster& cluster, const report::Simulated& simulated) {
  std::vector<std::string> broken;
  for (const edges::EdgeAfter& edge : simulated.edges)
    if (edge.up && edge.before && !edge.served.way)
      broken.push_back("no home serves " + cluster.topology.places[edge.served.edge].id);
  const auto missed = [](const std::vector<failure::GoalAfter>& goals) {
    return std::ranges::find_if(goals,
                                [](const failure::GoalAfter& goal) { return goal.goal == "edge_rtt" && !goal.met; });
  };
  const std::vector<failure::GoalAfter> before =
      edges::edge_goals_after(cluster, failure::read_failure(cluster.topology, {}).failure);
  const std::vector<failure::GoalAfter>& after = simulated.simulation.goals;
  if (missed(before) == before.end() && missed(after) != after.end()) broken.push_back(missed(after)->why);
  return broken;
}

/// What the forecast shows and the needs of services do not: addresses.
void add_forecast(const report::Simulated& simulated, stops::StopJudged& stop) {
  const failure::Forecast& forecast = *simulated.forecast;
  if (std::ranges::any_of(forecast.services, [](const auto& service) { return service.lost.max > 0; }))
    for (const capacity::Bottleneck& network : simulated.short_networks) stop.networks.push_back(network.what);
}

/// What `simulate` reports without --max: the answer is no for all of it. Call it after the edges are added.
void add_simulation(const failure::Simulation& simulation, stops::StopJudged& stop) {
  if (simulation.quorum && !simulation.quorum->kept) stop.quorum = false;
  stop.holds = simulation.application.holds();
  for (const failure::DataQuorumAfter& quorum : simulation.quorums)
    if (!quorum.kept && std::ranges::find(stop.lost_quorums, quorum.id) == stop.lost_quorums.end())
      stop.lost_quorums.push_back(quorum.id);
  for (const failure::GoalAfter& goal : simulation.goals)
    if (!goal.met && std::ranges::find(stop.edges, goal.why) == stop.edges.end())
      stop.broken.push_back(goal.goal + ": " + goal.why);
}

/// How much may be stopped on top of the failure, whether the failure itself may, and an order for all nodes.
void judge_maintenance(const model::Cluster& cluster, const stackfile::Stack& stack, const failure::Failure& failure,
                       std::string_view level, const live::Swarm* swarm, report::Simulated& simulated) {
  const migration::Side layout{simulated.file, cluster, stack, swarm};
  const stops::StopCheck besides(layout, failure);
  stops::StopCheck check(layout);
  simulated.maintenance = stops::largest_stop(cluster, failure, level, stops::kMaintenanceSteps, &besides);
  const failure::FailureQuestion& asked = simulated.simulation.asked;
  if (!asked.fail.empty() || !asked.drain.empty()) {
    simulated.stop = stops::judge_stop(cluster, failure, check.outlook_of({.failure = &failure}));
    simulated.stop->covered_by = stops::covering_goal(cluster, failure);
    simulated.stop->edges = broken_for_edges(cluster, simulated);
    add_simulation(simulated.simulation, *simulated.stop);
    if (simulated.forecast) add_forecast(simulated, *simulated.stop);
  } else if (asked.cut.empty()) {
    simulated.order = stops::reboot_order(check, swarm != nullptr ? live::leader_of(*swarm) : "");
  }
}

}  // namespace

WhatIfAnswer simulate(std::string_view text, std::string_view file, const WhatIf& question, std::string_view format,
                      const model::InputFiles& inputs, int columns) {
  Opened opened = open_layout(text, file, inputs);
  if (!opened.cluster) return {false, std::move(opened.errors), {}, {}, false};
  if (!opened.compose.empty()) return {false, std::move(opened.compose), {}, {}, false};
  const model::Cluster& cluster = *opened.cluster;
  const failure::FailureQuestion asked{question.fail, question.drain, question.cut};
  failure::FailureReading failure = failure::read_failure(cluster.topology, asked);
  for (model::QuestionError& error : check_level(cluster, question.max)) failure.errors.push_back(std::move(error));
  if (!failure.errors.empty()) return {true, {}, model::visible(std::move(failure.errors)), {}, false};

  stackfile::Stack stack = stackfile::make_stack(cluster);
  if (!question.max.empty()) treat_labels_as_pins(*opened.cluster);
  find_hazards(*opened.cluster, stack, inputs);
  report::Simulated simulated{
      std::string(file), cluster, failure::simulate_failure(cluster, failure.asked, failure.failure), {}, {}, {}, {}};
  simulated.in_doubt =
      failure::managers_in_doubt(cluster, failure.failure, question.max.empty() ? "node" : question.max);
  simulated.edges = edges::edges_after(cluster, failure.failure);
  simulated.dns = geodns::countries_after(cluster, failure.failure);
  simulated.dns_networks = geodns::networks_after(cluster, failure.failure);
  if (!simulated.dns.empty()) {
    simulated.load_before = geodns::load_after(cluster, failure.failure, simulated.edges, true);
    simulated.load = geodns::load_after(cluster, failure.failure, simulated.edges);
  }
  for (failure::GoalAfter& goal : edges::edge_goals_after(cluster, failure.failure))
    simulated.simulation.goals.push_back(std::move(goal));

  simulated.application = geodns::find_application(cluster, stack);
  failure::add_application(cluster, simulated.application, failure.failure, simulated.simulation);
  find_moves(stack, simulated);
  if (!opened.dump || !live::nothing_runs(*opened.dump))
    judge_services(cluster, stack, failure.failure, question.seeds, simulated);
  if (!question.max.empty())
    judge_maintenance(cluster, stack, failure.failure, question.max, opened.dump ? &*opened.dump : nullptr, simulated);
  const std::string repair = opened.dump ? live::why_repair_first(*opened.dump) : "";
  if (!repair.empty()) simulated.order.reset();  // it would count on managers that cannot come back
  if (simulated.forecast) rules::keep_in_place(opened.swarm_now, simulated.forecast->mend);
  if (simulated.order) rules::keep_in_place(opened.swarm_now, simulated.order->spread_again);
  if (opened.dump && simulated.forecast)
    for (failure::ForceUpdate& update : simulated.forecast->mend) add_stopped_update(update, *opened.dump);
  if (opened.dump && simulated.order)
    for (failure::ForceUpdate& update : simulated.order->spread_again) add_stopped_update(update, *opened.dump);
  WhatIfAnswer answer{true, {}, {}, {}, simulated.holds()};
  if (format == "json") {
    answer.content = report::emit_simulation_json(simulated);
    return answer;
  }
  report::Story story = report::simulation_story(simulated);
  if (!repair.empty())
    story.sections.insert(story.sections.begin(), {"", {report::Paragraph{repair, "FIRST:", "", 0}}});
  if (opened.dump && !opened.dump->remarks.empty()) story.sections.push_back(report::remarks_section(*opened.dump));
  if (opened.dump && !opened.dump->not_shown.empty()) story.sections.push_back(report::not_shown_section(*opened.dump));
  story.columns = columns;
  answer.content =
      format == "markdown" ? report::story_markdown(story).text() : terminal_lines(report::story_text(story)).text();
  return answer;
}

}  // namespace planner::pipeline
