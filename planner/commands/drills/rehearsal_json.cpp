// `rehearse --format json`. Later versions may add keys, but never change the meaning of one.
#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "planner/commands/drills/application_verdict.hpp"
#include "planner/commands/drills/drill_survival.hpp"
#include "planner/commands/drills/drill_verdict.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/commands/drills/zone_distances.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::drills {
namespace {

Json json_names(const RehearsalPlan& plan, const std::vector<EngineIndex>& engines) {
  Json names = Json::array();
  for (const EngineIndex engine : engines) names.push_back(plan.engines[engine].name);
  return names;
}

Json time_of(const std::optional<double>& time) { return time ? Json(*time) : Json(nullptr); }

Json json_side(const RehearsalPlan& plan, const DrillSide& side, const SideSeen* seen) {
  Json json = {{"managers", json_names(plan, side.managers)}, {"predicted", {{"kept", side.kept}}}};
  if (seen == nullptr) return json;
  json["observed"] = {{"kept", seen->kept}, {"reachable", seen->reachable}};
  if (!seen->words.empty()) json["observed"]["words"] = seen->words;
  return json;
}

Json json_zones(const RehearsalPlan& plan, const std::vector<TaskSpan>* predicted, const std::vector<int>& seen) {
  Json json = Json::object();
  for (std::size_t zone = 0; zone < plan.zones.size() && zone < seen.size(); ++zone) {
    Json& own = json[plan.zones[zone]];
    if (predicted != nullptr && !predicted->empty())
      own["predicted"] = {{"min", (*predicted)[zone].least}, {"max", (*predicted)[zone].most}};
    own["observed"] = seen[zone];
  }
  return json;
}

Json json_services(const RehearsalPlan& plan, const Drill& drill, const DrillSeen& seen) {
  Json list = Json::array();
  for (std::size_t i = 0; i < seen.services.size(); ++i) {
    const ServicePrediction* predicted = drill.services.empty() ? nullptr : &drill.services[i];
    const ServiceSeen& own = seen.services[i];
    list.push_back(
        {{"name", plan.services[i].name},
         {"before", json_zones(plan, predicted == nullptr ? nullptr : &predicted->before, own.before)},
         {"after", json_zones(plan, predicted == nullptr ? nullptr : &predicted->after, own.after)},
         {"returned", json_zones(plan, predicted == nullptr ? nullptr : &predicted->returned, own.returned)}});
    if (!own.mended.empty())
      list.back()["mended"] = json_zones(plan, predicted == nullptr ? nullptr : &predicted->mended, own.mended);
  }
  return list;
}

const char* word_of(DrillKind kind) {
  switch (kind) {
    case DrillKind::fail: return "fail";
    case DrillKind::stop: return "stop";
    case DrillKind::cut: return "cut";
    case DrillKind::one_way: return "one_way";
    case DrillKind::slow: return "slow";
    case DrillKind::lossy: return "lossy";
    case DrillKind::flap: return "flap";
    case DrillKind::update: return "update";
    case DrillKind::drain: break;
  }
  return "drain";
}

Json json_poor_link(const PoorLink& link, const LinkSeen& seen) {
  constexpr const char* effects[] = {"none", "nodes", "unknown"};
  return {{"predicted_effect", effects[static_cast<std::size_t>(link.effect)]},
          {"new_leaders", seen.new_leaders},
          {"changes_ms", seen.changes_ms},
          {"refused", seen.refused},
          {"tasks_restarted", seen.tasks_restarted}};
}

Json json_application(const Drill& drill, const ApplicationSeen& seen) {
  const auto count = [](bool known, int number) { return known ? Json(number) : Json(nullptr); };
  const std::optional<ClientSeen>& client = seen.main_client();
  const WritesSeen writes = seen.writes.value_or(WritesSeen());
  const auto tenths = [](std::optional<double> time) {
    return time ? Json(std::round(*time * 10) / 10) : Json(nullptr);
  };
  const auto text = [](const std::string& words) { return words.empty() ? Json(nullptr) : Json(words); };
  const Survival survival = survival_of(drill, seen);
  Json hit = Json::array();
  for (const ServiceHit& service : seen.hit) hit.push_back(service.name);
  return {{"predicted", application::name_of(drill.application->state)},
          {"seen", application::name_of(state_seen(seen))},
          {"survived", survival == Survival::not_known ? Json(nullptr) : Json(survival < Survival::not_known)},
          {"longest_gap_s", tenths(longest_gap(seen))},
          {"resolution_s", tenths(resolution_of(seen))},
          {"requests", count(client.has_value(), client.value_or(ClientSeen()).sent)},
          {"failed_requests", count(client.has_value(), client.value_or(ClientSeen()).failed)},
          {"acknowledged", count(seen.writes.has_value(), writes.acknowledged)},
          {"lost", count(writes.lost.has_value(), writes.lost.value_or(0))},
          {"services_hit", hit},
          {"services_without_task", seen.without_task},
          {"came_back", seen.came_back},
          {"update_failure", text(seen.update_failure)},
          {"write_failure", text(seen.writer.value_or(ClientSeen()).last_failure)},
          {"read_failure", text(writes.read_failure)},
          {"machine_busy", seen.machine_busy},
          {"summary", application_sentence(drill, seen)}};
}

Json json_drill(const RehearsalPlan& plan, const Drill& drill, const DrillSeen* seen) {
  Json json = {{"drill", drill.title}, {"kind", word_of(drill.kind)}};
  json["down"] = json_names(plan, drill.down);
  json["drained"] = json_names(plan, drill.drained);
  json["predicted"] = {
      {"kept", drill.kept},
      {"managers", drill.managers},
      {"majority", drill.majority},
      {"left", drill.left},
      {"nodes_down", predicts_down(drill)
                         ? json_names(plan, predicted_down(plan, drill, seen == nullptr ? std::nullopt : seen->leader))
                         : Json(nullptr)}};
  json["sides"] = Json::array();
  for (std::size_t i = 0; i < drill.sides.size(); ++i)
    json["sides"].push_back(
        json_side(plan, drill.sides[i], seen != nullptr && i < seen->sides.size() ? &seen->sides[i] : nullptr));
  json["tried"] = seen != nullptr;
  if (seen == nullptr) return json;
  if (drill.application && seen->application) json["application"] = json_application(drill, *seen->application);
  json["observed"] = {{"nodes_down", drill.kept ? json_names(plan, seen->called_down) : Json(nullptr)},
                      {"noticed_s", time_of(seen->noticed)},
                      {"recovered_s", time_of(seen->recovered)}};
  json["observed"]["healthy_nodes_down"] = json_names(plan, healthy_down(plan, drill, *seen));
  if (seen->leader) json["observed"]["leader"] = plan.engines[*seen->leader].name;
  if (drill.link) json["link"] = json_poor_link(*drill.link, seen->link);
  if (plan.autolock && !drill.for_good) {
    json["observed"]["managers_unlocked"] = seen->unlocked;
    json["observed"]["without_networks"] = seen->without_networks;
  }
  if (drill.for_good)
    json["observed"]["recovery"] = {
        {"command", drill.force_command},           {"took_s", time_of(seen->forced)},
        {"others_back_s", time_of(seen->rejoined)}, {"promoted", json_names(plan, drill.promoted)},
        {"odd_again_s", time_of(seen->odd_again)},  {"engines_restarted", seen->restarted},
        {"engines_joined_anew", seen->joined_anew}};
  if (seen->started > 0)
    json["observed"]["recovery"] = {{"managers_started", seen->started}, {"leader_after_s", time_of(seen->led_again)}};
  if (!seen->services.empty()) {
    json["services"] = json_services(plan, drill, *seen);
    json["moved_back"] = seen->moved;
    json["mend_commands"] = drill.mend;
    if (!drill.mend.empty()) json["observed"]["mended_s"] = time_of(seen->mended);
  }
  json["differences"] = differences(plan, drill, *seen);
  const std::string doubt = uncertainty_about(plan, drill, *seen);
  if (!doubt.empty()) json["not_known"] = doubt;
  json["right"] = json["differences"].empty() && doubt.empty();
  return json;
}

Json json_distance(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  const ZoneDistances distances = plan.distances.value_or(ZoneDistances{});
  Json json = {{"estimated", distances.estimated}, {"sources", distances.sources}, {"changes", Json::array()}};
  const auto leader = std::ranges::find(seen.changes, true, &ChangesSeen::leads);
  for (const ChangesSeen& changes : seen.changes)
    json["changes"].push_back(
        {{"asked", plan.engines[changes.asked].name},
         {"leads", changes.leads},
         {"least_ms", leader == seen.changes.end() ? Json(nullptr)
                                                   : time_of(quickest_change_ms(plan, leader->asked, changes.asked))},
         {"alone_ms", changes.alone_ms},
         {"in_a_row_ms", changes.in_a_row_ms},
         {"refused", changes.refused}});
  if (seen.frames)
    json["packets"] = {{"passed", seen.frames->frames},         {"lost", seen.frames->lost},
                       {"late_ms", seen.frames->late_ms},       {"peak_per_s", seen.frames->peak},
                       {"processor_s", seen.frames->processor}, {"kept_up", kept_up(*seen.frames)}};
  return json;
}

Json json_answer(const std::optional<std::string>& region) {
  return region && !region->empty() ? Json(*region) : Json(nullptr);
}

Json json_network_drill(const NetworkPlan& plan, const NetworkDrill& drill, const NetworkDrillSeen* seen) {
  Json edges = Json::array();
  for (std::size_t i = 0; i < plan.edges.size(); ++i) {
    Json edge = {{"id", plan.edges[i].id}, {"lost", !drill.answers[i]}, {"predicted", json_answer(drill.answers[i])}};
    if (seen != nullptr && i < seen->edges.size() && drill.answers[i]) {
      edge["observed"] = json_answer(seen->edges[i].answers);
      edge["after_s"] = time_of(seen->edges[i].after);
    }
    edges.push_back(std::move(edge));
  }
  Json json = {{"drill", drill.title}, {"edges", std::move(edges)}, {"tried", seen != nullptr}};
  if (seen == nullptr) return json;
  json["recovered_s"] = time_of(seen->recovered);
  json["differences"] = differences(plan, drill, *seen);
  json["right"] = json["differences"].empty();
  return json;
}

}  // namespace

