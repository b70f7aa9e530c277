// `report --format json`, described by schemas/report.schema.json. Later versions may add keys, but never change the
// meaning of one.
#include "planner/output/report/json/report_json.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/analysis/failure/losses.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/story/not_judged.hpp"
#include "planner/rules/wording/goal_results.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::report {
namespace {

Json json_cluster(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  Json nodes = json_roles(model::count_roles(topology));
  nodes["total"] = model::count_roles(topology).total();
  Json json = {{"name", cluster.name}, {"topology", std::string(model::name_of(cluster.control))}, {"nodes", nodes}};
  for (const model::Level level : {model::Level::group, model::Level::region, model::Level::zone, model::Level::rack})
    if (const int count = model::count_places(topology, level); count > 0)
      json[std::string(model::name_of(level)) + "s"] = count;
  return json;
}

Json json_losses(const model::Topology& topology) {
  Json json = Json::array();
  for (const failure::DomainLoss& loss : failure::single_losses(topology)) {
    const model::FailureDomain& domain = topology.domains[loss.domain];
    json.push_back({{"id", domain.id}, {"level", domain.level}, {"left", json_roles(loss.left)}});
  }
  return json;
}

Json json_workers(const rules::Facts& facts) {
  if (!facts.cluster.has_layout()) return nullptr;
  std::vector<std::string> fatal;
  for (const model::DomainIndex domain : facts.workers.fatal)
    fatal.push_back(facts.cluster.topology.domains[domain].id);
  std::ranges::sort(fatal);
  Json left = Json::object();
  for (const auto& [level, least] : facts.workers.left) left[level] = least;
  return {{"total", facts.workers.total()}, {"left", std::move(left)}, {"fatal", fatal}};
}

Json json_stated_goals(const rules::Facts& facts) {
  Json json = Json::array();
  for (const rules::GoalResult& result : rules::goal_results(facts)) {
    json.push_back({{"goal", result.name}, {"state", name_of(result.state)}});
    if (!result.why.empty()) json.back()["why"] = result.why;
  }
  return json;
}

Json json_findings(const std::vector<text::Finding>& findings) {
  Json json = Json::array();
  for (const text::Finding& finding : findings) json.push_back(json_finding(finding));
  return json;
}

/// Lists the topics that the spec states first.
Json json_not_judged(const Report& report) {
  Json json = Json::array();
  const std::vector<NotJudged> list = list_not_judged(report);
  for (const bool given : {true, false})
    for (const NotJudged& each : list)
      if (each.given == given) json.push_back({{"what", std::string(name_of(each.topic))}, {"given", given}});
  return json;
}

/// The managers as they are now. `spare`: how many more may fail.
Json json_live(const rules::Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  const quorum::Quorum* now = facts.now ? &*facts.now : facts.quorum ? &*facts.quorum : nullptr;
  Json down = Json::array(), unplaced = Json::array(), placed_by = Json::object();
  for (const model::NodeIndex manager : model::managers_down(topology)) down.push_back(topology.nodes[manager].id);
  for (const model::NodeIndex node : facts.cluster.live->unplaced) unplaced.push_back(topology.nodes[node].id);
  for (const auto& [level, label] : facts.cluster.live->placed_by) placed_by[level] = label;
  Json replaced = Json::array();
  const std::vector<std::string> not_shown = facts.dump ? live::limits_of(*facts.dump) : std::vector<std::string>();
  for (const std::string& name : rules::replaced_managers(facts)) replaced.push_back(name);
  Json json = {{"managers", now == nullptr ? 0 : now->managers},
               {"reachable", now == nullptr ? 0 : now->up},
               {"down", std::move(down)},
               {"spare", now == nullptr ? 0 : now->tolerated},
               {"quorum", now != nullptr && now->up >= now->majority},
               {"unplaced", std::move(unplaced)},
               {"placed_by", std::move(placed_by)}};
  if (!replaced.empty()) json["replaced"] = std::move(replaced);
  if (!not_shown.empty()) json["not_shown"] = not_shown;
  return json;
}

Json json_stacks(const rules::Facts& facts) {
  Json stacks = Json::array();
  for (const application::StackVerdict& stack : facts.stacks) {
    Json verdict = Json::object();
    for (std::size_t level = 0; level < stack.worst.size(); ++level)
      verdict[facts.verdict.states[level].first] = std::string(application::name_of(stack.worst[level].outcome.state));
    stacks.push_back({{"name", stack.name.empty() ? Json() : Json(stack.name)},
                      {"optional", stack.optional},
                      {"uses", stack.uses},
                      {"verdict", verdict},
                      {"weakest", stack.weakest() == nullptr ? Json() : Json(stack.weakest()->id)}});
  }
  return stacks;
}

}  // namespace

Json json_roles(const model::RoleCounts& counts) {
  return {{"manager", counts.manager},
          {"loadbalancer", counts.loadbalancer},
          {"worker", counts.worker},
          {"service", counts.service}};
}

Json json_finding(const text::Finding& finding) {
  return {{"rule", finding.rule},       {"severity", std::string(text::name_of(finding.severity))},
          {"message", finding.message}, {"file", finding.file},
          {"line", finding.where.line}, {"column", finding.where.column},
          {"place", finding.place},     {"help", finding.help}};
}

JsonText emit_report_json(const Report& report) {
  const rules::Facts& facts = report.facts;
  constexpr std::size_t kMostKeys = 20;
  Json json = json_object_for(kMostKeys);
  json["cluster"] = json_cluster(facts.cluster);
  json["quorum"] = facts.quorum ? json_quorum(facts) : Json(nullptr);
  if (facts.cluster.live) json["live"] = json_live(facts);
  json["workers"] = json_workers(facts);
  json["goals"] = json_stated_goals(facts);
  json["application"] = json_application(facts);
  if (!facts.stacks.empty()) json["stacks"] = json_stacks(facts);
  json["capacity"] = json_capacity(facts);
  json["services"] = json_service_losses(report.services);
  if (facts.cluster.control == model::Control::decentralized) json["losses"] = json_losses(facts.cluster.topology);
  if (!facts.edges.edges.empty()) {
    json["edges"] = json_edges(facts);
    json["edge_losses"] = json_edge_losses(facts);
    json["endpoints"] = json_endpoints(facts);
  }
  for (const edges::MeshTraffic& each : facts.mesh)
    json["mesh"].push_back(
        {{"service", each.service}, {"leaves_zone", each.leaves_zone}, {"leaves_region", each.leaves_region}});
  if (facts.load) json["load"] = json_load(facts);
  json["findings"] = json_findings(report.findings);
  json["not_judged"] = json_not_judged(report);
  return json_text(json) + "\n";
}

}  // namespace planner::report
