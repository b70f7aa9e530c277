#include "planner/input/live/node_attributes.hpp"

#include <algorithm>

namespace planner::live {

docker::NodeAttributes attributes_of(const DumpedNode& node) {
  docker::NodeAttributes attributes;
  attributes.id = node.id;
  attributes.host_name = node.hostname;
  attributes.address = node.address;
  attributes.os = node.os;
  attributes.arch = node.arch;
  attributes.role = node.manager ? "manager" : "worker";
  for (const DumpedLabel& label : node.labels) attributes.labels.emplace_back(label.key, label.value);
  std::ranges::sort(attributes.labels);
  attributes.engine_labels = node.engine_labels;
  return attributes;
}

}  // namespace planner::live
