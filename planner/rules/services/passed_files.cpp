// Each user is compared with one writer of the volume. If all of them run with that one, all run together.
#include "planner/rules/services/passed_files.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/service_roles.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules {
namespace {

struct VolumeUser {
  std::size_t service = 0;
  const model::Mount* mount = nullptr;

  bool writes() const { return !*mount->read_only; }
};

using UsersByVolume = std::map<std::string, std::vector<VolumeUser>>;

/// Returns only the volumes that several services mount.
UsersByVolume users_of_local_volumes(const stackfile::StackFile& stack, const stackfile::DataPlaces& places) {
  UsersByVolume all;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (!service.is_global() && service.count() == 0) continue;
    if (stackfile::stated_reach(service).value_or(stackfile::DataReach::node) != stackfile::DataReach::node) continue;
    for (const model::Mount& mount : service.volumes) {
      if (mount.type != "volume" || !mount.source || mount.source->empty()) continue;
      const stackfile::MountData data = places.source_of(service, mount);
      const stackfile::MountSource source = places.identity_of(mount);
      if (data.reach != stackfile::DataReach::node || !data.path.empty() || source.has_template()) continue;
      std::vector<VolumeUser>& users = all[*mount.source + "/" + source.subpath];
      if (users.empty() || users.back().service != i)
        users.push_back({i, &mount});
      else if (!*mount.read_only)
        users.back().mount = &mount;
    }
  }
  std::erase_if(all, [](const auto& each) { return each.second.size() < 2; });
  return all;
}

bool has_logs_or_cache(const model::Service& service, const model::Mount& mount) {
  const std::string& target = *mount.target;
  const std::string last_folder = target.substr(target.rfind('/', target.size() - 2) + 1);
  const std::string names = text::lower_case(*service.source_in_stack(mount) + " " + last_folder);
  return catalogue::lies_under(target, "/var/log") || catalogue::lies_under(target, "/var/cache") ||
         systems::has_word(names, {"log", "logs", "cache", "caches"});
}

class SupplierFinder {
 public:
  explicit SupplierFinder(const stackfile::StackFile& stack)
      : services_(stack.services), roles_(systems::find_roles(named_services(stack), {}).of) {}

  void add(const std::vector<VolumeUser>& users, bool is_external, std::vector<PassedFiles>& all) const {
    std::vector<std::size_t> writers;
    for (const VolumeUser& user : users) {
      const model::Service& service = services_[user.service];
      if (has_logs_or_cache(service, *user.mount) || (user.writes() && service.is_global() && !is_tool(user.service)))
        return;
      if (user.writes() && !service.is_global()) writers.push_back(user.service);
    }
    std::ranges::stable_sort(writers, {}, [&](std::size_t each) { return std::pair(is_tool(each), is_server(each)); });
    writers.resize(std::min<std::size_t>(writers.size(), 2));
    for (const VolumeUser& user : users) {
      const auto supplier = std::ranges::find_if(writers, [&](std::size_t each) { return supplies(each, user); });
      if (supplier != writers.end()) all.push_back({user.service, *supplier, user.mount, is_external});
    }
  }

 private:
  bool is_tool(std::size_t service) const {
    return roles_[service].optional == model::Optional::tool || roles_[service].optional == model::Optional::declared;
  }
  bool is_server(std::size_t service) const { return roles_[service].store || roles_[service].server; }

  /// A service that writes needs nothing from a tool such as a backup. Servers have a copy of their own on each node.
  bool supplies(std::size_t writer, const VolumeUser& user) const {
    const model::Service &one = services_[writer], &other = services_[user.service];
    if (one.declared_name() == other.declared_name()) return false;
    if (!user.writes()) return true;
    return !is_tool(writer) && !other.is_global() && !(is_server(writer) && is_server(user.service));
  }

  std::span<const model::Service> services_;
  std::vector<model::ServiceRole> roles_;
};

}  // namespace

std::vector<PassedFiles> find_passed_files(const stackfile::StackFile& stack, const stackfile::DataPlaces& places) {
  const UsersByVolume volumes = users_of_local_volumes(stack, places);
  if (volumes.empty()) return {};
  std::set<std::string_view> external;
  for (const stackfile::StackObject& volume : stack.volumes)
    if (volume.external) external.insert(volume.key);
  const SupplierFinder finder(stack);
  std::vector<PassedFiles> all;
  for (const auto& [name, users] : volumes) finder.add(users, external.contains(*users.front().mount->source), all);
  return all;
}

}  // namespace planner::rules
