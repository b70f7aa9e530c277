#include "planner/input/layout/read_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/allowances.hpp"
#include "planner/input/layout/engine_groups.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

void resolve_cluster(Resolver& resolver, std::string_view file) {
  const auto& spec = resolver.spec.cluster;
  model::Cluster& cluster = resolver.cluster;
  cluster.name = spec && spec->name ? spec->name->value : name_from_file(file);
  cluster.where = spec ? spec->where : text::SourceRange{};
  cluster.swarm_id = spec && spec->swarm_id ? spec->swarm_id->value : "";
  cluster.autolock = spec && spec->autolock && spec->autolock->value;
  cluster.topology.as_labelled = spec && spec->place_labels && !spec->place_labels->value;
  resolve_control(resolver);
  check_defaults(resolver);
  resolve_places(resolver);
  // From here on every place, pool and node exists.
  resolve_names(resolver);
  check_addresses_once(resolver);
  resolve_homes(resolver);
  resolve_domains(resolver);
  resolve_node_labels(resolver);
  // From here on references can be resolved, and the levels are known.
  resolve_goals(resolver);
  resolve_availability(resolver);
  resolve_links(resolver);
  resolve_latency(resolver);
  resolve_network(resolver);
  resolve_stacks(resolver);
  resolve_quorums(resolver);
  resolve_data_plane(resolver);
  resolve_dns(resolver);
  resolve_residency(resolver);
  note_written(resolver);
  list_other_lines(resolver);
  const Text stated = spec ? spec->engine : Text();
  cluster.engines = engines_of(cluster.topology, stated ? stated->value : "", stated ? stated->where : cluster.where);
}

void resolve_within_limits(Resolver& resolver, std::string_view file) {
  try {
    resolve_cluster(resolver, file);
  } catch (const TooLarge&) {
    resolver.cluster = {};  // it is unfinished; the decoder has the finding
  }
}

void sort_by_position(std::vector<text::Finding>& findings) {
  std::stable_sort(findings.begin(), findings.end(),
                   [](const text::Finding& a, const text::Finding& b) { return a.where < b.where; });
}

}  // namespace

Reading read_cluster(std::string_view text, std::string_view file, const model::FileLookup& read) {
  SpecReading reading = read_spec(text, file, read);
  Decoder decoder{std::string(file), std::move(reading.findings), reading.complete, std::move(reading.damaged),
                  std::move(reading.empty_places)};
  Resolver resolver{reading.spec, decoder, {}, {}, {}, {}, 0, {}, {}, {}};
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos && !file.ends_with(".toml"))
    decoder.error("invalid-place", {}, "the file is empty, so the command that wrote it may have failed",
                  "run docker node ls on a manager, and save its output; or write a spec with swarmplan init");
  else if (reading.complete && reading.spec.places.empty() && decoder.findings.empty())
    decoder.error("invalid-place", {}, "the spec has no region or zone, so there is nothing to plan",
                  "write [fra] on one line and a = { managers = 1, workers = 3 } on the next, or run swarmplan init");
  else if (reading.complete)
    resolve_within_limits(resolver, file);
  resolver.cluster.allowances = std::move(reading.allowances);
  name_bases(reading.bases, decoder.findings);
  resolver.cluster.bases = std::move(reading.bases);
  sort_by_position(decoder.findings);
  if (!decoder.findings.empty()) return {std::nullopt, std::move(decoder.findings), {}, std::move(resolver.cluster)};
  return {std::move(resolver.cluster), {}, std::move(reading.spec.quorums)};
}

}  // namespace planner::layout
