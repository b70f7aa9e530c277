// Prints deploy.json. docs/plan.md describes its format.
#include <nlohmann/json.hpp>

#include "planner/output/languages/json_text.hpp"
#include "planner/output/scripts/deploy_script.hpp"
#include "planner/output/scripts/label_groups.hpp"

namespace planner::scripts {
namespace {

Json json_of_sources(const std::vector<deployment::RecordedSource>& sources) {
  Json list = Json::array();
  for (const deployment::RecordedSource& each : sources)
    list.push_back({{"path", each.path}, {"checksum", each.checksum}});
  return list;
}

Json json_of_stack(const deployment::RecordedStack& stack) {
  Json json{{"name", stack.name},
            {"as_written", stack.as_written},
            {"files", stack.files},
            {"sources", json_of_sources(stack.sources)}};
  for (const auto& [path, digest] : stack.contents) json["sources"].push_back({{"path", path}, {"content", digest}});
  json["env_files"] = stack.env_files;
  if (!stack.as_written) return json;
  json["checksum"] = stack.checksum;
  json["services"] = Json::array();
  for (const deployment::RecordedService& service : stack.services)
    json["services"].push_back({{"name", service.key}, {"settings", service.settings}});
  return json;
}

/// There may be many thousand pools, so each is one line, and they are never in one tree.
std::string pool_lines(const model::Topology& topology) {
  std::string lines;
  for (const LabelGroup& group : group_by_labels(topology))
    for (const model::PoolIndex index : group.pools) {
      const model::Pool& pool = topology.pools[index];
      Json json{{"nodes", Json::array()},
                {"role", model::name_of(pool.role)},
                {"availability", model::name_of(pool.availability)},
                {"labels", Json::object()}};
      for (const model::NodeIndex node : model::nodes_of(pool)) json["nodes"].push_back(topology.nodes[node].id);
      for (const auto& [key, value] : group.labels) json["labels"][key] = value;
      lines += lines.empty() ? "\n    " : ",\n    ";
      lines += json_text(json, -1).text();
    }
  return lines;
}

}  // namespace

std::string emit_record_json(const model::Cluster& cluster, const deployment::DeployRecord& record) {
  Json json{{"swarmplan_record", deployment::kRecordFormat},
            {"specs", json_of_sources(record.specs)},
            {"private_files", record.private_files},
            {"stacks", Json::array()}};
  for (const deployment::RecordedStack& stack : record.stacks) json["stacks"].push_back(json_of_stack(stack));
  std::string text = json_text(json).text();
  text.erase(text.rfind("\n}"));
  return text + ",\n  \"pools\": [" + pool_lines(cluster.topology) + "\n  ]\n}\n";
}

}  // namespace planner::scripts
