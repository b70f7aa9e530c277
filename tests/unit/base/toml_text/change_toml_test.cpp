// These tests check that changing keys in the text of a spec leaves all other bytes unchanged.
#include "planner/base/toml_text/change_toml.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <random>

#include "planner/base/toml_text/read_toml.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::change_toml_test {
namespace {

using toml_text::KeyChange;
using toml_text::Path;
using Kind = KeyChange::Kind;
using Values = std::vector<std::string>;

KeyChange set(Path path, std::string value) { return {Kind::set, std::move(path), {std::move(value)}}; }
KeyChange list(Path path, Values items) { return {Kind::set_list, std::move(path), std::move(items)}; }
KeyChange append(Path path, Values items) { return {Kind::append, std::move(path), std::move(items)}; }
KeyChange drop(Path path) { return {Kind::remove, std::move(path)}; }

std::string changed(std::string_view text, const std::vector<KeyChange>& changes) {
  return toml_text::with_changes(text, changes).value_or("(refused)");
}

KeyChange set_before(Path path, std::string next) { return {Kind::set, std::move(path), {"2"}, std::move(next)}; }

std::string with_crlf(std::string_view text) {
  std::string result;
  for (const char each : text) result += each == '\n' ? "\r\n" : std::string(1, each);
  return result;
}

void check_both_breaks(std::string_view text, const std::vector<KeyChange>& changes, const std::string& expected) {
  CHECK(changed(text, changes) == expected);
  CHECK(changed(with_crlf(text), changes) == with_crlf(expected));
}

}  // namespace

TEST_CASE("a changed TOML value keeps its place and its comment") {
  CHECK(changed("[a]\nb   = 1  # one\n", {set({"a", "b"}, "2")}) == "[a]\nb   = 2  # one\n");
  CHECK(changed("a = { b = 'x' }\n", {set({"a", "b"}, "\"x\""), drop({"c", "d"})}) == "a = { b = 'x' }\n");
  CHECK(changed("[a.b]\nc = 1\n", {set({"a", "b"}, "2")}) == "[a]\nb = 2\n");
}

TEST_CASE("a new TOML key goes after the last key of its table, however that is written") {
  const std::vector changes{set({"a", "k=v"}, "2")};
  CHECK(changed("[a]\n  b = 1  # one\n\n# next\n[c]\n", changes) ==
        "[a]\n  b = 1  # one\n  \"k=v\" = 2\n\n# next\n[c]\n");
  CHECK(changed("[a]  # ours\r\n[c]", changes) == "[a]  # ours\r\n\"k=v\" = 2\r\n[c]");
  CHECK(changed("a = { b = 1 }\n", changes) == "a = { b = 1, \"k=v\" = 2 }\n");
  CHECK(changed("a = {}\n", changes) == "a = { \"k=v\" = 2 }\n");
  CHECK(changed("a.b = 1\nc = 1\n", changes) == "a.b = 1\na.\"k=v\" = 2\nc = 1\n");
  CHECK(changed("[a.b]\nc = 1", changes) == "[a.b]\nc = 1\n\n[a]\n\"k=v\" = 2");
  CHECK(changed("[a] b = 1  # zone\n[c] b = 2\n", changes) == "[a] b = 1, \"k=v\" = 2  # zone\n[c] b = 2\n");
  CHECK(changed("\xEF\xBB\xBF[t]\n", {set({"z"}, "1")}) == "\xEF\xBB\xBFz = 1\n[t]\n");
  CHECK(changed("[d]\nm = { cpus = 2 }\n", {set({"d", "m", "a"}, "1")}) == "[d]\nm = { cpus = 2, a = 1 }\n");
  CHECK(changed("d = { m.c = 2, w = 1 }\n", {set({"d", "m", "a"}, "1"), set({"d", "x", "y"}, "3")}) ==
        "d = { m.c = 2, m.a = 1, w = 1, x.y = 3 }\n");
}

TEST_CASE("a missing TOML table gets one header for all its keys") {
  CHECK(changed("[s]\nx = 1\n", {set({"s", "a", "r"}, "2"), set({"n", "h"}, "3"), list({"s", "a", "w"}, {"'z'"})}) ==
        "[s]\nx = 1\n\n[s.a]\nr = 2\nw = ['z']\n\n[n]\nh = 3\n");
  CHECK(changed("", {set({"a", "b"}, "1")}) == "[a]\nb = 1\n");
}

