// Joining costs a few look-ups for each finding.
#include "planner/rules/joined_findings.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {
namespace {

/// AroundName holds the text before and the text after the name of a finding's place. Similar findings agree in both.
using AroundName = std::pair<std::string_view, std::string_view>;

/// Splits `text` at `name`, which counts only as a whole word. A text without the name goes entirely into `first`.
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

/// Returns the name that the texts of the finding have for its place.
std::string_view name_in(const text::Finding& finding) { return finding.key.empty() ? finding.place : finding.key; }

/// Returns the message up to its consequence, or an empty string if it has only one part.
std::string_view subject_in(const text::Finding& finding) {
  return finding.message.tail().empty() ? std::string_view() : finding.message.head();
}

AroundName subject_shape(const text::Finding& finding) { return around_name(subject_in(finding), name_in(finding)); }

std::string_view consequence_in(const text::Finding& finding) {
  return std::string_view(finding.message).substr(subject_in(finding).size());
}

AroundName consequence_shape(const text::Finding& finding) {
  return around_name(consequence_in(finding), name_in(finding));
}

/// Equal texts have different shapes if the name of one place is a word of the text, such as "replica".
bool same_consequence(const text::Finding& one, const text::Finding& other) {
  return consequence_in(one) == consequence_in(other) || consequence_shape(one) == consequence_shape(other);
}

using FindingPosition = std::tuple<std::string_view, int, int>;

FindingPosition position_of(const text::Finding& finding) {
  return {finding.file, finding.where.line, finding.where.column};
}

/// Findings can be joined only if they share this key: the rule, the severity, the fix, the file and, if they have no
/// fix, the position.
using JoinKind = std::tuple<std::string_view, text::Severity, AroundName, FindingPosition>;

/// The findings of this rule are about the keys of one restart policy, and a user fixes them in one edit.
bool is_one_for_file(const text::Finding& finding) { return id_of(finding) == RuleId::replica_not_replaced; }

/// A fix with a command or with lines stays as it is, so that it can be copied. A fix that is `shared` by several
/// findings does not name a place.
JoinKind join_kind(const text::Finding& finding, bool shared) {
  const Rule* rule = shared ? nullptr : find_rule(finding.rule);
  const bool as_it_is = shared || finding.has_lines || (rule != nullptr && rule->fix_has_command);
  return {finding.rule, finding.severity, around_name(finding.help, as_it_is ? std::string_view() : name_in(finding)),
          finding.help.empty() ? position_of(finding) : FindingPosition(finding.file, 0, 0)};
}

std::string the_same_for(const std::vector<std::string>& places) {
  constexpr std::size_t kMostInSentence = 50;
  return "the same for " +
         (places.size() > kMostInSentence ? text::folded(places, kMostInSentence) : text::join(places, " and "));
}

std::string with_clause(const std::string& text, const std::string& clause) {
  return clause.empty() ? text : text + "; " + clause;
}

std::string added_detail(const text::Finding& finding, const text::Finding& first) {
  if (!same_consequence(finding, first)) return finding.message;
  return subject_shape(finding) == subject_shape(first) ? "" : std::string(subject_in(finding));
}

/// Splits the group into one group for each sentence of its message. Only a group for a whole file has several.
std::vector<JoinedFinding> parts_of(const JoinedFinding& joined) {
  if (!is_one_for_file(joined.first())) return {joined};
  std::vector<JoinedFinding> parts;
  for (const text::Finding* finding : joined.all) {
    const auto alike = std::ranges::find_if(
        parts, [&](const JoinedFinding& part) { return same_consequence(part.first(), *finding); });
    (alike == parts.end() ? parts.emplace_back() : *alike).all.push_back(finding);
  }
  return parts;
}

/// Returns "the same for b and c", or an empty string if the group has only one position.
std::string others_in(const JoinedFinding& joined) {
  const text::Finding& first = joined.first();
  std::set<std::string_view> named{"", name_in(first)};
  std::vector<std::string> others;
  std::set<FindingPosition> positions;
  for (const text::Finding* finding : joined.all) {
    if (!same_consequence(*finding, first)) continue;
    if (named.insert(name_in(*finding)).second) others.emplace_back(name_in(*finding));
    positions.insert(position_of(*finding));
  }
  if (!others.empty()) return the_same_for(others);
  const int more = static_cast<int>(positions.size()) - 1;
  return more == 0 ? "" : "the same in " + text::counted(more, "more place");
}

std::string message_of_part(const JoinedFinding& joined) {
  return with_clause(joined.first().message, others_in(joined));
}

/// A head such as "services.web.ports" only says where the mistake is.
bool states_fact(std::string_view head) { return head.find(' ') != std::string_view::npos; }

/// A head such as "services.db mounts ./data" does not say what is wrong. The summary of the rule does.
std::string with_summary(std::string_view head, const text::Finding& finding, int columns) {
  const Rule* rule = find_rule(finding.rule);
  if (rule == nullptr || !rule->head_is_premise) return std::string(head);
  std::string both = std::string(head) + ": " + std::string(rule->page.summary);
  return text::width_of(both) <= columns ? both : std::string(head);
}

std::string fix_of_part(const JoinedFinding& joined) {
  const std::string& first = joined.first().help;
  std::vector<std::string> others;
  for (const text::Finding* finding : joined.all)
    if (finding->help != first) others.emplace_back(name_in(*finding));
  return others.empty() ? first : with_clause(first, the_same_for(others));
}

}  // namespace

