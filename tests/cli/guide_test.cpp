// Follows docs/guide.md as far as it needs no machine.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "tests/cli/given_stack.hpp"

namespace cli::test {

TEST_CASE("the files of the guide give the reports that it shows, and a plan") {
  const std::string page = read_file(repository("docs/guide.md"));
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  std::vector<int> lint_codes;
  for (std::size_t at = page.find("\n```"); at != std::string::npos; at = page.find("\n```", at + 1)) {
    const std::size_t head = page.find('\n', at + 1) + 1, body = page.find('\n', head) + 1;
    at = page.find("\n```", head);
    std::istringstream first_line(page.substr(head, body - head));
    const Names words(std::istream_iterator<std::string>(first_line), {});
    const std::string text = page.substr(body, at + 1 - body);
    if (words.at(0) == "#") {
      std::ofstream(words.at(1), std::ios::app) << text;
      continue;
    }
    const std::string printed = run({words.begin() + 2, words.end()}).out;
    CHECK_MESSAGE(printed.starts_with(text.substr(0, text.find("…"))), printed);
    lint_codes.push_back(run({"lint"}).code);
  }
  CHECK(lint_codes == std::vector{2, 1, 0});  // no spec yet, a missed goal, fixed
  CHECK(run({"simulate", "cluster.toml", "--fail", "fra.a"}).code == 0);
  REQUIRE(run({"plan"}).code == 0);
  for (const auto& file : std::filesystem::directory_iterator("plan")) {
    const std::string name = file.path().filename();
    CHECK_MESSAGE((name.starts_with('.') || has(page, "`" + name + "`")), name);
  }
}

}  // namespace cli::test
