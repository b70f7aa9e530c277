#pragma once
// Builds the shell commands that error messages suggest for saving images to the archive `file`, which the user then
// passes to `rehearse --images`. Each result has one command on each line. A WantedImage has an image's reference as
// the stack file writes it, and the tagged name that it must have in the archive.
#include <span>
#include <string>

#include "planner/commands/drills/application_rehearsal.hpp"

namespace planner::drills {

/// Returns commands for Docker. With a `platform` such as "linux/amd64", they first pull the images for that platform,
/// and need Docker 28.
std::string commands_to_save(std::span<const WantedImage> images, const std::string& file,
                             const std::string& platform = "");

/// Returns the equivalent commands for Podman, which work with any release.
std::string commands_of_podman(std::span<const WantedImage> images, const std::string& file,
                               const std::string& platform = "");

/// Returns a skopeo command that copies the image straight from its registry, bypassing the image store of any engine.
/// `architecture` is a name such as "arm64", or empty for the default.
std::string command_of_skopeo(const WantedImage& image, const std::string& file, const std::string& architecture);

}  // namespace planner::drills
