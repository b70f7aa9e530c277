#pragma once
// The file system of a node that runs the user's own images. It has the programs of the real machine, read-only, and
// the kernel's /sys. It lacks the user's files, devices and engine.
#include <string>
#include <vector>

#include "cli/rehearse/engine.hpp"
#include "planner/commands/drills/service_spec.hpp"

namespace cli {
inline namespace rehearse {

/// On the disk and on each node: the layers of the images.
constexpr const char* kLayersOnDisk = "/run/rehearsal/disk/layers";
constexpr const char* kLayersOnNode = "/.rehearsal/layers";

/// Makes a bind mount, and creates its target if that is missing. `flags` may have MS_REC and MS_RDONLY.
bool mount_same(const std::string& from, const std::string& to, unsigned long flags);

/// Creates the folders of all engines on the disk, and sets Engine::disk.
void furnish_disks(Engines& engines, const planner::drills::RehearsalPlan& plan);

/// Makes it the root of this process, which must have mounts of its own. `folder` of the sandbox keeps its path.
/// Returns the step that failed, with errno set; empty if none did.
std::string enter_root(const MachineDisk& disk, const std::string& folder, const Programs& programs);

/// Creates or copies what does not exist yet. Throws Error.
void provide_paths(Engine& engine, const Programs& programs, std::vector<planner::drills::NodePath> paths);

/// Removes what `provide_paths` has created, with all that was written to it.
void remove_provided_paths(Engine& engine);

}  // namespace rehearse
}  // namespace cli
