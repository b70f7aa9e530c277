// Answers whether a change of a service leaves its data behind. `plan`, `report --against`, `labels` and `deploy` all
// ask here. A deploy copies no data, so a service that gets another volume, folder or node starts without what it had.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/left_data/mount_identity.hpp"
#include "planner/analysis/left_data/stored_data.hpp"

namespace planner::left_data {

struct DataChange {
  /// These say where the service had its data, and where it now looks for it. `to` is empty if it no longer does.
  std::string from, to;
  /// If true, the service may start without its data. Otherwise the change only deserves a look.
  bool is_harmful = false;
  /// These sentences describe the change and its fix.
  std::string why;
  /// If the data is certainly left behind, these words say where and why. They follow the word "behind".
  std::string left_behind = {};
  /// If true, the change concerns files on shared storage that are not those of a data store. All nodes still reach
  /// them.
  bool stays_in_reach = false;
};

/// What the comparison of one service must know of the others.
struct Surroundings {
  StackNames stacks = {};
  /// Some service writes to each of these sources after the change. The entries come from key_of.
  std::set<std::string> still_written = {};

  void add(const StoredData& after);
};

/// Returns the change in which the data of `service` is certainly left behind. `words` become DataChange::left_behind.
DataChange data_left_behind(const std::string& service, std::string from, std::string to, const std::string& words);

/// Finds the volumes and folders that `service` no longer uses as before. `is_safer` says that it can now lose less
/// data.
std::vector<DataChange> mount_changes(const std::string& service, const StoredData& before, const StoredData& after,
                                      const Surroundings& surroundings, bool is_safer = false);

/// Returns the change by which a task of `service` may have to start on a node that lacks its data, if there is one.
std::optional<DataChange> node_change(const std::string& service, const StoredData& before, const StoredData& after);

}  // namespace planner::left_data
