#include "planner/output/deployment/listed_stacks.hpp"

#include <map>
#include <set>

#include "planner/base/graph/forward_order.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/stack_order.hpp"
#include "planner/input/layout/place_names.hpp"

namespace planner::deployment {
namespace {

constexpr std::string_view kStacksFolder = "stacks/", kStackEnding = ".yml";

/// Maps each stack to the other stacks whose services it uses.
std::map<std::string, std::set<std::string>> used_stacks(const model::Cluster& cluster) {
  std::map<std::string, std::string> stack_of;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    stack_of[cluster.services[i].declared_name()] = cluster.roles[i].stack;
  std::map<std::string, std::set<std::string>> used;
  for (const model::ServiceRole& role : cluster.roles)
    for (const std::string& name : role.uses)
      if (stack_of.contains(name) && stack_of.at(name) != role.stack && !role.proxy)
        used[role.stack].insert(stack_of.at(name));
  return used;
}

}  // namespace

// A service may crash until what it uses is there. So its stack comes later, unless the two lie on one cycle.
std::vector<model::StackSource> stacks_in_order(const model::Cluster& cluster) {
  if (cluster.stacks.empty()) return {{.name = cluster.name, .of_cluster = true}};
  std::vector<model::StackSource> stacks = cluster.stacks, ordered;
  std::map<std::string, std::set<std::string>> used = used_stacks(cluster);
  std::map<std::string, std::size_t> index;
  for (std::size_t i = 0; i < stacks.size(); ++i) index[stacks[i].name] = i;
  graph::Graph waits{static_cast<int>(stacks.size()), {}};
  for (const model::StackSource& stack : stacks) {
    std::set<std::string> earlier = used[stack.name];
    earlier.insert(stack.after.begin(), stack.after.end());
    earlier.insert(stack.networks_from.begin(), stack.networks_from.end());
    for (const std::string& name : earlier)
      if (index.contains(name)) waits.edges.emplace_back(index.at(stack.name), index.at(name));
  }
  const std::vector<int> cycle_of = graph::strong_components(waits);
  for (model::StackSource& stack : stacks)
    for (const std::string& name : used[stack.name])
      if (index.contains(name) && cycle_of[index.at(name)] != cycle_of[index.at(stack.name)])
        stack.after.push_back(name);
  for (const model::StackSource* stack : model::deploy_order(stacks).stacks) ordered.push_back(*stack);
  return ordered;
}

report::Report report_on_stack(const report::Report& all, const model::StackSource& stack) {
  report::Report one;
  one.facts.file = all.facts.file;
  one.facts.spec_from_plan = all.facts.spec_from_plan;
  one.facts.cluster = model::with_one_stack(all.facts.cluster, stack);
  one.facts.stack = stackfile::make_stack(one.facts.cluster);
  if (const auto notes = all.facts.notes_on_stacks.find(stack.prefix); notes != all.facts.notes_on_stacks.end())
    one.facts.stack.notes.insert(one.facts.stack.notes.end(), notes->second.begin(), notes->second.end());
  return one;
}

std::string planned_file_of(const model::StackSource& stack) {
  return stack.of_cluster ? "stack.yml" : std::string(kStacksFolder) + stack.name + std::string(kStackEnding);
}

bool is_file_of_listed_stack(std::string_view path) {
  if (!path.starts_with(kStacksFolder) || !path.ends_with(kStackEnding)) return false;
  path.remove_prefix(kStacksFolder.size());
  path.remove_suffix(kStackEnding.size());
  return layout::kClusterName.accepts(path);
}

}  // namespace planner::deployment
