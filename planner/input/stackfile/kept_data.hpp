#pragma once
// Works out where a service keeps its data, and so whether a task that moves to another node still finds that data. The
// failure analysis, the generated scripts and the lint rules all use this one answer. Several fields hold clauses for
// messages, in which "it" means the service.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// A DataReach says which nodes can access some data. From best to worst, the values are `none` (there is no data),
/// `all` (shared storage), `unknown`, and the nodes of one `region`, those of one `zone`, or one `node`.
using catalogue::DataReach;

/// An anonymous volume has this text as its MountData::name.
inline constexpr std::string_view kAnonymousVolume = "a volume";

/// Describes the storage behind one mount.
struct MountData {
  DataReach reach = DataReach::none;
  /// Messages use this name, such as "the volume db" or "the path /srv/db".
  std::string name = {};
  /// A bind mount, or a volume that binds a directory, has this path on the node.
  std::string path = {};
  /// With DataReach::unknown, this clause says why. With DataReach::all, it says what shows that the storage is shared,
  /// such as "its type nfs".
  std::string basis = {};
  /// The volume names this network storage server, if any. The field is also set for a read-only mount.
  std::string server = {};
  /// If `path` is in a directory that the user has declared as shared by all nodes, that directory is here.
  std::string shared_root = {};
  /// The mount holds only TLS certificates that a proxy can request again.
  bool certificates = false;
  /// Names the storage system behind a shared mount: its server ("nas1"), or else its mount point ("/mnt/pool"), its
  /// file system type or its driver. Two volumes on one NFS server have the same text.
  std::string system = {};
};

/// Describes a cluster volume (CSI) that Swarm gives to no other node while a task uses it. A task on a dead node keeps
/// the volume for a day.
struct ExclusiveVolume {
  std::string name = {};
  /// If true, the input shows the volume's access mode. Otherwise Docker's defaults are assumed: scope "single" and
  /// sharing "none".
  bool access_known = false;
  /// If true, all tasks ask for the same volume. Otherwise each task gets its own, from a volume group or by a
  /// template.
  bool of_all_tasks = true;
};

/// Summarises the data of one service over all of its mounts.
struct KeptData {
  /// The mount with the worst reach decides this value.
  DataReach reach = DataReach::none;
  /// This clause describes the mount with the worst reach: "it has the volume db".
  std::string what = {};
  /// If the reach of some mount is not known, this clause says why.
  std::string uncertainty = {};
  /// These clauses state the assumptions: "all nodes reach the volume db, going by its type nfs".
  std::vector<std::string> assumed = {};
  /// Lists the host names or addresses of the storage servers that the volumes name, such as an NFS server.
  std::vector<std::string> servers = {};
  /// The mount with the worst reach has this path on the node, if it has any.
  std::string path = {};
  /// Lists the mounts whose reach is worse than `all`. Their data may stay behind when a task moves.
  std::vector<MountData> staying = {};
  /// Names, for messages, the volumes and directories in which the service keeps data that all nodes can access: "the
  /// volume media" or "/mnt/pool".
  std::vector<std::string> storage = {};
  /// The service has no named volume and no bind mount for its data, so each new task starts empty.
  bool unmounted = false;
  /// The service runs a known product whose data must last, such as PostgreSQL or Gitea.
  bool must_last = false;
  /// If the data folder of the product is known and has no mount, these words follow "mount a volume at".
  std::string folder = {};
  /// No mount covers the data folder, and the input does not show whether that holds data.
  bool may_lose_folder = false;
  /// The data must last and the mounts are shared, but the input does not show in which folder the data is.
  bool has_unknown_folder = false;
  /// The service is a proxy that keeps TLS certificates on its node, and requests them again on another node.
  bool certificates = false;
  /// The service mounts this cluster volume, which only one node can use at a time.
  std::optional<ExclusiveVolume> exclusive_volume = {};
  /// If a known product has mounts and none covers its data folder, these words follow "mount the volume
  /// at". `unmounted` is then true as well.
  std::string missing_mount = {};
  /// If the release of the image does not even start with these mounts, this clause says so.
  std::string refusal = {};
  /// If a mount covers the data folder only in some versions of the program, this clause states the assumed version.
  /// For example, PostgreSQL 18 moved its data folder, and an image tag may not show the version.
  std::string condition = {};
  /// Lists the storage system (MountData::system) of each shared mount, including read-only mounts. For a volume media
  /// on the NFS server nas1, `storage` has "the volume media", and both `servers` and `systems` have "nas1". Storage
  /// whose server is not known has an entry in `systems`, but none in `servers`.
  std::vector<std::string> systems = {};

