#include "planner/analysis/advice/data_users.hpp"

#include <map>
#include <numeric>
#include <string>

#include "planner/input/systems/known_systems.hpp"

namespace planner::advice {
namespace {

using WritersByData = std::multimap<std::string, std::size_t>;

/// Returns a path, or a colon and the name of a volume. Returns an empty string for a mount that connects no services.
std::string data_of(const model::Service& service, const model::Mount& mount, const stackfile::DataPlaces& places) {
  const stackfile::MountData data = places.source_of(service, mount);
  if (data.reach <= stackfile::DataReach::all || mount.source->empty()) return "";
  if (data.path.empty()) return ":" + places.identity_of(mount).volume;
  // Each node has its own copy of the scripts and settings of a database, and its own folder of backups.
  if (stackfile::is_beside_database(mount) && systems::is_store(service)) return "";
  std::string path = data.path.substr(0, data.path.find_last_not_of('/') + 1);
  for (const std::string_view folder : {"${PWD}/", "$PWD/"})
    if (path.starts_with(folder)) path.replace(0, folder.size(), "./");
  if (path == ".") return ":.";  // The project's folder does not connect a service with the data folders inside it.
  return catalogue::is_on_every_host(path) ? "" : path;
}

/// Returns a writer of the data, of each folder around it, and of each folder inside it.
std::vector<std::size_t> writers_of(std::string data, const WritersByData& all) {
  std::vector<std::size_t> found;
  for (auto inner = all.lower_bound(data + "/"); inner != all.end() && inner->first.starts_with(data + "/");
       inner = all.upper_bound(inner->first))
    found.push_back(inner->second);
  for (; !data.empty(); data.resize(data.rfind('/') == std::string::npos ? 0 : data.rfind('/')))
    if (const auto outer = all.lower_bound(data); outer != all.end() && outer->first == data)
      found.push_back(outer->second);
  return found;
}

}  // namespace

DataUsers::DataUsers(const model::Cluster& cluster, const stackfile::DataPlaces& places)
    : first_(cluster.services.size()), groups_(cluster.services.size()) {
  const std::vector<model::Service>& services = cluster.services;
  // Members belong on different nodes, so each has its own data even if their volumes have one name.
  std::set<std::string_view> members;
  for (const model::DataQuorum& quorum : cluster.quorums)
    if (!quorum.suspected) members.insert(quorum.services.begin(), quorum.services.end());
  std::iota(first_.begin(), first_.end(), 0);
  WritersByData written;
  std::map<std::size_t, std::vector<std::string>> read;
  for (std::size_t i = 0; i < services.size(); ++i)
    for (const model::Mount& mount : services[i].volumes) {
      const bool is_own = services[i].is_global() || members.contains(services[i].name);
      std::string data = is_own ? "" : data_of(services[i], mount, places);
      if (data.empty()) continue;
      if (*mount.read_only)
        read[i].push_back(std::move(data));
      else if (places.of(services[i], mount).reach > stackfile::DataReach::all)
        written.emplace(std::move(data), i);
    }

  for (const auto& [data, service] : written)
    for (const std::size_t other : writers_of(data, written)) first_[first_of(other)] = first_of(service);
  for (std::size_t i = 0; i < services.size(); ++i) groups_[first_[i] = first_of(i)].writers.insert(i);

  for (const auto& [reader, all_data] : read) {
    std::set<std::size_t> groups;
    for (const std::string& data : all_data)
      for (const std::size_t writer : writers_of(data, written)) groups.insert(first_[writer]);
    groups.erase(first_[reader]);
    const bool is_torn = groups.size() > 1 || places.of(services[reader]).may_stay_behind();
    for (const std::size_t group : groups) (is_torn ? groups_[group].torn : groups_[group].readers).insert(reader);
  }
}

std::size_t DataUsers::first_of(std::size_t service) {
  while (first_[service] != service) service = first_[service] = first_[first_[service]];
  return service;
}

}  // namespace planner::advice
