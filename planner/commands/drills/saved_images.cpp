#include "planner/commands/drills/saved_images.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::drills {
namespace {

constexpr std::size_t kDigitsOfTag = 12;

/// "docker.io/library/redis:latest" for redis.
std::string full_name(const std::string& image) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(image);
  if (!name) return image;
  return fmt::format("{}/{}:{}", name->registry, name->path, name->tag.empty() ? "latest" : name->tag);
}

}  // namespace

WantedImage wanted_image(const std::string& written) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(written);
  if (!name) return {written, written};
  const std::string without_digest = written.substr(0, written.find('@'));
  if (!name->tag.empty()) return {written, without_digest};
  if (name->digest.empty()) return {written, written + ":latest"};  // docker save would write all tags
  return {written, without_digest + ":" + name->digest.substr(name->digest.find(':') + 1, kDigitsOfTag)};
}

std::optional<std::set<std::string>> tags_in_manifest(std::string_view manifest) {
  const nlohmann::json images = nlohmann::json::parse(manifest, nullptr, false);
  if (!images.is_array()) return std::nullopt;
  std::set<std::string> tags;
  for (const nlohmann::json& image : images) {
    if (!image.is_object() || !image.contains("Layers")) return std::nullopt;
    for (const nlohmann::json& tag : image.value("RepoTags", nlohmann::json()))
      if (tag.is_string()) tags.insert(full_name(tag));
  }
  return tags;
}

std::vector<WantedImage> missing_images(std::span<const WantedImage> wanted, const std::set<std::string>& tags) {
  std::vector<WantedImage> missing;
  for (const WantedImage& image : wanted)
    if (!tags.contains(full_name(image.tagged))) missing.push_back(image);
  return missing;
}

std::string commands_to_save(std::span<const WantedImage> images, const std::string& file) {
  std::string commands;
  std::set<std::string> tags;
  for (const WantedImage& image : images) {
    if (image.written.find('@') != std::string::npos)
      commands += text::shell_command({"docker", "tag", image.written, image.tagged}) + "\n";
    tags.insert(image.tagged);
  }
  std::vector<std::string> save{"docker", "save", "-o", file};
  save.insert(save.end(), tags.begin(), tags.end());
  return commands + text::shell_command(save);
}

}  // namespace planner::drills
