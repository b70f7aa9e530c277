// Builds the section "Managers", which gives their numbers, the smallest sets of places whose loss takes the quorum,
// and the effect of a partition between two sites.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kFatalSetsNamed = 4;

/// Names the smallest fatal sets of domains, for the outermost level at which only some sets of that size are fatal.
std::string fatal_sets(const Outlook& outlook) {
  for (const quorum::LevelQuorum& level : outlook.quorum.levels) {
    if (level.level == "node" || level.losses.empty()) continue;
    const quorum::LossOfSome& loss = level.losses.back();
    if (loss.lost < 2 || loss.fatal.decimal == loss.total.decimal) continue;
    std::vector<std::string> sets;
    for (const std::vector<std::string>& set : level.cut_sets.sets)
      if (std::ssize(set) == loss.lost && sets.size() < kFatalSetsNamed)
        sets.push_back(text::enumerate(text::domain_names(set)));
    if (sets.empty()) continue;
    return fmt::format("The Swarm loses its quorum if any of these sets of {} {} fails: {}.{}",
                       text::number_word(loss.lost), text::plural(level.level), fmt::join(sets, "; "),
                       std::to_string(sets.size()) == loss.fatal.decimal ? "" : " There are more such sets.");
  }
  return "";
}

/// Says which side of a partition keeps the quorum, if exactly two outermost places hold all managers.
std::string two_sides(const Outlook& outlook) {
  std::vector<const quorum::DomainQuorum*> sides;
  for (const quorum::DomainQuorum& entry : outlook.quorum.domains)
    if (entry.managers > 0 && domain_of(outlook, entry).level == outlook.level) sides.push_back(&entry);
  if (sides.size() != 2 || sides[0]->managers + sides[1]->managers != outlook.quorum.up) return "";
  const quorum::DomainQuorum& larger = *sides[sides[0]->managers > sides[1]->managers ? 0 : 1];
  return fmt::format(
      "If the network between {} and {} is partitioned, {} keeps the quorum.",
      text::domain_name(domain_of(outlook, *sides[0]).id), text::domain_name(domain_of(outlook, *sides[1]).id),
      larger.managers < outlook.quorum.majority ? "neither side" : text::domain_name(domain_of(outlook, larger).id));
}

}  // namespace

Section managers_section(const Outlook& outlook) {
  const quorum::Quorum& quorum = outlook.quorum;
  std::string numbers =
      fmt::format("The Swarm has {} and needs {}, so {} may be down.", text::counted(quorum.managers, "manager"),
                  quorum.majority, quorum.tolerated == 0 ? "none" : std::to_string(quorum.tolerated));
  if (quorum.managers % 2 == 0)
    numbers += fmt::format(" {} would tolerate as many.", text::counted(quorum.managers - 1, "manager"));
  Section section{"Managers", {}};
  for (const std::string& sentence : {numbers, fatal_sets(outlook), two_sides(outlook)})
    if (!sentence.empty()) section.blocks.emplace_back(plain(sentence));
  return section;
}

}  // namespace planner::report