JsonText emit_network_rehearsal_json(const NetworkPlan& plan, const NetworkSeen& seen) {
  Json json = {{"cluster", plan.name},    {"machines", plan.machines.size()},
               {"port", plan.port},       {"joined_s", plan.wireguard.empty() ? Json(nullptr) : Json(seen.joined)},
               {"served_s", seen.served}, {"engines", plan.swarm.engines.size()}};
  if (!plan.swarm.engines.empty()) {
    json["engine"] = seen.swarm.engine;
    json["booted_s"] = seen.swarm.booted;
    json["formed_s"] = seen.swarm.formed;
  }
  json["network_drills"] = Json::array();
  for (std::size_t i = 0; i < plan.drills.size(); ++i)
    json["network_drills"].push_back(
        json_network_drill(plan, plan.drills[i], i < seen.drills.size() ? &seen.drills[i] : nullptr));
  if (!seen.trouble.empty()) json["trouble"] = seen.trouble;
  json["notes"] = plan.notes;
  return json_text(json) + "\n";
}

JsonText emit_rehearsal_json(const RehearsalPlan& plan, const RehearsalSeen& seen) {
  Json json = {{"cluster", plan.name},           {"engine", seen.engine},   {"client", seen.client},
               {"engines", plan.engines.size()}, {"booted_s", seen.booted}, {"formed_s", seen.formed}};
  json["drills"] = Json::array();
  for (std::size_t i = 0; i < plan.drills.size(); ++i)
    json["drills"].push_back(json_drill(plan, plan.drills[i], i < seen.drills.size() ? &seen.drills[i] : nullptr));
  if (plan.application) json["started_s"] = time_of(seen.started);
  if (!seen.never_up.empty()) json["never_up"] = seen.never_up;
  if (seen.too_busy) json["too_busy"] = true;
  if (plan.distances || seen.frames) json["distance"] = json_distance(plan, seen);
  if (!seen.trouble.empty()) json["trouble"] = seen.trouble;
  json["notes"] = plan.notes;
  return json_text(json) + "\n";
}

}  // namespace planner::drills
