#include "planner/output/deployment/listed_stacks.hpp"

#include "planner/base/model/derived_cluster.hpp"
#include "planner/input/layout/place_names.hpp"

namespace planner::deployment {
namespace {

constexpr std::string_view kStacksFolder = "stacks/", kStackEnding = ".yml";

}  // namespace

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
