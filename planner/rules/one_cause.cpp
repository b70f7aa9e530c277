#include "planner/rules/one_cause.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

namespace planner::rules {

std::vector<OneCause> causes_of(std::span<const JoinedFinding> joined) {
  // The findings that may cover others come first. Of two that are equally severe, one with its own line says more.
  std::vector<std::size_t> order(joined.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, std::greater<>(), [&](std::size_t i) {
    return std::pair(joined[i].first().severity, !joined[i].first().about_layout);
  });

  using Fix = std::pair<std::string_view, std::string_view>;  // with its file
  std::map<Fix, std::size_t> first_with_fix;
  std::map<std::pair<Fix, text::SourceRange>, std::size_t> first_at_position;
  std::vector<OneCause> causes(joined.size());
  for (const std::size_t index : order) {
    const text::Finding& finding = joined[index].first();
    const Fix fix{finding.file, finding.help};
    const std::size_t anywhere = first_with_fix.try_emplace(fix, index).first->second;
    const std::size_t here = first_at_position.try_emplace({fix, finding.where}, index).first->second;
    // A group with several positions would lose the others.
    const std::size_t cover = finding.about_layout ? anywhere : joined[index].all.size() == 1 ? here : index;
    if (finding.help.empty() || joined[cover].first().rule == finding.rule || causes[cover].shown == nullptr)
      causes[index].shown = &joined[index];
    else if (std::ranges::count(causes[cover].covered_rules, finding.rule) == 0)
      causes[cover].covered_rules.emplace_back(finding.rule);
  }
  std::erase_if(causes, [](const OneCause& cause) { return cause.shown == nullptr; });
  return causes;
}

}  // namespace planner::rules
