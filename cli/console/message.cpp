#include "cli/console/message.hpp"

#include <algorithm>

namespace cli::inline console {

std::string visible_lines(Lines lines) {
  std::string result;
  for (std::string_view rest = lines.text; !rest.empty();) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    result += planner::text::visible_text(rest.substr(0, end));
    if (end < rest.size()) result += '\n';
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return result;
}

}  // namespace cli::inline console
