// "What to change": a fix for each weak part, the weakest first, and then the errors that the verdict does not cover.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/part_fix.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/rules/placement_fix.hpp"
#include "planner/rules/rule.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kOwnFixesAtMost = 2;  // of services that stop for the same reason
constexpr std::size_t kErrorsAtMost = 3;
constexpr std::size_t kSettledAtMost = 8;

std::string as_sentence(const std::string& words) {
  return words.empty() ? "" : text::upper(words.substr(0, 1)) + words.substr(1) + ".";
}

std::string fix_of_many(application::Cause cause, const std::vector<std::string>& services) {
  const std::string names = text::join(services, " and ");
  if (cause == application::Cause::data)
    return fmt::format(
        "These services keep their data on a node: {}. Replicate that data, or move it to storage that other nodes "
        "reach. Otherwise keep backups, and accept the outage.",
        names);
  if (cause == application::Cause::pinned)
    return fmt::format("Relax the constraints of {}, or add nodes elsewhere that meet them.", names);
  if (cause == application::Cause::room)
    return fmt::format("Add nodes that may run {}, or lower the reservations.", names);
  if (cause == application::Cause::attempts)
    return fmt::format("Remove max_attempts from the restart policy of {}.", names);
  if (cause == application::Cause::server)
    return fmt::format("Keep the data of {} on storage that does not depend on one node.", names);
  if (cause == application::Cause::partition)
    return fmt::format("Add a link, so that no loss cuts the nodes of {} off from the managers.", names);
  return fmt::format("Let Swarm replace the tasks of {}: set the restart condition to any.", names);
}

/// Empty if nothing about the managers is wrong, or only that one place holds every node.
std::string fix_of_managers(const rules::Facts& facts) {
  if (!facts.quorum || !distribution::needs_advice(facts.cluster, *facts.quorum, facts.limits)) return "";
  std::string words = rules::managers_fix(facts) + ".";
  words.replace(0, 1, text::upper(words.substr(0, 1)));
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice || (advice->best.seat_changes == 0 && !advice->with_new_site)) return words;
  return words + " `swarmplan suggest` shows that layout.";
}

std::vector<std::string> fixes_of_parts(const Survey& survey) {
  std::map<application::Cause, std::vector<std::string>> services;
  for (const Weakness& weak : survey.verdict.weaknesses)
    if (weak.hit.outcome.stops() && weak.hit.part->kind == application::Kind::service && !weak.hit.part->is_member())
      services[weak.hit.outcome.cause].push_back(weak.hit.part->id);
  const rules::Facts& facts = survey.facts;
  std::string managers = fix_of_managers(facts);
  std::vector<std::string> fixes;
  for (const Weakness& weak : survey.verdict.weaknesses) {
    const application::Part& part = *weak.hit.part;
    if (!weak.hit.outcome.stops()) continue;
    const std::vector<std::string>& alike = services[weak.hit.outcome.cause];
    if (part.kind == application::Kind::swarm)
      fixes.push_back(std::exchange(managers, ""));
    else if (part.kind != application::Kind::service || part.is_member() || alike.size() <= kOwnFixesAtMost)
      fixes.push_back(as_sentence(rules::hit_fix_words(facts, weak.hit, weak.worst)));
    else if (part.id == alike.front())
      fixes.push_back(fix_of_many(weak.hit.outcome.cause, alike));
  }
  fixes.push_back(std::move(managers));
  if (std::ranges::any_of(survey.verdict.whole,
                          [&](auto each) { return facts.cluster.topology.domains[each].level == "zone"; }))
    fixes.emplace_back("To survive the loss of a zone, spread the nodes over three zones.");
  std::erase(fixes, "");
  return fixes;
}

struct Advice {
  std::string words;
  std::vector<std::string> lines = {};
};

