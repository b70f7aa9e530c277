// Recognizes Docker's output by single lines.
#include "planner/input/live/docker_output.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/input/tables/docker_lines.hpp"
#include "planner/input/tables/surroundings.hpp"

namespace planner::live {
namespace {

bool begins_json(std::string_view rest) {
  const std::size_t next = rest.find_first_not_of(" \t\r\n", 1);
  if (next == std::string_view::npos) return false;
  return rest[0] == '{' ? rest[next] == '"' : rest[0] == '[' && (rest[next] == '{' || rest[next] == ']');
}

/// Returns the offset of the quote that closes the string at `at`, or the end of the text if there is none.
std::size_t closing_quote(std::string_view text, std::size_t at) {
  while (true) {
    at = text.find('"', at + 1);
    if (at == std::string_view::npos) return text.size();
    const std::size_t escapes = at - 1 - text.find_last_not_of('\\', at - 1);
    if (escapes % 2 == 0) return at;
  }
}

/// Returns the length of the JSON value that the text begins with, or of the whole text if the value does not end.
std::size_t json_length(std::string_view rest) {
  int depth = 0;
  for (std::size_t at = 0; at < rest.size(); ++at) {
    const char c = rest[at];
    if (c == '"')
      at = closing_quote(rest, at);
    else if (c == '{' || c == '[')
      ++depth;
    else if ((c == '}' || c == ']') && --depth == 0)
      return at + 1;
  }
  return rest.size();
}

bool says(std::string_view line, std::string_view part) { return line.find(part) != std::string_view::npos; }

bool is_output_line(std::string_view line) {
  const std::vector<tables::Word> words = tables::words_of(line), bare = tables::bare_words_of(line);
  if (words.size() < 2) return false;
  // A spec or a stack file may quote Docker in a value or a comment.
  if (words[1].raw == "=" || words[0].raw.starts_with('#') || (words[0].raw == "---" && words[1].raw == "#"))
    return false;
  if (tables::is_prompt(line) && says(line, " node ls") && says(line, "json") && !says(line, "inspect"))
    return true;  // The reader must know whether the lines of JSON are filtered.
  if (const std::optional<std::size_t> before = words_before_block(bare); before && bare[*before].text != "ID:")
    return true;
  if (tables::read_heading({&line, 1}) || !tables::command_of_other_table(bare).empty() || has_id_and_state(bare))
    return true;
  const auto id = std::ranges::find_if(bare, [](const tables::Word& word) { return tables::is_docker_id(word.text); });
  // A web page may have joined the heading and the rows into one line.
  if (id != bare.end() && tables::docker_heading({bare.begin(), id})) return true;
  // `docker node inspect` prints "Status: Error response ...", and parallel shells put the host there.
  const bool is_value = words[0].raw == "-" || (words[0].raw.ends_with(':') && words[0].raw != "Error:");
  if (is_value && words[1].raw != "Error") return false;
  if (daemon_error(typed_text(words)) != DaemonError::none) return true;
  return std::ranges::any_of(bare, tables::is_state_word) &&
         std::ranges::any_of(tables::docker_tables(), [&](const tables::DockerTable& table) {
           return tables::read_row({&line, 1}, tables::usual_heading(table), 0).row.has_value();
         });
}

/// Quotes hold templates and patterns, in which a bar is not a pipe.
std::string without_quoted(std::string_view line) {
  std::string rest;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const bool opens = (line[at] == '\'' || line[at] == '"') && says(line.substr(0, at), "docker");
    const std::size_t close = opens ? line.find(line[at], at + 1) : std::string_view::npos;
    rest += close == std::string_view::npos ? line[at] : ' ';
    // A quoted filter stays.
    if (close != std::string_view::npos && !says(line.substr(at, close - at), "=")) at = close;
  }
  return rest;
}

bool has_word(std::string_view command, std::initializer_list<std::string_view> some) {
  return std::ranges::any_of(tables::words_of(command), [&](const tables::Word& word) {
    return std::ranges::count(some, text::lower_case(word.text)) > 0;
  });
}

bool drops_rows(std::string_view command) {
  return has_word(command, {"grep", "egrep", "fgrep", "rg", "awk", "head", "tail", "findstr", "select-string", "sls"});
}

/// Returns which rows a command prints. `rest` is the text after `docker node ls` or `docker service ps`, to the end of
/// the pipeline.
ListCoverage extent_of(std::string_view rest, std::string_view line) {
  const std::string_view own = rest.substr(0, rest.find('|'));
  const bool is_diverted = own.find_first_of(">)\\") != std::string_view::npos && !says(own, "2>");
  if (has_word(own, {"q", "quiet"})) return ListCoverage::unknown;
  if (drops_rows(is_diverted ? line : rest.substr(own.size()))) return ListCoverage::filtered;
  const auto filters = std::ranges::count_if(tables::words_of(own), [](const tables::Word& word) {
    return word.raw.starts_with("--filter") || word.raw == "-f" || word.raw.starts_with("-f=");
  });
  if (filters == 1 && says(own, "role=manager")) return ListCoverage::managers;
  if (filters > (says(own, "desired-state=running") ? 1 : 0))
    return says(own, "node=") ? ListCoverage::one_node : ListCoverage::filtered;
  // Anything but options means that a sentence only mentions the command.
  const bool is_plain = tables::trimmed(own).empty() || tables::trimmed(own).starts_with('-');
  return is_plain && !is_diverted && own.size() == rest.size() ? ListCoverage::whole : ListCoverage::unknown;
}

}  // namespace

