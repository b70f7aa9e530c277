#include "planner/base/docker/constraint.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/trim.hpp"

namespace planner::docker {
namespace {

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\v' || c == '\f' || c == '\r'; }

}  // namespace

bool is_label_key(std::string_view text) {
  if (text.size() < 2 || text[0] == '.' || text[0] == '-' || (text[0] >= '0' && text[0] <= '9')) return false;
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return text::is_ascii_alnum(c) || c == '_' || c == '-' || c == '.'; });
}

bool is_label_value(std::string_view text) {
  constexpr std::string_view kAlso = ":-_.*()?+[]\\^$|/";
  if (text::trim(text).empty() || text::trim(text) != text) return false;  // Swarm trims the value before it compares
  return std::all_of(text.begin(), text.end(), [&](char c) {
    return text::is_ascii_alnum(c) || (is_blank(c) && c != '\v') || kAlso.find(c) != std::string_view::npos;
  });
}

std::optional<Constraint> parse_constraint(std::string_view text) {
  const bool equal = text.find("==") != std::string_view::npos;  // searched first, as in Swarm
  const std::size_t at = text.find(equal ? "==" : "!=");
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view key = text::trim(text.substr(0, at));
  const std::string_view value = text::trim(text.substr(at + 2));
  if (!is_label_key(key) || !is_label_value(value)) return std::nullopt;
  return Constraint{std::string(key), equal, std::string(value)};
}

bool asks_for_windows(std::string_view constraint) {
  const std::optional<Constraint> asked = parse_constraint(constraint);
  return asked && asked->equal && text::lower_case(asked->key) == "node.platform.os" &&
         text::lower_case(asked->value) == "windows";
}

bool holds(const Constraint& constraint, std::string_view actual) {
  const bool same = std::equal(actual.begin(), actual.end(), constraint.value.begin(), constraint.value.end(),
                               [](char a, char b) { return text::lower_case(a) == text::lower_case(b); });
  return same == constraint.equal;
}

}  // namespace planner::docker
