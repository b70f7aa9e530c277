// JSON is known by its first keys, and other texts by their first statements.
#include "planner/input/intake/other_kinds.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

#include "planner/base/text/text_lines.hpp"
#include "planner/input/intake/line_kinds.hpp"
#include "planner/input/live/docker_output.hpp"

namespace planner::intake {
namespace {

using namespace std::string_view_literals;
using Parts = std::initializer_list<std::string_view>;
using Statements = std::vector<std::string_view>;

constexpr std::size_t kBytesLookedAt = 1 << 16, kStatementsLookedAt = 200, kStartOfSchema = 200;

bool has_any(std::string_view text, Parts parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

std::optional<Content> json_content(std::string_view start) {
  if (has_any(start.substr(0, kStartOfSchema), {"json-schema.org/"}))
    return Content{"a JSON Schema", "only editors read it; name the spec or the stack file"};
  if (has_any(start, {"\"ID\"", "\"Spec\"", "\"image\""})) return std::nullopt;
  if (has_any(start, {"\"cluster\""}) && has_any(start, {"\"topology\""}))
    return Content{"a report that swarmplan wrote (report.json)",
                   "name the spec or the snapshot that it was made from"};
  if (has_any(start, {"\"findings\"", "sarif", "\"differences\"", "\"drained\""}))
    return Content{"a result that swarmplan or another checker wrote", "name the files that it was made from"};
  return std::nullopt;
}

/// Recognizes the errors that the docker client prints in place of a dump.
std::optional<Content> docker_refusal(std::string_view start) {
  if (has_any(start, {"\"ID\""})) return std::nullopt;
  for (int number = 1; !start.empty(); ++number) {
    const std::string_view line = take_line(start);
    if (opens_section(line) || is_assignment(line)) break;
    if (line.starts_with('#')) continue;
    if (has_any(line, {"Cannot connect to the Docker daemon", "failed to connect to the docker API"}))
      return Content{"Docker's error that no engine answers", "start Docker, or ask another manager", {}, number};
    if (has_any(line, {"permission denied while trying to connect"}))
      return Content{"Docker's error that this user has no access", "run the docker commands with sudo", {}, number};
  }
  return std::nullopt;
}

bool is_env_file(const Statements& lines) {
  const auto is_variable = [](std::string_view line) {
    if (line.starts_with("export ")) line.remove_prefix(7);
    const std::size_t end = line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789");
    return end > 0 && end != std::string_view::npos && line[end] == '=';
  };
  const auto is_not_toml = [](std::string_view line) {
    const std::string_view value = line.substr(line.find('=') + 1);
    return value.empty() || (value.find_first_of("\"'[{ +-0123456789") != 0 && value != "true" && value != "false");
  };
  return std::ranges::all_of(lines, is_variable) && std::ranges::any_of(lines, is_not_toml);
}

bool is_table(const Statements& lines) {
  if (lines[0].starts_with("sep=")) return true;
  if (lines.size() < 2 || lines[0].find_first_of("=:[{") != std::string_view::npos) return false;
  return std::ranges::any_of(",;\t"sv, [&](char separator) {
    const auto separators = std::ranges::count(lines[0], separator);
    return separators > 0 && separators == std::ranges::count(lines[1], separator);
  });
}

std::optional<Content> text_content(std::string_view text, const Statements& lines) {
  const std::string_view first = lines[0];
  if (!opens_section(first) && !is_assignment(first) && !has_line_with(text, "services:") &&
      has_line_with(text, "apiVersion:") && has_line_with(text, "kind:"))
    return Content{"a Kubernetes manifest",
                   "swarmplan is for Docker Swarm: swarmplan lint checks stack files and compose files"};
  if (first.starts_with('"') && has_any(first, {"\":"}) && has_any(text, {"\"Spec\""}))
    return Content{"JSON whose beginning is cut off", "write the output to a file: swarmplan snapshot >swarm.json"};
  if (is_env_file(lines))
    return Content{"an env file", "swarmplan plan SPEC --env-file {0} reads it", Wanted::variables};
  if (is_table(lines))
    return Content{"a table (CSV)", "swarmplan report SNAPSHOT --places {0} takes the locations of nodes from it",
                   Wanted::table};
  return std::nullopt;
}

}  // namespace

std::string_view first_statement(std::string_view text) {
  while (!text.empty())
    if (const std::string_view line = trimmed(take_line(text)); !line.empty() && line[0] != '#' && line != "---")
      return line;
  return {};
}

bool has_line_with(std::string_view text, std::string_view start) {
  return text.starts_with(start) || text.find("\n" + std::string(start)) != std::string_view::npos;
}

std::optional<Content> stack_beside_table(std::string_view text) {
  if (!has_any(text, {"services:"})) return std::nullopt;
  int services = 0, table = 0;  // Both are line numbers.
  bool follows_output = false;
  std::size_t indentation = std::string_view::npos;
  std::string_view rest = text;
  for (int number = 1; !rest.empty() && (services == 0 || table == 0); ++number) {
    const std::string_view line = take_line(rest);
    const std::size_t blanks = text::after_blanks(line, 0);
    const std::size_t depth = blanks < line.size() ? blanks : std::string_view::npos;
    // A string in the stack file may contain a table.
    if (depth > indentation || trimmed(line).starts_with('#')) continue;
    if (services == 0 && trimmed(line).starts_with("services:")) {
      services = number;
      indentation = depth;
      follows_output = depth == 0 && is_docker_text(text);
    } else if (table == 0 && (services > 0 || depth == 0) && line.find(':') == std::string_view::npos &&
               live::begins_with_table(line)) {
      table = number;
    }
  }
  if (services == 0 || (table == 0 && !follows_output)) return std::nullopt;
  return Content{"the output of docker and a stack file in one text",
                 "save each in a file of its own, and name both: swarmplan report nodes.txt stack.yml",
                 {},
                 std::max(services, table)};
}

bool has_services_key(std::string_view text) {
  const std::string_view first = first_statement(text);
  if (first.empty()) return false;
  const std::string_view before(text.data(), first.data());
  const std::string indentation(before.substr(before.rfind('\n') + 1));
  return has_line_with(text, "services:") ||
         std::ranges::any_of(Parts{"services:", "services :", "\"services\":", "'services':"},
                             [&](std::string_view key) { return has_line_with(text, indentation + std::string(key)); });
}

std::optional<Content> other_content(std::string_view text) {
  const std::string_view start = text.substr(0, kBytesLookedAt);
  if (opens_baseline(text))
    return Content{"a baseline of known findings", "swarmplan lint PATH --baseline {0} reads it", Wanted::baseline};
  if (std::optional<Content> refusal = docker_refusal(start)) return refusal;
  if (std::optional<Content> both = stack_beside_table(text)) return both;
  if (opens_json(trimmed(start))) return json_content(start);
  Statements lines;
  for (std::string_view rest = start; !rest.empty() && lines.size() < kStatementsLookedAt;)
    if (const std::string_view line = first_statement(take_line(rest)); !line.empty()) lines.push_back(line);
  return lines.empty() ? std::nullopt : text_content(text, lines);
}

}  // namespace planner::intake
