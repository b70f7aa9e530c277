#pragma once
// This file decides whether a machine can run an image of a given CPU architecture, either natively or through an
// emulator that is registered with its kernel.
#include <string>
#include <vector>

namespace planner::drills {

struct Processor {
  /// The name is "amd64", "arm64", or else the output of `uname -m`.
  std::string architecture;
  /// Each string is the content of one entry in /proc/sys/fs/binfmt_misc.
  std::vector<std::string> emulators;
};

enum class Runs { natively, emulated, never };

/// Returns Docker's name for `processor.architecture`. Returns an empty string unless that is a known 64-bit
/// architecture.
std::string docker_architecture(const Processor& processor);

/// Says how an image built for `architecture` runs on the machine. Returns `natively` if either architecture is
/// unknown, so that Docker may try.
Runs how_it_runs(const std::string& architecture, const Processor& processor);

}  // namespace planner::drills
