#pragma once
// Text of XML and SVG files.
#include <string>
#include <string_view>

#include "planner/emit/languages.hpp"

namespace planner::emit {

struct XmlLanguage {
  /// For an element, or an attribute in quotes. Characters that XML does not allow become visible.
  static std::string quote(std::string_view text);
};

}  // namespace planner::emit
