#pragma once
// Text of CSV files. Source: RFC 4180.
#include <string>
#include <string_view>

#include "planner/emit/languages.hpp"

namespace planner::emit {

struct CsvLanguage {
  /// One field.
  static std::string quote(std::string_view text);
};

}  // namespace planner::emit
