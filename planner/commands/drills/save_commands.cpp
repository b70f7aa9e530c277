#include "planner/commands/drills/save_commands.hpp"

#include <fmt/format.h>

#include <set>
#include <vector>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/commands/drills/saved_images.hpp"

namespace planner::drills {
namespace {

bool has_digest(const WantedImage& image) { return image.written.find('@') != std::string::npos; }

/// Returns the full reference for Podman and skopeo, which may not default to Docker Hub. skopeo refuses a tag beside a
/// digest.
std::string name_in_registry(const WantedImage& image) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(image.written);
  if (!name || name->digest.empty()) return full_name(image.tagged);
  return fmt::format("{}/{}@{}", name->registry, name->path, name->digest);
}

std::string command_line(const std::vector<std::string>& words) { return text::shell_command(words) + "\n"; }

}  // namespace

std::string commands_to_save(std::span<const WantedImage> images, const std::string& file,
                             const std::string& platform) {
  std::string commands;
  std::set<std::string> tags;
  for (const WantedImage& image : images) {
    if (!platform.empty()) commands += command_line({"docker", "pull", "--platform", platform, image.written});
    if (has_digest(image)) commands += command_line({"docker", "tag", image.written, image.tagged});
    tags.insert(image.tagged);
  }
  std::vector<std::string> save{"docker", "save", "-o", file};
  // The containerd store keeps both platforms, and would list that of its own machine in manifest.json.
  if (!platform.empty()) save.insert(save.end(), {"--platform", platform});
  save.insert(save.end(), tags.begin(), tags.end());
  return commands + text::shell_command(save);
}

std::string commands_of_podman(std::span<const WantedImage> images, const std::string& file,
                               const std::string& platform) {
  std::string commands;
  std::set<std::string> tags;
  for (const WantedImage& image : images) {
    const std::string tag = full_name(image.tagged);
    const bool is_pulled = !platform.empty();
    if (is_pulled) commands += command_line({"podman", "pull", "--platform", platform, name_in_registry(image)});
    // Podman stores an image built as shop/api under localhost/shop/api, which is a different name for Docker.
    const std::string source = is_pulled || has_digest(image) ? name_in_registry(image) : image.tagged;
    if (source != tag) commands += command_line({"podman", "tag", source, tag});
    tags.insert(tag);
  }
  std::vector<std::string> save{"podman", "save", "-m", "-o", file};
  save.insert(save.end(), tags.begin(), tags.end());
  return commands + text::shell_command(save);
}

std::string command_of_skopeo(const WantedImage& image, const std::string& file, const std::string& architecture) {
  std::vector<std::string> words{"skopeo", "--override-os", "linux"};
  if (!architecture.empty()) words.insert(words.end(), {"--override-arch", architecture});
  words.insert(words.end(), {"copy", "docker://" + name_in_registry(image)});
  words.push_back(fmt::format("docker-archive:{}:{}", file, image.tagged));
  return text::shell_command(words);
}

}  // namespace planner::drills
