#pragma once
// Indexes the mounts of all services by volume and by host path, however the stack files spell the path. An edit that
// moves data uses the index to find every service that mounts the same data. `input` holds the user's files before the
// edit, and `input.cluster` the nodes and services that they describe.
#include <cstddef>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/edits/file_edits/written_input.hpp"

namespace planner::file_edits {

/// Describes one mount of one service.
struct ServiceMount {
  std::size_t service = 0;  // The index refers to Cluster::services.
  const model::Mount* mount = nullptr;
  bool is_bind = false;
  /// The source of a bind mount is kept as written, with unexpanded variables. It is empty if no file shows it.
  std::string written = {};
  /// A bind mount, or a volume that binds a folder, has this normalized host path. A relative path begins with a dot,
  /// and is relative to the working directory.
  std::string path = {};
};

using ServiceMounts = std::vector<const ServiceMount*>;

/// In all methods, `volume` is the name by which services refer to a volume, and `path` is a ServiceMount::path.
class MountIndex {
 public:
  /// Indexes the services of `input`, which must outlive the index.
  explicit MountIndex(const WrittenInput& input);
  MountIndex(const MountIndex&) = delete;
  MountIndex& operator=(const MountIndex&) = delete;

  /// These three methods return the mounts of one service, of one volume, and of exactly one host path.
  std::span<const ServiceMount> of_service(std::size_t service) const { return by_service_[service]; }
  ServiceMounts of_volume(const std::string& volume) const;
  ServiceMounts at_path(const std::string& path) const;

  /// Returns the mounts of `path` and of all paths below it.
  ServiceMounts under(const std::string& path) const;

  /// Returns the outermost mounted folder that contains `path`, or else `path` itself. Mounts of system or log folders,
  /// such as / or /var/log in a monitoring agent, do not count.
  std::string outermost(const std::string& path) const;

  /// Returns the name of the volume as `docker volume ls` shows it.
  const std::string& name_on_node(const std::string& volume) const { return names_.at(volume); }

  /// Returns true if `on_node` is the name_on_node of any mounted volume.
  bool has_name(const std::string& on_node) const { return all_names_.contains(on_node); }

  /// Returns true if another volume of the files has the same name on the node, as when two stacks declare the same
  /// external volume.
  bool has_twin(const std::string& volume) const { return all_names_.count(names_.at(volume)) > 1; }

 private:
  std::vector<std::vector<ServiceMount>> by_service_;
  std::multimap<std::string, const ServiceMount*> by_volume_, by_path_;
  std::map<std::string, std::string> names_;  // Maps each volume to its name_on_node.
  std::multiset<std::string> all_names_;      // The set has the values of `names_`.
};

/// Removes trailing slashes: "/srv/db/" becomes "/srv/db".
std::string without_last_slash(std::string path);

/// Returns the source of a mount in Compose's short syntax: "./db" for "./db:/data:ro".
std::string source_in(const std::string& entry);

}  // namespace planner::file_edits
