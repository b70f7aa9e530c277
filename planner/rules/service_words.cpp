#include "planner/rules/service_words.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "planner/base/text/ascii.hpp"

namespace planner::rules {

std::vector<std::string> words_of(const model::Service& service) {
  std::vector<std::string> words;
  const auto add = [&](const std::vector<model::Text>& texts, bool is_shell) {
    for (const model::Text& text : texts) {
      const std::string_view line = *text;
      for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end + 1) {
        end = is_shell ? std::min(line.find_first_of(" \n", begin), line.size()) : line.size();
        if (end > begin) words.push_back(text::lower_case(line.substr(begin, end - begin)));
      }
    }
  };
  add(service.command, service.command_is_shell);
  add(service.entrypoint, service.entrypoint_is_shell);
  for (const auto& [name, value] : service.env)
    words.push_back(text::lower_case(value.is_given() ? *name + "=" + *value : *name));
  return words;
}

}  // namespace planner::rules
