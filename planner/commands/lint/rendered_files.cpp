#include "planner/commands/lint/rendered_files.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <sstream>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/lint/compose_command.hpp"

namespace planner::lint {
namespace {

using Pipeline = std::vector<std::string>;

/// The script of sed may have the operators of the shell. Quoted text that calls Docker is a command, as for ssh.
std::string without_quoted_operators(std::string commands) {
  for (std::size_t at = 1; at < commands.size(); ++at) {
    if (commands[at - 1] != ' ' || (commands[at] != '"' && commands[at] != '\'')) continue;
    const std::size_t end = commands.find(commands[at], at + 1);
    if (end == std::string::npos || commands.substr(at, end - at).find("docker") != std::string::npos) continue;
    for (; at < end; ++at)
      if (std::string_view(";&|<>()").find(commands[at]) != std::string_view::npos) commands[at] = '_';
  }
  return commands;
}

/// Returns the words of each pipeline, without quotes and brackets. Each of |, > and >> is a word.
std::vector<Pipeline> pipelines_of(const std::string& commands) {
  constexpr std::pair<std::string_view, std::string_view> kSpellings[] = {
      {"&&", "\n"},        {"||", "\n"}, {"; }", " "}, {";", "\n"}, {" 2>", " "},
      {">>", " >> "},      {">", " > "}, {"|", " | "}, {"<", " "},  {"--output=", " -o "},
      {"--file=", " -f "}, {"(", " "},   {")", " "},   {"`", "\n"}, {"\",", "\n"},
      {"\"", ""},          {"'", ""}};
  const std::string plain = without_quoted_operators(commands);
  std::string spaced;
  for (std::string_view rest = plain; !rest.empty();) {
    const auto* known =
        std::ranges::find_if(kSpellings, [&](const auto& each) { return rest.starts_with(each.first); });
    spaced += known == std::end(kSpellings) ? rest.substr(0, 1) : known->second;
    rest.remove_prefix(known == std::end(kSpellings) ? 1 : known->first.size());
  }
  std::vector<Pipeline> pipelines;
  for (const std::string& line : docker::split_template(spaced, '\n')) {
    std::istringstream words(line);
    pipelines.emplace_back(std::istream_iterator<std::string>(words), std::istream_iterator<std::string>());
  }
  return pipelines;
}

/// `at` is the index of the word after "stack config".
Rendering read_stack_config(const Pipeline& words, std::size_t at) {
  Rendering rendering;
  for (; at < words.size() && words[at] != "|"; ++at)
    if (words[at - 1] == "-c" || words[at - 1] == "--compose-file" || words[at].starts_with("--compose-file="))
      std::ranges::copy(docker::split_template(words[at].substr(words[at].find('=') + 1), ','),
                        std::back_inserter(rendering.files));
  return rendering;
}

}  // namespace

std::string without_process_substitution(std::string line) {
  for (std::size_t at = line.rfind("<("); at != std::string::npos; at = line.rfind("<(")) {
    const std::size_t end = without_quoted_operators(line).find(')', at);
    if (end == std::string::npos) break;
    const std::string command = line.substr(at + 1, end - at), file = "/dev/fd/" + std::to_string(line.size());
    if (command.find(" config") == std::string::npos) break;
    line.replace(at, end + 1 - at, file).insert(0, " " + command + " > " + file + ";");
  }
  return line;
}

void RenderedFiles::follow(const std::string& commands) {
  for (const Pipeline& words : pipelines_of(commands)) {
    std::optional<Rendering> content;
    written_.erase("-");
    for (std::size_t at = 1; at < words.size(); ++at) {
      const std::string &before = words[at - 1], path = text::path_from("", words[at]);
      if (text::is_listed(before, " > >> --output tee ") || (before == "-o" && !written_.contains("-"))) {
        if (content) written_[path] = *content;
        if (!content && before == ">") written_.erase(path);
        if (before != "tee") content.reset();
      } else if (content) {
        if (words[at] == "|") written_["-"] = *content;
      } else if (before.ends_with("compose")) {
        const ComposeCommand command = read_compose_command(std::span(words).subspan(at));
        if (command.verb == "config" || command.verb == "convert") content = Rendering{command.files, true};
      } else if (before == "stack" && words[at] == "config") {
        content = read_stack_config(words, at + 1);
      } else if (written_.contains(path)) {
        content = written_.at(path);
      }
    }
  }
}

const Rendering* RenderedFiles::source_of(const std::string& path, bool may_be_copy) const {
  const auto name_of = [](const std::string& file) { return file.substr(file.rfind('/') + 1); };
  auto found = written_.find(path == "/dev/stdin" ? "-" : text::path_from("", path));
  if (found == written_.end() && may_be_copy)
    found = std::ranges::find_if(written_, [&](const auto& each) { return name_of(each.first) == name_of(path); });
  return found == written_.end() ? nullptr : &found->second;
}

}  // namespace planner::lint
