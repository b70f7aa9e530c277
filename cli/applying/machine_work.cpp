#include "cli/applying/machine_work.hpp"

#include <fmt/format.h>

#include <sstream>
#include <utility>

#include "cli/applying/machine_state.hpp"
#include "planner/operations/ordering/upgrade.hpp"

namespace cli {
inline namespace applying {
namespace {

std::string last_word_of(const Outcome& outcome) {
  std::string last;
  std::istringstream words(outcome.ok() ? outcome.out : "");
  for (std::string word; words >> word;) last = word;
  return last;
}

}  // namespace

MachineWork::MachineWork(Operation& operation, const MaintenanceWork& work, ProgressNotes& notes, std::string name)
    : operation_(operation),
      work_(work),
      notes_(notes),
      name_(std::move(name)),
      id_(operation.node(name_).id),
      machine_(operation.link.machine_of(id_)) {}

/// Returns an empty string if the machine does not answer.
std::string MachineWork::boot_id() const {
  return last_word_of(operation_.around.run(machine_, {"cat", "/proc/sys/kernel/random/boot_id"}, kQuestionSeconds));
}

/// While its engine is down, as after an upgrade that failed, a machine is known by the boot in which it last answered.
void MachineWork::make_sure() const {
  const std::string doubt = doubt_about(operation_, id_), seen = notes_.of(name_).seen;
  if (!doubt.empty() && (seen.empty() || boot_id() != seen))
    throw Error(ExitCode::check_failed, Message("{}", Lines{doubt}));
}

void MachineWork::run_all(const std::vector<std::string>& commands, const char* option) const {
  for (const std::string& command : commands) {
    operation_.show(fmt::format("  Running the command of {} on {}", option, machine_));
    const int code = operation_.around.follow(machine_, shell_words(machine_, command),
                                              [&](const std::string& line) { operation_.show("    " + line); });
    if (code != 0)
      throw Error(ExitCode::check_failed,
                  fmt::format("the command of {} failed on {}, with exit code {}", option, machine_, code));
  }
}

void MachineWork::prepare() const {
  make_sure();
  operation_.await_checks(id_);
  run_all(work_.befores, "--before");
}

void MachineWork::note_begin() const {
  note("was", operation_.node(id_).availability);
  note("seen", boot_id());
}

bool MachineWork::is_worked() const {
  const planner::apply::NodeProgress progress = notes_.of(name_);
  if (progress.boot.empty()) return !progress.worked.empty();
  std::string boot;
  operation_.await(machine_ + " to answer", [&] {
    boot = boot_id();
    return boot.empty() ? machine_ + " does not answer" : "";
  });
  return boot != progress.boot;
}

void MachineWork::reboot(const Operation::Approval& approve) const {
  const std::string boot = boot_id();
  if (boot.empty()) throw Error(ExitCode::check_failed, machine_ + " does not answer");
  std::vector<std::string> words{"systemctl", "reboot"};
  if (last_word_of(operation_.around.run(machine_, {"id", "-u"}, kQuestionSeconds)) != "0")
    words.insert(words.begin(), {"sudo", "-n"});
  make_sure();
  approve();
  note("boot", boot);
  operation_.show("  Rebooting " + machine_);
  const Outcome outcome = operation_.around.run(machine_, words, kQuestionSeconds);
  if (outcome.code != 0 && outcome.code != kNoConnection && !outcome.timed_out)
    throw Error(ExitCode::check_failed,
                Message("systemctl reboot failed on {}: {}", machine_, Lines{words_of(outcome)}));
}

void MachineWork::work(const Operation::Approval& approve) const {
  if (notes_.of(name_).boot.empty() && !work_.runs.empty()) {
    make_sure();
    approve();
    run_all(work_.runs, "--run");
  }
  if (work_.reboots)
    reboot(approve);
  else
    note("worked", "yes");
}

std::string MachineWork::trouble_of_return() const {
  if (work_.reboots) {
    const std::string boot = boot_id();
    if (boot.empty()) return machine_ + " does not answer yet";
    if (boot == notes_.of(name_).boot) return machine_ + " has not rebooted yet";
  }
  std::string trouble = trouble_as_member(operation_, machine_, operation_.node(id_).manager.has_value());
  if (!trouble.empty()) return trouble;
  if (!operation_.link.look()) return operation_.link.failure();
  const planner::live::Node& node = operation_.node(id_);
  return planner::live::is_ready(node) ? "" : fmt::format("the Swarm lists {} as {}", machine_, node.state);
}

void MachineWork::confirm_release() const {
  const EngineAnswer answer = ask_engine(operation_, machine_);
  if (!answer.state) throw Error(ExitCode::check_failed, Message("{}", Lines{answer.words}));
  if (planner::migration::runs_release(answer.state->version, work_.engine)) return;
  note("worked", "");
  note("boot", "");
  note("seen", boot_id());
  throw Error(ExitCode::check_failed,
              fmt::format("{} runs Docker Engine {}, not {}", machine_, answer.state->version, work_.engine));
}

/// A node that was paused is active until the tasks that wait for it run again.
void MachineWork::bring_back() const {
  operation_.await(machine_ + " to be back", [&] { return trouble_of_return(); });
  if (!work_.engine.empty()) confirm_release();
  operation_.show(fmt::format("  {} is back", machine_));
  if (notes_.of(name_).was != "drain") operation_.change_node(id_, {.availability = "active"});
}

void MachineWork::pause_if_it_was() const {
  if (notes_.of(name_).was == "pause") operation_.change_node(id_, {.availability = "pause"});
}

}  // namespace applying
}  // namespace cli
