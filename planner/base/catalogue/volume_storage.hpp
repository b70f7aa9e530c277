#pragma once
// What the names of volume drivers, file systems and paths say about the data in a mount.
#include <string_view>

namespace planner::catalogue {

/// Which nodes reach the data of a mount, from the best case to the worst. With `none` it holds no data.
enum class Reach { none, all, unknown, region, zone, node };

/// `driver` as in a stack file: "local", "rexray/ebs:0.11". An empty one is the local driver.
Reach reach_of_driver(std::string_view driver);

/// `type` of a mount, in lower case: "nfs4".
bool is_network_file_system(std::string_view type);

/// Whoever names a directory after a network file system has mounted it on the nodes: /mnt/cephfs/db.
bool names_network_storage(std::string_view path);

/// Such a server keeps its own disk under a name of that kind too.
bool serves_network_storage(std::string_view image);

/// True for sockets, single configuration files, system paths and logs. `source` is empty for a volume.
bool holds_no_data(std::string_view source, std::string_view target);

/// True for a path that every Linux host with Docker has.
bool is_on_every_host(std::string_view path);

/// True for the path `root` itself, and for all below it.
bool lies_under(std::string_view path, std::string_view root);

}  // namespace planner::catalogue
