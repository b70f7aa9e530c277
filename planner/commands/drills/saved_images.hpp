#pragma once
// This file normalises the image names of a stack, and lists the images in an archive of `docker save`. Both are needed
// to check that the archives given to `rehearse --images` have all images of the stack.
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"

namespace planner::drills {

/// Returns the image reference from a stack file (`written`) with the name to look for in the archives (`tagged`). That
/// name has no digest, because `docker save` keeps none. An image that is named only by a digest gets a tag made from
/// that digest.
WantedImage wanted_image(const std::string& written);

/// Returns the fully qualified name, such as "docker.io/library/redis:latest" for redis.
std::string full_name(const std::string& image);

/// ImageWriter identifies the tool that saved an image, going by the names of its layer files. `containerd_store` is
/// Docker with the containerd image store, and `podman` is Podman or skopeo. `other` covers the rest, including
/// Docker's classic image store.
enum class ImageWriter { other, containerd_store, podman };

struct SavedLayer {
  /// The digest covers the unpacked content.
  std::string digest;
  /// If true, the archive has the file of the layer.
  bool is_present = false;
};

/// SavedImage describes an entry of manifest.json. For a multi-platform image the manifest lists one platform, and only
/// that one is loaded.
struct SavedImage {
  /// The names are fully qualified, and in the order of the archive.
  std::vector<std::string> names;
  ImageWriter writer = ImageWriter::other;
  /// `config` holds the JSON text of the image configuration, or nullopt if the archive lacks that file.
  std::optional<std::string> config;

  // The remaining fields are empty if the configuration does not state them.
  std::string os, architecture;
  std::vector<SavedLayer> layers;
};

/// This callback reads a file of the archive. It returns the text of a JSON file, an empty string for any other file,
/// such as a layer, and nullopt if there is no such file.
using FileOfArchive = std::function<std::optional<std::string>(const std::string& path)>;

/// Returns the images in the order in which `docker load` loads them, or nullopt if the archive has no manifest.json in
/// the format of `docker save`.
std::optional<std::vector<SavedImage>> saved_images(const FileOfArchive& file);

}  // namespace planner::drills
