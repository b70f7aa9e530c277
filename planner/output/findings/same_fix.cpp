// Cost: a few look-ups for each finding.
#include "planner/output/findings/same_fix.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::findings {
namespace {

constexpr std::size_t kMostNamed = 50;  // in one sentence

/// What texts that are alike have in common: the part before the name of their place, and the part after it.
using AroundName = std::pair<std::string_view, std::string_view>;

/// The name counts only as a whole word. A text without it is all in the first part.
AroundName around_name(std::string_view text, std::string_view name) {
  const auto is_in_name = [&](std::size_t at) {
    return at < text.size() && (text::is_ascii_alnum(text[at]) || text[at] == '-' || text[at] == '_');
  };
  std::size_t at = name.empty() ? std::string_view::npos : text.find(name);
  while (at != std::string_view::npos && ((at > 0 && is_in_name(at - 1)) || is_in_name(at + name.size())))
    at = text.find(name, at + name.size());
  if (at == std::string_view::npos) return {text, {}};
  return {text.substr(0, at), text.substr(at + name.size())};
}

AroundName message_shape(const text::Finding& finding) { return around_name(finding.message, finding.place); }

std::tuple<std::string_view, int, int> position_of(const text::Finding& finding) {
  return {finding.file, finding.where.line, finding.where.column};
}

using FindingList = std::vector<const text::Finding*>;

/// Lists of the findings with the same key, in the order of their first ones.
template <typename KeyOf>
std::vector<FindingList> split_by(const FindingList& findings, KeyOf key_of) {
  std::map<std::invoke_result_t<KeyOf, const text::Finding&>, std::size_t> indices;
  std::vector<FindingList> lists;
  for (const text::Finding* finding : findings) {
    const auto [index, fresh] = indices.try_emplace(key_of(*finding), lists.size());
    if (fresh) lists.emplace_back();
    lists[index->second].push_back(finding);
  }
  return lists;
}

/// A fix with a command is printed for each place, so that it can be copied.
std::vector<FindingList> split_by_fix(const FindingList& findings) {
  std::map<std::string_view, int> uses;  // a fix that several have does not name the place of one
  for (const text::Finding* finding : findings) ++uses[finding->help];
  return split_by(findings, [&](const text::Finding& finding) {
    const bool as_it_is = uses[finding.help] > 1 || finding.help.find("docker ") != std::string::npos;
    return std::tuple(std::string_view(finding.rule), finding.severity,
                      around_name(finding.help, as_it_is ? std::string_view() : finding.place),
                      finding.help.empty() ? position_of(finding) : std::tuple<std::string_view, int, int>());
  });
}

std::string the_same_for(const std::vector<std::string>& places) {
  return "the same for " +
         (places.size() > kMostNamed ? text::folded(places, kMostNamed) : text::join(places, " and "));
}

}  // namespace

std::vector<SameFix> gather_by_fix(std::span<const text::Finding> findings) {
  FindingList all;
  for (const text::Finding& finding : findings) all.push_back(&finding);
  std::vector<SameFix> gathered;
  for (const FindingList& with_one_fix : split_by_fix(all)) {
    SameFix& positions = gathered.emplace_back();
    for (const FindingList& alike : split_by(with_one_fix, message_shape))
      for (FindingList& together : split_by(alike, position_of)) {
        const bool repeats = together.front() != alike.front() && !together.front()->place.empty();
        positions.push_back({std::move(together), repeats});
      }
  }
  return gathered;
}

std::string message_of(const SharedPosition& position) {
  const text::Finding& first = *position.findings.front();
  std::set<std::string_view> named{""};
  if (!position.repeats) named.insert(first.place);
  std::vector<std::string> others;
  for (const text::Finding* finding : position.findings)
    if (named.insert(finding->place).second) others.push_back(finding->place);
  if (others.empty()) return first.message;
  return position.repeats ? the_same_for(others) : first.message + "; " + the_same_for(others);
}

std::string fix_of(const SameFix& positions) {
  const std::string& first = positions.front().findings.front()->help;
  std::vector<std::string> others;
  for (const SharedPosition& position : positions)
    for (const text::Finding* finding : position.findings)
      if (finding->help != first) others.push_back(finding->place);
  return others.empty() ? first : first + "; " + the_same_for(others);
}

}  // namespace planner::findings
