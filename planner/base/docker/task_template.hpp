#pragma once
// Templates that Swarm expands for each task: in the host name, the environment, and the source and target of mounts.
// Source: github.com/moby/swarmkit template/ (engines 20.10 to 29), and Go's text/template.
#include <string_view>

namespace planner::docker {

/// False for {{.Node.Hostnam}}, an unknown function or an unclosed {{: the engine refuses the service. Fields inside of
/// `range` and `with` are not checked.
bool is_task_template(std::string_view text);

/// The first field in the option `tag` of a log driver that does not exist: ".Service"; empty if there is none. The
/// engine expands it with the fields of the container: github.com/moby/moby daemon/logger/loginfo.go.
std::string_view unknown_log_field(std::string_view tag);

}  // namespace planner::docker
