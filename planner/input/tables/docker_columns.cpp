// Source of headings and words: github.com/docker/cli cli/command/{node,task,service}/formatter.go.
#include "planner/input/tables/docker_columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::tables {
namespace {

using Vocabulary = std::initializer_list<std::string_view>;

/// Matches a word as Docker spells it, or in capitals. In small letters the word may be a host name.
bool is_one_of(const Word& word, Vocabulary some) {
  return std::ranges::any_of(some, [&](std::string_view one) {
    return word.text == one || (text::same_word(word.text, one) && is_heading_word(word));
  });
}

bool has_any_of(const Word& word, std::string_view characters) {
  return std::ranges::find_first_of(word.text, characters) != word.text.end();
}

bool is_node_state(const Word& word) { return is_one_of(word, {"Ready", "Down", "Unknown", "Disconnected"}); }

bool is_task_state(const Word& word) {
  return is_one_of(word, {"New", "Allocated", "Pending", "Assigned", "Accepted", "Preparing", "Ready", "Starting",
                          "Running", "Complete", "Shutdown", "Failed", "Rejected", "Remove", "Orphaned"});
}

bool is_count(const Word& word) {
  return has_any_of(word, "/") && word.text.find_first_not_of("0123456789/") == std::string::npos &&
         std::ranges::count(word.text, '/') == 1 && word.text.front() != '/' && word.text.back() != '/';
}

bool is_port(const Word& word) { return word.raw.starts_with("*:") || word.text.find("->") != std::string::npos; }

/// A window may cut the protocol short. Other letters or digits are from a line that was wrongly joined to the row.
bool is_port_alone(const Word& word) {
  const std::size_t slash = word.text.find('/', word.text.rfind("->"));
  if (slash == std::string::npos) return is_port(word);
  const std::string rest = text::lower_case(word.text.substr(slash + 1));
  const std::string protocol(rest.begin(), std::ranges::find_if_not(rest, text::is_ascii_alnum));
  return is_port(word) && std::ranges::any_of(Vocabulary{"tcp", "udp", "sctp"},
                                              [&](std::string_view known) { return known.starts_with(protocol); });
}

bool holds_name(Words cell) { return cell.size() == 1 && !has_any_of(cell[0], ":/=\"<>*"); }
bool holds_id(Words cell) { return holds_name(cell) && !is_state_word(cell[0]); }
bool holds_task_name(Words cell) { return holds_name(cell) && has_any_of(cell[0], "."); }
bool holds_image(Words cell) { return cell.size() == 1 && !is_port(cell[0]) && !is_state_word(cell[0]); }
bool holds_ports(Words cell) { return std::ranges::all_of(cell, is_port_alone); }
bool holds_no_state(Words cell) { return std::ranges::none_of(cell, is_state_word); }
bool holds_nothing(Words /*cell*/) { return false; }
bool holds_availability(Words cell) { return cell.size() == 1 && is_one_of(cell[0], {"Active", "Pause", "Drain"}); }
bool holds_manager_status(Words cell) { return !manager_status_in(cell).empty(); }
bool holds_desired(Words cell) { return cell.size() == 1 && is_task_state(cell[0]); }

/// Docker 1.12 has the MEMBERSHIP in front.
bool holds_status(Words cell) {
  return is_node_state(cell.back()) && (cell.size() == 1 || (cell.size() == 2 && cell[0].text == "Accepted"));
}

bool holds_tls_status(Words cell) {
  return text_of(cell) == "Needs Rotation" || (cell.size() == 1 && is_one_of(cell[0], {"Ready", "Unknown"}));
}

/// Accepts "28.5.2+dfsg4", "v27.1.1", versions that are cut off, and the names of builds without a release.
bool holds_engine(Words cell) {
  const std::string_view word = std::string_view(cell[0].text).substr(cell[0].text.starts_with('v') ? 1 : 0);
  const std::string_view release = word.substr(0, word.find_first_of("-+~_"));
  const bool numbers = !word.empty() && text::is_digit(word[0]) && std::ranges::count(release, '.') < 4 &&
                       release.find_first_not_of("0123456789.x") == std::string_view::npos;
  return cell.size() == 1 &&
         (numbers || release == "dev" || release == "master" || word == "library-import" || release == "unknown");
}

bool holds_current(Words cell) { return is_task_state(cell[0]) && (cell.size() == 1 || age_in(cell.subspan(1))); }

/// ERROR is the only cell in quotes. Its end may be cut off, so it must not swallow the ports or another row.
bool holds_error(Words cell) {
  const auto both_states = [](const Word& a, const Word& b) { return is_task_state(a) && is_task_state(b); };
  const std::string_view first = cell[0].raw;
  return (first.starts_with('"') || first.starts_with("\\\"") || first.starts_with("“")) &&
         (!is_port(cell.back()) || cell.back().raw.ends_with('"')) &&
         std::adjacent_find(cell.begin(), cell.end(), both_states) == cell.end();
}

bool holds_mode(Words cell) {
  return is_one_of(cell[0], {"replicated", "global"}) && (cell.size() == 1 || text_of(cell.subspan(1)) == "job");
}

/// Accepts "2/3", "2/3 (max 1 per node)", "0/1 (1/1 completed)", and the "global" of Docker 1.12.
bool holds_replicas(Words cell) {
  if (cell.size() == 1) return is_count(cell[0]) || cell[0].text == "global";
  return is_count(cell[0]) && cell[1].raw.starts_with('(') && cell.size() > 2 &&
         (cell.back().text == "completed" || cell.back().text == "node");
}

Column filled(const char* heading, Cell cell, bool (*holds)(Words), std::size_t most_words = 1) {
  return {heading, static_cast<int>(cell), holds, false, most_words};
}

Column filled_or_empty(const char* heading, Cell cell, bool (*holds)(Words), std::size_t most_words = 1) {
  return {heading, static_cast<int>(cell), holds, true, most_words};
}

bool has_column(const Heading& heading, Cell cell) {
  return std::ranges::any_of(heading.columns, [&](const Column& column) { return means(column, cell); });
}

/// NAME and STATUS alone are in the tables of many programs.
bool tells_its_table(const Heading& heading) {
  const auto has = [&](Cell cell) { return has_column(heading, cell); };
  const auto known = std::ranges::count_if(heading.columns, [](const Column& column) { return column.meaning >= 0; });
  if (known < 2 || 2 * known <= std::ssize(heading.columns)) return false;
  switch (heading.table->listed) {
    case Listed::nodes:
      return has(Cell::manager_status) || has(Cell::engine) || (has(Cell::status) && has(Cell::availability)) ||
             (has(Cell::name) && (has(Cell::status) || has(Cell::unused) || has(Cell::id)));
    case Listed::tasks: return has(Cell::desired) || has(Cell::status) || (has(Cell::name) && has(Cell::node));
    case Listed::services: break;
  }
  return has(Cell::replicas) || has(Cell::mode);
}

void complete_last_column(Heading& heading) {
  Column& last = heading.columns.back();
  for (const Column& known : heading.table->known) {
    if (last.meaning >= 0 || !known.heading.starts_with(last.heading)) continue;
    if (!means(known, Cell::unused) && has_column(heading, static_cast<Cell>(known.meaning))) continue;
    const int start = last.start;
    last = known;
    last.start = start;
    heading.is_cut = true;
  }
}

bool repeats_a_column(const std::vector<Column>& columns) {
  return std::ranges::any_of(columns, [&](const Column& column) {
    return column.meaning >= 0 && std::ranges::count(columns, column.heading, &Column::heading) > 1;
  });
}

}  // namespace

