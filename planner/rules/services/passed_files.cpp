// To keep the cost linear, a user is compared only with the first few writers, and with one that has its constraints.
#include "planner/rules/services/passed_files.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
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
};

struct LocalVolume {
  std::string name;
  bool is_folder = false;
  std::vector<VolumeUser> users;
};

/// Returns only the volumes and folders that several services mount.
std::map<std::string, LocalVolume> local_volumes(const stackfile::StackFile& stack,
                                                 const stackfile::DataPlaces& places) {
  std::map<std::string, LocalVolume> all;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (!service.is_global() && service.count() == 0) continue;
    const stackfile::DataReach stated = stackfile::stated_reach(service).value_or(stackfile::DataReach::node);
    if (stated != stackfile::DataReach::node && stated != stackfile::DataReach::none) continue;
    for (const model::Mount& mount : service.volumes) {
      if (!mount.source || mount.source->empty() || mount.type == "cluster") continue;
      const stackfile::MountData data = places.source_of(service, mount);
      const stackfile::MountSource source = places.identity_of(mount);
      if (data.reach != stackfile::DataReach::node || source.has_template()) continue;
      if (!data.path.empty() && catalogue::holds_no_data(data.path, *mount.target)) continue;
      LocalVolume& volume = all[data.name + "/" + source.subpath];
      if (volume.users.empty()) volume = {data.name, !data.path.empty(), {}};
      if (volume.users.empty() || volume.users.back().service != i)
        volume.users.push_back({i, &mount});
      else if (!*mount.read_only)
        volume.users.back().mount = &mount;
    }
  }
  std::erase_if(all, [](const auto& each) { return each.second.users.size() < 2; });
  return all;
}

bool has_logs_or_cache(const model::Service& service, const model::Mount& mount) {
  const std::string source = *service.source_in_stack(mount);
  const std::string names = text::lower_case(source.substr(source.rfind('/') + 1) + " " + *mount.target);
  return systems::has_word(names, {"log", "logs", "cache", "caches", "node_modules"});
}

class SupplierFinder {
 public:
  explicit SupplierFinder(const stackfile::StackFile& stack)
      : services_(stack.services), roles_(systems::find_roles(named_services(stack), {}).of) {}

  void add(const LocalVolume& volume, bool is_external, std::vector<PassedFiles>& all) const {
    constexpr std::size_t kWritersTried = 4;
    std::vector<std::size_t> writers;
    std::map<std::vector<std::string>, std::size_t> by_constraints;
    for (const VolumeUser& user : volume.users) {
      if (has_logs_or_cache(services_[user.service], *user.mount)) return;
      if (user.mount->target == "/tmp" && !is_job(user.service)) return;
      if (!writes(user)) continue;
      writers.push_back(user.service);
      by_constraints.emplace(model::values_of(services_[user.service].constraints), user.service);
    }
    std::ranges::stable_sort(writers, {}, [&](std::size_t each) { return std::pair(is_tool(each), is_server(each)); });
    writers.resize(std::min(writers.size(), kWritersTried));

    const auto is_disposable = [&](std::size_t each) {
      return stackfile::stated_reach(services_[each]) == stackfile::DataReach::none;
    };
    for (const VolumeUser& user : volume.users) {
      std::vector<std::size_t> suppliers = writers;
      if (const auto alike = by_constraints.find(model::values_of(services_[user.service].constraints));
          alike != by_constraints.end() && std::ranges::count(suppliers, alike->second) == 0)
        suppliers.push_back(alike->second);
      std::erase_if(suppliers, [&](std::size_t each) { return !supplies(each, user); });
      const bool depends =
          !writes(user) || std::ranges::all_of(suppliers, [&](std::size_t each) { return is_job(each); });
      if (!depends && (is_disposable(user.service) || std::ranges::all_of(suppliers, is_disposable))) continue;
      // The report already asks whether all nodes share a folder to which a service writes.
      if (!suppliers.empty() && (depends || !volume.is_folder))
        all.push_back(
            {user.service, std::move(suppliers), user.mount, volume.name, depends, is_external || volume.is_folder});
    }
  }

 private:
  /// Even without :ro, a backup only reads, and a proxy only connects to a socket.
  bool writes(const VolumeUser& user) const {
    const std::string& target = *user.mount->target;
    const bool has_sockets = catalogue::lies_under(target, "/run") || catalogue::lies_under(target, "/var/run");
    const model::ServiceRole& role = roles_[user.service];
    return !*user.mount->read_only && !role.makes_backups && !(role.proxy && has_sockets);
  }
  bool is_tool(std::size_t service) const {
    return roles_[service].optional == model::Optional::tool || roles_[service].optional == model::Optional::declared;
  }
  bool is_job(std::size_t service) const { return roles_[service].optional == model::Optional::job; }
  bool is_server(std::size_t service) const { return roles_[service].store || roles_[service].server; }

  /// A global tool, such as a backup, takes what it finds on each node. A service that writes needs nothing from a
  /// tool. A global one fills its own volume on each node, and so does each member of a cluster.
  bool supplies(std::size_t writer, const VolumeUser& user) const {
    const model::Service& needing = services_[user.service];
    if (services_[writer].declared_name() == needing.declared_name()) return false;
    if (needing.is_global() && is_tool(user.service)) return false;
    if (!writes(user)) return true;
    if (needing.is_global()) return is_job(writer) && !is_job(user.service);
    return !is_tool(writer) && !(is_server(writer) && is_server(user.service));
  }

  std::span<const model::Service> services_;
  std::vector<model::ServiceRole> roles_;
};

}  // namespace

std::vector<PassedFiles> find_passed_files(const stackfile::StackFile& stack, const stackfile::DataPlaces& places) {
  const std::map<std::string, LocalVolume> volumes = local_volumes(stack, places);
  if (volumes.empty()) return {};
  std::set<std::string_view> external;
  for (const stackfile::StackObject& volume : stack.volumes)
    if (volume.external) external.insert(volume.key);
  const SupplierFinder finder(stack);
  std::vector<PassedFiles> all;
  for (const auto& [key, volume] : volumes)
    finder.add(volume, external.contains(*volume.users.front().mount->source), all);
  return all;
}

}  // namespace planner::rules
