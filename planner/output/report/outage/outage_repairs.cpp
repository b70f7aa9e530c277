#include "planner/output/report/outage/outage_repairs.hpp"

#include <algorithm>

#include "planner/rules/rule.hpp"

namespace planner::report {

std::vector<Repair> repairs_of(const Report& report) {
  constexpr std::pair<rules::RuleId, const char*> kLeads[] = {
      {rules::RuleId::manager_replaced, "A MANAGER HAS NO VOTE:"},
      {rules::RuleId::promotion_stuck, "A PROMOTION IS NOT COMPLETE:"},
      {rules::RuleId::leader_changed, "THE LEADER HAS JUST CHANGED:"}};
  std::vector<Repair> repairs;
  for (const auto& [rule, lead] : kLeads)
    for (const text::Finding& finding : report.findings) {
      if (rules::id_of(finding) != rule) continue;
      repairs.push_back(
          {{finding.message + ".", lead, "", 0}, std::string(finding.help.head()), std::string(finding.help.tail())});
    }
  return repairs;
}

Section repair_section(const Report& report) {
  Section section;
  for (Repair& repair : repairs_of(report)) {
    section.blocks.emplace_back(std::move(repair.state));
    section.blocks.emplace_back(Paragraph{repair.fix + (repair.command.empty() ? "." : ":"), "Fix:", "", 0});
    if (!repair.command.empty()) section.blocks.emplace_back(Command{std::move(repair.command), 0});
  }
  return section;
}

}  // namespace planner::report
