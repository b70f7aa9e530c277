// Node labels as JSON: {"nodes": [{"hostname", "labels"}], "pools": [{"match", "labels"}]}, one entry per line, so that
// a diff shows the changed nodes. Each set of labels is formatted once and copied, which is fast for 100,000 nodes.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/output/languages/json_text.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

JsonText object_of(const model::Labels& labels) {
  Json object = Json::object();
  for (const auto& [key, value] : labels) object[key] = value;
  return json_text(object, -1);
}

void append_entry(JsonText& text, bool first, std::string_view key, const std::string& name, const JsonText& labels) {
  if (!first) text += ",";
  text += JsonText("\n    {{{}: {}, \"labels\": {}}}", key, name, labels);
}

/// Estimates the size of the list of nodes, so that the string grows only once.
std::size_t size_of_nodes(const model::Topology& topology,
                          const IndexedVector<model::PoolIndex, const JsonText*>& labels_of) {
  constexpr std::size_t kAround = 40;  // characters around a name and its labels
  std::size_t size = 0;
  for (const model::Node& node : topology.nodes)
    if (const JsonText* labels = labels_of[node.pool]) size += node.id.size() + labels->size() + kAround;
  return size;
}

}  // namespace

JsonText emit_labels_json(const report::Report& report) {
  const model::Topology& topology = report.facts.cluster.topology;
  const std::vector<LabelGroup> groups = group_by_labels(topology);
  IndexedVector<model::PoolIndex, const JsonText*> labels_of(topology.pools.size(), nullptr);
  std::vector<JsonText> objects;
  objects.reserve(groups.size());
  for (const LabelGroup& group : groups) {
    objects.push_back(object_of(group.labels));
    for (const model::PoolIndex pool : group.pools) labels_of[pool] = &objects.back();
  }
  JsonText text;
  text.reserve(size_of_nodes(topology, labels_of) + 1024);
  text += "{\n  \"nodes\": [";
  bool first = true;
  for (const model::Node& node : topology.nodes) {
    const JsonText* labels = labels_of[node.pool];
    if (labels == nullptr) continue;
    append_entry(text, first, "hostname", node.id, *labels);
    first = false;
  }
  if (!first) text += "\n  ";
  text += "],\n  \"pools\": [";
  first = true;
  for (const model::PoolIndex index : topology.pools.indices()) {
    if (!topology.pools[index].scaling || labels_of[index] == nullptr) continue;
    append_entry(text, first, "match", topology.pools[index].match, *labels_of[index]);
    first = false;
  }
  if (!first) text += "\n  ";
  text += "]\n}\n";
  return text;
}

}  // namespace planner::scripts
