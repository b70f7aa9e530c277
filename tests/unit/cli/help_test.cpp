// The help of every command, the manual page, and the examples of the spec reference.
#include "cli/arguments/help.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <vector>

#include "tests/support/outcome.hpp"

namespace cli::test::help_test {
namespace {

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

/// Returns the help on one line.
std::string help_of(const std::string& command) {
  std::string text = run({"help", command}).out;
  std::ranges::replace(text, '\n', ' ');
  text.erase(std::unique(text.begin(), text.end(), [](char a, char b) { return a == ' ' && b == ' '; }), text.end());
  return text;
}

/// Returns the TOML block of each section of the spec reference.
std::vector<std::string> examples_of_reference() {
  const std::string page = run({"schema", "reference"}).out, fence = "```toml\n";
  REQUIRE(page.find("\n## ") == page.find("\n## zone\n"));
  std::vector<std::string> examples;
  for (std::size_t at = page.find("\n## "); at != std::string::npos; at = page.find("\n## ", at + 1)) {
    const std::size_t start = page.find(fence, at);
    REQUIRE(start < page.find("\n## ", at + 1));
    examples.push_back(page.substr(start + fence.size(), page.find("\n```\n", start) + 1 - start - fence.size()));
  }
  return examples;
}

}  // namespace

TEST_CASE("no help has the notation of a parser") {
  std::vector<std::string> texts{run({"--help"}).out, run({"schema", "man"}).out};
  for (const CommandDescription& command : describe_program().commands) texts.push_back(help_of(command.name));
  for (const std::string& text : texts)
    for (const char* notation :
         {" TEXT", ":{", ":INT", "Excludes:", "Needs:", "Env:", "REQUIRED", "Positionals", ",--", " ... "})
      CHECK_MESSAGE(!contains(text, notation), notation, " is in ", text);
}

TEST_CASE("the help states choices, defaults, variables and conflicts in words") {
  const std::string lint = help_of("lint");
  CHECK(contains(lint, "--fail-on SEVERITY Exit with 1"));
  CHECK(
      contains(lint, "Choices: error, warning, info, never. Default: error. Environment variable: SWARMPLAN_FAIL_ON."));
  CHECK(contains(lint, "Requires --baseline."));
  CHECK(contains(lint, "Cannot be used with --fix."));
  CHECK(contains(lint, "Cannot be used with --diff."));
  CHECK(contains(help_of("dns"), "or an address. Required."));
}

TEST_CASE("the help and the manual page list every option under a heading, with at most twelve in a group") {
  const std::string manual = run({"schema", "man"}).out;
  for (const CommandDescription& command : describe_program().commands) {
    CAPTURE(command.name);
    const std::string help = help_of(command.name);
    const std::size_t start = manual.find(".SS " + command.name + "\n");
    const std::string page = manual.substr(start, manual.find("\n.SS ", start) - start);
    std::size_t listed = 0;
    for (const OptionSection& section : command.sections) {
      CAPTURE(section.heading);
      CHECK(section.options.size() <= (section.heading == "Other options" ? 2 : section.heading == "Options" ? 9 : 12));
      CHECK(contains(help, " " + section.heading + ": "));
      CHECK(contains(page, "\n" + section.heading + ":\n"));
      for (const OptionDescription& option : section.options) CHECK(contains(help, " " + option.details));
      listed += section.options.size();
    }
    CHECK(listed == command.options.size());
  }
}

TEST_CASE("an option names its value unless it is a flag") {
  for (const CommandEntry& command : command_table()) {
    Arguments arguments = command.start();
    Options options;
    command.add(options, arguments);
    for (const Option& option : options)
      if (option.names.starts_with('-'))
        CHECK_MESSAGE(option.takes.empty() == std::holds_alternative<bool*>(option.to), option.names);
  }
}

TEST_CASE("the spec reference begins with zones, and each example is valid together with them") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  folder.write("base.toml", "[cluster]\nname = \"shop\"\n");
  for (const char* name : {"compose.yaml", "monitoring.yml"}) folder.write(name, "services: {web: {image: 'box:1'}}\n");
  const std::vector<std::string> examples = examples_of_reference();
  CHECK(examples.size() > 25);
  for (const std::string& example : examples) {
    CAPTURE(example);
    CHECK(contains(example, " = "));
    folder.write("cluster.toml", example == examples.front() ? example : example + examples.front());
    const Outcome outcome = run({"report", "cluster.toml"});
    CHECK_MESSAGE(outcome.code == 0, outcome.err);
  }
}

}  // namespace cli::test::help_test
