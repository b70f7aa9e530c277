// These tests check that changing keys in the text of a YAML file leaves all other bytes unchanged.
#include "planner/base/yaml/change_yaml.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <random>

#include "planner/base/yaml/yaml_compare.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::change_yaml_test {
namespace {

using yaml::KeyChange;
using yaml::YamlValue;

YamlValue tree_of(std::string_view text) { return yaml::read_yaml(text, "").root.value(); }

std::vector<std::string> keys_of(std::string_view dotted) {
  std::vector<std::string> keys(1);
  for (const char character : dotted) {
    if (character == '.')
      keys.emplace_back();
    else
      keys.back() += character;
  }
  return keys;
}

KeyChange set(std::string_view path, std::string_view value) { return {keys_of(path), tree_of(value)}; }
KeyChange drop(std::string_view path, std::string comment = "") { return {keys_of(path), {}, std::move(comment)}; }

std::string changed(std::string_view text, const std::vector<KeyChange>& changes) {
  return yaml::with_changes(text, changes).value_or("(refused)");
}

}  // namespace

TEST_CASE("members of a YAML mapping or list change where they are written") {
  const auto with = [](std::string_view text, const yaml::MemberChange& change) {
    return yaml::with_members(text, change).value_or("(refused)");
  };
  const std::string text = "a: &a\n  k: 1  # one\nb: *a\n";
  CHECK(with(text, {.path = {"a"}, .key = "k", .written = {"k: |\n  x\n\n  y\n"}}) ==
        "a: &a\n  k: |\n    x\n\n    y\nb: *a\n");
  CHECK(with(text, {.path = {"a"}, .key = "k"}) == "a: &a {}\nb: *a\n");
  CHECK(with(text, {.path = {"c"}, .key = "k"}) == text);
  CHECK(with(text, {.path = {"c", "l"}, .written = {"x: 1\ny: 2"}}) == text + "\nc:\n  l:\n    - x: 1\n      y: 2\n");
  CHECK(with("l:\r\n- 0\r\n# one\r\n- 1\r\n- 2\r\n", {.path = {"l"}, .first = 1, .count = 1, .written = {"7", "8"}}) ==
        "l:\r\n- 0\r\n# one\r\n- 7\r\n- 8\r\n- 2\r\n");
  CHECK(with("l: [1]\n", {.path = {"l"}, .first = 0, .written = {"a == b"}}) == "l: [a == b, 1]\n");
  CHECK(with(text, {.path = {"b"}, .key = "k"}) == "(refused)");
  CHECK(with(text, {.path = {"a"}, .written = {"1"}}) == "(refused)");
  CHECK(with("a: [", {.path = {}, .key = "a"}) == "(refused)");
}

TEST_CASE("a changed YAML scalar keeps its quotes, its place and its comment") {
  CHECK(changed("a:   1  # one\nb: 2\n", {set("a", "3")}) == "a:   3  # one\nb: 2\n");
  CHECK(changed("v: '3.3'\n", {set("v", "'3.8'")}) == "v: '3.8'\n");
  CHECK(changed("v: \"a\"\n", {set("v", "b")}) == "v: \"b\"\n");
  CHECK(changed("v: 'a'\n", {set("v", "\"it's\"")}) == "v: 'it''s'\n");
  CHECK(changed("v: 'a'\n", {set("v", "\"x\\ny\"")}) == "v: \"x\\ny\"\n");
  CHECK(changed("v: 3.8\n", {set("v", "'3.8'")}) == "v: \"3.8\"\n");
  CHECK(changed("v: \"1\"\n", {set("v", "2")}) == "v: 2\n");
  CHECK(changed("v: &unused 1\n", {set("v", "${N}")}) == "v: &unused \"${N}\"\n");
  CHECK(changed("v:  # of v\n  a: 1  # of a\nw: 1\n", {set("v", "x")}) == "v: x  # of v\n# of a\nw: 1\n");
  CHECK(changed("v: | # why\n  text\nw: 1\n", {set("v", "x")}) == "v: x\n# why\nw: 1\n");
}

TEST_CASE("a moved YAML scalar is written as it was") {
  const std::string text = "a: 'x'\nb: {}\n";
  const KeyChange moved{.path = keys_of("b.c"), .value = *tree_of(text).get("a"), .is_moved = true};
  CHECK(changed(text, {drop("a"), moved}) == "b:\n  c: 'x'\n");
}

