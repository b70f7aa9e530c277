// JSON begins with { or a list of objects, which TOML never does. A JSON object with services is a stack file, since
// JSON is valid YAML. The first statement separates TOML from YAML: TOML begins with a header or KEY = VALUE; YAML with
// KEY: and a space or line end, or with %, --- or ?. Comments look alike in both.
#include "planner/input/intake/file_kind.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/intake/line_kinds.hpp"
#include "planner/input/intake/other_kinds.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/place_table.hpp"

namespace planner::intake {
namespace {

bool has_part(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool is_stack_in_json(std::string_view text) {
  if (!text.starts_with('{') || has_part(text.substr(0, 4096), "\"ID\"")) return false;
  const std::string_view key = has_part(text, "\"services\"") ? "\"services\"" : "services:";  // YAML needs no quotes.
  const std::size_t at = text.find(key);
  if (at == std::string_view::npos) return false;
  const std::size_t value = text.find_first_not_of(" \t\r\n:", at + key.size());
  return value != std::string_view::npos && text[value] == '{' && !has_part(text, "\"Spec\"") &&
         !has_part(text, "\"$schema\"");
}

bool is_yaml(std::string_view line) {
  if (line.starts_with('%') || line.starts_with("---") || line.starts_with("? ") || line.starts_with('{')) return true;
  const std::size_t colon = line.find(':');
  if (colon == std::string_view::npos || !trimmed(line.substr(colon + 1, 1)).empty()) return false;
  return trimmed(line.substr(0, colon)).find_first_of("=[ \t") == std::string_view::npos;
}

/// A Compose file may have all its services from other files. A pipeline of GitLab has the same key, and also jobs.
bool includes_only(std::string_view text, std::string_view first) {
  return (first.starts_with("include:") || (first.starts_with("name:") && has_part(text, "\ninclude:"))) &&
         !has_part(text, "script:");
}

constexpr Content kSpec{"a spec", "swarmplan report {0} judges it, and swarmplan plan {0} writes its files",
                        Wanted::spec};
constexpr Content kStack{"a stack file",
                         "run swarmplan init to write a spec, which names a stack file as compose under [stack]; "
                         "without a spec, you can run swarmplan report {0} and swarmplan lint {0}",
                         Wanted::stack};
constexpr Content kDump{"a snapshot of a running Swarm",
                        "swarmplan report {0} judges it, and swarmplan import {0} makes a spec of it", Wanted::dump};

std::optional<Content> content_of(std::string_view text) {
  if (std::optional<Content> both = stack_beside_table(text)) return both;
  if (is_docker_text(text)) return kDump;
  if (std::optional<Content> other = other_content(text)) return other;
  if (holds_json(text)) return kDump;
  const std::string_view first = first_statement(text);
  if (is_yaml(first))
    return is_stack_in_json(trimmed(text)) || has_services_key(text) || includes_only(text, first)
               ? std::optional(kStack)
               : std::nullopt;
  const bool has_nodes = has_part(text, "manager") || has_part(text, "worker");
  return first.starts_with('[') && opens_section(first) && has_nodes ? std::optional(kSpec) : std::nullopt;
}

std::string_view words_for(Wanted wanted) {
  switch (wanted) {
    case Wanted::spec: return kSpec.name;
    case Wanted::dump: return kDump.name;
    case Wanted::layout: return "a spec or a snapshot of a running Swarm";
    case Wanted::stack: return kStack.name;
    case Wanted::table: return "a table of locations";
    case Wanted::baseline: return "a baseline";
    case Wanted::settings: return "a TOML file with [lint]";
    case Wanted::variables: break;
  }
  return "an env file";
}

}  // namespace

bool is_docker_text(std::string_view text) {
  std::string_view rest = text;
  for (std::string_view next = rest; !next.empty() && !opens_section(take_line(next));) rest = next;
  return live::holds_docker_output(text.substr(0, text.size() - rest.size()));
}

bool holds_json(std::string_view text) {
  bool assigns = false, first = true;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = take_line(rest), words = trimmed(line);
    if (words.empty()) continue;
    const std::string_view from_here(words.data(), text.data() + text.size());
    if (opens_json(from_here)) {
      if (is_stack_in_json(from_here)) return false;
      return first || has_part(from_here, "\"ID\"") || (!assigns && !is_yaml(first_statement(text)));
    }
    if (opens_section(line)) return false;
    assigns = assigns || is_assignment(line);
    first = false;
  }
  return false;
}

FileKind kind_of(std::string_view name, std::string_view text) {
  if (name.ends_with(".toml")) return FileKind::spec;
  if (name.ends_with(".yml") || name.ends_with(".yaml") || is_stack_in_json(trimmed(text))) return FileKind::stack;
  if (name.ends_with(".json") || holds_json(text) || is_docker_text(text)) return FileKind::dump;
  const std::string_view line = first_statement(text);
  if (is_yaml(line)) return FileKind::stack;
  const bool is_toml = line.empty() || line.starts_with('[') || has_part(line, "=");
  return is_toml || name == "-" || name == "<stdin>" ? FileKind::spec : FileKind::unknown;
}

std::optional<text::Finding> syntax_error_of_dump(std::string_view text, std::string_view file) {
  if (trimmed(text).empty() || is_docker_text(text)) return std::nullopt;
  const std::optional<live::JsonError> error = live::read_json(text, [](live::JsonValue&&) {});
  if (!error || error->too_large) return std::nullopt;
  if (!file.ends_with(".json") && !holds_json(text))
    return text::Finding{.rule = "unknown-file",
                         .message = "this is neither JSON nor a table of docker node ls, service ls or service ps",
                         .file = std::string(file),
                         .help = "copy the output of docker with its heading, or use swarmplan snapshot"};
  return text::syntax_finding(
      text, file, {error->at, 1, "invalid JSON: " + error->message, "write it again, or use swarmplan snapshot"});
}

std::optional<text::Finding> refuse_kind(std::string_view text, std::string_view file, Wanted wanted,
                                         std::string_view who) {
  const std::optional<Content> content = content_of(text);
  if (!content || content->taken_as == wanted) return std::nullopt;
  if (wanted == Wanted::layout && (content->taken_as == Wanted::spec || content->taken_as == Wanted::dump))
    return std::nullopt;
  // JSON is YAML too: without an object of Docker's, it is a stack file with a mistake.
  if (wanted == Wanted::stack && content->name == kDump.name && !has_part(text, "\"ID\"") && !is_docker_text(text))
    return std::nullopt;
  if (wanted == Wanted::table && content->name == kDump.name && live::names_places(text)) return std::nullopt;
  if (wanted == Wanted::settings && content->taken_as == Wanted::spec) return std::nullopt;
  const bool misnamed = (content->taken_as == Wanted::stack && (file.ends_with(".json") || file.ends_with(".toml"))) ||
                        (wanted == Wanted::stack && (content->name == kSpec.name || content->name == kDump.name));
  const std::string name = file == "<stdin>" ? "-" : text::shell_word(file);
  return text::Finding{
      .rule = "unknown-file",
      .message = who.empty() ? fmt::format("this is {}, not {}", content->name, words_for(wanted))
                             : fmt::format("{} needs {}, and this is {}", who, words_for(wanted), content->name),
      .file = std::string(file),
      .where = {.line = content->line > 0 ? content->line : 1},
      .help = misnamed ? "lint goes by the end of the name: call specs *.toml, stack files *.yml, and snapshots *.json"
                       : fmt::format(fmt::runtime(content->fix), name)};
}

}  // namespace planner::intake
