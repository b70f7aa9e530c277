#pragma once
// Looks up what the error message of a Swarm task means, and how to fix the error. The report, `lint` and `deploy`
// share this table.
#include <array>
#include <string>
#include <string_view>

namespace planner::outage {

/// TaskError describes one known error. `meaning` and `fix` start in lower case and have no final full stop.
struct TaskError {
  /// Docker's message matches if it contains one of these patterns, in which * stands for any text.
  std::array<std::string_view, 8> marks;
  std::string_view meaning;
  std::string_view fix;
  /// This optional shell command is printed after the fix. It may have the placeholders {service}, {image} and {label}.
  /// The last stands for the first node label that the service's constraints require, such as "db=true".
  std::string_view command = {};
  bool moves = false;     // If true, the fix lets a task start on a node on which it could not start before.
  bool of_image = false;  // If true, the image is at fault, so the image from before an update may still work.
  bool of_pull = false;   // If true, the node could not pull the image.
  bool of_path = false;   // If true, the fix creates a missing bind-mount path, which then has no data.
  bool of_nodes = false;  // If true, the error ends when a node that meets the constraints takes tasks.
};

/// Returns the entry for Docker's message `error`, or null if it is not known. Most errors are also recognised by the
/// 29 characters to which `docker service ps` truncates them.
const TaskError* find_task_error(std::string_view error);

/// Returns the entry for a task that stays in the state New, for which Docker gives no message.
const TaskError& not_allocated();

/// Returns the entry for a pending task that the scheduler no longer tries to place. Its message is out of date.
const TaskError& forgotten_task();

/// Returns true if the message blames only the constraints of the task, or nodes that take no tasks.
bool waits_only_for_a_node(std::string_view error);

/// Returns Docker's message in quotation marks, cut after 200 bytes.
std::string quoted_error(std::string_view error);

}  // namespace planner::outage
