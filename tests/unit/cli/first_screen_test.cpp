// The README, the guide and --help begin with the same spec. These tests save the inputs that the README shows, and run
// its commands. The case `fixed_readme` of tests/engines/rehearsed/cases runs its rehearsal.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <sstream>

#include "tests/support/given_stack.hpp"

namespace cli::test::first_screen_test {
namespace {

/// Returns the first code block of the page that begins with `start`, without its fences.
std::string block_of(const std::string& page, const std::string& language, const std::string& start = "") {
  const std::size_t fence = page.find("```" + language + "\n" + start);
  REQUIRE(fence != std::string::npos);
  const std::size_t begin = page.find('\n', fence) + 1;
  return page.substr(begin, page.find("```", begin) - begin);
}

Names words_of(const std::string& text) {
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
}

/// Runs the first line of the block. A line with … stands for any lines of the output.
void check_shown(const std::string& block) {
  std::istringstream lines(block);
  std::string line;
  std::getline(lines, line);
  const Outcome outcome = run(words_of(line.substr(std::string("$ swarmplan ").size())));
  CHECK(outcome.code == 0);
  std::size_t at = 0;
  while (std::getline(lines, line) && !line.starts_with("$ ")) {
    if (line == "…") continue;
    at = outcome.out.find(line + "\n", at);
    REQUIRE_MESSAGE(at != std::string::npos, line, "\nis not in\n", outcome.out);
  }
}

TEST_CASE("the spec and the stack file of the README give the answers and the files that it shows") {
  const std::string readme = read_file(repository("README.md"));
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("cluster.toml", block_of(readme, "toml"));
  folder.write("stack.yml", block_of(readme, "yaml"));
  folder.write("table.sql", read_file(repository("examples/rehearsal/table.sql")));

  const std::string planned = block_of(readme, "text", "$ swarmplan plan ");
  check_shown(planned);
  const std::string reported = block_of(readme, "text", "$ swarmplan report ");
  check_shown(reported);
  check_shown(reported.substr(reported.find("$ swarmplan report stack.yml --fix")));

  const std::string listing = "$ ls plan\n";
  Names shown = words_of(planned.substr(planned.find(listing) + listing.size()));
  Names written;
  for (const auto& file : std::filesystem::directory_iterator("plan"))
    if (const std::string name = file.path().filename(); !name.starts_with('.')) written.push_back(name);
  std::ranges::sort(shown);
  std::ranges::sort(written);
  CHECK(shown == written);
}

TEST_CASE("the README shows the stack file and the command of examples/rehearsal") {
  const std::string readme = read_file(repository("README.md"));
  CHECK(block_of(readme, "yaml") == read_file(repository("examples/rehearsal/stack.yml")));
  const std::string shown = block_of(readme, "text", "$ sudo swarmplan rehearse ").substr(std::string("$ ").size());
  const std::string commands =
      block_of(read_file(repository("examples/rehearsal/README.md")), "sh", "swarmplan report stack.yml --fix");
  CHECK(commands.ends_with(shown.substr(0, shown.find('\n') + 1)));
}

TEST_CASE("the guide and --help begin with the spec of the README") {
  const std::string spec = block_of(read_file(repository("README.md")), "toml");
  CHECK(block_of(read_file(repository("docs/guide.md")), "toml") == spec);
  const Names help = words_of(run({"--help"}).out);
  const Names words = words_of(spec);
  CHECK(std::search(help.begin(), help.end(), words.begin(), words.end()) != help.end());
}

}  // namespace
}  // namespace cli::test::first_screen_test
