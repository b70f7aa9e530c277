#pragma once
// What Docker's tables, `docker info` and its errors say, as text or as JSON lines, and how it becomes part of a dump.
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/dump.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/tables/docker_lines.hpp"

namespace planner::live {

/// A row of `docker node ls`.
struct ListedNode {
  DumpedNode node;
  int heading = 0;  // the line of its heading; 0: it has none; -1: it is JSON, which needs none
  bool may_be_cut = false;
};

/// A row of `docker service ps`. The task's service and node are names here.
struct ListedTask {
  DumpedTask task;
  bool global = false;
  bool of_node = false;  // its list leaves out the tasks of other nodes
  text::SourceRange where{};
  int list = 0;           // the line of the heading or the command above it
  bool filtered = false;  // that command may leave out any task
};

/// What `docker info` says of the Swarm.
struct EngineInfo {
  std::string state{};  // "active", "inactive", "pending", "error", "locked"
  std::string error{}, id{}, name{}, address{}, engine{};
  bool is_manager = false, autolock = false;
  int managers = 0, nodes = 0;           // 0 unless it is a manager with a leader
  std::vector<std::string> endpoints{};  // of the managers that it remembers
  text::SourceRange where{};
  std::optional<std::int64_t> heartbeat{};  // seconds, as its text rounds them
};

struct Pasted {
  std::vector<DumpedNode> described;  // by `docker node inspect --pretty`
  std::vector<ListedNode> nodes;
  std::vector<std::string> promoted;  // names or ids of which `docker node promote` reports it
  std::vector<ListedTask> tasks;
  std::vector<ReplicaCount> counts;
  std::vector<EngineInfo> infos;
  std::map<int, TypedCommand> commands;  // every prompt, by its line
  std::optional<NoLeader> no_leader;     // the last such error
  std::optional<text::Finding> unread;   // the first line that cannot be read; without its file
  PassedOver passed;
  bool refused_by_worker = false;
  std::size_t rows = 0;  // of all tables

  void add(const tables::DockerRow& row, text::SourceRange where, int heading);
  void add(DaemonError error, text::SourceRange where);
  void refuse(text::SourceRange where, std::string message, std::string help);

  /// It has more rows or nodes than are read.
  bool is_too_long() const;

  /// The last command between these two lines in the file of the second; one that says nothing if there is none.
  TypedCommand command_between(int after, int before, const Dump& dump) const;
};

/// The refusal of a text with too many rows or nodes, without its file.
text::Finding too_much_pasted();

/// Reads the lines "Key: value" of `docker node inspect --pretty` and `docker info`, and the lists below them.
class BlockReader {
 public:
  BlockReader(const text::TextIndex& index, Pasted& pasted) : index_(index), pasted_(pasted) {}

  /// Of a line of the indexed text.
  void read(tables::Words words);

  /// Returns whether the lines since the last call held one of the two.
  bool end();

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
  bool is_node_ = false, has_end_ = false;  // the block has a key of nodes alone; one that follows "Manager Status:"
  DumpedNode node_;                         // begun by the last "ID:"
  std::string heading_;                     // the last key without a value
  std::string server_version_;
};

/// Reads all but the JSON of a text. Returns the text with blanks in place of everything else, so that the JSON keeps
/// its positions; empty if it has none.
std::string read_pasted(const text::TextIndex& index, Pasted& pasted);

/// Whether the value is a line of a table with `--format json`, or the JSON of `docker info`.
bool is_listed(const JsonValue& value);
void add_listed(const JsonValue& value, text::SourceRange where, Pasted& pasted);

/// Adds what the dump does not have yet, and says in it what the forms cannot show. Returns why the text describes no
/// Swarm, without the file.
std::optional<text::Finding> merge_pasted(Pasted pasted, Dump& dump);

/// The first step of merge_pasted: makes one node of all descriptions of it. Returns why that cannot be done.
std::optional<text::Finding> merge_node_lists(Pasted& pasted, Dump& dump);

/// The step of merge_pasted that follows the nodes.
void merge_listed_services(Pasted& pasted, Dump& dump);

}  // namespace planner::live
