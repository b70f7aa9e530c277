#pragma once
// Compares the images that a stack needs with those that `docker save` has written.
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"

namespace planner::drills {

/// An image that is named by a digest alone gets a tag that is made of it.
WantedImage wanted_image(const std::string& written);

/// The tags in the manifest.json of an archive, each in its full form. Nullopt if the text is not such a manifest.
std::optional<std::set<std::string>> tags_in_manifest(std::string_view manifest);

std::vector<WantedImage> missing_images(std::span<const WantedImage> wanted, const std::set<std::string>& tags);

/// The commands that write these images to a file, one on each line.
std::string commands_to_save(std::span<const WantedImage> images, const std::string& file);

}  // namespace planner::drills
