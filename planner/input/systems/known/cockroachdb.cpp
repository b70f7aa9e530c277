// Describes how to recognise and evaluate a cluster of CockroachDB.
#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

/// Returns the outer tiers of a locality, as far as they name a zone or a larger place.
std::string zone_of_locality(const std::string& locality) {
  std::string zone;
  for (const std::string& tier : split_at(locality, ",")) {
    const std::string key = tier.substr(0, tier.find('='));
    if (!has_word(key, {"region", "zone", "az", "dc", "datacenter", "country", "cloud", "provider", "site"}) ||
        contains_any(tier, {"{{", "$"}))
      break;
    zone += tier + ",";
  }
  return zone;
}

OptionalConfig read_cockroachdb(const ProgramSettings& in, std::string_view /*image*/, std::string_view /*name*/) {
  if (!in.runs({"start"})) return {};
  return MemberConfig{.sign = name_of(in.find({"join"})),
                      .cluster = in.value({"cluster_name"}),
                      .peers = addresses_in(in.all({"join"})),
                      .locality = zone_of_locality(in.value({"locality"}))};
}

}  // namespace

extern const System kCockroachDb{
    .name = "CockroachDB",
    .images = "cockroach cockroachdb",
    .servers = "cockroach cockroach.sh",
    .rule =
        "Two of the three replicas of each range: all nodes but one, or with three localities all but one locality.",
    .without = "refuses queries",
    .source = "https://www.cockroachlabs.com/docs/stable/architecture/replication-layer",
    .read = read_cockroachdb,
    .copies = {.of = "range", .assumed = 3, .basis = "the default", .majority = true, .by_default = true},
    .replication = model::Replication::majority,
    .peer_checks = "ready=1,cockroach sql,node status",
};

}  // namespace planner::systems::known
