#pragma once
// Changes a service, as Docker has read it from the stack file, so that it can run on the nodes of a rehearsal and gets
// nothing of the real machine. The format is the ServiceSpec of Docker's Engine API.
#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/drills/application_rehearsal.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::drills {

/// What each node has of the real machine, read-only, so that dockerd, runc and iptables can run.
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

/// On each node, the folder that holds the files of one kind of sharing: "/.rehearsal/zone".
std::string folder_of(Sharing sharing);

/// A path that must exist on every node before a task can start.
struct NodePath {
  std::string path;          // as the node sees it; may have templates such as {{.Task.Slot}}
  std::string copy_of = {};  // a path of the real machine; empty: it starts empty
  bool is_file = false;      // if it starts empty
  std::string user = {};     // of the service: "1000:1000"
  std::string service = {};  // as it is deployed
  int slots = 1;
};

class SpecChanger {
 public:
  /// Keeps the reference. `cpus`: those of this machine. `engine_folders`: further ones that each node has of it.
  SpecChanger(const RehearsedApplication& application, double cpus, std::vector<std::string> engine_folders = {})
      : application_(application), cpus_(cpus), engine_folders_(std::move(engine_folders)) {}

  /// Changes all services of the application, because those that mount the same volume must agree.
  void change(std::vector<Json>& specs);

  const std::vector<NodePath>& paths() const { return paths_; }

  /// One sentence for each kind of change.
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
  std::string provide(const Json& spec, NodePath path, Sharing sharing);

  const RehearsedApplication& application_;
  double cpus_;
  std::vector<std::string> engine_folders_;
  std::map<std::string, Sharing> shared_;  // by the source of a mount
  std::vector<NodePath> paths_;
  std::map<std::string, std::set<std::string>> changed_;  // the things of each note, by its words
};

/// The path with the values of its templates, once for each slot.
std::vector<std::string> paths_on_node(const NodePath& path, const std::string& hostname);

}  // namespace planner::drills