std::span<const DockerTable> docker_tables() {
  constexpr std::size_t kLongText = 300;
  static const DockerTable all[] = {
      {Listed::nodes,
       "docker node ls",
       {filled("ID", Cell::id, holds_id), filled_or_empty("HOSTNAME", Cell::name, holds_name),
        filled("STATUS", Cell::status, holds_status, 2), filled("AVAILABILITY", Cell::availability, holds_availability),
        filled_or_empty("MANAGER STATUS", Cell::manager_status, holds_manager_status, 2),
        filled_or_empty("ENGINE VERSION", Cell::engine, holds_engine),
        filled("TLS STATUS", Cell::unused, holds_tls_status, 2),
        // MEMBERSHIP and LEADER are read as part of the neighbouring cells.
        filled_or_empty("MEMBERSHIP", Cell::unused, holds_nothing),
        filled_or_empty("LEADER", Cell::unused, holds_nothing)},
       6,
       {Cell::name, Cell::status, Cell::manager_status}},
      {Listed::tasks,
       "docker service ps",
       {filled("ID", Cell::id, holds_id), filled("NAME", Cell::name, holds_task_name),
        filled("IMAGE", Cell::image, holds_image), filled_or_empty("NODE", Cell::node, holds_id),
        filled("DESIRED STATE", Cell::desired, holds_desired), filled("CURRENT STATE", Cell::status, holds_current, 6),
        filled_or_empty("ERROR", Cell::error, holds_error, kLongText),
        filled_or_empty("PORTS", Cell::unused, holds_ports, kLongText)},
       8,
       {Cell::name, Cell::node, Cell::desired, Cell::status}},
      {Listed::services,
       "docker service ls",
       {filled("ID", Cell::id, holds_id), filled("NAME", Cell::name, holds_name),
        filled("MODE", Cell::mode, holds_mode, 2), filled("REPLICAS", Cell::replicas, holds_replicas, 7),
        filled_or_empty("IMAGE", Cell::image, holds_image),
        filled_or_empty("PORTS", Cell::unused, holds_ports, kLongText)},
       6,
       {Cell::name, Cell::replicas}}};
  return all;
}

std::optional<Heading> docker_heading(Words words) {
  constexpr std::size_t kMostWords = 40;
  if (words.size() < 2 || words.size() > kMostWords || !std::ranges::all_of(words, is_heading_word))
    return std::nullopt;
  for (const DockerTable& table : docker_tables()) {
    Heading heading{&table, columns_of(words, table.known, {"", -1, holds_no_state})};
    if (heading.columns.size() > 2) complete_last_column(heading);
    if (tells_its_table(heading) && !repeats_a_column(heading.columns)) return heading;
  }
  return std::nullopt;
}

