#pragma once
// A message about a position in a user's file.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/text/source_range.hpp"

namespace planner::text {

enum class Severity { info, warning, error };

/// "info", "warning" or "error": the words of the JSON contract.
constexpr std::string_view name_of(Severity severity) {
  switch (severity) {
    case Severity::info: return "info";
    case Severity::warning: return "warning";
    case Severity::error: break;
  }
  return "error";
}

struct Finding {
  std::string rule{};  // "quorum-lost-with-domain"
  Severity severity = Severity::error;
  std::string message{};  // the thing, the numbers, the consequence
  std::string file{};     // as the user named it
  SourceRange where{};
  std::string place{};  // id of the place, node, domain or service; may be empty
  std::string help{};   // the cure; may be empty for a syntax error
  std::span<const std::string_view>
      same_as{};  // rules whose warning or error says the same, at `place` if there is one
};

struct Mistake {
  std::size_t at = 0;
  std::size_t length = 1;  // bytes to underline
  std::string message;
  std::string help;
};

}  // namespace planner::text
