#include "planner/output/report/story/not_judged.hpp"

#include <algorithm>
#include <array>

#include "planner/analysis/links/round_trips.hpp"

namespace planner::report {
namespace {

/// Capacity can be judged only if all workers state their CPUs and memory.
bool gives_sizes(const model::Topology& topology) {
  return std::ranges::all_of(topology.pools, [](const model::Pool& pool) {
    return !pool.in_swarm || pool.role != model::Role::worker || (pool.cpus && pool.memory);
  });
}

bool gives_services(const model::Cluster& cluster) {
  return !cluster.compose.empty() || !std::ranges::all_of(cluster.services, &model::Service::placeholder);
}

}  // namespace

std::string_view name_of(Topic topic) {
  constexpr std::array<std::string_view, 10> names{
      "links", "latency", "failure rates", "where services run", "capacity",
      "dns",   "storage", "database",      "lint settings",      "services, whose compose files cannot be used"};
  return names[static_cast<std::size_t>(topic)];
}

std::vector<NotJudged> list_not_judged(const Report& report) {
  const rules::Facts& facts = report.facts;
  const model::Cluster& cluster = facts.cluster;
  const model::WrittenSections& written = cluster.written;
  std::vector<NotJudged> list;
  const auto add = [&](Topic topic, bool given) { list.push_back({topic, given}); };
  const auto add_given = [&](Topic topic, bool given) {
    if (given) list.push_back({topic, true});
  };
  // Links are judged only for their effect on the quorum.
  const bool links = !cluster.links.empty();
  if (!facts.quorum || !links || !facts.partitions) add(Topic::links, links);
  if (!facts.latency.latency) add(Topic::latency, links::knows_round_trips(cluster));
  if (!written.availability) add(Topic::failure_rates, false);
  if (report.services.empty()) add(Topic::where_services_run, gives_services(cluster));
  if (!facts.capacity || !facts.capacity->judged())
    add(Topic::capacity, !cluster.goals.capacity.empty() || gives_sizes(cluster.topology));
  add_given(Topic::dns, written.dns && !facts.dns);
  add_given(Topic::storage, written.storage && !cluster.storage);
  add_given(Topic::database, written.database && !cluster.database);
  add_given(Topic::lint_settings, written.lint);
  add_given(Topic::compose_services, facts.cluster.services_unread);
  return list;
}

}  // namespace planner::report
