#include "planner/rules/return_words.hpp"

#include <fmt/format.h>

#include "planner/base/text/wording.hpp"

namespace planner::rules {

std::string start_words(int need, const std::vector<std::string>& down) {
  if (need >= static_cast<int>(down.size())) return "start " + text::enumerate(down);
  if (need == 1 && down.size() <= 3) return "start " + text::join(down, " or ");
  return fmt::format("start any {} of {}", text::number_word(need), text::enumerate(down));
}

std::string never_return_words(int need, const std::vector<std::string>& down) {
  if (down.size() == 1) return "if it can never return";
  if (need == 1) return "if none of them can ever return";
  return fmt::format("if fewer than {} of them can ever return", text::number_word(need));
}

std::string certificate_words(const live::Dump& dump) {
  constexpr std::int64_t day = 86400;
  const live::DumpedNode* longest = nullptr;
  for (const live::DumpedNode& node : dump.nodes)
    if (live::is_down(node) && node.changed > 0 && (longest == nullptr || node.changed < longest->changed))
      longest = &node;
  if (longest == nullptr || dump.certificates == 0) return {};
  const std::int64_t down = dump.latest - longest->changed;
  if (down * 5 < dump.certificates) return {};
  return fmt::format(
      "; {} is down for {} days at least: its certificate is valid for {} days and {} expired, then it must leave and "
      "join "
      "again",
      live::name_of(*longest), down / day, dump.certificates / day, down >= dump.certificates ? "has" : "may have");
}

}  // namespace planner::rules
