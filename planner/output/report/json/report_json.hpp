#pragma once
// The JSON report and its parts. They are defined in report_json*.cpp.
#include <map>

#include "planner/analysis/application/conditions.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::report {

/// Rises with each release that may judge the same files differently, so that `--against` can say so.
inline constexpr int kChecksRevision = 2;

JsonText emit_report_json(const Report& report);

/// Returns a number up to 2^53, the limit of exact doubles, and a decimal string beyond it.
Json json_count(const std::string& decimal);

Json json_roles(const model::RoleCounts& counts);

/// Uses the keys of `lint --format json`.
Json json_finding(const text::Finding& finding);

/// `facts` must have a quorum.
Json json_quorum(const rules::Facts& facts);

/// Null if no service of the user runs in a Swarm.
Json json_capacity(const rules::Facts& facts);
/// Least, mean and most over the seeds.
Json json_range(const failure::TaskRange& range);

/// Null without losses.
Json json_service_losses(const std::vector<failure::ServiceLoss>& losses);

/// The parts that are checked with the losses that stop them, and the others with the reason.
Json json_application(const rules::Facts& facts);

/// For each part that has any: why a loss of each level interrupts or stops it, and how long its restart takes.
std::map<const application::Part*, Json> json_reasons(const rules::Facts& facts);

/// Why a loss can take data of the part, as a clause.
std::string why_data_is_lost(const model::Cluster& cluster, const application::Part& part);

/// For each service with data, the volumes and folders that have it, and the nodes that may run the service.
Json json_stored_data(const rules::Facts& facts);

Json json_conditions(const std::vector<application::OnlyIf>& conditions);

/// The heartbeat that the times of restarts count, and whether it is only assumed.
Json json_heartbeat(const model::Cluster& cluster);

/// One object for each edge.
Json json_edges(const rules::Facts& facts);

/// The names that users call.
Json json_endpoints(const rules::Facts& facts);

/// Which share of the users each region gets, and what is too much for it. `facts` must have a load.
Json json_load(const rules::Facts& facts);

/// What each loss changes for the edges.
Json json_edge_losses(const rules::Facts& facts);

/// "serves", "through" and "rtt_ms"; nulls for a dark edge.
Json json_served(const model::Topology& topology, const edges::EdgeServed& served);

}  // namespace planner::report
