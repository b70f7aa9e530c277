// Carries out `maintain --apply`: drains the nodes batch by batch, works on them, and brings them back.
#pragma once

#include <string>
#include <vector>

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

struct MaintenanceWork {
  std::string engine;  // the release to upgrade to; may be empty
  bool reboots = false;
  std::vector<std::string> runs = {}, befores = {};
  std::string progress_file = {};
};

/// Prints the order and the result on standard output. Throws Error if it stops.
void run_maintenance(Operation& operation, const MaintenanceWork& work, Streams& streams);

}  // namespace applying
}  // namespace cli
