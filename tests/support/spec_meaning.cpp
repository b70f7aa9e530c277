#include "tests/support/spec_meaning.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::test {

model::Cluster valid_spec(const std::string& spec, const std::string& base) {
  model::InputFiles inputs;
  inputs.read = [&](const std::string& path) {
    return path == "base.toml" ? model::FileReading{base, ""} : model::FileReading{{}, "it does not exist"};
  };
  pipeline::Opened opened = pipeline::open_layout(spec, "cluster.toml", inputs);
  std::string errors;
  for (const auto* findings : {&opened.errors, &opened.compose})
    for (const text::Finding& finding : *findings) errors += finding.message + "\n";
  INFO(spec);
  REQUIRE(errors == "");
  return std::move(opened.cluster.value());
}

std::string nodes_in(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  std::string nodes;
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    nodes += node.id + " " + std::string(model::name_of(pool.role)) + " " + topology.places[pool.place].id +
             (node.address.empty() ? "" : " " + node.address) + ";";
  }
  return nodes;
}

std::string eligible_hosts(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  model::Service service = cluster.services.at(0);
  service.constraints = stackfile::constraints_of(service, stackfile::swarm_nodes(topology));
  stackfile::EligibleNodes eligible(topology);
  std::string hosts;
  for (const stackfile::NodeRange& run : eligible.of(service).runs)
    for (int i = 0; i < run.count; ++i) hosts += topology.nodes[run.first + i].id + ";";
  return hosts;
}

}  // namespace planner::test
