// The limits of a verdict: what it takes for granted, and what was not checked.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/output/report/not_judged.hpp"

namespace planner::report {
namespace {

/// True if the input does not describe the part at all.
bool is_absent(const model::Cluster& cluster, const application::Part& part) {
  return (part.kind == application::Kind::entry && part.gap == application::Gap::absent) ||
         (part.kind == application::Kind::database && !cluster.database && !cluster.written.database) ||
         (part.kind == application::Kind::storage && !cluster.storage && !cluster.written.storage);
}

struct Unchecked {
  std::vector<std::string> absent;                      // topics that the input does not describe
  std::map<std::string, std::vector<std::string>> why;  // the others, by their reason
};

void add_unchecked_parts(const rules::Facts& facts, Unchecked& list) {
  if (!facts.cluster.services_unread && std::ranges::all_of(facts.cluster.services, &model::Service::placeholder))
    list.absent.emplace_back("services");
  for (const application::Part& part : facts.application.parts) {
    if (is_absent(facts.cluster, part))
      list.absent.emplace_back(part.kind == application::Kind::entry ? "load balancers" : part.id);
    else if (!part.checked() && part.gap != application::Gap::idle && (!part.required || part.stands_for_all))
      list.why[part.not_checked].push_back(part_name(part));
  }
}

void add_unchecked_topics(const Report& report, Unchecked& list) {
  const bool services = !std::ranges::all_of(report.facts.cluster.services, &model::Service::placeholder);
  for (const NotJudged& each : list_not_judged(report)) {
    const bool of_swarm = each.topic == Topic::links || each.topic == Topic::latency ||
                          each.topic == Topic::failure_rates || each.topic == Topic::capacity;
    const std::string name(name_of(each.topic));
    if (!of_swarm && each.topic != Topic::dns) continue;
    if (each.given && of_swarm && !report.facts.quorum)
      list.why["this is checked only for a Swarm"].push_back(name);
    else if (each.topic == Topic::capacity && each.given && services)
      list.why["that needs the size of every node and services that reserve CPUs or memory"].push_back(name);
    else if (each.topic == Topic::links && each.given)
      list.absent.emplace_back("links between the managers");
    else if (each.given && each.topic != Topic::capacity)
      list.why["the figures are not complete"].push_back(name);
    else
      list.absent.push_back(name);
  }
}

}  // namespace

std::string assumed_words(const model::Cluster& cluster, const application::Part& part) {
  if (!part.assumed || !part.checked() || !part.quorum || part.suspected) return "";
  return fmt::format("{} is a quorum that needs {} of its {}, going by {}.", part.id, part.needs,
                     text::counted(part.members, "member"), cluster.quorums[*part.quorum].evidence);
}

std::vector<std::string> assumed_storage(const application::Application& application) {
  constexpr std::size_t kNamed = 4;
  std::set<std::string> clauses;
  for (const application::Part& part : application.parts)
    clauses.insert(part.data.assumed.begin(), part.data.assumed.end());
  std::vector<std::string> sentences;
  for (const std::string& clause : clauses)
    if (sentences.size() < kNamed) sentences.push_back(text::upper(clause.substr(0, 1)) + clause.substr(1) + ".");
  if (clauses.size() > kNamed)
    sentences.push_back(fmt::format("The same holds for {} more mounts.", clauses.size() - kNamed));
  return sentences;
}

Section assumed_section(const rules::Facts& facts) {
  Section section{"Assumed", {}};
  for (const application::Part& part : facts.application.parts)
    if (const std::string words = assumed_words(facts.cluster, part); !words.empty())
      section.blocks.emplace_back(Paragraph{words, "", "-", 0});
  if (!section.blocks.empty())
    section.blocks.emplace_back(Paragraph{
        fmt::format(
            "To correct a quorum, declare it in [quorums.NAME] of {} spec; `needs = 1` says that it is not one.",
            facts.cluster.live ? "a" : "the"),
        "", "-", 0});
  for (const application::Part& part : facts.application.parts)
    if (part.checked() && !part.note.empty() && !part.unsure && part.unseen == 0)
      section.blocks.emplace_back(
          Paragraph{text::upper(part.note.substr(0, 1)) + part.note.substr(1) + ".", "", "-", 0});
  const auto gets_spread = [](const model::Service& service) {
    return !service.spread_written && !service.preferences.empty() && service.count() > 1;
  };
  if (!facts.cluster.compose.empty() && facts.quorum && std::ranges::any_of(facts.stack.services, gets_spread))
    section.blocks.emplace_back(Paragraph{
        "You deploy the output of `swarmplan stack`, which adds a spread to services without one.", "", "-", 0});
  for (const std::string& words : assumed_storage(facts.application))
    section.blocks.emplace_back(Paragraph{words, "", "-", 0});
  return section;
}

Section not_checked_section(const Report& report) {
  Unchecked list;
  add_unchecked_parts(report.facts, list);
  add_unchecked_topics(report, list);
  Section section;
  for (const auto& [why, names] : list.why)
    section.blocks.emplace_back(
        Paragraph{fmt::format("{}, because {}.", text::join(names, " and "), why), "Not checked:", "", 0});
  if (!list.absent.empty())
    section.blocks.emplace_back(
        Paragraph{fmt::format("{}. The {} does not describe {}.", text::join(list.absent, " and "),
                              report.facts.cluster.live ? "dump" : "spec", list.absent.size() == 1 ? "this" : "them"),
                  "Not checked:", "", 0});
  return section;
}

}  // namespace planner::report
