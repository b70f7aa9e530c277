#pragma once
// Guesses from the names of volume drivers, file systems and paths whether a mount holds data, and which nodes can
// access that data. This decides whether a task keeps its data when Swarm moves it to another node.
#include <string>
#include <string_view>

namespace planner::catalogue {

/// Says which nodes can access the data of a mount, ordered from the best case to the worst: all nodes, or only those
/// of one region, those of one zone, or a single node. `none` means that the mount holds no data, and `unknown` that
/// swarmplan cannot tell, as with an unfamiliar volume driver.
enum class DataReach { none, all, unknown, region, zone, node };

/// Classifies a volume driver as a stack file names it: "local", "rexray/ebs:0.11". An empty name means "local".
DataReach reach_of_driver(std::string_view driver);

/// Returns whether a mount type, in lower case, is a network file system such as "nfs4".
bool is_network_file_system(std::string_view type);

/// Returns whether a host path is named after a network file system, as /mnt/cephfs/db is. Such a file system is
/// assumed to be mounted on the nodes.
bool names_network_storage(std::string_view path);

/// Returns whether the image is a file server, such as NFS or Samba. Its own local disk often has a path that
/// names_network_storage() would mistake for shared storage.
bool serves_network_storage(std::string_view image);

/// Returns whether a mount is only a socket, a single configuration file, a system path or logs. `source` is the host
/// path, which is empty for a volume, and `target` is the path in the container.
bool holds_no_data(std::string_view source, std::string_view target);

/// Returns true for a path under /run that names no data. Programs keep sockets, locks and process IDs there.
bool is_for_runtime_files(std::string_view target);

/// Returns whether every Linux host with Docker has this path.
bool is_on_every_host(std::string_view path);

/// Returns whether `path` is `root` itself or lies below it.
bool lies_under(std::string_view path, std::string_view root);

/// Returns true for the name of a settings file or a script, such as nginx.conf.
bool is_plain_file(std::string_view path);

/// Returns true if the names of a bind mount suggest a single file of any kind, such as ./app.db:/data/app.db.
bool may_mount_file(std::string_view source, std::string_view target);

}  // namespace planner::catalogue
