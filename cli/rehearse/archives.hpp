#pragma once
// This file checks that the `docker save` archives given to `rehearse --images` can supply the images of the user's
// stack. The check runs before any Docker engine boots, and does not need root. `streams` has the command's standard
// input, output and error.
#include <cstdint>
#include <string>
#include <vector>

#include "cli/console/streams.hpp"
#include "planner/commands/drills/application_rehearsal.hpp"

namespace cli {
inline namespace rehearse {

/// Returns the estimated size in bytes of the unpacked images, and prints warnings about possible problems. `wanted`
/// lists the images of the stack. If the archives cannot work, throws Error with exit code 2 and the commands that
/// create good ones.
std::int64_t check_archives(const std::vector<std::string>& archives,
                            const std::vector<planner::drills::WantedImage>& wanted, Streams& streams);

}  // namespace rehearse
}  // namespace cli
