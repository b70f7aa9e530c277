#include "planner/emit/xml_text.hpp"

#include "planner/text/visible_text.hpp"

namespace planner::emit {

std::string XmlLanguage::quote(std::string_view text) {
  std::string result;
  for (const char c : text::visible_text(text)) {
    switch (c) {
      case '&': result += "&amp;"; break;
      case '<': result += "&lt;"; break;
      case '>': result += "&gt;"; break;
      case '"': result += "&quot;"; break;
      case '\'': result += "&apos;"; break;
      default: result += c;
    }
  }
  return result;
}

}  // namespace planner::emit
