#pragma once
// The output of `simulate`: one failure, or the largest set that may be stopped.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/edges/edges_after.hpp"
#include "planner/analysis/failure/forecast.hpp"
#include "planner/analysis/failure/service_moves.hpp"
#include "planner/analysis/failure/simulation.hpp"
#include "planner/analysis/geodns/countries_after.hpp"
#include "planner/analysis/geodns/region_load.hpp"
#include "planner/analysis/stops/maintenance.hpp"
#include "planner/analysis/stops/reboot_order.hpp"
#include "planner/output/report/story/report.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {

struct Simulated {
  std::string file;
  const model::Cluster& cluster;
  failure::Simulation simulation;
  std::optional<stops::Maintenance> maintenance;          // if asked for
  std::optional<failure::Forecast> forecast;              // if the spec has services
  std::optional<stops::StopJudged> stop;                  // with `maintenance`, if nodes fail or are drained
  std::optional<stops::RebootOrder> order;                // with `maintenance`, if nothing fails
  std::vector<capacity::Bottleneck> short_networks = {};  // with too few addresses; only with a forecast
  std::vector<edges::EdgeAfter> edges = {};               // empty if the spec has none
  std::vector<geodns::CountryServed> dns = {};            // empty without [dns], and if DNS knows no distance
  std::vector<geodns::CountryServed> dns_networks = {};   // those of [dns].overrides
  geodns::Load load_before = {}, load = {};               // empty where `dns` is
  std::vector<model::NodeIndex> in_doubt = {};            // managers that may be in a place that fails or is stopped
  application::Application application = {};              // the parts of `simulation.parts`, without their fatal losses
  /// The services that a drain interrupts, and that an update could move first; with their deployed names.
  std::vector<failure::ServiceMoves> move_first = {};

  /// Returns whether `stop` is allowed; without one, whether the simulation holds.
  bool holds() const;
};

Story simulation_story(const Simulated& simulated);

/// A sentence for each part that the failure stops, the managers first.
std::vector<Block> stopped_parts(const Simulated& simulated);

/// What stops, and then what keeps working.
Section simulation_verdict(const Simulated& simulated);

/// What stops while the batch is away, as clauses: "stops etcd". Empty if nothing does.
std::vector<std::string> batch_effects(const application::Application& application, const stops::RebootBatch& batch);

/// Pauses the node, and moves services whose update order is start-first.
std::vector<Block> move_first_commands(const std::string& node, const std::vector<std::string>& services, int depth);

/// How to move Simulated::move_first.
Section move_first_section(const Simulated& simulated);

/// The batches in order, each with what it stops, and the commands for a batch.
Section reboot_section(const model::Cluster& cluster, const application::Application& application,
                       const stops::RebootOrder& order);

/// Reports what may be stopped together. Needs `maintenance`.
Story maintenance_story(const Simulated& simulated);

/// Reports which home serves the edges now.
Section edges_after_section(const Simulated& simulated);

/// Reports which countries get another region from DNS now.
Section dns_after_section(const Simulated& simulated);

/// Reports how many users each region gets now, and whether it carries their requests.
Section load_after_section(const Simulated& simulated);

/// What updates may break.
void add_risks(const std::vector<failure::ForceUpdate>& updates, Section& section);

/// Says which tasks do not run before the loss, although the forecast counts them after it; empty if there are none.
std::string assumed_to_start(const failure::Forecast& forecast);

/// Reports what happens to the services, which tasks are pending and why, and what to do afterwards.
std::vector<Section> service_sections(const Simulated& simulated);

/// Which share of the users each region gets, now and after the worst loss. Returns nullopt without [dns].
std::optional<Paragraph> load_paragraph(const rules::Facts& facts);

/// Renders the result of `simulate` as JSON.
JsonText emit_simulation_json(const Simulated& simulated);

}  // namespace planner::report
