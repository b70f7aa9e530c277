#pragma once
// The archives of `docker save`: checks that they have all images, and gives these to the engines. One engine unpacks
// them, and all engines share its layers, so the disk holds each image once however many nodes there are.
#include <cstdint>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

/// Returns the bytes that the images are expected to have when they are unpacked. Throws Error with exit code 2 for a
/// file that is not such an archive, and with the commands to run if an image is missing.
std::int64_t check_archives(const std::vector<std::string>& archives,
                            const std::vector<planner::drills::WantedImage>& wanted);

/// All engines must be off and have their disks. Throws Error.
void load_images(RehearsalContext& context, const std::vector<std::string>& archives);

}  // namespace rehearse
}  // namespace cli
