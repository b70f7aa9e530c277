// Describes the layout that the quorum analysis proposes, with its managers and places.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/quorum/cure.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/outlook.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kPlacesAtOnce = 8;
constexpr std::size_t kMovesAtOnce = 3;

using Spread = std::vector<std::pair<std::string, int>>;

int managers_of_spread(const Spread& spread) {
  int count = 0;
  for (const auto& [id, managers] : spread) count += managers;
  return count;
}

/// "us 3, eu 3, third 1"
std::string places(const Spread& spread, std::string_view level) {
  std::vector<std::string> parts;
  for (const auto& [id, managers] : spread)
    if (managers > 0) parts.push_back(fmt::format("{} {}", id.empty() ? fmt::format("a new {}", level) : id, managers));
  return text::folded(parts, kPlacesAtOnce);
}

int heaviest(const Outlook& outlook, const std::string& level) {
  int most = 0;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains)
    if (domain_of(outlook, entry).level == level) most = std::max(most, entry.managers);
  return most;
}

std::string third_place(const Outlook& outlook, const quorum::Cure& cure) {
  if (cure.add_in_third == 0) return "";
  const int all = outlook.quorum.managers + cure.add_in_third;
  std::vector<std::string> ids;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains)
    if (domain_of(outlook, entry).level == cure.level && entry.managers > 0)
      ids.push_back(domain_of(outlook, entry).id);
  const std::string count = cure.add_in_third == 1 ? "one manager" : fmt::format("{} managers", cure.add_in_third);
  return fmt::format("Add {} in a third {}, outside {}: then {} of {} are left, {} needed.", count, cure.level,
                     text::join(ids, " and "), all - heaviest(outlook, cure.level), all, quorum::majority_of(all));
}

std::vector<std::string> impossible(const Outlook& outlook, const quorum::Cure& cure) {
  if (cure.level == "node") return {"Add nodes: with managers on three nodes, any one may die."};
  std::vector<std::string> lines;
  if (const std::string third = third_place(outlook, cure); !third.empty()) lines.push_back(third);
  if (!cure.fewer.empty())
    lines.push_back(
        fmt::format("{}: {}.", lines.empty() ? "A safe layout" : "Fewer suffice", places(cure.fewer, cure.level)));
  lines.push_back(fmt::format("Two {} never suffice: one holds at least half.", text::plural(cure.level)));
  return lines;
}

/// "Promote one in c, then demote a-manager-3."
std::string moves(const quorum::Cure& cure) {
  std::vector<std::string> parts;
  for (const quorum::ManagerMove& move : cure.moves) {
    const std::string one = cure.level == "node" ? move.to : fmt::format("one node in {}", move.to);
    if (move.to.empty()) {
      parts.push_back(fmt::format("demote {}", move.manager));
    } else if (move.manager.empty()) {
      parts.push_back(fmt::format("promote {}", one));
    } else {
      parts.push_back(fmt::format("promote {}, then demote {}", one, move.manager));
    }
  }
  if (parts.empty()) return "";
  const std::size_t more = parts.size() > kMovesAtOnce ? parts.size() - kMovesAtOnce : 0;
  parts.resize(parts.size() - more);
  std::string text = fmt::format("{}", fmt::join(parts, "; "));
  if (more > 0) text += fmt::format("; and {} more", text::counted(static_cast<int>(more), "move"));
  text[0] = text::upper(text.substr(0, 1))[0];
  return text + ".";
}

std::vector<std::string> spread_out(const Outlook& outlook, const quorum::Cure& cure) {
  if (cure.balanced.empty()) return {};
  const int count = managers_of_spread(cure.balanced);
  const std::string all = count == outlook.quorum.managers ? fmt::format("The same {}", text::counted(count, "manager"))
                                                           : text::counted(count, "manager");
  if (cure.level == "node") {
    std::vector<std::string> hosts;
    for (const auto& [id, managers] : cure.balanced) hosts.push_back(id);
    return {fmt::format("Managers on {}: then any one may die.", text::join(hosts, " and ")), moves(cure)};
  }
  std::vector<std::string> lines = {
      fmt::format("{} as {}: any one {} may die, then {}.", all, places(cure.balanced, cure.level), cure.level,
                  cure.balanced_spare == 0 ? "nothing more" : text::counted(cure.balanced_spare, "manager") + " more")};
  if (const std::string how = moves(cure); !how.empty()) lines.push_back(how);
  return lines;
}

