#include "planner/emit/csv_text.hpp"

#include "planner/text/visible_text.hpp"

namespace planner::emit {

std::string CsvLanguage::quote(std::string_view text) {
  std::string field;
  for (const char c : text::visible_text(text)) field.append(c == '"' ? 2 : 1, c);
  return field.find_first_of(",\"") == std::string::npos ? field : '"' + field + '"';
}

}  // namespace planner::emit
