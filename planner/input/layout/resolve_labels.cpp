// The user's node labels: must follow Swarm's constraint syntax, and must not be one that swarmplan sets.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/constraint.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// swarmplan labels every node with its role and with the levels that the layout has.
bool is_level(std::string_view key) {
  constexpr std::string_view levels[] = {"group", "region", "zone", "rack"};
  return std::ranges::find(levels, key) != std::end(levels);
}

void report_taken(Decoder& decoder, const Located<std::string>& key) {
  decoder.error("conflicting-keys", key.where,
                fmt::format("labels: {} is set by swarmplan itself; remove it, or keep the label of the nodes with "
                            "[cluster] place_labels = false",
                            key.value));
}

void check(Resolver& resolver, const TextEntry& entry) {
  Decoder& decoder = resolver.decoder;
  const std::string& key = entry.key.value;
  const bool free = resolver.cluster.topology.as_labelled;
  if (key == "role" && !free)
    report_taken(decoder, entry.key);
  else if (is_level(key) && !free)
    resolver.labels_like_levels.push_back(entry.key);
  else if (!docker::is_label_key("node.labels." + key) || key.empty())
    decoder.error(
        "invalid-name", entry.key.where,
        fmt::format("labels: \"{}\" cannot be used in a constraint: a key is 1 or more of A-Z a-z 0-9 _ - .", key));
  if (!docker::is_label_value(entry.value.value))
    decoder.error("invalid-value", entry.value.where,
                  fmt::format("labels.{}: \"{}\" cannot be used in a constraint: a value is 1 or more of A-Z a-z 0-9 "
                              ": - _ . * ( ) ? + [ ] \\ ^ $ | / and blanks",
                              key, entry.value.value));
}

}  // namespace

void check_labels(Resolver& resolver, const TextMap& labels) {
  for (const TextEntry& entry : labels) check(resolver, entry);
}

void check_level_labels(Resolver& resolver) {
  for (const Located<std::string>& key : resolver.labels_like_levels)
    if (std::ranges::any_of(resolver.cluster.topology.places,
                            [&](const model::Place& place) { return model::name_of(place.level) == key.value; }))
      report_taken(resolver.decoder, key);
}

model::Labels merge_labels(const TextMap& labels) {
  std::map<std::string, std::string> merged;
  for (const TextEntry& entry : labels) merged[entry.key.value] = entry.value.value;
  return {merged.begin(), merged.end()};
}

}  // namespace planner::layout
