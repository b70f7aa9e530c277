#pragma once
// Parses docker output that a user has pasted: tables (as text or JSON lines), `docker info`, `docker node inspect
// --pretty` and daemon errors. read_pasted() collects them in a Pasted, and merge_pasted() adds that to the Swarm, the
// model of a running Swarm that is otherwise read from the JSON of `docker inspect`. Node and Task are its
// records. Errors are returned as a text::Finding, a message whose file name the caller fills in. Each `where` is a
// position in the pasted text, and `index` is that text with the offsets of its lines.
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/swarm.hpp"
#include "planner/input/tables/docker_lines.hpp"

namespace planner::live {

/// Holds a row of `docker node ls`.
struct ListedNode {
  Node node;
  /// This is the line number of the table's heading. It is 0 if the heading is missing, and -1 for a JSON row, which
  /// needs none.
  int heading = 0;
  /// The row ends before MANAGER STATUS and ENGINE VERSION, so it may be a manager's row that was cut off.
  bool may_be_cut = false;
};

/// Holds a row of `docker service ps`. The task refers to its service and node by name here, not by id.
struct ListedTask {
  Task task;
  bool global = false;  // The task belongs to a global service.
  /// The command above the table lists the tasks of only one node, as `docker node ps` does.
  bool of_node = false;
  text::SourceRange where{};
  /// This is the line number of the table heading or shell command above the row. The rows of one table share it.
  int list = 0;
  /// That command has another kind of filter, so any task may be missing. At most one of `of_node` and `filtered` is
  /// set.
  bool filtered = false;
};

/// Holds what `docker info` on one node says about the Swarm.
struct EngineInfo {
  /// The state is "active", "inactive", "pending", "error" or "locked".
  std::string state{};
  /// These are the values of Error, NodeID, Name, Node Address and Server Version.
  std::string error{}, id{}, name{}, address{}, engine{};
  bool is_manager = false, autolock = false;
  /// Both counts are 0 unless the node is a manager of a Swarm with a leader.
  int managers = 0, nodes = 0;
  /// The node remembers managers at these addresses.
  std::vector<std::string> endpoints{};
  text::SourceRange where{};
  /// The heartbeat period is in seconds, but rounded as `docker info` prints it.
  std::optional<std::int64_t> heartbeat{};
};

/// Collects everything that was read from the pasted text.
struct Pasted {
  std::vector<Node> described;  // These nodes come from `docker node inspect --pretty`.
  /// These nodes come from `docker node ls`. A node may appear several times here, and in `described` too.
  std::vector<ListedNode> nodes;
  std::vector<std::string> promoted;  // The output of `docker node promote` reports these names or ids as promoted.
  std::vector<ListedTask> tasks;
  std::vector<ReplicaCount> counts;  // The replica counts come from `docker service ls`.
  std::vector<EngineInfo> infos;
  std::map<int, TypedCommand> commands;  // Maps the line number of every shell prompt to its command.
  std::optional<NoLeader> no_leader;     // Only the last error that says that the Swarm has no leader is kept.
  std::optional<text::Finding> unread;   // This error is about the first line that cannot be parsed.
  SkippedText skipped;                   // The user is told about the lines and columns that were ignored.
  bool refused_by_worker = false;        // Docker refused a command because the node is not a manager.
  std::size_t rows = 0;                  // Counts the rows of all tables, for the size limit.

  /// Adds a row to `nodes`, `tasks` or `counts`. `heading` has the meaning of ListedNode::heading.
  void add(const tables::DockerRow& row, text::SourceRange where, int heading);
  /// Records an error that the Docker daemon printed, such as that the Swarm has no leader.
  void add(DaemonError error, text::SourceRange where);
  /// Records a parse error in `unread`, unless there is one already.
  void refuse(text::SourceRange where, std::string message, std::string help);

  /// Returns whether the number of rows or nodes exceeds the size limit.
  bool is_too_long() const;

  /// Returns the last command between the lines `after` and `before` that is in the same file as `before`. The text may
  /// join several files, which `dump` lists. A TypedCommand says whether a shell command lists all nodes or tasks, or
  /// only some. It has its default value if there is no such command.
  TypedCommand command_between(int after, int before, const Swarm& dump) const;
};

/// Returns the error for a text with too many rows or nodes.
text::Finding too_much_pasted();

/// Reads the lines "Key: value" of `docker node inspect --pretty` and `docker info`, and the lists below them.
class BlockReader {
 public:
  BlockReader(const text::TextIndex& index, Pasted& pasted) : index_(index), pasted_(pasted) {}

  /// Reads one line, whose words must point into the text of `index`.
  void read(tables::Words words);

  /// Ends the current block. Returns whether the lines since the last call held the output of either command.
  bool end();

  /// Returns whether the reader is inside the output of `docker info`.
  bool in_info() const { return in_info_; }

 private:
  text::SourceRange where(const tables::Word& word) const;
  void end_node();
  void read_node_key(const std::string& key, tables::Words value);
  void read_info_key(const std::string& key, tables::Words value);
  void read_item(tables::Words words);

  const text::TextIndex& index_;
  Pasted& pasted_;
  bool in_info_ = false, found_ = false;
  /// `is_node_` is set by a key that only nodes have. `has_end_` is set by a key that Docker prints after the place of
  /// "Manager Status:", so the node's role is known.
  bool is_node_ = false, has_end_ = false;
  /// The last "ID:" began this node.
  Node node_;
  /// The last key without a value heads the lines that follow.
  std::string heading_;
  std::string server_version_;
};

/// Reads everything in a text except its JSON. Returns the text with all but the JSON blanked out, so that the JSON
/// keeps its offsets, or an empty string if there is no JSON.
std::string read_pasted(const text::TextIndex& index, Pasted& pasted);

/// Returns whether the value is a table row printed with `--format json`, or the JSON of `docker info`.
bool is_listed(const JsonValue& value);
/// Adds a value for which is_listed() is true.
void add_listed(const JsonValue& value, text::SourceRange where, Pasted& pasted);

/// Adds to `dump` the nodes, services and tasks that it lacks, with notes on what the pasted output cannot show.
/// Returns an error if the text does not describe a Swarm.
std::optional<text::Finding> merge_pasted(Pasted pasted, Swarm& dump);

/// Merges all descriptions of each node into one, as the first step of merge_pasted. Returns an error if the lists
/// conflict or may lack managers.
std::optional<text::Finding> merge_node_lists(Pasted& pasted, Swarm& dump);

/// Adds the services and tasks of the tables. merge_pasted calls it after the nodes are merged.
void merge_listed_services(Pasted& pasted, Swarm& dump);

}  // namespace planner::live
