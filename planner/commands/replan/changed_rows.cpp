#include "planner/commands/replan/changed_rows.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "planner/analysis/migration/drained_managers.hpp"
#include "planner/analysis/migration/resized.hpp"
#include "planner/base/model/placeholder_hosts.hpp"
#include "planner/base/text/natural_order.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::replan {
namespace {

std::string value_in(const Settings& settings, const std::string& key) {
  return settings.contains(key) ? settings.at(key) : "";
}

std::set<std::string> changed_keys(const Settings& before, const Settings& after) {
  std::vector<Settings::value_type> different;
  std::ranges::set_symmetric_difference(before, after, std::back_inserter(different));
  std::set<std::string> keys;
  for (const auto& [key, value] : different) keys.insert(key);
  return keys;
}

/// Every node has the labels of its place and its role.
bool is_own_label(const std::string& key) {
  return key.starts_with(kLabelSetting) &&
         !text::is_listed(key.substr(kLabelSetting.size()), " group region zone rack role ") &&
         key.find("-of-") == key.npos;
}

std::string setting_words(const std::string& key, const std::string& value) {
  if (key.starts_with(kLabelSetting)) return fmt::format("the {}={}", key, value);
  if (key == "memory") return value + " of memory";
  if (key == "cpus") return value + (value == "1" ? " CPU" : " CPUs");
  if (key == "replicas") return value + (value == "1" ? " replica" : " replicas");
  return fmt::format("the {} {}", key == "public" ? "public address" : key, value);
}

std::string machine_words(const Settings& machine) {
  std::vector<std::string> traits;
  for (const auto& [key, value] : machine)
    if (is_own_label(key) || text::is_listed(key, " cpus memory instance_type "))
      traits.push_back(setting_words(key, value));
  const std::string role = value_in(machine, "role");
  return fmt::format("a {}{}{}",
                     role == "service"        ? "service host"
                     : role == "loadbalancer" ? "load balancer"
                                              : role,
                     traits.empty() ? "" : " with ", text::enumerate(traits));
}

std::string machine_change(const Settings& before, const Settings& after) {
  if (before.empty() || after.empty()) return machine_words(before.empty() ? after : before);
  std::vector<std::string> gained, lost, clauses;
  for (const std::string& key : changed_keys(before, after)) {
    if (!after.contains(key))
      lost.push_back(key.starts_with(kLabelSetting) ? setting_words(key, before.at(key)) : "its stated " + key);
    else if (!before.contains(key))
      gained.push_back(setting_words(key, after.at(key)));
    else if (key != "label role" && key != "zone")
      clauses.push_back(fmt::format("{}: {} -> {}", key, before.at(key), after.at(key)));
  }
  if (!lost.empty()) clauses.push_back("loses " + text::enumerate(lost));
  if (!gained.empty()) clauses.push_back("gets " + text::enumerate(gained));
  return clauses.empty() ? "is now in " + value_in(after, "zone") : fmt::to_string(fmt::join(clauses, "; "));
}

std::string service_change(const Settings& before, const Settings& after) {
  if (before.empty() || after.empty()) return after.empty() ? "" : value_in(after, "image");
  std::vector<std::string> clauses, others;
  for (const std::string& key : changed_keys(before, after))
    if ((key == "image" || key == "replicas") && before.contains(key) && after.contains(key))
      clauses.push_back(fmt::format("{}: {} -> {}", key, before.at(key), after.at(key)));
    else
      others.push_back(key);
  if (!others.empty()) clauses.push_back("changes in " + text::enumerate(others));
  return fmt::to_string(fmt::join(clauses, "; "));
}

std::vector<ChangedRow> rows_of(const SettingsByName& before, const SettingsByName& after,
                                std::string (*words_of)(const Settings&, const Settings&)) {
  std::map<std::pair<char, std::string>, std::vector<std::string>> groups;
  for (const auto& [name, settings] : before)
    if (!after.contains(name))
      groups[{'-', words_of(settings, {})}].push_back(name);
    else if (after.at(name) != settings)
      groups[{'~', words_of(settings, after.at(name))}].push_back(name);
  for (const auto& [name, settings] : after)
    if (!before.contains(name)) groups[{'+', words_of({}, settings)}].push_back(name);
  std::vector<ChangedRow> rows;
  for (auto& [change, names] : groups) {
    std::ranges::sort(names, text::natural_less);
    rows.push_back({change.first, std::move(names), change.second});
  }
  std::ranges::sort(rows, {}, [](const ChangedRow& row) {
    return std::tuple(row.sign != '-', row.sign, std::string_view(row.names.front()));
  });
  return rows;
}

bool is_resized(const Settings& before, const Settings& after) {
  const auto changes = [&](const char* key) { return after.contains(key) && after.at(key) != value_in(before, key); };
  return changes("cpus") || changes("memory") || (before.contains("instance_type") && changes("instance_type"));
}

std::set<std::string> managers_in(const SettingsByName& machines) {
  std::set<std::string> names;
  for (const auto& [name, settings] : machines)
    if (value_in(settings, "role") == "manager") names.insert(name);
  return names;
}

migration::TaskHosts task_hosts_in(const SettingsByName& machines) {
  migration::TaskHosts hosts;
  for (const auto& [name, settings] : machines) {
    const std::string role = value_in(settings, "role"), availability = value_in(settings, "availability");
    hosts.has_workers = hosts.has_workers || role == "worker";
    if (role == "manager" && availability == "active") hosts.active_managers.push_back(name);
    if (role == "manager" && availability == "drain") hosts.drained_managers.push_back(name);
  }
  return hosts;
}

std::string without_number(const std::string& host) { return host.substr(0, host.find_last_not_of("0123456789") + 1); }

/// Maps a host name without its number, and a label, to a machine that has the label only in `plan`.
auto labels_only_in(const SettingsByName& plan, const SettingsByName& other) {
  std::map<std::pair<std::string, std::string>, std::string> found;
  for (const auto& [name, settings] : plan)
    for (const auto& [key, value] : settings)
      if (is_own_label(key) && (!other.contains(name) || value_in(other.at(name), key) != value))
        found[{without_number(name), setting_words(key, value)}] = name;
  return found;
}

}  // namespace

