// Parts are matched by kind and name. Of the others, a service is matched by its data, and a quorum by its members.
#include "planner/commands/comparison/report_pair.hpp"

#include <algorithm>

#include "planner/analysis/left_data/mount_identity.hpp"

namespace planner::comparison {
namespace {

bool survives_each_loss(const PartSummary& part) {
  return std::ranges::all_of(part.states, [](const auto& each) { return each.second <= application::State::recovers; });
}

/// Returns the services without data that survive each loss, and that the other report lacks.
std::vector<const PartSummary*> plain_services_only_in(const ReportSummary& report, const ReportSummary& other) {
  std::vector<const PartSummary*> found;
  for (const PartSummary& part : report.parts)
    if (part.kind == "service" && !other.services.contains(part.id) && !other.without_replicas.contains(part.id) &&
        part.data_lost.empty() && survives_each_loss(part))
      found.push_back(&part);
  return found;
}

std::vector<std::string> sources_of(const StoredData& data) {
  std::vector<std::string> sources;
  for (const StoredMount& mount : data.mounts)
    if (mount.reach != "none") sources.push_back(left_data::key_of(mount.source));
  return sources;
}

/// Members of a quorum often have one volume name on different nodes.
std::vector<std::string> sources_on_nodes(const StoredData& data) {
  std::vector<std::string> sources = sources_of(data);
  for (std::string& source : sources)
    for (const std::string& constraint : data.constraints) source += "\n" + constraint;
  return sources;
}

/// A removed data store is assumed to be replaced by a new one of the same product, which has the same data folder.
std::vector<std::string> data_folder_of(const StoredData& data) {
  if (data.data_folder.empty()) return {};
  return {data.data_folder};
}

/// Maps the prefix of a stack, such as "shop_", to the keys of its services. A single stack has no prefix.
using KeysByStack = std::map<std::string, std::set<std::string>>;

KeysByStack stacks_only_in(const ReportSummary& report, const ReportSummary& other) {
  KeysByStack stacks;
  if (report.stacks.empty() && !other.stacks.empty()) stacks[""];
  for (const std::string& name : report.stacks)
    if (!other.stacks.contains(name)) stacks[name + "_"];
  for (auto& [prefix, keys] : stacks)
    for (auto each = report.services.lower_bound(prefix);
         each != report.services.end() && each->first.starts_with(prefix); ++each)
      if (!other.services.contains(each->first)) keys.insert(each->first.substr(prefix.size()));
  return stacks;
}

}  // namespace

ReportPair::ReportPair(const ReportSummary& earlier, const ReportSummary& present) : before(earlier), after(present) {
  for (const PartSummary& part : before.parts) earlier_parts_[{part.kind, part.id}] = &part;
  for (const PartSummary& part : after.parts) present_parts_[{part.kind, part.id}] = &part;
  match_renamed_stacks();
  for (const DataKeysOf keys_of : {sources_on_nodes, sources_of, data_folder_of}) match_services(keys_of);
  match_quorums_by_members();
  match_last_service();
  find_replacements();
  find_better_parts();
}

void ReportPair::match_services(DataKeysOf keys_of) {
  std::set<std::string> taken;
  for (const auto& [present, earlier] : earlier_names_) taken.insert(earlier);
  std::multimap<std::string, std::string> gone;
  for (const auto& [name, data] : before.stored_data) {
    if (after.services.contains(name) || after.without_replicas.contains(name) || taken.contains(name)) continue;
    for (std::string& key : keys_of(data)) gone.emplace(std::move(key), name);
  }
  for (const auto& [name, data] : after.stored_data)
    for (const std::string& key : keys_of(data)) {
      if (before.services.contains(name) || earlier_names_.contains(name)) break;
      const auto found = gone.extract(key);
      if (found && taken.insert(found.mapped()).second) earlier_names_[name] = found.mapped();
    }
}

void ReportPair::match_renamed_stacks() {
  KeysByStack gone = stacks_only_in(before, after);
  for (const auto& [prefix, keys] : stacks_only_in(after, before))
    for (auto& [old_prefix, old_keys] : gone) {
      std::vector<std::string> common;
      std::ranges::set_intersection(keys, old_keys, std::back_inserter(common));
      if (2 * common.size() <= std::min(keys.size(), old_keys.size())) continue;
      for (const std::string& key : common) {
        earlier_names_[prefix + key] = old_prefix + key;
        old_keys.erase(key);
      }
      break;
    }
}

void ReportPair::match_quorums_by_members() {
  std::set<std::string> taken;
  for (const auto& [member, quorum] : after.services) {
    if (quorum.empty() || earlier_parts_.contains({"quorum", earlier_name(quorum)})) continue;
    const auto earlier = before.services.find(earlier_name(member));
    if (earlier == before.services.end() || earlier->second.empty()) continue;
    if (!present_parts_.contains({"quorum", earlier->second}) && taken.insert(earlier->second).second)
      earlier_names_[quorum] = earlier->second;
  }
}

/// Nothing identifies a service without data. If one goes and one comes that survives the same losses, it is renamed.
void ReportPair::match_last_service() {
  const std::vector<const PartSummary*> gone = plain_services_only_in(before, after);
  const std::vector<const PartSummary*> added = plain_services_only_in(after, before);
  if (gone.size() != 1 || added.size() != 1 || earlier_names_.contains(added.front()->id) ||
      gone.front()->required != added.front()->required)
    return;
  if (gone.front()->states == added.front()->states && gone.front()->uses == added.front()->uses)
    earlier_names_[added.front()->id] = gone.front()->id;
}

/// A recipe leaves a proxy without data under the name of the store. Its quorums are those that the proxy uses.
void ReportPair::find_replacements() {
  for (const PartSummary& proxy : after.parts) {
    const PartSummary* store = earlier_part(proxy);
    if (store == nullptr || survives_each_loss(*store) || !proxy.data_lost.empty()) continue;
    if (store->data_lost.empty()) continue;
    std::vector<std::string> used = proxy.uses;
    while (!used.empty()) {
      const auto found = present_parts_.find({"quorum", used.back()});
      used.pop_back();
      if (found == present_parts_.end() || earlier_part(*found->second) != nullptr) continue;
      if (replaced_.emplace(found->second, store).second)
        std::ranges::copy(found->second->uses, std::back_inserter(used));
    }
  }
}

void ReportPair::find_better_parts() {
  for (const PartSummary& part : after.parts) {
    const PartSummary* earlier = replaced_.contains(&part) ? replaced_by(part) : earlier_part(part);
    if (earlier != nullptr && application::is_repaired(*earlier, part)) better_.insert(part.id);
  }
  for (const auto& [member, quorum] : after.services)
    if (better_.contains(quorum)) better_.insert(member);
  for (const auto& [level, state] : after.verdict)
    if (const auto earlier = before.verdict.find(level); earlier != before.verdict.end() && state < earlier->second)
      better_.insert("");
}

const std::string& ReportPair::earlier_name(const std::string& id) const {
  const auto found = earlier_names_.find(id);
  return found == earlier_names_.end() ? id : found->second;
}

const PartSummary* ReportPair::earlier_part(const PartSummary& part) const {
  auto found = earlier_parts_.find({part.kind, part.id});
  if (found == earlier_parts_.end()) found = earlier_parts_.find({part.kind, earlier_name(part.id)});
  return found == earlier_parts_.end() ? nullptr : found->second;
}

const PartSummary* ReportPair::replaced_by(const PartSummary& part) const {
  const auto found = replaced_.find(&part);
  return found == replaced_.end() ? nullptr : found->second;
}

bool ReportPair::is_better(const std::string& id) const { return better_.contains(id); }

}  // namespace planner::comparison
