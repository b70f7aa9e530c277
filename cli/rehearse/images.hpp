#pragma once
// This file loads the archives of `docker save` into the Docker engines of a rehearsal, which is a test Swarm on this
// machine. One engine unpacks the images and all engines share its layers, so the disk holds each image once, however
// many nodes there are. `context` holds the test Swarm's configuration and its Docker engines, one for each node.
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli {
inline namespace rehearse {

/// Makes the images in the files `archives` available on every engine. All engines must be stopped, and
/// create_node_disks must have created their root folders. Throws Error.
void load_images(RehearsalContext& context, const std::vector<std::string>& archives);

}  // namespace rehearse
}  // namespace cli
