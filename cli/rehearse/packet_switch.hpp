#pragma once
// An Ethernet switch in a process of its own, which delays and drops frames by the ports that they pass. The kernel's
// way to do this, netem, is missing in many kernels.
#include <cstddef>
#include <string>

#include "planner/commands/drills/rehearsal.hpp"

namespace cli::inline rehearse {

/// What happens to frames from one port to another.
struct Passage {
  float delay_ms = 0;
  float loss = 0;       // 0 … 1; 1: nothing passes
  float jitter_ms = 0;  // each frame takes up to this much longer, but overtakes no other
  float mbit = 0;       // a second; 0: no limit
  int line = 0;         // passages with the same number share their `mbit`
};

/// The switch runs until the process that made it ends.
class PacketSwitch {
 public:
  /// Creates a TAP device for each port, still down. All frames pass at once. Throws Error.
  explicit PacketSwitch(std::size_t ports);

  static std::string device_of(std::size_t port);

  /// Applies to frames that arrive from now on.
  void set(std::size_t from, std::size_t to, Passage passage);

  planner::drills::SwitchSeen figures() const;

  struct Shared;

 private:
  std::size_t ports_;
  Shared* shared_;
  int process_ = 0;
};

}  // namespace cli::inline rehearse
