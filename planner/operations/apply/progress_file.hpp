// The file from which `maintain --apply` goes on after an interruption. Each line is KEY VALUE, and a later line
// replaces an earlier one:
//   task                 maintain:RELEASE
//   swarm                the ID of the Swarm
//   commands             a digest of the commands of --before and --run
//   tasks/BATCH/SERVICE  how many of its tasks ran before the batch
//   was/NODE             the work on the node has begun, and it had this availability
//   seen/NODE            the boot in which it answered as that node
//   worked/NODE          the commands of --run have ended
//   boot/NODE            it was told to reboot in this boot
//   spread/SERVICE       the update that spreads it after this batch has begun
//   done/BATCH           the work on all nodes that have begun has ended
// This is version 5. Version 4 has no commands line, version 3 no swarm line either, and version 2 no spread/ lines.
// Version 1 also lacks the seen/ lines, and has a checksum as its task. Lines of other kinds are ignored.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace planner::apply {

struct NodeProgress {
  std::string was = {}, seen = {}, worked = {}, boot = {};
};

struct MaintenanceProgress {
  std::string task, swarm, commands;
  std::map<std::string, NodeProgress> nodes;
  /// These fields describe the batch that has begun, and not ended.
  std::vector<std::string> unfinished;
  std::map<std::string, int> had;
  std::set<std::string> spread;

  void remember(const std::string& key, const std::string& value);
  /// Returns true if the next run would leave out the commands on some node.
  bool has_worked() const;
  /// Returns true if the same kind of work has written the file. `release` is empty unless that is an upgrade.
  bool is_of(const std::string& release, bool reboots) const;
};

MaintenanceProgress read_progress_file(std::string_view text);

/// Returns the value of the line `commands`. The commands themselves may have passwords, and several lines.
std::string digest_of_commands(const std::vector<std::string>& befores, const std::vector<std::string>& runs);

}  // namespace planner::apply