/// What would settle each part whose state is not known, the first few.
void add_settling(const Survey& survey, std::vector<Advice>& advice) {
  const model::Cluster& cluster = survey.facts.cluster;
  std::set<std::string> said;
  const auto add = [&](const application::Part& part, application::Cause cause) {
    std::string words = as_sentence(application::words_to_settle(cluster, part, cause));
    if (said.size() == kSettledAtMost || !said.insert(words).second) return;
    std::vector<std::string> lines = application::lines_to_settle(cluster, part, cause);
    if (!lines.empty())
      words += cluster.as_written ? " To declare it, adapt this and add it to deploy.labels of each of its services:"
               : cluster.live     ? " To declare it, adapt and run:"
                                  : " To declare it, adapt this and add it to the spec:";
    advice.push_back({std::move(words), std::move(lines)});
  };
  for (const Weakness& weak : survey.verdict.weaknesses)
    if (!weak.hit.outcome.stops() && weak.hit.part->kind != application::Kind::swarm)
      add(*weak.hit.part, weak.hit.outcome.cause);
  for (const application::Part* part : survey.verdict.unchecked)
    if (!part->stands_for_all || part->is_hosts()) add(*part, application::Cause::not_checked);
}

/// Only the user knows which services matter.
std::string optional_hint(const Survey& survey) {
  const application::Application& all = survey.facts.application;
  const auto weak = std::ranges::find_if(survey.verdict.weaknesses, [&](const Weakness& each) {
    return each.hit.part->kind == application::Kind::service && !each.hit.part->stands_for_all && !each.hit.part->store;
  });
  if (weak == survey.verdict.weaknesses.end()) return "";
  const bool labels = survey.facts.cluster.live || survey.facts.cluster.as_written;
  if (why_it_matters(all, *weak->hit.part).empty())
    return fmt::format("If the application works without {}, say so with {}.", weak->hit.part->id,
                       labels ? "the label swarmplan.optional=true" : "`optional = true`");
  const std::vector<model::Service>& services = survey.facts.cluster.services;
  const auto service = std::ranges::find(services, weak->hit.part->id, &model::Service::name);
  if (weak->hit.outcome.cause != application::Cause::data ||
      !survey.facts.cluster.roles[static_cast<std::size_t>(service - services.begin())].proxy)
    return "";
  return fmt::format("If {} may lose its data, such as certificates that it can fetch again, say so with {}.",
                     weak->hit.part->id, labels ? "the label swarmplan.data=disposable" : "`data = \"disposable\"`");
}

/// A path may be network storage that its name does not show.
std::string shared_hint(const Survey& survey) {
  const auto on_path = [](const Weakness& weak) {
    return weak.hit.outcome.cause == application::Cause::data && weak.hit.part->data.path.starts_with('/');
  };
  const auto weak = std::ranges::find_if(survey.verdict.weaknesses, on_path);
  if (weak == survey.verdict.weaknesses.end()) return "";
  return fmt::format("If all nodes share {}, name it {}with --shared.", weak->hit.part->data.path,
                     survey.facts.cluster.live || survey.facts.cluster.as_written ? "" : "in `shared` of [stack], or ");
}

}  // namespace

Section changes_section(const Survey& survey, const std::vector<text::Finding>& findings) {
  std::vector<Advice> fixes;
  for (std::string& words : fixes_of_parts(survey)) fixes.push_back({std::move(words)});
  add_settling(survey, fixes);
  std::set<std::string> shown;
  for (const text::Finding& finding : findings) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (finding.severity != text::Severity::error || (rule != nullptr && rule->in_story)) continue;
    if (shown.size() < kErrorsAtMost && shown.insert(finding.rule).second)
      fixes.push_back(
          {fmt::format("Error {}: {}{}{}", finding.rule, finding.message, finding.message.ends_with('?') ? "" : ".",
                       finding.help.empty() ? "" : fmt::format(" Fix: {}.", finding.help))});
  }
  Section section{"What to change", {}, Purpose::changes};
  int number = 0;
  for (const auto& [words, lines] : fixes) {
    section.blocks.emplace_back(Paragraph{words, "", fixes.size() == 1 ? "" : fmt::format("{}.", ++number), 0});
    for (const std::string& line : lines) section.blocks.emplace_back(Command{line, fixes.size() == 1 ? 0 : 1});
  }
  if (const std::string hint = optional_hint(survey); !hint.empty()) section.blocks.emplace_back(plain(hint));
  if (const std::string hint = shared_hint(survey); !hint.empty()) section.blocks.emplace_back(plain(hint));
  return section;
}

}  // namespace planner::report
