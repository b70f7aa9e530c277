// Messages and pages name commands of swarmplan, with options: "swarmplan stack --explain". Whoever renames an option
// must find them all, so this test reads the sources and the docs.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "cli/arguments/help.hpp"
#include "tests/support/repository.hpp"

namespace cli::test::named_commands_test {

namespace fs = std::filesystem;

namespace {

/// Why the program has no `command` with this option and value; empty if it has.
std::string missing(const ProgramDescription& program, const std::string& command, const std::string& option,
                    const std::string& value) {
  const auto entry = std::ranges::find(program.commands, command, &CommandDescription::name);
  if (entry == program.commands.end()) return "no such command";
  for (const std::vector<OptionDescription>* options : {&entry->options, &program.options})
    for (const OptionDescription& known : *options) {
      if (std::ranges::find(known.names, option) == known.names.end()) continue;
      const bool accepted =
          known.choices.empty() || value.empty() || std::ranges::find(known.choices, value) != known.choices.end();
      return accepted ? "" : "no such value";
    }
  return "no such option";
}

/// The files of a folder and below whose names end so.
std::vector<fs::path> files_in(const std::string& folder, const std::string& end) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(planner::test::repository(folder)))
    if (entry.path().string().ends_with(end)) files.push_back(entry.path());
  return files;
}

/// A text that goes on in the next literal is one text.
std::string joined(const std::string& source) {
  std::string text;
  for (std::size_t at = 0; at < source.size(); ++at) {
    const std::size_t next = source[at] == '"' ? source.find_first_not_of(" \n", at + 1) : at;
    if (next != std::string::npos && next > at + 1 && source[next] == '"')
      at = next;
    else
      text += source[at];
  }
  return text;
}

constexpr const char* kLetters = "abcdefghijklmnopqrstuvwxyz-";

/// The words of the same command before `end`.
std::vector<std::string> words_before(const std::string& text, std::size_t end) {
  const std::size_t other = text.find_last_of("\n`\"'|&;()$<>,:", end);
  std::istringstream line(text.substr(other == std::string::npos ? 0 : other + 1, end - (other + 1)));
  return {std::istream_iterator<std::string>(line), {}};
}

/// Which command of swarmplan they begin: "swarmplan report a.toml", or "report" in a message. Empty: that of another
/// program.
std::string command_of(const ProgramDescription& program, const std::vector<std::string>& words) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "docker" || words[i] == "aws" || words[i].starts_with("--")) return "";
    if (std::ranges::find(program.commands, words[i], &CommandDescription::name) != program.commands.end())
      return words[i];
  }
  return "";
}

}  // namespace

TEST_CASE("commands that messages and pages name exist, with their options") {
  const ProgramDescription program = describe_program();
  std::vector<fs::path> files = files_in("planner", ".cpp");
  for (const fs::path& page : files_in("planner/output", ".md")) files.push_back(page);
  for (const fs::path& page : files_in("docs", ".md"))
    if (page.filename() != "upgrading.md") files.push_back(page);  // That page names the options that are gone.
  for (const fs::path& page : files_in("examples", ".md")) files.push_back(page);
  files.emplace_back(planner::test::repository("README.md"));

  int found = 0;
  for (const fs::path& path : files) {
    const std::string text = joined(planner::test::read_file(path));
    for (std::size_t at = text.find(" --"); at != std::string::npos; at = text.find(" --", at + 1)) {
      if (text.compare(at, 4, " -->") == 0) continue;  // This ends a comment in Markdown.
      const std::vector<std::string> before = words_before(text, at);
      const std::string command = command_of(program, before);
      if (command.empty()) continue;
      ++found;
      const std::size_t name = text.find_first_not_of(kLetters, at + 3);
      const std::size_t value =
          name == std::string::npos || text[name] != ' ' ? name : text.find_first_not_of(kLetters, name + 1);
      CAPTURE(path.string());
      CAPTURE(before);
      CHECK(missing(program, command, text.substr(at + 1, name - at - 1),
                    value == name ? "" : text.substr(name + 1, value - name - 1)) == "");
    }
  }
  CHECK(found > 100);
}

}  // namespace cli::test::named_commands_test
