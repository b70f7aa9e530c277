#include "planner/base/model/service_origin.hpp"

namespace planner::model {

ServiceOrigin origin_of(const Cluster& cluster, const Service& service) {
  const yaml::YamlField* field = cluster.compose_source.tree.service(service.name);
  const std::string_view stack = service.stack();
  return {field == nullptr ? 0 : field->where.file, service.name.substr(stack.empty() ? 0 : stack.size() + 1)};
}

}  // namespace planner::model