TEST_CASE("items are appended to a TOML list in its style") {
  const std::vector changes{append({"l"}, {"'x'"}), append({"l"}, {"'y'"})};
  CHECK(changed("a = 1\n", changes) == "a = 1\nl = ['x', 'y']\n");
  CHECK(changed("l = \"a\"  # one\n", changes) == "l = [\"a\", 'x', 'y']  # one\n");
  CHECK(changed("l = [ 'a' ]\n", changes) == "l = [ 'a', 'x', 'y' ]\n");
  CHECK(changed("l = []\n", changes) == "l = ['x', 'y']\n");
  CHECK(changed("l = [\n    'a',  # one\n]\n", changes) == "l = [\n    'a',  # one\n    'x',\n    'y',\n]\n");
  CHECK(changed("l = [\n  'a'  # one\n]\n", changes) == "l = [\n  'a',  # one\n  'x',\n  'y'\n]\n");
}

TEST_CASE("a long new TOML list has a line for each item, except in braces") {
  const std::string item = "'" + std::string(30, 'x') + "'";
  CHECK(changed("", {list({"l"}, {item, item})}) == fmt::format("l = [{0}, {0}]\n", item));
  CHECK(changed("", {list({"ll"}, {item, item})}) == fmt::format("ll = [\n  {0},\n  {0},\n]\n", item));
  CHECK(changed("[z] a = 1\n", {list({"z", "ll"}, {item, item})}) == fmt::format("[z] a = 1, ll = [{0}, {0}]\n", item));
}

TEST_CASE("of a TOML list only the items that differ change") {
  const std::string text = "l = [\n  'a',  # one\n  'b',  # two\n  'c',\n]\n";
  CHECK(changed(text, {list({"l"}, {"\"a\"", "\"x\""})}) == "l = [\n  'a',  # one\n  \"x\",  # two\n]\n");
  CHECK(changed(text, {list({"l"}, {"'x'", "'a'", "'c'"})}) == "l = [\n  'x',\n  'a',  # one\n  # two\n  'c',\n]\n");
  CHECK(changed("l = [1, 2, 3]\n", {list({"l"}, {"2"})}) == "l = [2]\n");
  CHECK(changed("l = [1, 2, 3]\n", {list({"l"}, {})}) == "l = []\n");
}

TEST_CASE("a removed TOML table takes its sub-tables along") {
  const std::vector changes{drop({"s", "db"})};
  CHECK(changed("[s.a]\nr = 1\n\n[s.db]\n# inside\nr = 1\n\n# next\n[n]\n\n[[s.db.v]]\nx = 1\n", changes) ==
        "[s.a]\nr = 1\n\n# next\n[n]\n");
  CHECK(changed("[s]\ndb.r = 1\nweb = 2\ndb.l = [\n  1,\n]\n", changes) == "[s]\nweb = 2\n");
  CHECK(changed("[s]\ndb = { r = 1 }  # why\n", changes) == "[s]\n# why\n");
  CHECK(changed("s = { db.r = 1, a = 2, db.x = 3 }\n", changes) == "s = { a = 2 }\n");
  CHECK(changed("s.db = 1\nt = 1\n", changes) == "t = 1\n");
  CHECK(changed("[s] db = 1, a = 2\n", changes) == "[s] a = 2\n");
  CHECK(changed("[s] db = 1\n", changes) == "s = {}\n");
  CHECK(changed("[a] m = 1\n[b] m = 2\n", {drop({"a"})}) == "[b] m = 2\n");
}

TEST_CASE("a new TOML key can go before another one, however that is written") {
  const std::vector changes{set_before({"a", "k"}, "b")};
  check_both_breaks("[a]\nx = 1\n  b = 1\n", changes, "[a]\nx = 1\n  k = 2\n  b = 1\n");
  check_both_breaks("a.b.c = 1\n", changes, "a.k = 2\na.b.c = 1\n");
  check_both_breaks("a = { b = 1 }\n", changes, "a = { k = 2, b = 1 }\n");
  check_both_breaks("[a.b]\nc = 1\n", changes, "[a]\nk = 2\n\n[a.b]\nc = 1\n");
  check_both_breaks("[a]\n[a.b]\n", changes, "[a]\nk = 2\n[a.b]\n");
  check_both_breaks("[a]\nx = 1\n", changes, "[a]\nx = 1\nk = 2\n");
}