TEST_CASE("a YAML change in place rewrites or removes what is at a position, also for its aliases") {
  const auto in_place = [](std::string_view text, const std::vector<yaml::PlaceChange>& changes) {
    return yaml::with_changes_in_place(text, changes).value_or("(refused)");
  };
  CHECK(in_place("a: &a\n  x: 1  # one\nb: *a", {{{2, 3}, "y"}, {{2, 6}, "'1'"}}) == "a: &a\n  y: '1'  # one\nb: *a");
  CHECK(in_place("a:\n  x: 1\n  y: 2\n", {{{2, 3}}}) == "a:\n  y: 2\n");
  CHECK(in_place("a:\r\n  x: 1\r\n  y: 2  # why\r\nb: 3\r\n", {{{3, 3}}}) == "a:\r\n  x: 1\r\n  # why\r\nb: 3\r\n");
  CHECK(in_place("a: {x: 1, y: [2, 3]}\n", {{{1, 5}}}) == "a: {y: [2, 3]}\n");
  CHECK(in_place("- x: 1\n  y: 2\n", {{{1, 3}}}) == "- y: 2\n");
  CHECK(in_place("# one\na: 1  # two\n# three\n", {{{1, 1}}, {{2, 7}}}) == "a: 1\n# three\n");

  CHECK(in_place("x: &x 1\ny: *x\n", {{{1, 1}}}) == "(refused)");             // An alias needs the anchor.
  CHECK(in_place("x: 1\ny: 2\n", {{{1, 1}, "y"}}) == "(refused)");            // The key would be there twice.
  CHECK(in_place("x: 1\ny: 2\n", {{{2, 1}}, {{2, 4}, "3"}}) == "(refused)");  // The changes overlap.
  CHECK(in_place("x: [1]\n", {{{1, 4}, "1"}}) == "(refused)");                // No scalar begins there.
}

TEST_CASE("a YAML change that changes nothing returns the text") {
  const std::string text = "a: &a {b: [x, 'y z']}  # c\nd: *a";
  CHECK(changed(text, {set("a.b", "['x', y z]"), drop("d.e.f"), drop("g")}) == text);
  CHECK(changed(text, {}) == text);
}

TEST_CASE("new YAML keys go last, in the indentation of the file, and share new parents") {
  CHECK(
      changed("s:\n    web:\n        ports:\n        - 80\n          # - 81\n\n    # next\n    db: {}\n",
              {set("s.web.deploy.replicas", "2"), set("s.web.deploy.placement.preferences", "[{spread: z}]")}) ==
      "s:\n    web:\n        ports:\n        - 80\n          # - 81\n        deploy:\n            replicas: 2\n"
      "            placement:\n                preferences:\n                - spread: z\n\n    # next\n    db: {}\n");
  CHECK(changed("v:\n  a:  # data\n  b: {}\n  c: ~\n", {set("v.a.o.x", "1"), set("v.b.x", "2"), set("v.c.x", "3")}) ==
        "v:\n  a:  # data\n    o:\n      x: 1\n  b:\n    x: 2\n  c:\n    x: 3\n");
  CHECK(changed("", {set("a.b", "1")}) == "a:\n  b: 1\n");
  CHECK(changed("# only this\n", {set("a", "1")}) == "# only this\na: 1\n");
}

TEST_CASE("a changed YAML file keeps its line breaks, its byte order mark and its blocks of text") {
  CHECK(changed("a:\r\n  b: 1\r\n  c: 2", {drop("a.b"), set("a.d", "[x]")}) == "a:\r\n  c: 2\r\n  d:\r\n    - x");
  CHECK(changed("\xEF\xBB\xBFz: 1\nb: 2\n", {drop("z")}) ==
        "\xEF\xBB\xBF"
        "b: 2\n");
  CHECK(changed("a: |+\n  x\n\n", {set("b", "1")}) == "a: |+\n  x\n\nb: 1\n");
  CHECK(changed("a: |\n  x", {set("b", "1")}) == "b: 1\na: |\n  x");
  CHECK(changed("---\na: 1\n---\nb: 1\n", {set("b", "2")}) == "---\na: 1\nb: 2\n---\nb: 1\n");
}

