#include "planner/edits/recipes/old_image.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::recipes {
namespace {

/// These prefixes name Docker Hub and the public mirrors of its official images. A private registry may have any image
/// under the same name.
constexpr std::string_view kOfficialFolders =
    " library/ docker.io/ docker.io/library/ index.docker.io/library/ registry-1.docker.io/library/ "
    "mirror.gcr.io/library/ public.ecr.aws/docker/library/ ";
constexpr std::string_view kBitnamiFolders =
    " bitnami/ bitnamilegacy/ docker.io/bitnami/ docker.io/bitnamilegacy/ public.ecr.aws/bitnami/ ";
constexpr std::string_view kValkeyImages = " valkey/valkey docker.io/valkey/valkey ";
constexpr std::string_view kPgvectorImages = " pgvector/pgvector docker.io/pgvector/pgvector ";

OldImage::Maker maker_of(const std::string& name, const stackfile::TestedRecipe& recipe) {
  const std::string folder = name.substr(0, name.rfind('/') + 1), last = name.substr(folder.size());
  const bool has_name = last == recipe.name || (recipe.name == "mariadb" && last == "mysql");
  if (has_name && (folder.empty() || text::is_listed(folder, kOfficialFolders))) return OldImage::Maker::official;
  if (recipe.name == "redis" && text::is_listed(name, kValkeyImages)) return OldImage::Maker::official;
  if (recipe.name == "postgres" && text::is_listed(name, kPgvectorImages)) return OldImage::Maker::pgvector;
  const bool is_bitnami = text::same_word(last, recipe.product) && text::is_listed(folder, kBitnamiFolders);
  return is_bitnami ? OldImage::Maker::bitnami : OldImage::Maker::other;
}

}  // namespace

std::string ImageTag::release_text() const { return fmt::format("{}", fmt::join(release, ".")); }

ImageTag read_tag(std::string_view tag) {
  ImageTag read;
  if (tag.starts_with('v')) tag.remove_prefix(1);
  while (!tag.empty() && text::is_digit(tag.front())) {
    const char* end = std::from_chars(tag.data(), tag.data() + tag.size(), read.release.emplace_back()).ptr;
    tag.remove_prefix(static_cast<std::size_t>(end - tag.data()));
    if (!tag.starts_with('.')) break;
    tag.remove_prefix(1);
  }
  read.variant = tag;
  return read;
}

OldImage image_of(const OldService& old, const stackfile::TestedRecipe& recipe) {
  const OldSetting* setting = old.find(OldSetting::Kind::key, "image");
  if (setting == nullptr) return {};
  // A variable in the name may stand for any image, so only the tag is read by its default.
  const auto tag_start = [](const std::string& image) { return image.find_first_of(":@", image.rfind('/') + 1); };
  const std::string& written = setting->value.text;
  const std::string assumed = docker::default_of(written).value_or(docker::with_variables_as(written, "x"));
  const std::string rest = assumed.substr(std::min(tag_start(assumed), assumed.size()));
  OldImage image{maker_of(written.substr(0, tag_start(written)), recipe), written,
                 rest.starts_with(':') ? rest.substr(1, rest.find('@') - 1) : ""};
  if (old.find(OldSetting::Kind::key, "build") != nullptr) image.maker = OldImage::Maker::other;
  return image;
}

}  // namespace planner::recipes
