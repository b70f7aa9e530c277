#pragma once
// Says which nodes reach the data that a service writes. The verdict, the scripts and the rules all ask here.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

using catalogue::Reach;

inline constexpr std::string_view kAnonymousVolume = "a volume";  // as MountData::name

struct MountData {
  Reach reach = Reach::none;
  std::string name = {};         // "the volume db", "the path /srv/db"
  std::string path = {};         // on the node: of a bind mount, or of a volume that binds a directory
  std::string basis = {};        // with Reach::unknown, why, as a clause; with Reach::all, what it is assumed from
  std::string server = {};       // of network storage, if the volume names it; also of a read-only mount
  std::string shared_root = {};  // the directory that the user has named as shared, if `path` is in one
  bool certificates = false;     // it holds only those that a proxy can request again
  std::string system = {};       // what serves shared storage: its server, else its mount point or its driver
};

/// A cluster volume (CSI) that Swarm gives to no other node while a task has it. A task on a dead node has it for a
/// day.
struct HeldVolume {
  std::string name = {};
  bool access_known = false;  // otherwise it is taken to have Docker's defaults: the scope single and the sharing none
  bool of_all_tasks = true;   // false: each task gets its own, from a group or by a template
};

struct KeptData {
  Reach reach = Reach::none;              // the narrowest of all mounts
  std::string what = {};                  // of that mount, a clause: "it has the volume db"
  std::string doubt = {};                 // why the reach of some mount is not known, a clause; may be empty
  std::vector<std::string> assumed = {};  // clauses: "all nodes reach the volume db, going by its type nfs"
  std::vector<std::string> servers = {};  // host names and addresses of network storage
  std::string path = {};                  // on the node, if the mount of `what` has one
  std::vector<MountData> staying = {};    // all mounts whose data may stay behind
  std::vector<std::string> storage = {};  // what all nodes reach: "the volume media", "/mnt/pool"
  bool unmounted = false;                 // it has no named volume and no path for its data, so each task starts anew
  bool certificates = false;              // of a proxy, on its node: it requests them again elsewhere
  std::optional<HeldVolume> held = {};
  std::string missing_mount = {};  // where a store needs a volume, if it has mounts and none covers its data folder
  std::string condition = {};      // what it depends on whether a mount covers that folder, a clause; may be empty
  std::vector<std::string> systems = {};  // MountData::system of its mounts, also of those that it only reads

  /// True if a task that moves to another node may find its data missing.
  bool may_stay_behind() const { return reach > Reach::all; }
};

/// "it has the volume db, and its data stays on the node where it ran". The data must be able to stay behind.
std::string left_behind_words(const KeptData& data);

/// What tells the source of a mount from all others. Two mounts with the same name or the same location have the same
/// data.
struct MountSource {
  std::string volume = {};    // its name; empty for a bind mount and for an anonymous volume
  bool of_stack = false;      // `docker stack deploy` puts the name of the stack before that name
  std::string location = {};  // a path of the node, or "server:/export"; empty if the driver chooses it
  std::string driver = {};    // empty for the local one
};

class DataPlaces {
 public:
  /// `volumes` are the definitions of a stack. Keeps references into both.
  DataPlaces(std::span<const yaml::YamlField> volumes, std::span<const std::string> shared);
  explicit DataPlaces(const Stack& stack) : DataPlaces(stack.definitions.volumes, stack.shared) {}

  /// Which nodes reach the source of a mount, whether or not the service writes data to it.
  MountData source_of(const model::Service& service, const model::Mount& mount) const;

  MountSource identity_of(const model::Mount& mount) const;

  /// By the mount alone, whatever the service's label swarmplan.data says.
  MountData of(const model::Service& service, const model::Mount& mount) const;

  /// By the mounts and the image alone.
  KeptData shown_by(const model::Service& service) const;

  KeptData of(const model::Service& service) const;

 private:
  MountData of_path(const std::string& path) const;
  MountData of_volume(const model::Mount& mount) const;
  const yaml::YamlValue* cluster_spec_of(const model::Mount& mount) const;
  std::optional<HeldVolume> held_by(const model::Service& service) const;

  std::map<std::string_view, const yaml::YamlField*> volumes_;
  std::span<const std::string> shared_;
};

/// Finds the servers of network storage among the nodes of a layout.
class StorageServers {
 public:
  /// Keeps the reference.
  explicit StorageServers(const model::Topology& topology) : topology_(topology) {}

  /// By an address or a host name. A name with a domain is that of the node whose name begins alike.
  std::optional<model::NodeIndex> node_named(const std::string& server);

 private:
  const model::Topology& topology_;
  std::map<std::string, model::NodeIndex> nodes_;  // filled by the first call
};

/// Also true if a variable hides the type, and the source has a slash.
bool is_bind(const model::Mount& mount);

/// What the label swarmplan.data says; Reach::none for "disposable". Nullopt without the label.
std::optional<Reach> stated_reach(const model::Service& service);

}  // namespace planner::stackfile
