#pragma once
// One Docker engine as a machine with its own process ids, mounts, host name and network. When its first process exits,
// the kernel ends all others, as a power cut does.
#include <sys/types.h>

#include <optional>
#include <string>
#include <vector>

#include "cli/rehearse/programs.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace cli::inline rehearse {

constexpr const char* kHome = "/run/rehearsal";  // what a rehearsal writes; /run is mounted anew for it

/// Folders of the sandbox: the root of a node, and what it shares with the others of its zone and its region.
struct MachineDisk {
  std::string root, zone, region;
  std::vector<std::string> provided = {};  // the paths that were created for mounts, as the node sees them
};

struct Engine {
  planner::drills::EngineIndex number{};
  std::string name;
  std::string address;
  pid_t first = -1;  // −1: off
  int exits = 0;     // how often docker has ended by itself
  // Only with the user's own images.
  std::optional<MachineDisk> disk = {};
  std::vector<std::string> labels = {};  // "disk=ssd"
  bool has_ipvs = true;

  bool on() const { return first > 0; }
};

using Engines = planner::IndexedVector<planner::drills::EngineIndex, Engine>;

/// Creates the folders of all engines, and the program for SWARMPLAN_ON.
void furnish_machines(const Engines& engines);

/// Boots an engine with the content of its disk. Returns at once. `group`: its control groups.
void boot(Engine& engine, const Programs& programs, const std::string& group);

/// Kills all its processes at once, like a power cut.
void cut_power(Engine& engine);

/// Stops it cleanly, like `systemctl stop docker`.
void shut_down(Engine& engine);

/// Empties the disk of an engine that is off, so that a new machine boots.
void wipe(const Engine& engine);

/// Returns whether the engine exited by itself; it is then off.
bool has_died(Engine& engine);

std::string socket_of(const Engine& engine);  // "unix:///run/rehearsal/0/sock"

/// The last lines of its log.
std::string log_end(const Engine& engine);

/// Called with HOST COMMAND ARGUMENT…: runs the command on that machine, in place of ssh.
std::string on_program();

}  // namespace cli::inline rehearse
