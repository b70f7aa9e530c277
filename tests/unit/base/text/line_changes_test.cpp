#include "planner/base/text/line_changes.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <span>

namespace planner::test::line_changes_test {

using namespace planner::text;

namespace {

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size() - 1) + 1;
    lines.push_back(text.substr(at, end - at));
    at = end;
  }
  return lines;
}

/// The new text, made of the old one and the changes alone.
std::string applied(const std::string& before, const std::string& after, const std::vector<LineChange>& changes) {
  const std::vector<std::string> old_lines = lines_of(before), new_lines = lines_of(after);
  std::string text;
  std::size_t at = 0;
  for (const LineChange& change : changes) {
    while (at < change.old_line) text += old_lines.at(at++);
    for (std::size_t i = 0; i < change.added; ++i) text += new_lines.at(change.new_line + i);
    at += change.removed;
  }
  while (at < old_lines.size()) text += old_lines[at++];
  return text;
}

/// The least number of lines to remove and to add, by the table over all prefixes.
std::size_t least_edits(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  std::vector<std::vector<std::size_t>> common(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
  for (std::size_t i = 0; i < a.size(); ++i)
    for (std::size_t j = 0; j < b.size(); ++j)
      common[i + 1][j + 1] = a[i] == b[j] ? common[i][j] + 1 : std::max(common[i][j + 1], common[i + 1][j]);
  return a.size() + b.size() - 2 * common[a.size()][b.size()];
}

std::size_t edits(const std::vector<LineChange>& changes) {
  std::size_t count = 0;
  for (const LineChange& change : changes) count += change.removed + change.added;
  return count;
}

std::string random_text(std::mt19937& random, int most_lines, int words) {
  std::string text;
  for (int i = static_cast<int>(random()) % (most_lines + 1); i > 0; --i)
    text += static_cast<char>('a' + static_cast<int>(random() % static_cast<unsigned>(words))) + std::string("\n");
  if (!text.empty() && random() % 4 == 0) text.pop_back();
  return text;
}

}  // namespace

TEST_CASE("changes make the new text of the old one, with the least lines") {
  std::mt19937 random(7);
  for (int i = 0; i < 2000; ++i) {
    const std::string before = random_text(random, 12, 4), after = random_text(random, 12, 4);
    CAPTURE(before);
    CAPTURE(after);
    const std::vector<LineChange> changes = line_changes(before, after);
    CHECK(applied(before, after, changes) == after);
    CHECK(edits(changes) == least_edits(lines_of(before), lines_of(after)));
  }
}

TEST_CASE("texts that have little in common are compared too") {
  std::mt19937 random(11);
  std::string before, after;
  for (int i = 0; i < 3000; ++i) {
    before += std::to_string(random() % 2000) + "\n";
    after += std::to_string(random() % 2000) + "\n";
  }
  const std::vector<LineChange> changes = line_changes(before, after);
  CHECK(applied(before, after, changes) == after);
  CHECK(edits(changes) < 6000);
  CHECK(edits(line_changes(before, "")) == 3000);
  CHECK(edits(line_changes("", after)) == 3000);
}

TEST_CASE("many scattered changes in a long text stay small") {
  std::string before, after;
  for (int service = 0; service < 2000; ++service) {
    std::string start = "  service" + std::to_string(service) + ":\n";
    for (int line = 0; line < 23; ++line) start += "    the same in each service " + std::to_string(line) + "\n";
    before += start + "    replicas: 1\n";
    after += start + "    replicas: 3\n    order: start-first\n";
  }
  const std::vector<LineChange> changes = line_changes(before, after);
  CHECK(changes.size() == 2000);
  CHECK(edits(changes) == 6000);
}

TEST_CASE("a line that gave way to another counts once") {
  CHECK(count_lines(line_changes("a\nb\nc\n", "a\nx\nc\n")) == 1);
  CHECK(count_lines(line_changes("a\nb\nc\n", "a\nx\ny\nc\nd\n")) == 3);
  CHECK(count_lines(line_changes("a\n", "a\n")) == 0);
  CHECK(count_lines(line_changes("a\n", "a")) == 1);
}

TEST_CASE("a unified diff shows three lines around each change") {
  const std::string before = "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n";
  const std::string after = "1\n2\n3\n4\nfive\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15";
  CHECK(unified_diff(before, after, "plan/a") ==
        "--- plan/a\n+++ plan/a\n"
        "@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+five\n 6\n 7\n 8\n"
        "@@ -12,3 +12,4 @@\n 12\n 13\n 14\n+15\n\\ No newline at end of file\n");
  CHECK(unified_diff("", "x\n", "a") == "--- a\n+++ a\n@@ -0,0 +1,1 @@\n+x\n");
  CHECK(unified_diff("x\x1b[2J\n", "", "a") == "--- a\n+++ a\n@@ -1,1 +0,0 @@\n-x<U+001B>[2J\n");
  CHECK(unified_diff("x\n", "x\n", "a").empty());
  CHECK(unified_diff("a:\tb\r\n", "", "a", DiffFor::patch) == "--- a\n+++ a\n@@ -1,1 +0,0 @@\n-a:\tb\r\n");
}

}  // namespace planner::test::line_changes_test
