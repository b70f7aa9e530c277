#include "planner/emit/dot_text.hpp"

#include "planner/text/visible_text.hpp"

namespace planner::emit {

std::string DotLanguage::quote(std::string_view text) {
  std::string result;
  for (const char c : text::visible_text(text)) {
    if (c == '"' || c == '\\') result += '\\';
    result += c;
    if (c == '&') result += "amp;";
  }
  return result;
}

Dot dot_label(const std::vector<std::string>& lines) { return "\"" + Dot::join(lines, "\\n") + "\""; }

}  // namespace planner::emit
