#pragma once
// This file detects a "borrowed" name in an image archive: a tag that is attached to the wrong image. Without -m,
// `podman save` writes only the first image that it is given, and treats all other names as further tags of that image.
// The archive looks like that of an image that really has several tags, so only the names and the image configuration
// can tell the two cases apart. Docker keeps such tags when it loads and saves the image again.
// Source: github.com/containers/common libimage/save.go
#include <optional>
#include <set>
#include <string>

#include "planner/commands/drills/saved_images.hpp"

namespace planner::drills {

struct BorrowedName {
  /// The image seems to really have this name. After `podman save nginx redis`, the name redis is borrowed, and its
  /// owner is nginx.
  std::string owner;
  /// If true, the tag is evidently wrong, as when the official name redis is on an nginx image whose configuration
  /// never mentions redis. If false, the user may have added the tag on purpose.
  bool is_sure = false;
};

/// Checks `name`, which is one of the tags of `image` (an entry of the archive's manifest, with its configuration), and
/// returns nullopt if it seems right. `used` has the fully qualified names of all images in the stack.
std::optional<BorrowedName> borrowed_name(const std::string& name, const SavedImage& image,
                                          const std::set<std::string>& used);

}  // namespace planner::drills
