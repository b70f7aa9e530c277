// Explains the errors of libyaml in our own words.
#include <algorithm>
#include <array>

#include "planner/base/yaml/yaml_nodes.hpp"

namespace planner::yaml {
namespace {

constexpr std::string_view kQuote = "put the text in quotes";
constexpr YamlMistake kTab{"", false, "a tab indents this line, and only spaces may", "indent by two spaces a level"};
constexpr std::array<YamlMistake, 14> kMistakes{{
    {"could not find expected ':'", true, "this is neither a key nor part of the value above",
     "write \"key: value\", with a space after the colon, or correct the indentation"},
    {"mapping values are not allowed in this context", false, "a key cannot begin inside a value",
     "put a value that contains \": \" in quotes, or correct the indentation"},
    {"did not find expected key", false, "this is not a key of the mapping above",
     "correct the indentation; put a value in quotes as a whole or not at all"},
    {"did not find expected '-' indicator", false, "this is not an item of the list above",
     "begin it with \"- \", or correct the indentation"},
    {"did not find expected ',' or ']'", false, "a comma or ] is missing here", "close each [ with a ]"},
    {"did not find expected ',' or '}'", false, "a comma or } is missing here", "close each { with a }"},
    {"did not find expected node content", false, "a value is missing here", "write the value, or \"\""},
    {"found unexpected ':'", true, "a space is missing after a colon, which Docker takes for a part of the text",
     "write \"key: value\""},
    {"found unexpected end of stream", true, "this quote is never closed", "write the same quote after the text"},
    {"found unexpected document indicator", true, "this quote is not closed before the document ends",
     "write the same quote after the text"},
    {"found unknown escape character", false, "this escape does not exist",
     "write \\\\ for a backslash; a single quote needs no backslash"},
    {"did not find expected alphabetic or numeric character", true,
     "a name of letters, digits, - and _ has to follow & and *", kQuote},
    {"found character that cannot start any token", false, "a value cannot begin with this character", kQuote},
    {"block sequence entries are not allowed in this context", false, "a list cannot begin on the line of its key",
     "begin it on the next line, or put the text in quotes"},
}};

}  // namespace

YamlMistake explain(std::string_view problem, std::string_view at) {
  if (at.starts_with('\t')) return kTab;
  const auto* const found = std::ranges::find(kMistakes, problem, &YamlMistake::problem);
  if (found != kMistakes.end()) return *found;
  return {problem, false, problem, "check indentation and quotes on this line and the one above"};
}

}  // namespace planner::yaml