std::string_view take_line_or_json(std::string_view& text, bool& is_json) {
  const std::size_t first = std::min(text.find_first_not_of(" \t\r\n"), text.size());
  is_json = first < text.size() && begins_json(text.substr(first));
  text.remove_prefix(is_json ? first : text.substr(0, first).rfind('\n') + 1);
  if (!is_json) return tables::take_line(text);
  const std::string_view json = text.substr(0, json_length(text));
  text.remove_prefix(json.size());
  return json;
}

bool holds_docker_output(std::string_view text) {
  constexpr std::size_t kLongestLine = 1000;
  for (bool is_json = false; !text.empty();) {
    const std::string_view line = tables::trimmed(take_line_or_json(text, is_json)).substr(0, kLongestLine);
    // Such a line is a member of a damaged JSON object.
    const bool is_member = line.starts_with('"') && says(line, "\":") && !says(line, "HOSTNAME");
    if (!is_json && !is_member && is_output_line(line)) return true;
  }
  return false;
}

bool begins_with_table(std::string_view text) {
  std::string_view line;
  while (!text.empty() && (tables::trimmed(line).empty() || !tables::noise_in(line).empty() || line.starts_with('#')))
    line = tables::take_line(text);
  return tables::read_heading({&line, 1}).has_value();
}

std::optional<std::size_t> words_before_block(tables::Words words) {
  constexpr std::size_t kMostBefore = 4;
  for (std::size_t at = 0; at + 1 < words.size() && at <= kMostBefore; ++at) {
    const std::string_view key = words[at].text, value = words[at + 1].text;
    const bool last = at + 2 == words.size();
    if ((key == "Joined" && value == "at:") || (key == "Raft" && value == "Status:") ||
        (key == "ID:" && last && tables::is_docker_id(value)) || (key == "Swarm:" && last && is_swarm_state(value)))
      return at;
    // The word is neither a host nor a time.
    if (!key.ends_with(':') && std::ranges::none_of(key, text::is_digit)) break;
  }
  return std::nullopt;
}

bool is_swarm_state(std::string_view word) {
  return has_word(word, {"active", "inactive", "pending", "error", "locked"});
}

bool has_id_and_state(tables::Words words) {
  const auto id = std::ranges::find_if(words, [](const tables::Word& word) { return tables::is_docker_id(word.text); });
  return std::count_if(id, words.end(), tables::is_state_word) >= 2;
}

std::string typed_text(tables::Words words) {
  std::string joined;
  for (const tables::Word& word : words)
    // Skip the leading quotation marks of an email.
    if (!joined.empty() || word.raw.find_first_not_of('>') != std::string_view::npos)
      joined.append(joined.empty() ? "" : " ").append(word.raw);
  return joined;
}

DaemonError daemon_error(std::string_view said) {
  constexpr std::string_view kNoLeader = "desc = The swarm does not have a";
  const bool of_daemon = says(said, "response from daemon:") || says(said, "rpc error:");
  if (!of_daemon && !tables::begins_with_any(said, {"The ", "Error: "})) return DaemonError::none;
  const std::size_t wrapped = said.find("desc = The swarm");  // A terminal or an email may have wrapped the message.
  // The second wording is that of Docker 1.12.
  if (says(said, "swarm does not have a") || says(said, "no elected cluster leader") ||
      (wrapped != std::string_view::npos && kNoLeader.starts_with(said.substr(wrapped))))
    return DaemonError::no_leader;
  if (says(said, "rpc error:") && (says(said, "context deadline exceeded") || says(said, "DeadlineExceeded")))
    return DaemonError::deadline;
  if (says(said, "daemon: Swarm is encrypted")) return DaemonError::locked;
  return says(said, "not a swarm manager.") ? DaemonError::not_manager : DaemonError::none;
}

TypedCommand command_in(std::string_view typed_line) {
  constexpr std::size_t kLongestCommand = 1000;
  TypedCommand typed;
  if (!says(typed_line, "docker")) return typed;
  const std::string plain = without_quoted(typed_line.substr(0, kLongestCommand));
  const std::string_view line = plain;
  const std::vector<tables::Word> words = tables::words_of(line.substr(std::min(line.find("docker"), line.size())));
  for (std::size_t at = 1; at < words.size(); ++at) {
    const std::string_view object = words[at - 1].text,
                           verb = words[at].raw.substr(0, words[at].raw.find_first_of(";)'\""));
    std::string_view rest = line.substr(static_cast<std::size_t>(verb.data() - line.data()) + verb.size());
    rest = rest.substr(0, std::min({rest.find(';'), rest.find("&&"), rest.find("||"), rest.find(" #")}));
    const bool lists_nodes = object == "node" && (verb == "ls" || verb == "list");
    const bool lists_tasks = verb == "ps" && (object == "node" || object == "service" || object == "stack");
    if (lists_nodes) typed.nodes = extent_of(rest, line);
    if (lists_tasks) typed.tasks = object == "node" ? ListCoverage::one_node : extent_of(rest, line);
    typed.is_docker = typed.is_docker || lists_nodes || lists_tasks ||
                      (object == "docker" && has_word(verb, {"node", "service", "stack", "swarm", "info", "ps"}));
  }
  return typed;
}

}  // namespace planner::live
