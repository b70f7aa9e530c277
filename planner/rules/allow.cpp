#include "planner/rules/allow.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>

#include "planner/rules/rule.hpp"

namespace planner::rules {

std::vector<Allowed> silence(std::vector<text::Finding>& findings, std::string_view file,
                             std::span<const text::Allowance> allowances, std::string_view today) {
  std::map<std::tuple<int, int, std::string_view>, std::vector<text::SourceRange>> silent;  // file's index, line, rule
  for (const text::Allowance& allowance : allowances)
    if (const Rule* rule = find_rule(allowance.rule); rule != nullptr && text::is_in_force(allowance, today))
      for (const int line : {allowance.where.line, allowance.where.line + 1})
        silent[{allowance.where.file, line, rule->name}].push_back(allowance.where);
  std::vector<Allowed> allowed;
  if (silent.empty()) return allowed;
  std::erase_if(findings, [&](const text::Finding& finding) {
    if (finding.file != file) return false;
    auto comments = silent.find({std::min(finding.where.file, 0), finding.where.line, finding.rule});
    if (comments == silent.end()) comments = silent.find({finding.where.file, finding.where.line, finding.rule});
    if (comments == silent.end()) return false;
    allowed.push_back({finding, std::string(file), comments->second});
    return true;
  });
  return allowed;
}

}  // namespace planner::rules
