#pragma once
// Checks whether a mount covers the folder in which a known product keeps its data. A mount covers the folder if it is
// at or above that path and no VOLUME of the image hides it. Without such a mount, each new task starts with no data.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/input/stackfile/folder_content.hpp"

namespace planner::stackfile {

/// Describes one folder in which the data of a service may be.
struct PossibleFolder {
  std::string path;
  std::string_view volume;  // The image declares a VOLUME here, which hides a mount further up.
};

struct DataFolder {
  enum class Mounted : std::uint8_t {
    /// A mount covers the folder, or swarmplan does not know the program's folder.
    yes,
    /// No mount covers the usual folder, but the image or a configuration file may choose another folder.
    unknown,
    /// No mount covers the folder.
    no,
  };
  Mounted mounted = Mounted::yes;
  /// The folder has this path in the container. The path is empty if swarmplan does not know the program.
  std::string path = {};
  /// If no mount covers the folder, a volume belongs at each of these paths. The first is the data folder or a folder
  /// above it. Some products have a second folder.
  std::vector<std::string> mount_at = {};
  /// Unless `mounted` is `yes`, this clause for messages explains why.
  std::string why = {};
  /// If the server does not even start with these mounts, this clause says so.
  std::string refusal = {};
  /// The data folder can differ between major versions. If the image tag shows no version, and `mounted` is `yes` only
  /// for some versions, this clause states the assumption: "db runs PostgreSQL 17 or older, …".
  std::string condition = {};
  FolderContent content = FolderContent::replaceable;
  /// Mounts must cover all of these. The list is empty if the folders are not known.
  std::vector<PossibleFolder> needed = {};
  /// Another major release of the product may use other folders.
  bool depends_on_release = false;

  /// Returns `mount_at` for messages, to follow "a volume at": "/data and another at /datalog".
  std::string mount_words() const;
};

/// Finds the data folder from the image, command and environment of the service, and compares it with the mounts.
DataFolder data_folder_of(const model::Service& service);

/// Returns true if the mount is where a known product keeps its data: at that folder, above it or inside it. For a
/// store whose folder is not known, any mount counts that is not for settings or backups.
bool holds_data_of_product(const model::Service& service, const model::Mount& mount);

/// Returns the paths that need a named volume, also where an anonymous one covers them. Empty if they are not known.
std::vector<std::string> folders_to_mount(const DataFolder& folder);

/// Returns true if the path in a container is known to be the data folder of a store, whatever the image is.
bool is_folder_of_store(std::string_view path);

/// Returns the major version of PostgreSQL in an image tag, such as 16 for "16.4-alpine" and "2.17-pg16". Returns 0 if
/// the tag does not show one.
int postgres_major(std::string_view tag);

/// Returns true if the service runs PostgreSQL, and can open only the files of its own major version.
bool needs_same_postgres_major(const model::Service& service);

/// Returns the only major version of PostgreSQL whose files the service can open, or 0 if none is known.
int postgres_major_of(const model::Service& service);

}  // namespace planner::stackfile
