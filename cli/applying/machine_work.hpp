// The work of a maintenance on one machine.
#pragma once

#include <string>

#include "cli/applying/maintenance_run.hpp"
#include "cli/applying/progress_notes.hpp"

namespace cli {
inline namespace applying {

class MachineWork {
 public:
  /// The references must outlive this object. `name` is that of the node in the progress file.
  MachineWork(Operation& operation, const MaintenanceWork& work, ProgressNotes& notes, std::string name);

  const std::string& id() const { return id_; }

  /// Stops unless the machine that answers is this node.
  void make_sure() const;
  /// Waits for the checks, and runs the commands of --before.
  void prepare() const;
  void note_begin() const;
  /// Returns true if an earlier run has done the work.
  bool is_worked() const;
  /// Runs the commands of --run and reboots, each after `approve`.
  void work(const Operation::Approval& approve) const;
  /// Waits for the machine, and lets it take tasks unless it was drained.
  void bring_back() const;
  void pause_if_it_was() const;

 private:
  void note(const char* kind, const std::string& value) const { notes_.note(kind + ("/" + name_), value); }
  std::string boot_id() const;
  void run_all(const std::vector<std::string>& commands, const char* option) const;
  void reboot(const Operation::Approval& approve) const;
  std::string trouble_of_return() const;
  void confirm_release() const;

  Operation& operation_;
  const MaintenanceWork& work_;
  ProgressNotes& notes_;
  std::string name_, id_, machine_;
};

}  // namespace applying
}  // namespace cli