Heading usual_heading(const DockerTable& table) {
  Heading heading{&table, {table.known.begin(), table.known.begin() + static_cast<std::ptrdiff_t>(table.usual)}};
  for (Column& column : heading.columns) {
    column.start = -1;
    if (means(column, Cell::id)) column.may_be_empty = table.listed != Listed::nodes;
  }
  return heading;
}

std::string why_too_few_columns(const Heading& heading) {
  const bool has_node_ids = heading.table->listed == Listed::nodes && has_column(heading, Cell::id);
  std::vector<std::string> needed, lacking;
  for (const Column& column : heading.table->known) {
    const auto cell = static_cast<Cell>(column.meaning);
    if (std::ranges::count(heading.table->needed, cell) == 0) continue;
    needed.push_back(column.heading);
    if (!has_column(heading, cell) && !(cell == Cell::name && has_node_ids)) lacking.push_back(column.heading);
  }
  if (lacking.empty()) return {};
  return fmt::format("this table of {} lacks the {} {}; swarmplan needs {}", heading.table->command,
                     lacking.size() == 1 ? "column" : "columns", text::enumerate(lacking), text::enumerate(needed));
}

std::string_view command_of_other_table(Words words) {
  constexpr std::pair<std::string_view, std::string_view> kOthers[] = {
      {"NAME SERVICES", "docker stack ls"},           {"CONTAINER ID ", "docker ps"},
      {"NETWORK ID ", "docker network ls"},           {"DRIVER VOLUME NAME", "docker volume ls"},
      {"REPOSITORY TAG ", "docker image ls"},         {"ID NAME DRIVER CREATED", "docker secret ls"},
      {"ID NAME CREATED UPDATED", "docker config ls"}};
  const std::string heading = text_of(words);
  for (const auto& [start, command] : kOthers)
    if (heading.starts_with(start)) return command;
  return {};
}

bool is_heading_word(const Word& word) {
  const auto is_capital = [](char letter) { return (letter >= 'A' && letter <= 'Z') || letter == '_'; };
  return !word.text.empty() && std::ranges::all_of(word.text, is_capital);
}

bool is_docker_id(std::string_view word) {
  const auto is_of_id = [](char letter) { return text::is_digit(letter) || (letter >= 'a' && letter <= 'z'); };
  return (word.size() == 25 || (word.size() == 12 && std::ranges::any_of(word, text::is_digit))) &&
         std::ranges::all_of(word, is_of_id);
}

bool is_state_word(const Word& word) {
  return is_node_state(word) || is_task_state(word) || is_count(word) ||
         is_one_of(word, {"Active", "Pause", "Drain", "Leader", "Reachable", "Unreachable", "replicated", "global"});
}

std::string_view manager_status_in(Words cell) {
  constexpr std::size_t kLeastLetters = 3;                // This many letters identify a word that is cut off.
  if (text_of(cell) == "Reachable Yes") return "leader";  // Docker 1.12 has a column LEADER.
  if (cell.size() != 1 || cell[0].text.size() < kLeastLetters || cell[0].text[0] >= 'a') return {};
  const std::string word = text::lower_case(cell[0].text);
  if (word == "unavailable") return "unreachable";  // Docker's manual uses this word.
  for (const std::string_view status : {"leader", "reachable", "unreachable", "unknown"})
    if (status.starts_with(word)) return status;
  return {};
}

std::optional<std::int64_t> age_in(Words words) {
  constexpr std::int64_t kDay = 86400;
  constexpr std::pair<std::string_view, std::int64_t> kUnits[] = {
      {"second", 1},      {"minute", 60},       {"hour", 3600},      {"day", kDay},
      {"week", 7 * kDay}, {"month", 30 * kDay}, {"year", 365 * kDay}};
  if (words.size() > 2 && std::string_view("ago").starts_with(words.back().text)) words = words.first(words.size() - 1);
  if (words.size() < 2) return std::nullopt;
  const std::string amount = text::lower_case(text_of(words.first(words.size() - 1)));
  const bool about_one = amount == "about a" || amount == "about an" || amount == "less than a";
  if (!about_one && !std::ranges::all_of(amount, text::is_digit)) return std::nullopt;
  std::string_view unit = words.back().text;
  if (unit.ends_with('s')) unit.remove_suffix(1);
  for (const auto& [name, seconds] : kUnits)
    if (unit == name) return std::max(leading_number(amount), 1) * seconds;
  return std::nullopt;
}

int leading_number(std::string_view text) {
  std::int64_t number = 0;
  for (std::size_t at = 0; at < text.size() && planner::text::is_digit(text[at]); ++at)
    number = std::min<std::int64_t>(number * 10 + (text[at] - '0'), 1'000'000'000);
  return static_cast<int>(number);
}

}  // namespace planner::tables
