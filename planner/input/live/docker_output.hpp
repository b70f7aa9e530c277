#pragma once
// Recognizes the human-readable output of the docker client, and the commands that produced it, anywhere in a text that
// the user has pasted from a terminal. read_dump(), which builds the model of a running Swarm from such a text, relies
// on these helpers. tables::Words is a line split into words.
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/input/tables/table.hpp"

namespace planner::live {

/// Returns whether a line of the text is from one of Docker's tables, from `docker node inspect --pretty` or `docker
/// info`, or is Docker's error that the Swarm has no leader. Prompts, banners and JSON may surround it. Comments and
/// JSON alone do not count. If the result is true, the text can go to read_dump without being cleaned up.
bool holds_docker_output(std::string_view text);

/// Returns whether the first line after prompts and similar noise is the heading of a table of nodes, tasks or
/// services.
bool begins_with_table(std::string_view text);

/// Lists what read_dump ignores in pasted docker output, apart from prompts and known messages, so that the user can be
/// told.
struct SkippedText {
  /// Each pair has the number and the start of a skipped line.
  std::vector<std::pair<int, std::string>> lines{};
  /// Each sentence names a line and a problem there, such as an unused column.
  std::vector<std::string> notes{};
};

/// Returns what read_dump would ignore in the text.
SkippedText skipped_text_in(std::string_view text);

/// Removes the next non-empty line from `text` and returns it. If a JSON value begins there, it takes the whole value
/// instead and sets `is_json`.
std::string_view take_line_or_json(std::string_view& text, bool& is_json);

/// Recognizes a line of the block that `docker info` or `docker node inspect --pretty` prints, by "Swarm:", "ID:",
/// "Joined at:" or "Raft Status:". Returns how many words, such as a host name or a time, another program has put
/// before it: 1 for "node1: Swarm: active". Returns nullopt for any other line.
std::optional<std::size_t> words_before_block(tables::Words words);

/// Returns whether `docker info` can print this word after "Swarm:", such as "active".
bool is_swarm_state(std::string_view word);

/// Returns whether a Docker id is followed by at least two state words, such as Ready and Active. Even a damaged table
/// row can be recognized by this.
bool has_id_and_state(tables::Words words);

/// Turns the words back into a line, with their original punctuation and single spaces between them. Drops the leading
/// > marks of a quoted email.
std::string typed_text(tables::Words words);

/// The daemon can report that the Swarm has no leader, that a request timed out, that the node is not a manager, or
/// that the Swarm is locked.
enum class DaemonError { none, no_leader, deadline, not_manager, locked };

/// Classifies an error line of the docker client, or the error that `docker info` shows.
DaemonError daemon_error(std::string_view said);

/// Says which rows a command prints: all, a filtered subset, only the managers, or only the tasks of one node. The
/// value is `unknown` if the command prints no such table, or if its line does not show which rows it prints.
enum class ListCoverage { unknown, whole, filtered, managers, one_node };

/// Describes a shell command in the pasted text, which shows whether the table below it is complete.
struct TypedCommand {
  /// The command lists this much of the nodes (`docker node ls`) and of the tasks (`docker service ps` and the like).
  ListCoverage nodes = ListCoverage::unknown, tasks = ListCoverage::unknown;
  /// If true, the line has a command such as `docker node`, `docker service` or `docker info`, even one that lists no
  /// nodes or tasks.
  bool is_docker = false;
  /// command_in() leaves the line number at 0, for the caller to set.
  int line = 0;
};

/// Describes the command that the user typed in a line such as "$ docker node ls". For a line without a docker command,
/// all fields keep their defaults.
TypedCommand command_in(std::string_view line);

}  // namespace planner::live
