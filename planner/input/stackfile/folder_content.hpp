// Says what a service loses if no mount covers its data folder.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

enum class FolderContent : std::uint8_t {
  /// The folder holds nothing, or only what a cache or a queue may lose.
  replaceable,
  /// The input does not show whether the folder holds data, as with the uploads of WordPress.
  possible,
  /// The folder holds the only copy of data that must last.
  lasting,
};

/// `words` are those that start the product. `has_unseen_settings` says that the image, a configuration file or an env
/// file may choose another database or storage.
FolderContent content_of(const catalogue::Product& product, const model::Service& service,
                         const std::vector<std::string>& words, bool has_unseen_settings);

/// Returns "uploads" for "/app/user_uploads".
std::string last_word_of(const std::string& name);

/// Returns true if the mount is named like a folder of the users' files.
bool holds_uploads(const model::Service& service, const model::Mount& mount);

/// Returns true if the mount is named like a folder of other plain files, such as images.
bool holds_assets(const model::Mount& mount);

}  // namespace planner::stackfile
