#pragma once
// This file builds the root file system of a node that runs the user's images in a rehearsal, which is a test Swarm in
// namespaces (the sandbox) on this machine. A node sees the programs of the real machine, read-only, and the kernel's
// /sys. It does not see the user's files, devices or Docker engine.
//
// An Engine is one node with its Docker daemon. Its MachineDisk names its root folder and the folders that it shares
// with its zone and region. `plan` describes the nodes of the test Swarm, and `programs` says where external tools are
// installed.
#include <string>
#include <vector>

#include "cli/rehearse/engine.hpp"
#include "planner/commands/drills/service_spec.hpp"

namespace cli {
inline namespace rehearse {

/// All nodes share the image layers. The sandbox sees them at the first path, and each node at the second.
constexpr const char* kLayersOnDisk = "/run/rehearsal/disk/layers";
constexpr const char* kLayersOnNode = "/.rehearsal/layers";

/// Makes a bind mount, and creates its target if that is missing. `flags` may have MS_REC and MS_RDONLY. Returns false
/// on failure.
bool bind_mount(const std::string& from, const std::string& to, unsigned long flags);

/// Creates the root folder of each node and the folders that nodes share, all in /run/rehearsal/disk, and records them
/// in Engine::disk, the node's MachineDisk.
void create_node_disks(Engines& engines, const planner::drills::RehearsalPlan& plan);

/// Makes `disk.root` the root of this process, which must have its own mount namespace. `folder` is the engine's own
/// folder in the sandbox, outside `disk.root`. It is mounted at the same path in the new root. Returns an empty string
/// on success, or else the step that failed, with errno set.
std::string enter_root(const MachineDisk& disk, const std::string& folder, const Programs& programs);

/// Creates the mount sources in `paths` that the node lacks, either empty or as copies from the real machine. Throws
/// Error.
void provide_paths(Engine& engine, const Programs& programs, std::vector<planner::drills::NodePath> paths);

/// Removes the paths that `provide_paths` has created, with all their contents.
void remove_provided_paths(Engine& engine);

}  // namespace rehearse
}  // namespace cli
