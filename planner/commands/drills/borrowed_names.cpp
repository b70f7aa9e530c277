#include "planner/commands/drills/borrowed_names.hpp"

#include "planner/base/catalogue/official_images.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::drills {
namespace {

/// Returns "api" for registry.example/shop/api:1.4.
std::string last_of_path(const std::string& full) {
  const std::string last = full.substr(full.rfind('/') + 1);
  return last.substr(0, last.find(':'));
}

bool is_official_name(const std::string& full) {
  const std::optional<docker::ImageName> name = docker::parse_image_name(full);
  const std::string product = last_of_path(full);
  return name && name->registry == "docker.io" && name->path == "library/" + product &&
         catalogue::is_official_image(product);
}

/// An official image has its name in its variables, its command or its history.
bool mentions_product(const SavedImage& image, const std::string& full) {
  return text::lower_case(image.config.value_or("")).find(last_of_path(full)) != std::string::npos;
}

bool is_that_official_image(const SavedImage& image, const std::string& full) {
  return is_official_name(full) && mentions_product(image, full);
}

std::optional<BorrowedName> borrowed_in_podman(const std::string& name, const SavedImage& image,
                                               const std::set<std::string>& used) {
  const std::string& owner = image.names.back();  // Podman lists the further tags first.
  if (name == owner) return std::nullopt;
  if (last_of_path(name) == last_of_path(owner))
    return used.contains(owner) ? std::optional(BorrowedName{owner}) : std::nullopt;
  if (!is_official_name(name)) {
    const bool is_named_after_it = last_of_path(name).find(last_of_path(owner)) != std::string::npos;
    return BorrowedName{owner, used.contains(owner) && is_that_official_image(image, owner) && !is_named_after_it};
  }
  // The image is not the official one of that name. That may be intended, unless it evidently serves as another image.
  const bool is_another = used.contains(owner) || is_that_official_image(image, owner);
  return BorrowedName{owner, is_another && !mentions_product(image, name)};
}

/// Outside Podman, somebody has set the tags explicitly, so they are certainly wrong only if they name two official
/// products.
std::optional<BorrowedName> borrowed_elsewhere(const std::string& name, const SavedImage& image,
                                               const std::set<std::string>& used) {
  std::string owner;
  for (const std::string& each : image.names)
    if (used.contains(each) && (owner.empty() || is_that_official_image(image, each))) owner = each;
  if (last_of_path(name) == last_of_path(owner)) return std::nullopt;
  return BorrowedName{owner, is_official_name(owner) && is_official_name(name) && !mentions_product(image, name)};
}

}  // namespace

std::optional<BorrowedName> borrowed_name(const std::string& name, const SavedImage& image,
                                          const std::set<std::string>& used) {
  return image.writer == ImageWriter::podman ? borrowed_in_podman(name, image, used)
                                             : borrowed_elsewhere(name, image, used);
}

}  // namespace planner::drills
