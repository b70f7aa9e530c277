#include "planner/analysis/left_data/stored_data.hpp"

#include <algorithm>
#include <utility>

#include "planner/base/text/path.hpp"
#include "planner/input/stackfile/data_folder.hpp"

namespace planner::left_data {
namespace {

/// Writes "./db/", "./db" and "${PWD}/db" alike.
std::string comparable_path(std::string path) {
  for (const std::string_view here : {"${PWD}/", "$PWD/"})
    if (path.starts_with(here)) path.replace(0, here.size(), "./");
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  if (path.starts_with('/') && !path.starts_with("//")) return text::path_from("", path);
  return path.starts_with("./") ? "./" + text::path_from("", path) : path;
}

/// Swarm fills in the name, so a service that is renamed gets another volume.
std::string with_service_name(std::string name, const std::string& service) {
  for (const std::string_view pattern : {"{{.Service.Name}}", "{{ .Service.Name }}"})
    if (const std::size_t found = name.find(pattern); found != std::string::npos)
      name.replace(found, pattern.size(), service);
  return name;
}

std::string_view reach_word(stackfile::DataReach reach) {
  switch (reach) {
    case stackfile::DataReach::none: return "none";
    case stackfile::DataReach::all: return "all";
    case stackfile::DataReach::unknown: return "unknown";
    case stackfile::DataReach::region: return "region";
    case stackfile::DataReach::zone: return "zone";
    default: return "node";
  }
}

}  // namespace

StoredData stored_data_of(const model::Service& service, const stackfile::DataPlaces& places) {
  using stackfile::DataReach;
  StoredData data;
  data.constraints = model::values_of(service.constraints);
  data.disposable = stackfile::stated_reach(service) == DataReach::none;
  for (model::Mount mount : service.volumes) {
    const bool read_only = *std::exchange(mount.read_only, {});
    DataReach reach = places.of(service, mount).reach;
    stackfile::MountSource source = places.identity_of(mount);
    if (mount.source->empty() || reach == DataReach::none) continue;
    reach = read_only ? DataReach::none : stackfile::stated_reach(service).value_or(reach);
    source.volume = with_service_name(source.volume, service.declared_name());
    if (!source.location.empty()) source.location = comparable_path(source.location);
    source.subpath = comparable_path("/" + source.subpath).substr(1);
    data.mounts.push_back({comparable_path(*mount.target), std::string(reach_word(reach)), source});
  }
  if (data.mounts.empty() && !data.disposable) return data;
  if (const std::string folder = stackfile::data_folder_of(service).path; !folder.empty())
    data.data_folder = comparable_path(folder);
  data.postgres_major = stackfile::postgres_major_of(service);
  return data;
}

bool has_local_data(const StoredData& data) { return std::ranges::any_of(data.mounts, &StoredMount::is_local); }

}  // namespace planner::left_data