  /// Returns true if a task that moves to another node may find its data missing.
  bool may_stay_behind() const { return reach > DataReach::all; }
};

/// Returns a clause such as "it has the volume db, and its data stays on the node where it ran".
/// `data.may_stay_behind()` must be true.
std::string left_behind_words(const KeptData& data);

/// Identifies the source of a mount. Two mounts with the same volume name or the same location have the same data.
struct MountSource {
  /// Names the mounted volume. It is empty for a bind mount and for an anonymous volume.
  std::string volume = {};
  /// If true, `docker stack deploy` prefixes `volume` with the name of the stack.
  bool of_stack = false;
  /// The location is a path on the node or "server:/export". It is empty if the driver chooses it.
  std::string location = {};
  /// Names the volume's driver. It is empty for the local driver.
  std::string driver = {};
  /// Only this folder of the volume is mounted.
  std::string subpath = {};

  /// Returns true for a name such as files-{{.Task.Slot}}, which Swarm fills in for each task.
  bool has_template() const { return (volume + location).find("{{") != std::string::npos; }
};

/// Finds where the data of the mounts and services of one stack is stored. With the service label swarmplan.data, the
/// user can state the DataReach instead, as in swarmplan.data=all.
class DataPlaces {
 public:
  /// `volumes` are the top-level volume definitions of the stack, and `shared` are the directories that the user has
  /// declared as shared by all nodes. Both must outlive this object.
  DataPlaces(std::span<const yaml::YamlField> volumes, std::span<const std::string> shared);
  /// Takes both lists from the parsed stack whose services will be queried.
  explicit DataPlaces(const Stack& stack) : DataPlaces(stack.definitions.volumes, stack.shared) {}

  /// Describes the storage behind a mount and which nodes can access it, whether or not the service writes data to it.
  MountData source_of(const model::Service& service, const model::Mount& mount) const;

  /// Returns the volume name and location of a mount, by which callers tell whether two mounts have the same data.
  MountSource identity_of(const model::Mount& mount) const;

  /// Works like source_of, but gives DataReach::none to a mount that keeps no data of the service, such as a read-only
  /// mount or a socket. The label swarmplan.data is ignored.
  MountData of(const model::Service& service, const model::Mount& mount) const;

  /// Returns true if the mount certainly has data, and nothing shows that all nodes reach it. That holds for a volume
  /// of the stack without shared storage, whatever the image is. A path on the node, an external volume or an unknown
  /// driver may serve any purpose, so it counts only where a known product or SQLite keeps its data.
  bool has_local_data(const model::Service& service, const model::Mount& mount) const;
  /// Returns the summary that the mounts and the image alone give, without the label swarmplan.data.
  KeptData shown_by(const model::Service& service) const;

  /// Returns the summary, in which the user's label swarmplan.data overrides the reach of the mounts.
  KeptData of(const model::Service& service) const;

 private:
  MountData of_path(const std::string& path) const;
  bool may_become_shared(const std::string& source) const;
  MountData of_volume(const model::Mount& mount) const;
  const yaml::YamlValue* cluster_spec_of(const model::Mount& mount) const;
  std::optional<ExclusiveVolume> exclusive_volume_of(const model::Service& service) const;

  std::map<std::string_view, const yaml::YamlField*> volumes_;
  std::span<const std::string> shared_;
};

/// Finds out whether a network storage server is one of the cluster's own nodes.
class StorageServers {
 public:
  /// The topology lists the cluster's nodes, and must outlive this object.
  explicit StorageServers(const model::Topology& topology) : topology_(topology) {}

  /// Finds the node with this address or host name. A name with a domain also matches by the part before its first dot.
  std::optional<model::NodeIndex> node_named(const std::string& server);

 private:
  const model::Topology& topology_;
  /// The first call of node_named fills this index.
  std::map<std::string, model::NodeIndex> nodes_;
};

/// Returns true for a mount of settings, scripts or backups, which does not show where a database keeps its own files.
bool is_beside_database(const model::Mount& mount);

/// Returns true for a bind mount, and also if a variable hides the type and the source contains a slash.
bool is_bind(const model::Mount& mount);

/// Returns the reach that the user declares with the service label swarmplan.data, or nullopt without that label. The
/// value "disposable" gives DataReach::none, and an invalid value gives DataReach::unknown.
std::optional<DataReach> stated_reach(const model::Service& service);

}  // namespace planner::stackfile
