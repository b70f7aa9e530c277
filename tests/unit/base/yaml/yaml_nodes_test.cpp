// Mistakes and ends of documents, as docker stack config 28.2 has them.
#include "planner/base/yaml/yaml_nodes.hpp"

#include <doctest/doctest.h>

#include <string>

#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::test::yaml_nodes_test {
namespace {

struct Refused {
  const char* yaml;
  int line, column;
  const char* message;  // part of it
};

TEST_CASE("a mistake is explained at its position") {
  for (const Refused& it : {
           Refused{"a: 1\nimage:nginx\n", 2, 1, "neither a key nor"},
           Refused{"a: b: c\n", 1, 5, "cannot begin inside a value"},
           Refused{"a:\n  b: 1\n c: 2\n", 3, 2, "not a key of the mapping"},
           Refused{"a:\n  - b\n  c: 1\n", 3, 3, "not an item of the list"},
           Refused{"a: [b\nc: 1\n", 2, 2, "a comma or ]"},
           Refused{"a: {b: 1]\n", 1, 9, "a comma or }"},
           Refused{"a: [b,,c]\n", 1, 7, "a value is missing"},
           Refused{"a: 1\nb: \"c\nd: 1\n", 2, 4, "never closed"},
           Refused{"a: \"b\n---\nc\"\n", 1, 4, "not closed before"},
           Refused{"a: \"\xC3\xA9\\q\"\n", 1, 6, "escape does not exist"},
           Refused{"a: *.txt\n", 1, 4, "has to follow & and *"},
           Refused{"a: *b\nb: &b 1\n", 1, 4, "is not defined above"},
           Refused{"a: @b\n", 1, 4, "cannot begin with this character"},
           Refused{"a:\n\tb: 1\n", 2, 1, "a tab indents this line"},
           Refused{"a: |\n \tb\n", 2, 2, "a tab indents this line"},
           Refused{"a: - b\n", 1, 4, "on the line of its key"},
           Refused{"a: [CMD, curl, http://b/?c]\n", 1, 16, "a ? between brackets"},
           Refused{"%FOO\n---\na: 1\n", 1, 5, "unknown directive"},
           Refused{"%YAML 1.1\n%YAML 1.1\n---\na: 1\n", 2, 1, "duplicate %YAML"},
           Refused{"%YAML 1.1\na: 1\n", 2, 1, "<document start>"},
           Refused{"a: 1\nb: \x01\n", 2, 4, "control character 0x01"},
       }) {
    CAPTURE(it.yaml);
    const yaml::YamlReading reading = yaml::read_yaml(it.yaml, "s.yml");
    CHECK_FALSE(reading.root);
    REQUIRE(reading.findings.size() == 1);
    CHECK(reading.findings[0].rule == "invalid-syntax");
    CHECK(reading.findings[0].where.line == it.line);
    CHECK(reading.findings[0].where.column == it.column);
    CHECK_MESSAGE(reading.findings[0].message.find(it.message) != std::string::npos, reading.findings[0].message);
  }
}

TEST_CASE("an escaped single quote, and a tab before a comment below a comment, are read as Docker reads them") {
  const yaml::YamlReading quoted = yaml::read_yaml("a: \"it\\'s \\'b\\'\"\nc: d\n", "s.yml");
  REQUIRE(quoted.root);
  CHECK(quoted.root->entries[0].value.text == "it's 'b'");
  CHECK(quoted.root->entries[0].value.where.length == 13);
  CHECK(yaml::read_yaml("a: \"\\a\"\n", "s.yml").root->entries[0].value.text == "\a");
  CHECK(yaml::read_yaml("a: \"b\"\n  # c\n\n \t# d\n\t\t# e\nc: 1\n", "s.yml").root);
  CHECK(yaml::read_yaml("a: \"b\"\n  # c\n\tc: 1\n", "s.yml").findings[0].where.line == 3);
  CHECK(yaml::read_yaml("a: \"b\" # c\n\t# d\n", "s.yml").findings[0].where.line == 2);
}

TEST_CASE("positions count characters, whatever breaks the lines") {
  const yaml::YamlNodes read = yaml::read_yaml_nodes("\xC3\xA9: \"\xE2\x82\xAC\"\r\n\"b\": [c, 'd e']", 9);
  REQUIRE(read.nodes.size() == 7);
  CHECK(read.nodes[2].at == 4);
  CHECK(read.nodes[2].bytes == 5);
  CHECK(read.nodes[3].at == 11);
  CHECK(read.nodes[6].at == 20);
  CHECK(read.nodes[6].bytes == 5);
}

TEST_CASE("a second document begins behind --- or ..., if there is more than comments in it") {
  const auto end = [](std::string_view text) { return yaml::read_yaml_nodes(text, 9).more; };
  for (const char* yaml : {"", "a: 1\n", "# stack\n---\na: 1\n", "%YAML 1.2\n---\na: 1\n", "a: 1\n---\n# nothing\n\n",
                           "a: 1\n...\n---\n", "a: |\n  ---\n  b\n"})
    CHECK_MESSAGE(!end(yaml), yaml);
  CHECK(end("a: 1\n---\nb: 2\n") == 5);
  CHECK(end("---\na: 1\n--- # next\nb: 2\n") == 9);
  CHECK(end("a: 1\n--- {b: 2}\n") == 5);
  CHECK(end("a: 1\n...\nb: 2\n") == 5);
  CHECK(end("---\n---\na: 1\n") == 4);
  CHECK(end("a: 1\r\n---\r\nb: 2\r\n") == 6);
  CHECK(end("a: 1\n---\nb: [\n") == 5);
}

TEST_CASE("a stack file with %YAML 1.2 or of two documents is refused or reported, and read all the same") {
  const std::string services = "services:\n  a: {image: box}\n";
  const stackfile::StackReading newer = stackfile::read_stack_file("# c\n%YAML 1.2\n---\n" + services, "s.yml");
  REQUIRE(newer.stack);
  CHECK(newer.stack->services.size() == 1);
  REQUIRE(newer.stack->refused.size() == 1);
  CHECK(newer.stack->refused[0].where.line == 2);
  const stackfile::StackReading two = stackfile::read_stack_file(services + "---\nservices: {}\n", "s.yml");
  REQUIRE(two.stack);
  CHECK(two.stack->services.size() == 1);
  REQUIRE(two.stack->troubles.size() == 1);
  CHECK(two.stack->troubles[0].kind == stackfile::StackTrouble::Kind::ignored);
  CHECK(two.stack->troubles[0].where.line == 3);
}

TEST_CASE("two merge keys in one mapping are refused, a list of two is not") {
  const std::string head = "x-a: &a {init: true}\nx-b: &b {hostname: h}\nservices:\n  s:\n    image: box:1\n";
  const stackfile::StackReading two = stackfile::read_stack_file(head + "    <<: *a\n    <<: *b\n", "s.yml");
  REQUIRE(two.stack);
  REQUIRE(two.stack->refused.size() == 1);
  CHECK(two.stack->refused[0].where.line == 7);
  CHECK(stackfile::read_stack_file(head + "    <<: [*a, *b]\n", "s.yml").stack->refused.empty());
}

}  // namespace
}  // namespace planner::test::yaml_nodes_test
