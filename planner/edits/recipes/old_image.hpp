#pragma once
// Identifies the publisher and the release of the image of a user's "old" service, which is being replaced by a recipe
// (a tested, highly available stack file). The result tells which environment variables the image understood, and
// whether the recipe would be a downgrade.
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/recipes/old_service.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"

namespace planner::recipes {

struct ImageTag {
  /// The release is {7, 4} for "7.4-alpine", and empty if the tag does not begin with a number.
  std::vector<int> release;
  /// The variant is the rest of the tag, such as "-alpine".
  std::string variant;

  /// Joins the release with dots, as in "7.4".
  std::string release_text() const;
};

/// Splits a tag into release and variant, ignoring a leading "v".
ImageTag read_tag(std::string_view tag);

struct OldImage {
  /// Names the publisher. For `other`, it is unknown what the image adds to the program and which variables it reads.
  enum class Maker { official, pgvector, bitnami, other };

  Maker maker = Maker::other;
  /// The image reference is kept as the stack file has it, including any ${VARIABLE}.
  std::string written;
  /// In the tag, variables are replaced by their defaults.
  std::string tag;

  /// Counts pgvector's image as official too, because its Dockerfile only adds that extension to the official image.
  bool is_official() const { return maker == Maker::official || maker == Maker::pgvector; }
};

/// Classifies the image in `old`, the settings of the user's service, against the known images of the product that
/// `recipe` runs, such as PostgreSQL. A service with `build` or without `image` gets Maker::other.
OldImage image_of(const OldService& old, const stackfile::TestedRecipe& recipe);

}  // namespace planner::recipes
