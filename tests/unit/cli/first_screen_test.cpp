// These tests save the inputs that the README and the page on specs show, and run their commands. The case
// `fixed_readme` of tests/engines/rehearsed/cases runs the README's rehearsal.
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
void check_shown(const std::string& block, int code = 0) {
  std::istringstream lines(block);
  std::string line;
  std::getline(lines, line);
  const Outcome outcome = run(words_of(line.substr(std::string("$ swarmplan ").size())));
  CHECK(outcome.code == code);
  std::size_t at = 0;
  while (std::getline(lines, line) && !line.starts_with("$ ")) {
    if (line == "…") continue;
    at = outcome.out.find(line + "\n", at);
    REQUIRE_MESSAGE(at != std::string::npos, line, "\nis not in\n", outcome.out);
  }
}

TEST_CASE("the spec of the README gives the answers and the files that it shows") {
  const std::string readme = read_file(repository("README.md"));
  CHECK(std::ranges::count(readme, '\n') < 130);
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  std::string spec = block_of(readme, "toml");
  folder.write("cluster.toml", spec);
  check_shown(block_of(readme, "text", "$ swarmplan plan"));
  const std::string planned = block_of(readme, "text", "$ ls plan");

  const std::string one = "a = { managers = 1";
  folder.write("cluster.toml", spec.replace(spec.find(one), one.size(), "a = { managers = 3"));
  check_shown(block_of(readme, "text", "$ swarmplan lint"), 1);

  const std::string listing = "$ ls plan\n";
  Names shown = words_of(planned.substr(planned.find(listing) + listing.size()));
  Names written;
  for (const auto& file : std::filesystem::directory_iterator("plan"))
    if (const std::string name = file.path().filename(); !name.starts_with('.')) written.push_back(name);
  std::ranges::sort(shown);
  std::ranges::sort(written);
  CHECK(shown == written);
}

TEST_CASE("the README shows the commands of examples/rehearsal") {
  const std::string readme = read_file(repository("README.md"));
  const TemporaryFolder folder;
  std::filesystem::copy(repository("examples/rehearsal"), folder.path);
  const WorkingFolder working(folder.path);
  check_shown(block_of(readme, "text", "$ swarmplan report stack.yml --fix"));
  const std::string shown = block_of(readme, "text", "$ sudo swarmplan rehearse ").substr(std::string("$ ").size());
  const std::string commands =
      block_of(read_file(repository("examples/rehearsal/README.md")), "sh", "swarmplan report stack.yml --fix");
  CHECK(commands.ends_with(shown.substr(0, shown.find('\n') + 1)));
}

TEST_CASE("the guide begins with the spec of the README") {
  CHECK(block_of(read_file(repository("docs/guide.md")), "toml") ==
        block_of(read_file(repository("README.md")), "toml"));
}

TEST_CASE("each spec of the page on specs passes lint, and gives the output that follows it") {
  const std::string page = read_file(repository("docs/specs.md"));
  const TemporaryFolder folder;
  std::filesystem::copy(repository("examples/stacks"), folder.path, std::filesystem::copy_options::recursive);
  const WorkingFolder working(folder.path);
  int specs = 0, outputs = 0;
  for (std::size_t at = page.find("```toml"); at != std::string::npos; at = page.find("```toml", at + 1), ++specs) {
    const std::string rest = page.substr(at), spec = block_of(rest, "toml");
    const std::string name = spec.starts_with("# ") ? words_of(spec).at(1) : "cluster.toml";
    CAPTURE(spec);
    folder.write(name, spec);
    if (name != "base.toml") CHECK(run({"lint", name}).code == 0);
    if (rest.find("```text") > rest.find("```toml", 1)) continue;
    check_shown(block_of(rest, "text"));
    ++outputs;
  }
  CHECK(specs == 8);
  CHECK(outputs == 5);
}

}  // namespace
}  // namespace cli::test::first_screen_test
