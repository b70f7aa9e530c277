#include "planner/base/text/terminal_text.hpp"

#include "planner/base/text/visible_text.hpp"

namespace planner::text {

std::string TerminalLanguage::quote(std::string_view text) { return visible_text(text); }

Terminal terminal_lines(std::string_view text) {
  Terminal lines;
  for (std::size_t end = 0; (end = text.find('\n')) != std::string_view::npos; text.remove_prefix(end + 1))
    lines += Terminal::of(text.substr(0, end)) + "\n";
  return lines + Terminal::of(text);
}

}  // namespace planner::text
