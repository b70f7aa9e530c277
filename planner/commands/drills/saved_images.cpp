#include "planner/commands/drills/saved_images.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/base/docker/image_name.hpp"

namespace planner::drills {
namespace {

constexpr std::size_t kDigitsOfTag = 12;

/// Returns the string at `key`, or an empty string if there is none.
std::string saved_text(const nlohmann::json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

/// Returns the strings in the array at `key`, or an empty list if there is no array.
std::vector<std::string> saved_texts(const nlohmann::json& object, const char* key) {
  std::vector<std::string> texts;
  const auto found = object.find(key);
  if (found == object.end() || !found->is_array()) return texts;
  for (const nlohmann::json& item : *found)
    if (item.is_string()) texts.push_back(item.get<std::string>());
  return texts;
}

/// Docker puts a layer into "ID/layer.tar", and from release 25 on into "blobs/sha256/DIGEST", where only its classic
/// store adds LayerSources. Podman puts it into "DIGEST.tar".
ImageWriter writer_of(const nlohmann::json& entry) {
  constexpr std::size_t kDigitsOfDigest = 64;
  const std::vector<std::string> layers = saved_texts(entry, "Layers");
  if (layers.empty()) return ImageWriter::other;
  const std::string& layer = layers.front();
  if (layer.starts_with("blobs/") && !entry.contains("LayerSources")) return ImageWriter::containerd_store;
  if (layer.find_first_not_of("0123456789abcdef") == kDigitsOfDigest && layer.substr(kDigitsOfDigest) == ".tar")
    return ImageWriter::podman;
  return ImageWriter::other;
}

SavedImage saved_image(const nlohmann::json& entry, const FileOfArchive& file) {
  SavedImage image;
  for (const std::string& tag : saved_texts(entry, "RepoTags")) image.names.push_back(full_name(tag));
  image.writer = writer_of(entry);
  image.config = file(saved_text(entry, "Config"));
  const nlohmann::json config = nlohmann::json::parse(image.config.value_or(""), nullptr, false);
  image.os = saved_text(config, "os");
  image.architecture = saved_text(config, "architecture");
  if (!config.contains("rootfs")) return image;
  const std::vector<std::string> paths = saved_texts(entry, "Layers");
  const std::vector<std::string> digests = saved_texts(config.at("rootfs"), "diff_ids");
  for (std::size_t i = 0; i < digests.size(); ++i)
    image.layers.push_back({digests[i], i < paths.size() && file(paths[i]).has_value()});
  return image;
}

}  // namespace

WantedImage wanted_image(const std::string& written) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(written);
  if (!name) return {written, written};
  const std::string without_digest = written.substr(0, written.find('@'));
  if (!name->tag.empty()) return {written, without_digest};
  // Without a tag, `docker save` would write all tags.
  if (name->digest.empty()) return {written, written + ":latest"};
  return {written, without_digest + ":" + name->digest.substr(name->digest.find(':') + 1, kDigitsOfTag)};
}

std::string full_name(const std::string& image) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(image);
  if (!name) return image;
  return fmt::format("{}/{}:{}", name->registry, name->path, name->tag.empty() ? "latest" : name->tag);
}

std::optional<std::vector<SavedImage>> saved_images(const FileOfArchive& file) {
  const nlohmann::json manifest = nlohmann::json::parse(file("manifest.json").value_or(""), nullptr, false);
  if (!manifest.is_array()) return std::nullopt;
  std::vector<SavedImage> images;
  for (const nlohmann::json& entry : manifest) {
    if (!entry.is_object() || !entry.contains("Layers")) return std::nullopt;
    images.push_back(saved_image(entry, file));
  }
  return images;
}

}  // namespace planner::drills
