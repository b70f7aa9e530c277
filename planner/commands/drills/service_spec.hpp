#pragma once
// This file adapts the user's services to a rehearsal, which is a test Swarm whose nodes all run on this machine. It
// changes mounts, capabilities, resources, logging and constraints, so that the services can run there and have no
// access to the real machine. In this file a spec is a ServiceSpec of the Docker Engine API, as Docker made it from the
// stack file.
#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::drills {

/// Each node mounts these paths of the real machine read-only, so that dockerd, runc and iptables can run.
inline constexpr std::array kPathsOfPrograms{"/usr",
                                             "/bin",
                                             "/sbin",
                                             "/lib",
                                             "/lib32",
                                             "/lib64",
                                             "/libx32",
                                             "/etc/alternatives",
                                             "/etc/apparmor.d",
                                             "/etc/ld.so.cache",
                                             "/etc/protocols"};

/// Returns the folder on each node for files that are private to the node (Sharing::node), or shared by its `zone`, its
/// `region` or `all` nodes. For example, Sharing::zone gives "/.rehearsal/zone".
std::string folder_of(Sharing sharing);

/// NodePath describes a mount source that must exist on every node before a task can start.
struct NodePath {
  /// The path is as the node sees it, and may have templates such as {{.Task.Slot}}.
  std::string path;
  /// The content is copied from this path of the real machine. If none is given, the new path starts empty.
  std::string copy_of = {};
  /// `is_file` says whether a path that starts empty is a file or a folder.
  bool is_file = false;
  /// The service that mounts the path runs as this user, such as "1000:1000".
  std::string user = {};
  /// The name of that service in the Swarm replaces {{.Service.Name}} in `path`.
  std::string service = {};
  /// That service has this many replicas, so {{.Task.Slot}} ranges from 1 to `slots`.
  int slots = 1;
};

/// SpecChanger rewrites the specs, and collects the paths that they need and notes on the changes.
class SpecChanger {
 public:
  /// `application` lists the user's services with the mounts and constraints planned for the rehearsal, and must
  /// outlive this object. `cpus` is the number of CPUs of this machine. `engine_folders` are folders of this machine
  /// that each node mounts in addition to kPathsOfPrograms.
  SpecChanger(const RehearsedApplication& application, double cpus, std::vector<std::string> engine_folders = {})
      : application_(application), cpus_(cpus), engine_folders_(std::move(engine_folders)) {}

  /// Changes all services of the application in one call, because those that mount the same volume must agree.
  void change(std::vector<Json>& specs);

  /// Returns the mount sources that the changed services need.
  const std::vector<NodePath>& paths() const { return paths_; }

  /// Returns one sentence for the user about each kind of change that was made.
  std::vector<std::string> notes() const;

 private:
  const ApplicationService* service_of(const Json& spec) const;
  PlannedMount planned_mount(const Json& spec, const Json& mount) const;
  Sharing sharing_of(const Json& mount) const;
  void change_bind(const Json& spec, Json& mount);
  void change_volume(const Json& spec, Json& mount);
  void change_mounts(Json& spec);
  void change_container(Json& spec);
  void change_task(Json& spec);
  /// Adds a path to `paths_`, and returns its location on a node.
  std::string provide(const Json& spec, NodePath path, Sharing sharing);

  const RehearsedApplication& application_;
  double cpus_;
  std::vector<std::string> engine_folders_;
  /// The keys are mount sources.
  std::map<std::string, Sharing> shared_;
  std::vector<NodePath> paths_;
  /// `changed_` maps the wording of each note to the services, volumes or paths that it lists.
  std::map<std::string, std::set<std::string>> changed_;
};

/// Expands the templates in the path for the node `hostname`, once for each replica. A path without templates is
/// returned once.
std::vector<std::string> paths_on_node(const NodePath& path, const std::string& hostname);

}  // namespace planner::drills