TEST_CASE("of a YAML list in a block only the items that differ change") {
  const std::string text = "l:  # all\n  - a == 1  # first\n  # about b\n  - 'b'  # second\n  - c\nz: 1\n";
  CHECK(changed(text, {set("l", "['a == 1', x, c, d]")}) ==
        "l:  # all\n  - a == 1  # first\n  # about b\n  - 'x'  # second\n  - c\n  - d\nz: 1\n");
  CHECK(changed(text, {set("l", "[new, a == 1, c]")}) ==
        "l:  # all\n  - new\n  - a == 1  # first\n  # about b\n  # second\n  - c\nz: 1\n");
  CHECK(changed(text, {set("l", "[]")}) == "l: []  # all\n  # first\n  # about b\n  # second\nz: 1\n");
  CHECK(changed("l:\n- a\n", {set("l", "[a, {b: 1, c: 2}]")}) == "l:\n- a\n- b: 1\n  c: 2\n");
  CHECK(changed("l:\n  - type: bind\n    source: ./a  # here\n", {set("l", "[{source: /b, type: bind}]")}) ==
        "l:\n  - type: bind\n    source: /b  # here\n");
  CHECK(changed("l:\n  - a: 1\n    b: 2\n", {set("l", "[{b: 2}]")}) == "l:\n  - b: 2\n");
}

TEST_CASE("YAML in brackets stays in brackets, and JSON stays JSON") {
  CHECK(changed("l: [a, b, c]\n", {set("l", "[a, c, 'd,e']")}) == "l: [a, c, \"d,e\"]\n");
  CHECK(changed("l: [ 'a', 'b' ]\n", {set("l", "[x, a]")}) == "l: [ 'x', 'a' ]\n");
  CHECK(changed("l: [ a, b ]\n", {set("l", "[]")}) == "l: []\n");
  CHECK(changed("l: [\n  a,  # one\n  b  # two\n]\n", {set("l", "[b, c]")}) == "l: [\n  # one\n  b,  # two\n  c\n]\n");
  CHECK(changed("v: {external: true, name: x}\n", {drop("v.external"), set("v.name", "z"), set("v.o.t", "nfs")}) ==
        "v: {name: z, o: {t: nfs}}\n");
  CHECK(changed("v: { external: true }\n", {drop("v.external"), set("v.name", "z")}) == "v: { name: z }\n");
  CHECK(changed("v: { a: 1, }\n", {drop("v.a"), set("v.b", "2")}) == "v: { b: 2, }\n");
  CHECK(changed("v: {a, b: }\n", {set("v.a", "1"), set("v.b.c", "2")}) == "v: {a: 1, b: {c: 2} }\n");
  CHECK(changed("{\n  \"a\": {\"b\": null},\n  \"db\": {\n    \"c\": 1\n  }\n}\n",
                {set("a.b.c", "[x, 1]"), drop("db", "gone"), set("v", "z")}) ==
        "{\n  \"a\": {\"b\": {\"c\": [\"x\", 1]}},\n  \"v\": \"z\"\n}\n");
}

TEST_CASE("a removed YAML entry takes only the comments inside it along") {
  CHECK(changed("s:\n\n  # above\n  db:  # own\n    # inside\n    image: x\n    # last\n\n  # next\n  web: {}\n",
                {drop("s.db", "db is in db.yml")}) == "s:\n\n  # above\n  # db is in db.yml\n\n  # next\n  web: {}\n");
  CHECK(changed("v:\n  external: true  # why\nw: 1\n", {drop("v.external")}) == "v: {}\n  # why\nw: 1\n");
  CHECK(changed("v: &a\n  b: 1\n", {drop("v.b")}) == "v: &a {}\n");
  CHECK(changed("a: 1\n", {drop("a")}) == "{}\n");
  CHECK(changed("s: {\n  a: 1,\n  b: 2\n}\n", {drop("s.b", "gone")}) == "s: {\n  a: 1\n  # gone\n}\n");
}

TEST_CASE("a change at an alias or a merge leaves the anchor alone") {
  const std::string anchor = "x: &x\n  n: 1\n  p: {mode: 0440, l: [a b, '$$c']}\n";
  CHECK(changed(anchor + "d: *x  # usual\n", {set("d.n", "2")}) == anchor + "d:  # usual\n  <<: *x\n  n: 2\n");
  CHECK(changed(anchor + "s: {d: *x}\n", {set("s.d.n", "2")}) == anchor + "s: {d: {<<: *x, n: 2}}\n");
  CHECK(changed(anchor + "d:\n  <<: [*x]\n", {set("d.p.l", "['a b', $$c, e]")}) ==
        anchor + "d:\n  <<: [*x]\n  p:\n    mode: 0440\n    l:\n      - a b\n      - '$$c'\n      - e\n");
  CHECK(changed(anchor + "d:\n  <<: *x\n  o: 1\n", {drop("d.p")}) == anchor + "d:\n  o: 1\n  n: 1\n");
  CHECK(changed("a: &l [x]\nb: *l\n", {set("b", "[x, z]")}) == "a: &l [x]\nb:\n  - x\n  - z\n");
}

