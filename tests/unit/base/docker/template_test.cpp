#include "planner/base/docker/template.hpp"

#include <doctest/doctest.h>

namespace planner::test::template_test {
namespace {

std::string deployed(std::string_view text) {
  const std::optional<docker::Template> parts = docker::parse_template(text);
  if (!parts) return "(no template)";
  const docker::DeployTemplate deploy = docker::for_deploy(*parts);
  return deploy.why.empty() ? deploy.text : "(cannot)";
}

std::string valued(std::string_view text) {
  const model::Variables variables{{"A", "a"}, {"E", ""}};
  const docker::Evaluated evaluated = docker::evaluate(*docker::parse_template(text), variables);
  return evaluated.missing.empty() ? evaluated.text : evaluated.missing + "!" + evaluated.message;
}

}  // namespace

TEST_CASE("every form of the Compose Specification gives its value") {
  CHECK(valued("x$A-${A}y$$z") == "xa-ay$z");
  CHECK(valued("${E:-d}|${E-d}|${U:-d}|${U-d}") == "d||d|d");
  CHECK(valued("${A:+r}|${E:+r}|${E+r}|${U+r}") == "r||r|");
  CHECK(valued("${U:?set it}") == "U!set it");
  CHECK(valued("${E:?}") == "E!");
  CHECK(valued("${E?}") == "");
  CHECK(valued("${U:-${A}/${U:-deep}}") == "a/deep");
  CHECK(valued("${U}") == "");
}

TEST_CASE("malformed templates are refused") {
  for (const char* text : {"$", "a$", "$1", "${", "${}", "${A", "${A:-", "${1}", "$ {A}", "${A b}"}) {
    CAPTURE(text);
    CHECK_FALSE(docker::parse_template(text));
    CHECK(docker::holds_variable(std::string_view(text)));
  }
  std::string deep = "x";
  for (int i = 0; i < 50; ++i) deep = "${A:-" + deep + "}";
  CHECK_FALSE(docker::parse_template(deep));
}

TEST_CASE("each word of nested defaults that is no template is parsed once") {
  std::string text;  // parsing each word again would take minutes
  for (int i = 0; i < 19; ++i) text += "${A:-${B}";
  for (int round = 0; round < 100; ++round) CHECK_FALSE(docker::parse_template(text + "$ "));
  CHECK(valued("${U:-$2y$05$x}") == "$2y$05$x");
}

TEST_CASE("the printed template keeps variables separate from the text after them, and messages are not defaults") {
  CHECK(deployed("$A-b") == "${A}-b");  // deploy reads $A-b as A with the default "b"
  CHECK(deployed("${A:?set-it}") == "${A:?set it}");
  CHECK(deployed("a$$b ${A:-c}") == "a$$b ${A:-c}");
  CHECK(deployed("${A:+b}") == "(cannot)");
  CHECK(deployed("${A:-${B}}") == "(cannot)");
  CHECK(deployed("${A-x:-y}") == "(cannot)");
}

TEST_CASE("dollar signs of a literal are doubled and read back") {
  CHECK(docker::escape_dollars("a$b$$") == "a$$b$$$$");
  CHECK(docker::literal_of(docker::escape_dollars("a$b$$")) == "a$b$$");
}

}  // namespace planner::test::template_test
