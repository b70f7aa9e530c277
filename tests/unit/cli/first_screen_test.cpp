// These tests check what comparisons/advice/manual_tasks.py cannot see in the output of the first pages.
#include <doctest/doctest.h>

#include <filesystem>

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

TEST_CASE("the quick start lists the files of its plan") {
  const std::string page = read_file(repository("docs/quick-start.md"));
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("cluster.toml", block_of(page, "toml"));
  REQUIRE(run({"plan"}).code == 0);
  for (const auto& file : std::filesystem::directory_iterator("plan"))
    if (const std::string name = file.path().filename(); !name.starts_with('.'))
      CHECK_MESSAGE(page.find("`" + name + "`") != std::string::npos, name);
}

TEST_CASE("each spec of the page on clusters passes lint") {
  const std::string page = read_file(repository("docs/cluster.md"));
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  int specs = 0;
  for (std::size_t at = page.find("```toml"); at != std::string::npos; at = page.find("```toml", at + 1), ++specs) {
    const std::string spec = block_of(page.substr(at), "toml");
    folder.write("cluster.toml", spec);
    CHECK_MESSAGE(run({"lint"}).code == 0, spec);
  }
  CHECK(specs == 9);
}

}  // namespace
}  // namespace cli::test::first_screen_test