std::vector<ChangedRow> machine_rows(const SettingsByName& before, const SettingsByName& after) {
  return rows_of(before, after, machine_change);
}

std::vector<ChangedRow> service_rows(const SettingsByName& before, const SettingsByName& after) {
  return rows_of(before, after, service_change);
}

std::vector<std::string> machine_advice(const SettingsByName& before, const SettingsByName& after,
                                        const std::string& spec) {
  std::vector<std::string> advice, resized;
  bool one_goes = false;
  for (const auto& [name, settings] : before)
    if (!after.contains(name))
      one_goes = true;
    else if (!name.starts_with("pool ") && is_resized(settings, after.at(name)))
      resized.push_back(name);
  const std::string migrate = "\n  swarmplan migrate " + text::shell_word(spec) + " --apply";
  const auto is_replaced_placeholder = [&](const auto& machine) {
    return model::is_placeholder_host(machine.first) && !after.contains(machine.first);
  };
  if (managers_in(before).empty() || std::ranges::any_of(before, is_replaced_placeholder)) return advice;
  if (one_goes)
    advice.push_back("Before you or Terraform destroy a machine, take it out of the Swarm:" + migrate);
  else if (managers_in(before) != managers_in(after))
    advice.push_back("The managers change. If the Swarm runs already, this changes them in a safe order:" + migrate);
  std::ranges::sort(resized, text::natural_less);
  if (!resized.empty() && renumbering_words(before, after).empty())
    advice.push_back(migration::how_to_resize(resized, spec));
  return advice;
}

std::string drain_words(const SettingsByName& before, const SettingsByName& after) {
  return migration::why_managers_drain(task_hosts_in(before), task_hosts_in(after));
}

std::string renumbering_words(const SettingsByName& before, const SettingsByName& after) {
  const auto gained = labels_only_in(after, before);
  for (const auto& [label, from] : labels_only_in(before, after)) {
    if (!gained.contains(label)) continue;
    const auto is_alike = [&stem = label.first](const auto& machine) { return without_number(machine.first) == stem; };
    const auto growth = std::ranges::count_if(after, is_alike) - std::ranges::count_if(before, is_alike);
    if (growth > 0)
      return fmt::format(
          "A pool before {} has grown, so {} goes to {}. To keep it, set the count back, and add a pool with a name:\n "
          " {{ name = \"extra\", count = {} }}",
          from, label.second, gained.at(label), growth);
    if (growth < 0)
      return fmt::format(
          "A pool before {} has shrunk, so {} goes to {}. If that undoes a plan which you never applied, the data is "
          "where it belongs.",
          from, label.second, gained.at(label));
  }
  return "";
}

}  // namespace planner::replan
