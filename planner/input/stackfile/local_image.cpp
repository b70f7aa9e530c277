#include "planner/input/stackfile/local_image.hpp"

#include "planner/base/catalogue/official_images.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/input/stackfile/own_registries.hpp"

namespace planner::stackfile {

bool has_local_image(const model::Service& service) {
  constexpr std::string_view kLibrary = "library/";
  // A variable before the tag may hold a registry. Only a registry gives a digest.
  const std::string name = docker::split_template(*service.image, ':').front();
  const std::optional<docker::ImageName> image = image_name_of(service);
  if (!image || !image->digest.empty() || name.find('$') != std::string::npos) return false;
  if (image->registry != "docker.io") return false;
  if (image->path.starts_with("local/")) return true;
  return image->path.starts_with(kLibrary) && !catalogue::is_official_image(image->path.substr(kLibrary.size()));
}

}  // namespace planner::stackfile
