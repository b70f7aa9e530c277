// "load" of the JSON report.
#include <nlohmann/json.hpp>

#include "planner/analysis/geodns/unstated_load.hpp"
#include "planner/output/report/report_json.hpp"

namespace planner::report {
namespace {

/// Null if nothing is judged.
Json not_judged(const rules::Facts& facts) {
  if (!facts.load->known) return nullptr;
  const geodns::UnstatedLoad unstated = geodns::find_unstated_load(facts.cluster, *facts.load);
  return {{"balancers", model::place_ids(facts.cluster.topology, unstated.regions)}, {"hosts", unstated.hosts}};
}

}  // namespace

Json json_load(const rules::Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  Json json = {{"judged", facts.load->known},
               {"not_judged", not_judged(facts)},
               {"regions", Json::array()},
               {"overloads", Json::array()}};
  for (const geodns::MostUsers& region : facts.load->regions)
    json["regions"].push_back({{"region", topology.places[region.region].id},
                               {"users", region.now},
                               {"most", region.most},
                               {"lost", region.lost.empty() ? Json(nullptr) : Json(region.lost)}});
  for (const geodns::Overload& overload : facts.load->overloads)
    json["overloads"].push_back(
        {{"region", overload.region ? Json(topology.places[*overload.region].id) : Json(nullptr)},
         {"role", overload.hosts ? "hosts" : "balancers"},
         {"lost", overload.lost.empty() ? Json(nullptr) : Json(overload.lost)},
         {"requests", overload.requests},
         {"carried", overload.carried}});
  return json;
}

}  // namespace planner::report
