// Names the largest losses that a report has checked, for the sentences that say what survives.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kGroupsNamed = 3;

/// Returns the largest geographical level, and then each kind of custom failure domain.
std::vector<std::string> largest_levels(const ReportContext& context) {
  std::vector<std::string> levels{"node"};
  for (const LevelLosses& level : context.verdict.levels) {
    if (context.facts.cluster.topology.domains[level.domains.front().first].place)
      levels.front() = level.level;
    else
      levels.push_back(level.level);
  }
  return levels;
}

bool has_region_without_group(const model::Topology& topology, const std::vector<model::DomainIndex>& domains) {
  return std::ranges::any_of(domains, [&](model::DomainIndex index) {
    const model::FailureDomain& domain = topology.domains[index];
    return domain.level == "region" && !model::ancestor(topology, *domain.place, model::Level::group);
  });
}

}  // namespace

std::string largest_losses(const ReportContext& context) {
  return "one " + text::join(largest_levels(context), " or ");
}

std::vector<std::string> group_names(const model::Topology& topology, const std::vector<model::DomainIndex>& domains) {
  std::vector<std::string> names;
  for (const model::DomainIndex index : domains)
    if (const model::FailureDomain& domain = topology.domains[index]; domain.level == "group")
      names.push_back(text::domain_name(domain.id));
  if (names.size() < 2 || names.size() > kGroupsNamed) names.clear();
  return names;
}

std::string largest_losses_by_name(const ReportContext& context, std::string_view any,
                                   std::string (*spell)(std::string_view)) {
  const auto spelled = [&](const std::string& words) { return spell == nullptr ? words : spell(words); };
  std::vector<std::string> levels = largest_levels(context);
  std::vector<model::DomainIndex> checked;
  for (const LevelLosses& level : context.verdict.levels)
    for (const auto& [domain, hits] : level.domains) checked.push_back(domain);
  const std::vector<std::string> groups = group_names(context.facts.cluster.topology, checked);
  if (levels.front() != "group" || groups.empty()) return spelled(std::string(any) + largest_losses(context));
  if (has_region_without_group(context.facts.cluster.topology, checked))
    levels.front() = "region";
  else
    levels.erase(levels.begin());
  const std::string others = levels.empty() ? "" : fmt::format(", or of {}one {}", any, text::join(levels, " or "));
  return text::join(groups, spelled(" or ")) + spelled(others);
}

}  // namespace planner::report
