#pragma once
// Describes the tables of `docker node ls`, `docker service ps` and `docker service ls`: their columns, and the values
// that each column can hold. swarmplan uses this to recognize and parse tables that users paste. `Words` is a line, or
// a cell, split into words. A Column has a title, a test for valid cells, and a `meaning`, which is a Cell stored as an
// int.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/tables/table.hpp"

namespace planner::tables {

/// Says what the rows of a table list.
enum class Listed { nodes, tasks, services };

/// Says what a column means. Most values are named after the column's title. `engine` is ENGINE VERSION, and `desired`
/// is DESIRED STATE. `name` also stands for HOSTNAME, and `status` for a task's CURRENT STATE. `unused` marks columns
/// that swarmplan ignores, such as PORTS.
enum class Cell {
  id,
  name,
  status,
  availability,
  manager_status,
  engine,
  image,
  node,
  desired,
  error,
  mode,
  replicas,
  unused
};

struct DockerTable {
  Listed listed{};
  std::string_view command;    // This command prints the table: "docker node ls".
  std::vector<Column> known;   // The table can have these columns. Those of the default format come first.
  std::size_t usual = 0;       // The default format has this many columns.
  std::vector<Cell> needed{};  // The Swarm cannot be analysed without these columns.
};

/// Returns the three tables, in the order of Listed.
std::span<const DockerTable> docker_tables();

/// Returns whether `cell` is the meaning of the column.
inline bool means(const Column& column, Cell cell) { return column.meaning == static_cast<int>(cell); }

/// Describes the heading line of a pasted table: which table it is, and which columns it has.
struct Heading {
  const DockerTable* table = nullptr;
  std::vector<Column> columns{};
  bool is_cut = false;  // The edge of the terminal has cut off the end of the last column.
};

/// Parses a heading line. Returns nullopt unless all words are in capitals and identify one of the three tables.
std::optional<Heading> docker_heading(Words words);

/// Returns the default columns, which are assumed for a table whose heading line is missing.
Heading usual_heading(const DockerTable& table);

/// Returns a message that names the needed columns that the heading lacks, or an empty string if it has them all.
std::string why_too_few_columns(const Heading& heading);

/// Recognizes the heading of another Docker table, and returns its command, such as "docker stack ls", or else "".
std::string_view command_of_other_table(Words words);

/// Returns whether the word is in capitals, as every word of a heading is.
bool is_heading_word(const Word& word);

/// Returns whether the word looks like the id of a Swarm object, in full or shortened to 12 characters.
bool is_docker_id(std::string_view word);

/// Returns whether the word is a keyword of these tables, such as Ready or Running, or a replica count such as 2/3.
bool is_state_word(const Word& word);

/// Returns "leader", "reachable", "unreachable" or "unknown" for a MANAGER STATUS cell, and "" for anything else.
std::string_view manager_status_in(Words cell);

/// Converts an age such as "about an hour ago" to seconds. Returns nullopt for anything else.
std::optional<std::int64_t> age_in(Words words);

/// Returns the number that the text begins with, capped at a billion, or 0 if there is none.
int leading_number(std::string_view text);

}  // namespace planner::tables
