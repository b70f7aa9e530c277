#include "planner/edits/file_edits/shared_mounts.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/advice/network_storage.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/folder_content.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"
#include "planner/input/systems/known_systems.hpp"

namespace planner::file_edits {
namespace {

/// Returns why the volume's definition cannot be replaced with one that binds a folder, or an empty string if it can.
std::string why_definition_stays(const yaml::YamlValue& definition, const std::string& volume, bool binds_folder) {
  const auto has_variable = [](const yaml::YamlValue* value) {
    return value != nullptr && value->text.find('$') != std::string::npos;
  };
  const yaml::YamlValue* external = definition.get("external");
  // Such a file is deployed several times, each time with data of its own.
  if (has_variable(definition.get("name")) || (external != nullptr && has_variable(external->get("name"))))
    return fmt::format("the name of the volume {} has a variable, and one folder cannot serve all its values", volume);
  const yaml::YamlValue *driver = definition.get("driver"), *options = definition.get("driver_opts");
  if ((driver != nullptr && driver->text != "local") ||
      (options != nullptr && !options->entries.empty() && !binds_folder))
    return fmt::format("the volume {} has a driver or a device of its own", volume);
  return "";
}

/// Returns true if the new source could lead out of the shared root, also once its variables are expanded.
bool leads_upwards(const ServiceMount& bind) {
  const bool has_variable = below_root(bind.written).find('$') != std::string::npos;
  const std::string value = has_variable ? *bind.mount->source : below_root(bind.written);
  return (value + "/").find("../") != std::string::npos || (has_variable && value.starts_with('~'));
}

/// The owner releases code in the folder of the project, and no release would reach a copy.
bool may_be_source_code(const WrittenInput& input, const ServiceMount& bind) {
  const model::Service& service = input.cluster.services[bind.service];
  if (!bind.path.starts_with('.')) return false;
  for (const int file : input.files_of_stack(service.stack)) {
    const yaml::YamlValue* written = input.definition(file, "services", model::origin_of(input.cluster, service).key);
    const yaml::YamlValue* context = written == nullptr ? nullptr : written->get("build");
    if (context != nullptr && !context->is_scalar()) context = context->get("context");
    if (context != nullptr && (below_root(context->text) + "/").starts_with(below_root(bind.written) + "/"))
      return true;
  }
  return text::is_listed(stackfile::last_word_of(*bind.mount->target),
                         " app code src source html www htdocs dist static assets ");
}

/// Returns why the names of the mount rule out a move, or an empty string.
std::string why_mount_stays(const WrittenInput& input, const ServiceMount& user) {
  const std::string& target = *user.mount->target;
  if (text::is_listed(stackfile::last_word_of(target), " sqlite sqlite3 ") || target.ends_with(".db"))
    return fmt::format("the SQLite database at {} can become corrupt on network storage", target);
  if (!user.is_bind) return "";
  if (text::is_listed(stackfile::last_word_of(user.path), " pipes sockets run "))
    return fmt::format("{} may have sockets, which work only on their node", user.written);
  if (catalogue::names_network_storage(text::lower_case(user.written)))
    return fmt::format("{} may be on network storage already. If so, name it with --shared", user.written);
  return may_be_source_code(input, user)
             ? fmt::format("{} may be source code, which belongs in the image", user.written)
             : "";
}

}  // namespace

bool has_several_tasks(const model::Service& service) {
  return service.is_global() || service.per_zone || service.count() > 1;
}

std::string why_data_must_stay_local(const WrittenInput& input, std::size_t index) {
  const model::Service& service = input.cluster.services[index];
  const model::ServiceRole& role = input.cluster.roles[index];
  const application::Part* part = input.part_of(service);
  if (part != nullptr && (part->is_member() || part->uncertainties.suspected))
    return fmt::format("{} may be a member of a cluster, which needs a folder of its own", service.name);
  if (std::string why = advice::why_not_on_network(service); !why.empty()) return why;
  if (!systems::must_write_alone(service)) return "";
  if (has_several_tasks(service)) return fmt::format("the tasks of {} would damage each other's files", service.name);
  if (advice::vendor_terms(service) == nullptr && (role.store || role.server))
    return fmt::format("swarmplan does not know that the program of {} is safe on network storage", service.name);
  return "";
}

SharedMount SharedMounts::with_writers(SharedMount shared, const ServiceMounts& users) const {
  shared.content = Content::uploads;
  for (const ServiceMount* user : users) {
    const model::Service& service = input_.cluster.services[user->service];
    if (std::string why = why_mount_stays(input_, *user); !why.empty()) return {std::move(why)};
    if (input_.index.data_places().of(service, *user->mount).reach == stackfile::DataReach::none) continue;
    if (std::string why = why_data_must_stay_local(input_, user->service); !why.empty()) return {std::move(why)};
    if (!stackfile::holds_uploads(service, *user->mount) && !stackfile::holds_assets(*user->mount))
      shared.content = Content::unknown;
    if (!systems::must_write_alone(service) && !stackfile::is_folder_of_store(*user->mount->target) &&
        !stackfile::find_sqlite(service))
      continue;
    if (has_several_tasks(service) || shared.owner.value_or(user->service) != user->service)
      return {fmt::format("several servers write to {}", shared.source)};
    shared.owner = user->service;
  }
  if (shared.owner) shared.content = Content::database;
  return shared;
}

SharedMount SharedMounts::of_volume(const std::string& volume) {
  const MountIndex& mounts = input_.mounts();
  const ServiceMounts users = mounts.of_volume(volume);
  if (users.empty()) return {fmt::format("a variable hides whether {} is a volume or a path", volume)};
  const auto stack_and_key = [&](const ServiceMount* user) {
    const model::Service& service = input_.cluster.services[user->service];
    return std::pair(service.stack, *service.source_in_stack(*user->mount));
  };
  const auto [stack, key] = stack_and_key(users.front());
  const std::string& path = users.front()->path;
  if (mounts.has_twin(volume) || std::ranges::count(users, std::pair(stack, key), stack_and_key) != std::ssize(users) ||
      (!path.empty() && mounts.under(mounts.outermost(path)).size() != users.size()))
    return {fmt::format("other mounts reach the data of the volume {} under another name", volume)};
  for (const int file : input_.files_of_stack(stack))
    if (const yaml::YamlValue* definition = input_.definition(file, "volumes", key))
      if (std::string why = why_definition_stays(*definition, volume, !path.empty()); !why.empty())
        return {std::move(why)};

  SharedMount shared = with_writers({.source = volume}, users);
  if (shared.obstacle.empty()) shared.folder = paths_.take_for_volume(volume);
  return shared;
}

SharedMount SharedMounts::of_folder(const std::string& path) {
  const ServiceMounts users = input_.mounts().under(path);
  const ServiceMount& outer = *users.front();
  const std::string& name = input_.cluster.services[outer.service].name;
  if (!std::ranges::all_of(users, &ServiceMount::is_bind))
    return {fmt::format("a volume reaches the data in {} under another name", path)};
  if (catalogue::is_on_every_host(path)) return {fmt::format("{} mounts all of {}, a folder of the node", name, path)};
  if (catalogue::lies_under(root_, path)) return {fmt::format("{} lies inside {}", root_, path)};
  if (outer.written.empty()) return {fmt::format("{} gets its mount from another service", name)};
  if (below_root(outer).empty()) return {fmt::format("{} mounts the whole folder of the project", name)};

  const std::string folder = root_ + "/" + below_root(outer);
  for (const ServiceMount* user : users)
    if (leads_upwards(*user) || root_ + "/" + below_root(*user) != folder + user->path.substr(path.size()))
      return {fmt::format("the path {} would lead to another folder there", user->written)};
  SharedMount shared = with_writers({.source = path, .folder = folder}, users);
  if (shared.obstacle.empty() && !paths_.take(folder))
    return {fmt::format("{} would move to {}, where another mount has data", path, folder)};
  return shared;
}

SharedMount SharedMounts::of(const ServiceMount& mount) {
  const model::Service& service = input_.cluster.services[mount.service];
  const stackfile::MountData data = input_.index.data_places().of(service, *mount.mount);
  if (data.name == stackfile::kAnonymousVolume) return {fmt::format("{} has a volume without a name", service.name)};
  if (data.reach != stackfile::DataReach::node || mount.mount->type == "cluster")
    return {fmt::format("{} has a volume driver of its own", data.name)};
  if (input_.index.data_places().identity_of(*mount.mount).has_template())
    return {fmt::format("the name of {} has a template, so each task or node has data of its own", data.name)};
  if (mount.is_bind && mount.path.empty()) return {fmt::format("a variable of a mount of {} is empty", service.name)};

  const std::string source = mount.is_bind ? input_.mounts().outermost(mount.path) : *mount.mount->source;
  const auto [known, is_new] = known_.try_emplace(source);
  if (is_new) known->second = mount.is_bind ? of_folder(source) : of_volume(source);
  return known->second;
}

}  // namespace planner::file_edits