TEST_CASE("what repeats a changed anchor keeps its meaning") {
  CHECK(changed("web: &w\n  i: x\njob:\n  <<: *w\n", {set("web.deploy.replicas", "2")}) ==
        "web: &w\n  i: x\n  deploy:\n    replicas: 2\njob:\n  <<: *w\n  deploy: {}\n");
  CHECK(changed("web: &w\n  d: {r: 010}\njob: {<<: *w}\n", {set("web.d.r", "2")}) ==
        "web: &w\n  d: {r: 2}\njob: {<<: *w, d: {r: 010}}\n");
  CHECK(changed("a: &d\n  m: 'x'\nb: *d\nc: *d\n", {set("a.r", "2"), set("c.r", "2")}) ==
        "a: &d\n  m: 'x'\n  r: 2\nb:\n  m: 'x'\nc: *d\n");
  CHECK(changed("a: &m {r: 1}\nb:\n  <<: *m\n", {set("a", "2")}) == "a: &m 2\nb:\n  r: 1\n");
  CHECK(changed("a: &n 1\nb: [*n]\n", {set("a", "2")}) == "a: &n 2\nb: [1]\n");
  CHECK(changed("a:\n  <<: &c\n    r: 1\nb:\n  <<: *c\n", {set("a.r", "2")}) ==
        "a:\n  <<: &c\n    r: 1\n  r: 2\nb:\n  <<: *c\n");
}

TEST_CASE("the anchor of a removed entry moves to its first alias") {
  CHECK(changed("db:\n  e: &e\n    A: '1'\nb:\n  e: *e\nc:\n  <<: *e\n", {drop("db")}) ==
        "b:\n  e: &e\n    A: '1'\nc:\n  <<: *e\n");
  CHECK(changed("db: &db\n  i: x\nb:\n  <<: *db\n  j: z\n", {drop("db")}) == "b:\n  j: z\n  i: x\n");
}

TEST_CASE("YAML that cannot be changed faithfully is refused") {
  CHECK(changed("a: [\n", {set("a", "1")}) == "(refused)");
  CHECK(changed("a: text\n", {set("a.b", "1")}) == "(refused)");
  CHECK(changed("a: {}\n", {set("a", "{}"), set("a.b", "1")}) == "(refused)");
  CHECK(changed("a: !!str 1\n", {set("a", "2")}) == "(refused)");
}

namespace {

/// Generates files in a mixture of styles, with comments, anchors, aliases and merges, and changes to those files.
class RandomYaml {
 public:
  explicit RandomYaml(unsigned seed) : random_(seed), step_(2 + pick(3)) {}

  std::string file() { return block_mapping(0, 3).substr(1) + (pick(4) > 0 ? "\n" : ""); }

  /// All paths have the same length, so none is a prefix of another.
  std::vector<KeyChange> changes() {
    std::vector<KeyChange> list(1 + pick(4));
    const std::size_t length = 1 + pick(3);
    anchors_.clear();
    for (KeyChange& change : list) {
      while (change.path.size() < length) change.path.push_back(key(pick(4)));
      if (pick(4) > 0) change.value = tree_of(in_brackets(2));
    }
    return list;
  }

 private:
  std::size_t pick(std::size_t count) { return random_() % count; }
  static std::string key(std::size_t number) { return std::string(1, static_cast<char>('a' + number)); }
  std::string comment() { return pick(4) == 0 ? fmt::format(" # c{}", pick(1000)) : ""; }
  std::string alias() { return "*" + anchors_[pick(anchors_.size())]; }
  std::string scalar() { return std::vector<std::string>{"x", "1", "'p # q'", "\"2\"", "010", "u v"}[pick(6)]; }

