// Keeps the rows of Docker's tables, whether they were printed in columns or with `--format json`.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/pasted.hpp"

namespace planner::live {
namespace {

EngineInfo info_in(const JsonValue& value, text::SourceRange where) {
  const JsonValue& swarm = value.has("Swarm") ? value["Swarm"] : value;
  return {.state = swarm["LocalNodeState"].text,
          .error = swarm["Error"].text,
          .id = swarm["NodeID"].text,
          .name = value["Name"].text,
          .address = swarm["NodeAddr"].text,
          .engine = value["ServerVersion"].text,
          .is_manager = swarm["ControlAvailable"].number != 0,
          .autolock = swarm["Cluster"]["Spec"]["EncryptionConfig"]["AutoLockManagers"].number != 0,
          .managers = count_in(swarm["Managers"]),
          .nodes = count_in(swarm["Nodes"]),
          .endpoints = texts_in(swarm["RemoteManagers"], "Addr"),
          .where = where};
}

bool is_info(const JsonValue& value) { return value.has("LocalNodeState") || value["Swarm"].has("LocalNodeState"); }

using tables::Cell;

Node listed_node(const tables::DockerRow& row) {
  Node node;
  node.id = row[row[Cell::id].empty() ? Cell::name : Cell::id];
  // A node that has never connected has no name. Without the heading, a row may have a name and no id.
  node.hostname = row[Cell::name].empty() && !tables::is_docker_id(node.id) ? node.id : row[Cell::name];
  node.availability = text::lower_case(row[Cell::availability]);
  node.state = text::lower_case(row[Cell::status].substr(row[Cell::status].rfind(' ') + 1));
  node.engine = row[Cell::engine];
  const std::string_view status = tables::manager_status_in(tables::words_of(row[Cell::manager_status]));
  if (!status.empty()) node.manager = {status == "leader", std::string(status == "leader" ? "reachable" : status)};
  node.role = node.manager ? "manager" : "worker";
  node.source = NodeSource::node_ls;
  return node;
}

/// The name is "web.1", or "agent.NODE" of a global service; old clients append the id of the task.
ListedTask listed_task(const tables::DockerRow& row) {
  const std::string_view name = row[Cell::name];
  const std::size_t dot = std::min(name.find('.'), name.size());
  std::string_view slot = name.substr(std::min(dot + 1, name.size()));
  slot = slot.substr(0, slot.find('.'));
  const bool global = !std::ranges::all_of(slot, text::is_digit);
  const std::vector<tables::Word> state = tables::words_of(row[Cell::status]);
  return {{.id = row[Cell::id],
           .service = std::string(name.substr(0, dot)),
           .node = row[Cell::node],
           .slot = global ? 0 : tables::leading_number(slot),
           .state = text::lower_case(state.front().text),
           .desired = text::lower_case(row[Cell::desired]),
           .error = row[Cell::error],
           .image = row[Cell::image],
           .age = tables::age_in(tables::Words(state).subspan(1)).value_or(-1)},
          global};
}

/// Reads a JSON object whose keys are the headings, such as "ManagerStatus". Returns an error message, or "".
std::string read_json_row(const JsonValue& value, const tables::DockerTable& table, tables::DockerRow& row) {
  tables::Heading heading{&table};
  for (const JsonMember& member : value.members)
    for (const tables::Column& column : table.known) {
      if (tables::heading_key(member.key) != tables::heading_key(column.heading)) continue;
      const auto cell = static_cast<Cell>(column.meaning);
      const std::string_view said = member.value.text;
      const std::vector<tables::Word> words = tables::bare_words_of(said);
      const bool is_needed = std::ranges::count(table.needed, cell) > 0 || cell == Cell::availability;
      const bool is_host = cell == Cell::node || (cell == Cell::name && table.listed == tables::Listed::nodes);
      if (is_needed && !is_host && !(words.empty() ? column.may_be_empty : column.holds(words)))
        return fmt::format("\"{}\" cannot be the {} in a line of {}", text::shortened(said), member.key, table.command);
      const bool quoted = said.size() >= 2 && said.starts_with('"') && said.ends_with('"');
      row[cell] =
          is_needed && !is_host ? tables::text_of(words) : std::string(quoted ? said.substr(1, said.size() - 2) : said);
      heading.columns.push_back(column);
    }
  return tables::why_too_few_columns(heading);
}

}  // namespace

void Pasted::add(const tables::DockerRow& row, text::SourceRange where, int heading) {
  ++rows;
  if (row.listed == tables::Listed::nodes) {
    Node& node = nodes.emplace_back(ListedNode{listed_node(row), heading, row.may_be_cut}).node;
    node.where = where;
    if (std::ranges::any_of(promoted,
                            [&](const std::string& name) { return name == node.hostname || name == node.id; }))
      node.role = "manager";
  } else if (row.listed == tables::Listed::tasks) {
    tasks.emplace_back(listed_task(row)).where = where;
    tasks.back().list = heading;
  } else if (const std::string& replicas = row[Cell::replicas];  // The numbers of a job mean something else.
             !row[Cell::mode].ends_with("job") && replicas.find("completed") == std::string::npos &&
             replicas != "global") {
    counts.push_back({row[Cell::name], tables::leading_number(replicas),
                      tables::leading_number(replicas.substr(replicas.find('/') + 1)), where, row[Cell::image],
                      row[Cell::mode] == "global"});
  }
}

void Pasted::add(DaemonError error, text::SourceRange where) {
  refused_by_worker = refused_by_worker || error == DaemonError::not_manager;
  if (error == DaemonError::locked) infos.push_back({.state = "locked", .where = where});
  if (error != DaemonError::no_leader && error != DaemonError::deadline) return;
  const bool only_deadline = error == DaemonError::deadline;
  if (only_deadline && no_leader && !no_leader->only_deadline) return;
  no_leader = NoLeader{.where = where, .only_deadline = only_deadline};
}

void Pasted::refuse(text::SourceRange where, std::string message, std::string help) {
  if (!unread)
    unread = {.rule = "invalid-syntax", .message = std::move(message), .where = where, .help = std::move(help)};
}

TypedCommand Pasted::command_between(int after, int before, const Swarm& dump) const {
  auto last = commands.lower_bound(before);
  if (last == commands.begin() || (--last)->first <= after ||
      file_at(dump.files, last->first) != file_at(dump.files, before))
    return {};
  TypedCommand command = last->second;
  command.line = std::max(last->first, 1);
  return command;
}

bool is_listed(const JsonValue& value) {
  return !value.has("Spec") && (value.has("Availability") || value.has("Hostname") || value.has("CurrentState") ||
                                value.has("Replicas") || is_info(value));
}

void add_listed(const JsonValue& value, text::SourceRange where, Pasted& pasted) {
  if (is_info(value)) return pasted.infos.push_back(info_in(value, where));
  const tables::DockerTable& table = tables::docker_tables()[value.has("CurrentState") ? 1
                                                             : value.has("Replicas")   ? 2
                                                                                       : 0];
  tables::DockerRow row{table.listed};
  if (std::string why = read_json_row(value, table, row); !why.empty())
    return pasted.refuse(where, std::move(why), fmt::format("run {} --format json, and change nothing", table.command));
  pasted.add(row, where, -1);
}

}  // namespace planner::live
