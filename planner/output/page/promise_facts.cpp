// Gives the page's script the goals and the conditions that `simulate` puts first.
#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/output/page/page_parts.hpp"

namespace planner::page {
namespace {

/// Each choice costs a simulation, whose work grows with the nodes and the parts.
constexpr std::size_t kMostChoicesTimesSize = 100'000;

/// Returns the goals that a failure can break while every part works, which the script cannot evaluate.
std::vector<std::string> goals_beside_parts(const model::Goals& goals) {
  std::vector<std::string> names;
  if (goals.commit_latency) names.emplace_back("commit_latency");
  if (!goals.edges.empty()) names.emplace_back("edges");
  if (goals.edge_rtt) names.emplace_back("edge_rtt");
  return names;
}

std::vector<std::string> goals_missed_without(const rules::Facts& facts, const std::string& reference) {
  const model::Cluster& cluster = facts.cluster;
  const failure::FailureReading loss = failure::read_failure(cluster.topology, {{reference}, {}, {}});
  failure::Simulation simulation = failure::simulate_failure(cluster, loss.asked, loss.failure);
  std::ranges::move(edges::edge_goals_after(cluster, loss.failure), std::back_inserter(simulation.goals));
  failure::add_application(cluster, facts.application, loss.failure, simulation);
  std::vector<std::string> missed;
  for (const failure::GoalAfter& goal : simulation.goals)
    if (!goal.met) missed.push_back(goal.goal + ": " + goal.why);
  return missed;
}

/// Maps the name of each single domain and node to the goals that its loss breaks. No file can list every set of them.
Json goal_facts(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const model::Goals& goals = cluster.goals;
  Json missed = Json::object();
  if (goals.survive.empty() && goals.application.empty() && goals_beside_parts(goals).empty()) return missed;
  std::vector<std::string> choices;
  for (const model::FailureDomain& domain : cluster.topology.domains) choices.push_back(domain.id);
  for (const model::Node& node : cluster.topology.nodes) choices.push_back(node.id);
  const std::size_t size = choices.size() + facts.application.parts.size();
  choices.resize(std::min(choices.size(), kMostChoicesTimesSize / size));
  for (const std::string& choice : choices) missed.emplace(choice, goals_missed_without(facts, choice));
  return missed;
}

Json condition_facts(const rules::Facts& facts) {
  const std::vector<application::Part>& parts = facts.application.parts;
  const auto conditions = [&](bool is_hit) {
    return application::conditions_of(facts.cluster, facts.application,
                                      {[is_hit](const application::Part&) { return is_hit; }, std::nullopt});
  };
  std::set<std::pair<std::string, std::string>> of_every_loss;
  for (const auto& [part, condition] : conditions(false))
    of_every_loss.emplace(part, application::clause_of(condition));
  std::map<std::string_view, int> numbers;
  for (const application::Part& part : parts) numbers[part.id] = static_cast<int>(&part - parts.data());
  Json all = Json::array();
  for (const auto& [part, condition] : conditions(true))
    all.push_back({{"part", part.empty() ? -1 : numbers.at(part)},
                   {"clause", condition.clause},
                   {"things", condition.things},
                   {"always", of_every_loss.contains({part, application::clause_of(condition)})}});
  return all;
}

/// The index is the number of managers that are lost at once. The clause is empty if the heartbeat is long enough.
Json heartbeat_facts(const rules::Facts& facts) {
  const application::Part* swarm = application::find_part(facts.application, application::PartKind::swarm);
  Json clauses = Json::array();
  for (int lost = 0; swarm != nullptr && lost <= swarm->members.up - swarm->members.needs; ++lost) {
    const std::optional<application::HeartbeatRisk> risk =
        application::heartbeat_risk_of(facts.cluster, facts.application, lost);
    clauses.push_back(risk ? application::clause_of(application::condition_of(facts.cluster, *risk)) : "");
  }
  return clauses;
}

}  // namespace

void add_promise_facts(const rules::Facts& facts, Json& json) {
  json["missedGoals"] = goal_facts(facts);
  json["otherGoals"] = goals_beside_parts(facts.cluster.goals);
  json["conditions"] = condition_facts(facts);
  json["heartbeats"] = heartbeat_facts(facts);
}

}  // namespace planner::page