  std::string in_brackets(int depth) {
    const std::size_t kind = depth == 0 ? 0 : pick(4);
    if (kind == 0) return scalar();
    if (kind == 3 && !anchors_.empty()) return alias();
    std::vector<std::string> parts(pick(4));
    for (std::size_t i = 0; i < parts.size(); ++i) parts[i] = (kind == 1 ? "" : key(i) + ": ") + in_brackets(depth - 1);
    const bool lines = pick(4) == 0;
    const std::string gap = lines ? comment() + "\n" + std::string(20, ' ') : pick(2) == 0 ? " " : "";
    const std::string inside = fmt::format("{}{}{}{}", gap, fmt::join(parts, lines ? "," + gap : ", "),
                                           !parts.empty() && pick(4) == 0 ? "," : "", gap);
    return kind == 1 ? "[" + inside + "]" : "{" + inside + "}";
  }

  std::string block_list(std::size_t indent) {
    std::string text;
    for (std::size_t count = 1 + pick(3); count > 0; --count) {
      text += "\n" + std::string(indent, ' ') + "- ";
      const std::string item = pick(3) == 0 ? block_mapping(indent + 2, 0).substr(indent + 3) : in_brackets(1);
      text += item + comment();
    }
    return text;
  }

  std::string after_colon(std::size_t indent, int depth) {
    const std::size_t kind = depth == 0 ? pick(2) : pick(8);
    std::string text = kind == 0 ? "" : kind < 3 ? " " + in_brackets(2) : "";
    text += comment();
    if (kind == 3) text += block_list(indent + step_ * pick(2));
    if (kind < 4) return text;
    text += block_mapping(indent + step_, depth - 1);
    if (pick(2) == 0) return text;
    anchors_.push_back(fmt::format("n{}", anchors_.size()));
    return " &" + anchors_.back() + text;
  }

  std::string block_mapping(std::size_t indent, int depth) {
    const std::string line = "\n" + std::string(indent, ' ');
    std::string text = !anchors_.empty() && pick(3) == 0 ? line + "<<: " + alias() : "";
    for (std::size_t number = pick(2); number < 4; number += 1 + pick(2)) {
      if (!text.empty() && pick(6) == 0) text += "\n" + line + "# above";
      text += line + key(number) + ":" + after_colon(indent, depth);
    }
    return text;
  }

  std::mt19937 random_;
  std::size_t step_;
  std::vector<std::string> anchors_;
};

/// Returns false if the path leads through a scalar or a list.
bool change_in_tree(YamlValue& root, const KeyChange& change) {
  YamlValue* map = &root;
  for (std::size_t i = 0; i + 1 < change.path.size(); ++i) {
    YamlValue* inner = yaml::value_in(*map, change.path[i]);
    if (!change.value && (inner == nullptr || !inner->is_mapping())) return true;
    if (inner != nullptr && !inner->is_null() && !inner->is_mapping()) return false;
    map = &yaml::mapping_in(*map, change.path[i]);
  }
  if (change.value)
    yaml::set(*map, change.path.back(), *change.value);
  else
    yaml::take(*map, change.path.back());
  return true;
}

void drop_empty_mappings(YamlValue& value) {
  for (YamlValue& item : value.items) drop_empty_mappings(item);
  for (yaml::YamlField& entry : value.entries) drop_empty_mappings(entry.value);
  std::erase_if(value.entries,
                [](const yaml::YamlField& entry) { return entry.value.is_mapping() && entry.value.entries.empty(); });
}

}  // namespace

TEST_CASE("random changes to random YAML are all made, and affect only their paths") {
  int made = 0;
  for (int seed = 0; seed < cases(400); ++seed) {
    RandomYaml random(static_cast<unsigned>(seed));
    const std::string text = random.file();
    std::vector<KeyChange> changes;
    YamlValue expected = tree_of(text);
    for (const KeyChange& change : random.changes())
      if (std::ranges::count(changes, change.path, &KeyChange::path) == 0 && change_in_tree(expected, change))
        changes.push_back(change);
    INFO("seed ", seed, "\n", text);
    const std::optional<std::string> result = yaml::with_changes(text, changes);
    REQUIRE(result);
    CHECK(result->ends_with('\n') == text.ends_with('\n'));
    CHECK(yaml::with_changes(*result, changes) == result);
    YamlValue actual = tree_of(*result);
    drop_empty_mappings(actual);
    drop_empty_mappings(expected);
    CHECK(yaml::means_the_same(actual, expected));
    made += *result != text ? 1 : 0;
  }
  CHECK(made > cases(200));
}

}  // namespace planner::test::change_yaml_test
