#include "planner/base/text/new_findings.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

namespace planner::text {

std::vector<const Finding*> new_findings(std::span<const Finding> before, std::span<const Finding> after) {
  struct Alike {
    int more = 0;
    std::set<std::string_view> earlier_messages;
  };
  const auto key_of = [](const Finding* finding) {
    return std::tuple(finding->severity != Severity::error, finding->severity, std::string_view(finding->rule),
                      std::string_view(finding->place));
  };
  std::map<decltype(key_of(nullptr)), Alike> groups;
  for (const Finding& finding : before) {
    Alike& alike = groups[key_of(&finding)];
    --alike.more;
    alike.earlier_messages.insert(finding.message);
  }
  for (const Finding& finding : after) ++groups[key_of(&finding)].more;

  std::vector<const Finding*> found;
  for (const Finding& finding : after) {
    const Alike& alike = groups.at(key_of(&finding));
    if (alike.more > 0 && !alike.earlier_messages.contains(finding.message)) found.push_back(&finding);
  }
  std::ranges::stable_sort(found, {}, key_of);
  return found;
}

}  // namespace planner::text