TEST_CASE("a key that is added to an inline table of several lines gets a line of its own") {
  const std::vector last{set({"a", "k"}, "2")}, first{set_before({"a", "k"}, "b")};
  check_both_breaks("a = {\n\tb = 1,  # one\n}\n", last, "a = {\n\tb = 1,  # one\n\tk = 2,\n}\n");
  check_both_breaks("a = {\n  b = 1  # one\n}\n", last, "a = {\n  b = 1,  # one\n  k = 2\n}\n");
  check_both_breaks("a = {\n  b = 1, c = 1,\n}\n", last, "a = {\n  b = 1, c = 1,\n  k = 2,\n}\n");
  check_both_breaks("a = { b = 1,\n      c = 1 }\n", last, "a = { b = 1,\n      c = 1,\n      k = 2 }\n");
  check_both_breaks("a = {  # none\n}\n", last, "a = {  # none\n  k = 2,\n}\n");
  check_both_breaks("a = {  # a\n  # b\n  b = 1,\n}\n", first, "a = {  # a\n  k = 2,\n  # b\n  b = 1,\n}\n");
  check_both_breaks("a = { b = 1,\n      c = 1 }\n", first, "a = { b = 1,\n      k = 2,\n      c = 1 }\n");
}

TEST_CASE("a key that is removed from an inline table of several lines takes its line along, but no comment") {
  const std::string text = "a = {\n  b = 1,\n  c = 1,  # one\n  d = 1,\n}\n";
  check_both_breaks(text, {drop({"a", "b"}), drop({"a", "d"})}, "a = {\n  c = 1,  # one\n}\n");
  check_both_breaks(text, {drop({"a", "c"})}, "a = {\n  b = 1,\n  # one\n  d = 1,\n}\n");
  check_both_breaks(text, {drop({"a", "d"}), set({"a", "k"}, "2")}, "a = {\n  b = 1,\n  c = 1,  # one\n  k = 2,\n}\n");
  check_both_breaks("a = {\n  b = 1,\n  c = 1\n}\n", {drop({"a", "c"})}, "a = {\n  b = 1\n}\n");
  check_both_breaks(text, {set({"a"}, "2")}, "# one\na = 2\n");
}

TEST_CASE("a one-line zone stays on its line") {
  const std::string zone = "[az-1] managers = 1  # one\n";
  check_both_breaks(zone, {set({"az-1", "managers"}, "3")}, "[az-1] managers = 3  # one\n");
  check_both_breaks(zone, {set({"az-1", "k"}, "2")}, "[az-1] managers = 1, k = 2  # one\n");
  check_both_breaks(zone, {set_before({"az-1", "k"}, "managers")}, "[az-1] k = 2, managers = 1  # one\n");
  check_both_breaks("[az-1] managers = 1, k = 2\n", {drop({"az-1", "k"})}, "[az-1] managers = 1\n");
}

TEST_CASE("a TOML path names an item by its index before all changes") {
  const KeyChange split{Kind::set, {"l", "#1"}, {"7", "8"}};
  check_both_breaks("l = [0, 1, { a = 1 }, 3]\n",
                    {drop({"l", "#0"}), split, set({"l", "#2", "a"}, "2"), drop({"l", "#3"})},
                    "l = [7, 8, { a = 2 }]\n");
  check_both_breaks("l = [\n  0,\n  1,\n]\n", {split}, "l = [\n  0,\n  7,\n  8,\n]\n");
  check_both_breaks("[[l]]\n[[l]]\n[l.t]\na = 1\n", {set({"l", "#0", "b"}, "2"), set({"l", "#1", "t", "a"}, "2")},
                    "[[l]]\nb = 2\n[[l]]\n[l.t]\na = 2\n");
  CHECK(changed("l = [0]\n", {split}) == "(refused)");
}

TEST_CASE("an appended TOML table gets a header, unless its list is written in brackets") {
  const KeyChange table = append({"l"}, {"{ a = [1], b.c = { d = 2 } }"});
  const std::string added = "\n[[l]]\na = [1]\nb.c = { d = 2 }\n";
  check_both_breaks("x = 1\n", {table}, "x = 1\n" + added);
  check_both_breaks("[[l]]\n[x]", {table}, "[[l]]\n[x]\n" + added);
  check_both_breaks("[l]\na = [1, 2]\n", {table, drop({"l", "a", "#1"})}, "[[l]]\na = [1]\n" + added);
  check_both_breaks("l = [{}]\n", {table}, "l = [{}, { a = [1], b.c = { d = 2 } }]\n");
  CHECK(changed("l.a = 1\n", {table}) == "(refused)");
}

