#pragma once
// Holds and checks the tables [quorums.NAME] of a spec, swarmplan's TOML input file. Such a table declares a group of
// servers, such as an etcd cluster, of which a certain number must be up. The checks are separate from parsing because
// they need all services, and compose files may define some of those.
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/layout/located.hpp"

namespace planner::layout {

/// Holds one table [quorums.NAME] as it is written, with the source position of each value. Texts is a list of strings
/// with positions, and Integer is an optional number with its position.
struct QuorumSpec {
  /// The key is the NAME in the table's header.
  std::string key;
  text::SourceRange where;
  /// The group consists of all tasks of the `services`, plus one server outside the stack for each entry of `members`.
  /// Such an entry names the host or the location (such as a zone) of that server.
  Texts services, members;
  /// This many members must be up. Without a value, a majority must be up.
  Integer needs;
};

/// Returns the number of tasks of a service, or nullopt if that is not known.
using TaskCount = std::function<std::optional<int>(const model::Service&)>;

/// Returns an error for each service name that is not among `services`, and for each `needs` that exceeds the size of
/// its group. `file` is the file name that the errors show.
std::vector<text::Finding> check_quorums(std::span<const QuorumSpec> quorums, std::span<const model::Service> services,
                                         const TaskCount& tasks_of, std::string_view file);

}  // namespace planner::layout
