#include "planner/rules/services/sole_writer.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::rules {
namespace {

/// Two servers may share a volume, each with a folder of its own in it.
std::string folder_inside(const model::Service& service, const model::Mount& mount) {
  const std::string folder = stackfile::data_folder_of(service).path;
  return catalogue::lies_under(folder, *mount.target) ? folder.substr(std::min(folder.size(), mount.target->size()))
                                                      : "";
}

/// Forks, such as MySQL and MariaDB, have the same port and write to the same files.
std::string_view family_of(const catalogue::Product& product) {
  return product.data_ports.empty() ? product.id : product.data_ports.front();
}

}  // namespace

std::vector<SoleFiles> sole_files_of(const model::Service& service, const stackfile::DataPlaces& places,
                                     const std::string& stack, const std::string& folder) {
  const catalogue::Product* product = catalogue::product_served(service);
  if (product == nullptr || service.volumes.empty() || !systems::must_write_alone(service)) return {};
  if (model::is_run_once(service) || service.replicas.value_or(1) == 0) return {};
  std::vector<SoleFiles> found;
  for (const model::Mount& mount : service.volumes) {
    // Swarm itself gives a cluster volume to as many tasks as its access mode allows.
    if (mount.source->empty() || mount.type == "cluster" || !stackfile::holds_data_of_product(service, mount)) continue;
    const stackfile::DataReach reach = places.of(service, mount).reach;
    const stackfile::MountSource source = places.identity_of(mount);
    const std::string volume = source.of_stack ? stackfile::deployed_name(stack, source.volume) : source.volume;
    if (reach == stackfile::DataReach::none ||
        systems::contains_any(volume + source.location, {".Task.ID", ".Task.Name"}))
      continue;
    const std::string root = source.location.empty()            ? "volume:" + volume
                             : source.location.starts_with('.') ? text::path_from(folder, source.location)
                                                                : source.location;
    const std::string files = text::path_from("", root + "/" + source.subpath + "/" + folder_inside(service, mount));
    found.push_back({.mount = &mount,
                     .name = volume.empty() ? "the path " + text::shortened(source.location)
                                            : "the volume " + text::shortened(volume),
                     .key = fmt::format("{} {}", family_of(*product), files),
                     .is_shared = stackfile::stated_reach(service).value_or(reach) == stackfile::DataReach::all,
                     .has_template = source.has_template()});
  }
  return found;
}

}  // namespace planner::rules
