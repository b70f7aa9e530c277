// Asks planner/analysis/left_data about each service of two reports.
#include "planner/analysis/left_data/data_changes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/commands/comparison/aspects.hpp"

namespace planner::comparison {
namespace {

ReportChange change_of_data(const std::string& service, left_data::DataChange change) {
  return {.aspect = Aspect::data_left,
          .part = service,
          .kind = "service",
          .before = std::move(change.from),
          .after = change.to.empty() ? ChangedValue() : ChangedValue(std::move(change.to)),
          .worse = change.is_harmful,
          .why = std::move(change.why),
          .left_behind = std::move(change.left_behind)};
}

bool loses_less(const PartSummary& before, const PartSummary& after) {
  return std::ranges::any_of(after.data_lost, [&](const auto& now) {
    const auto earlier = before.data_lost.find(now.first);
    return earlier != before.data_lost.end() && now.second < earlier->second;
  });
}

/// The earlier report may be that of a copy of the spec, so only the user knows under which name the stack runs.
void add_other_file_name(const ReportSummary& before, const ReportSummary& after, std::vector<ReportChange>& changes) {
  if (!before.named_after_file || !after.named_after_file || before.name == after.name) return;
  const auto is_of_stack = [](const StoredMount& mount) {
    return mount.source.of_stack && mount.reach != "none" && mount.source.location.empty();
  };
  const std::string why = fmt::format(
      "The stack is named after the file of its spec, so it is now {0} and no longer {1}. Under a new name, its "
      "volumes start empty. If it runs as {1}, write name = \"{1}\" under [cluster]. If it runs as {0}, write that "
      "name in both specs.",
      after.name, before.name);
  for (const auto& [name, data] : before.stored_data)
    if (std::ranges::any_of(data.mounts, is_of_stack))
      return changes.push_back(change_of_data(name, {before.name, after.name, true, why}));
}

}  // namespace

std::vector<ReportChange> mount_changes(const ReportPair& reports) {
  const ReportSummary &before = reports.before, &after = reports.after;
  left_data::Surroundings surroundings{{before.name, after.name, before.names_stack || after.names_stack}};
  for (const auto& [name, data] : after.stored_data) surroundings.add(data);
  std::set<std::string> safer;
  for (const PartSummary& part : after.parts)
    if (const PartSummary* earlier = reports.earlier_part(part); earlier != nullptr && loses_less(*earlier, part))
      safer.insert(part.id);

  std::vector<ReportChange> changes;
  const StoredData none;
  for (const auto& [name, quorum] : after.services) {
    const auto earlier = before.stored_data.find(reports.earlier_name(name)), now = after.stored_data.find(name);
    if (earlier == before.stored_data.end()) continue;
    const StoredData& data = now == after.stored_data.end() ? none : now->second;
    for (auto& change : left_data::mount_changes(name, earlier->second, data, surroundings, safer.contains(name)))
      changes.push_back(change_of_data(name, std::move(change)));
  }
  add_other_file_name(before, after, changes);
  return changes;
}

std::vector<ReportChange> node_changes(const ReportPair& reports) {
  std::set<std::string_view> tools;
  for (const PartSummary& part : reports.after.parts)
    if (!part.required) tools.insert(part.id);
  std::vector<ReportChange> changes;
  for (const auto& [name, now] : reports.after.stored_data) {
    const auto earlier = reports.before.stored_data.find(reports.earlier_name(name));
    if (earlier == reports.before.stored_data.end()) continue;
    // The data of an agent that runs on each node concerns only that node, so it may be lost with the node.
    if (tools.contains(name) && earlier->second.on_each_node && earlier->second.nodes.size() > 1) continue;
    if (const auto change = left_data::node_change(name, earlier->second, now))
      changes.push_back(change_of_data(name, *change));
  }
  return changes;
}

}  // namespace planner::comparison