/// Proposes a layout for each kind of declared domain with a fatal member, if its domains hold every manager exactly
/// once. Otherwise moving a manager out of one fatal domain could make another one fatal.
std::vector<std::string> declared_kinds(const Outlook& outlook, std::vector<std::string>& covered_levels) {
  std::vector<std::string> lines;
  for (const quorum::DomainQuorum* entry : outlook.fatal) {
    const model::FailureDomain& domain = domain_of(outlook, *entry);
    if (!is_declared(domain) ||
        std::find(covered_levels.begin(), covered_levels.end(), domain.level) != covered_levels.end())
      continue;
    const std::optional<quorum::Cure> cure = quorum::cure_for(outlook.cluster.topology, outlook.quorum, domain.level);
    if (!cure || (!cure->impossible && cure->balanced.empty())) continue;
    covered_levels.push_back(domain.level);
    for (std::string& line : cure->impossible ? impossible(outlook, *cure) : spread_out(outlook, *cure))
      lines.push_back(std::move(line));
  }
  return lines;
}

/// Where domains overlap, the analysis proposes no layout, but it knows how many managers must leave each domain.
std::vector<std::string> move_out(const Outlook& outlook, bool declared_only,
                                  const std::vector<std::string>& covered_levels) {
  std::vector<std::string> lines;
  for (const quorum::DomainQuorum* entry : outlook.fatal) {
    const model::FailureDomain& domain = domain_of(outlook, *entry);
    if ((declared_only && !is_declared(domain)) || lines.size() == 3) continue;
    if (std::find(covered_levels.begin(), covered_levels.end(), domain.level) != covered_levels.end()) continue;
    lines.push_back(fmt::format("Move {} out of {}: it holds {} of {}, at most {} are safe.",
                                text::counted(entry->managers - outlook.quorum.tolerated, "manager"), domain.id,
                                entry->managers, outlook.quorum.managers, outlook.quorum.tolerated));
  }
  return lines;
}

std::optional<quorum::Cure> outermost_cure(const Outlook& outlook) {
  for (const std::string_view level : {"group", "region", "zone", "rack"}) {
    if (fatal_at(outlook, level).empty()) continue;
    return quorum::cure_for(outlook.cluster.topology, outlook.quorum, level);
  }
  if (outlook.quorum.tolerated == 0) return quorum::cure_for(outlook.cluster.topology, outlook.quorum, "node");
  return std::nullopt;
}

}  // namespace

Section cure_section(const Outlook& outlook) {
  std::vector<std::string> lines;
  const int managers = outlook.quorum.managers;
  if (const std::optional<quorum::Cure> cure = outermost_cure(outlook))
    lines = cure->impossible ? impossible(outlook, *cure) : spread_out(outlook, *cure);
  std::vector<std::string> covered_levels;
  if (outlook.quorum.tolerated > 0) {
    for (std::string& line : declared_kinds(outlook, covered_levels)) lines.push_back(std::move(line));
    for (std::string& line : move_out(outlook, !lines.empty(), covered_levels)) lines.push_back(std::move(line));
  }
  if (!outlook.parting.empty())
    lines.push_back(fmt::format("Add a link between two of the sides that does not pass through {}.",
                                domain_of(outlook, *outlook.parting.front()).id));
  if (managers % 2 == 0 && !outlook.cases.empty())
    lines.push_back(fmt::format("{}{} also {} {}.", lines.empty() ? "" : "Until then ",
                                text::counted(managers - 1, "manager"), managers == 2 ? "tolerates" : "tolerate",
                                outlook.quorum.tolerated));
  if (lines.empty()) return {};
  return {"Cure", {Paragraph{fmt::format("{}", fmt::join(lines, " ")), "", "", 0}}};
}

}  // namespace planner::report
