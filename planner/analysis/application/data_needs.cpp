#include "planner/analysis/application/data_needs.hpp"

#include <algorithm>
#include <string_view>

namespace planner::application {
namespace {

bool replicates(const model::Cluster& cluster, const Part& part) {
  const std::optional<std::size_t> index = part.quorum ? part.quorum : part.uncertainties.suspected;
  if (!index) return false;
  const model::DataQuorum& quorum = cluster.quorums[*index];
  return !quorum.separate && (!quorum.suspected || quorum.by_settings);
}

/// The option --stack limits the verdict to an optional stack, but does not make it required.
bool is_in_chosen_optional_stack(const model::Cluster& cluster, const Part& part) {
  return std::ranges::any_of(cluster.stacks, [&](const model::StackSource& stack) {
    return stack.optional && stack.prefix == part.stack && stack.prefix == cluster.only_stack;
  });
}

}  // namespace

DataNeeds find_data_needs(const model::Cluster& cluster, const stackfile::Stack& stack,
                          const Application& application) {
  std::map<std::string_view, const model::ServiceRole*> roles;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    roles.emplace(cluster.services[i].declared_name(), &cluster.roles[i]);
  std::map<std::string_view, DataNeed> of_part;
  for (const Part& part : application.parts) {
    const auto role = roles.find(part.id);
    if (part.kind != PartKind::service || role == roles.end()) continue;
    const bool counts = part.required || (part.is_member() && part.optional == model::Optional::no);
    of_part[part.id] = {.is_required = counts && role->second->optional != model::Optional::job &&
                                       !is_in_chosen_optional_stack(cluster, part),
                        .is_of_node = role->second->agent,
                        .is_replicated = replicates(cluster, part)};
  }
  DataNeeds needs;
  for (const model::Service& service : stack.services) needs[service.name] = of_part[service.declared_name()];
  return needs;
}

}  // namespace planner::application