std::vector<JoinedFinding> join_findings(std::span<const text::Finding> findings) {
  std::map<std::string_view, int> uses_of_fix;
  for (const text::Finding& finding : findings) ++uses_of_fix[finding.help];
  std::map<std::pair<JoinKind, AroundName>, std::size_t> by_consequence;
  std::map<std::pair<JoinKind, FindingPosition>, std::size_t> by_position;
  std::map<std::tuple<std::string_view, text::Severity, std::string_view>, std::size_t> by_file;
  std::vector<JoinedFinding> joined;
  for (const text::Finding& finding : findings) {
    if (is_one_for_file(finding)) {
      const auto [known, is_new] = by_file.try_emplace({finding.rule, finding.severity, finding.file}, joined.size());
      if (is_new) joined.emplace_back();
      joined[known->second].all.push_back(&finding);
      continue;
    }
    const JoinKind kind = join_kind(finding, uses_of_fix[finding.help] > 1);
    const auto alike = by_consequence.find({kind, consequence_shape(finding)});
    const auto beside = by_position.find({kind, position_of(finding)});
    std::size_t index = joined.size();
    if (alike != by_consequence.end())
      index = alike->second;
    else if (beside != by_position.end() && !finding.help.empty())
      index = beside->second;
    else
      joined.emplace_back();
    joined[index].all.push_back(&finding);
    by_position.try_emplace({kind, position_of(finding)}, index);
    if (joined[index].all.size() == 1) by_consequence.try_emplace({kind, consequence_shape(finding)}, index);
  }
  return joined;
}

std::string in_one_line(std::string fix) {
  std::ranges::replace(fix, '\n', ' ');
  return fix;
}

std::string message_of(const JoinedFinding& joined) {
  std::string message;
  for (const JoinedFinding& part : parts_of(joined))
    message += (message.empty() ? "" : ". Also, ") + message_of_part(part);
  return message;
}

DividedMessage divided_message(const JoinedFinding& joined, int columns) {
  if (std::string whole = message_of(joined); text::width_of(whole) <= columns) return {std::move(whole), {}};
  const std::vector<JoinedFinding> parts = parts_of(joined);
  const text::Statement& message = joined.first().message;
  DividedMessage divided{message, {}};
  if (text::width_of(message) > columns && !message.tail().empty() && states_fact(message.head()))
    divided = {with_summary(message.head(), joined.first(), columns), {std::string(message.tail())}};
  if (std::string others = others_in(parts.front()); !others.empty()) divided.rest.push_back(std::move(others));
  for (const JoinedFinding& part : std::span(parts).subspan(1))
    divided.rest.push_back("also, " + message_of_part(part));
  return divided;
}

std::string fix_of(const JoinedFinding& joined) {
  std::string fixes;
  std::set<std::string> told;
  for (const JoinedFinding& part : parts_of(joined)) {
    const std::string fix = fix_of_part(part);
    if (told.insert(fix).second) fixes += (fixes.empty() ? "" : ". Also ") + fix;
  }
  return fixes;
}

std::vector<FurtherPosition> further_positions(const JoinedFinding& joined) {
  std::set<std::pair<FindingPosition, std::string>> told{{position_of(joined.first()), ""}};
  std::vector<FurtherPosition> further;
  for (const JoinedFinding& part : parts_of(joined)) {
    for (const text::Finding* finding : part.all) {
      const bool begins_later_part = finding == &part.first() && finding != &joined.first();
      std::string detail = begins_later_part ? std::string(subject_in(*finding)) : added_detail(*finding, part.first());
      if (told.emplace(position_of(*finding), detail).second) further.push_back({finding, std::move(detail)});
    }
  }
  return further;
}

bool is_minor_hint(const text::Finding& finding) {
  const Rule* rule = find_rule(finding.rule);
  return rule != nullptr && rule->minor_hints && finding.severity == text::Severity::info;
}

int count_with(std::span<const JoinedFinding> findings, text::Severity severity) {
  return static_cast<int>(
      std::ranges::count_if(findings, [&](const JoinedFinding& each) { return each.first().severity == severity; }));
}

}  // namespace planner::rules