TEST_CASE("TOML that cannot be changed faithfully is refused") {
  CHECK(changed("a = \n", {set({"a"}, "1")}) == "(refused)");
  CHECK(changed("a = 1\n", {set({"a", "b"}, "1")}) == "(refused)");
  CHECK(changed("[[a]]\n", {set({"a", "b"}, "1")}) == "(refused)");
  CHECK(changed("a = 1\n", {append({"a"}, {"2"})}) == "(refused)");
  CHECK(changed("a = 1\n", {set({"a"}, "2\nb = 3")}) == "(refused)");
}

namespace {

using Lists = std::map<Path, Values>;  // Each path has three keys, and the values are numbers.

/// Writes each table in a randomly chosen TOML notation.
class RandomToml {
 public:
  explicit RandomToml(unsigned seed) : random_(seed) {}

  std::size_t pick(std::size_t count) { return random_() % count; }
  Path path() { return {key(), key(), key()}; }
  Values items() {
    Values values(pick(4));
    for (std::string& value : values) value = std::to_string(pick(4));
    return values;
  }

  std::string file(const Lists& lists) {
    std::string headers;
    const std::string top = fmt::format("{}", fmt::join(keys_below(lists, {}, &headers), "\n"));
    return top + headers + (pick(2) == 0 ? "\n" : "");
  }

 private:
  std::string key() { return std::string(1, static_cast<char>('a' + pick(3))); }

  std::string list_of(const Values& values, bool lines) {
    if (!lines || values.empty()) return fmt::format("[{}]", fmt::join(values, ", "));
    return fmt::format("[\n  {}{}\n]", fmt::join(values, ",  # c\n  "), pick(2) == 0 ? "," : "");
  }

  /// `headers` takes the sub-tables that get a header; it is null in braces.
  Values keys_below(const Lists& lists, const Path& table, std::string* headers) {
    Values keys;
    for (const std::string name : {"a", "b", "c"}) {
      Path inner = table;
      inner.push_back(name);
      const auto first = lists.lower_bound(inner);
      if (first == lists.end() || !std::equal(inner.begin(), inner.end(), first->first.begin())) continue;
      const std::size_t form = pick(headers ? 3 : 2);
      if (inner.size() == 3) {
        keys.push_back(name + " = " + list_of(first->second, form == 2));
      } else if (form == 0) {
        keys.push_back(fmt::format("{} = {{ {} }}", name, fmt::join(keys_below(lists, inner, nullptr), ", ")));
      } else if (form == 1) {
        for (const std::string& line : keys_below(lists, inner, headers)) keys.push_back(name + "." + line);
      } else {
        std::string below;
        const Values own = keys_below(lists, inner, &below);
        if (!own.empty()) *headers += fmt::format("\n\n[{}]  # h\n{}", fmt::join(inner, "."), fmt::join(own, "\n"));
        *headers += below;
      }
    }
    return keys;
  }

  std::mt19937 random_;
};

void collect(const toml::node& node, Path path, Lists& lists) {
  if (const toml::array* array = node.as_array()) {
    Values& values = lists[path];
    for (const toml::node& item : *array) values.push_back(std::to_string(item.value_or(-1)));
    return;
  }
  path.emplace_back();
  for (const auto& [key, value] : *node.as_table()) {
    path.back() = key.str();
    collect(value, path, lists);
  }
}

}  // namespace

TEST_CASE("random changes to random TOML are all made, and affect only their paths") {
  for (int seed = 0; seed < cases(400); ++seed) {
    RandomToml random(static_cast<unsigned>(seed));
    Lists lists;
    for (std::size_t count = random.pick(14); count > 0; --count) lists[random.path()] = {};
    for (auto& each : lists) each.second = random.items();
    const std::string text = random.file(lists);

    const Path gone{"c", "c"};
    std::vector<KeyChange> changes{drop(gone)};
    std::erase_if(lists, [](const auto& each) { return each.first[0] == "c" && each.first[1] == "c"; });
    for (std::size_t count = random.pick(6); count > 0; --count) {
      const KeyChange change{std::array{Kind::set_list, Kind::append, Kind::remove}[random.pick(3)], random.path(),
                             random.items()};
      if (std::equal(gone.begin(), gone.end(), change.path.begin())) continue;
      changes.push_back(change);
      if (change.kind != Kind::append) lists.erase(change.path);
      if (change.kind == Kind::remove) continue;
      Values& values = lists[change.path];
      values.insert(values.end(), change.values.begin(), change.values.end());
    }
    INFO("seed ", seed, "\n", text);
    const std::optional<std::string> result = toml_text::with_changes(text, changes);
    REQUIRE(result);
    Lists actual;
    collect(toml_text::read_toml(*result, "").table, {}, actual);
    CHECK(actual == lists);
  }
}

}  // namespace planner::test::change_toml_test
