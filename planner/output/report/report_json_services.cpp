// "services" of the JSON report: the worst loss of each level, and what becomes of every service then.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/output/report/report_json.hpp"

namespace planner::report {
namespace {

Json json_service(const failure::ServiceForecast& service) {
  const failure::TaskRange at_once{std::max(0, service.before.running.min - service.lost.max),
                                   service.before.running.mean - service.lost.mean,
                                   service.before.running.max - service.lost.min};
  return {{"name", service.name},
          {"replicas", service.replicas},
          {"before", json_range(service.before.running)},
          {"at_once", json_range(at_once)},
          {"after", json_range(service.after.running)},
          {"after_staggered", json_range(service.after_staggered.running)},
          {"pending", service.pending},
          {"why", service.why},
          {"skewed_before", service.before.uneven},
          {"skewed_when_back", service.returned.uneven}};
}

}  // namespace

Json json_range(const failure::TaskRange& range) {
  return {{"min", range.min}, {"mean", range.mean}, {"max", range.max}};
}

Json json_service_losses(const std::vector<failure::ServiceLoss>& losses) {
  if (losses.empty()) return nullptr;
  Json json = Json::array();
  for (const failure::ServiceLoss& loss : losses) {
    Json services = Json::array(), mend = Json::array();
    for (const failure::ServiceForecast& service : loss.forecast.services) services.push_back(json_service(service));
    for (const failure::ForceUpdate& update : loss.forecast.mend) mend.push_back(failure::command_of(update));
    json.push_back({{"level", loss.level},
                    {"lost", loss.id},
                    {"quorum", loss.forecast.rescheduled},
                    {"seeds", loss.forecast.seeds},
                    {"services", services},
                    {"mend_commands", mend}});
  }
  return json;
}

}  // namespace planner::report
