// The limits of a verdict: what it takes for granted, and what was not checked.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/analysis/links/tunnel_ways.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/known_systems.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/output/report/not_judged.hpp"

namespace planner::report {
namespace {

/// True if the input does not describe the part at all.
bool is_absent(const model::Cluster& cluster, const application::Part& part) {
  return (part.kind == application::Kind::entry && part.basis.coverage == application::Coverage::absent) ||
         (part.kind == application::Kind::database && !cluster.database && !cluster.written.database) ||
         (part.kind == application::Kind::storage && !cluster.storage && !cluster.written.storage);
}

bool lacks_values(const model::Cluster& cluster) {
  bool some = false;
  for (const model::Service& service : cluster.services)
    for (const model::Pair& variable : service.env) {
      if (!variable.value->empty()) return false;
      some = true;
    }
  return some;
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
      list.absent.emplace_back(part.kind == application::Kind::entry ? "load balancers"
                               : has_application(facts.cluster)      ? outside_name(facts.cluster, part)
                                                                     : part.id);
    else if (!part.checked() && part.basis.coverage != application::Coverage::idle &&
             (!part.required || part.stands_for_all))
      list.why[part.basis.not_checked].push_back(part_name(part));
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
    else if (each.topic == Topic::links && each.given && links::has_tunnels(report.facts.cluster))
      list.why["with WireGuard only `simulate --cut` tries them"].emplace_back("cuts of links");
    else if (each.topic == Topic::links && each.given)
      list.absent.emplace_back("links between the managers");
    else if (each.given && each.topic != Topic::capacity)
      list.why["the figures are not complete"].push_back(name);
    else
      list.absent.push_back(name);
  }
}

std::string declared_data_words(stackfile::Reach reach, const std::string& services) {
  if (reach == stackfile::Reach::none) return fmt::format("the data of {} may be lost", services);
  if (reach == stackfile::Reach::all) return fmt::format("all nodes reach the data of {}", services);
  const bool in_zone = reach == stackfile::Reach::zone;
  return fmt::format("the data of {} stays {}", services,
                     reach == stackfile::Reach::node ? "on its node"
                     : in_zone                       ? "in its zone"
                                                     : "in its region");
}

/// What the user says of services and paths. Empty if there is nothing.
std::string declared_words(const model::Cluster& cluster) {
  std::vector<std::string> optional, users, clauses;
  std::map<stackfile::Reach, std::vector<std::string>> by_reach;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::Service& service = cluster.services[i];
    if (service.placeholder) continue;
    if (cluster.roles[i].optional == model::Optional::declared) optional.push_back(service.name);
    if (service.uses || !service.label(model::kUsesLabel).empty()) users.push_back(service.name);
    if (const auto reach = stackfile::stated_reach(service); reach && *reach != stackfile::Reach::unknown)
      by_reach[*reach].push_back(service.name);
  }
  if (!optional.empty()) clauses.push_back("the application works without " + text::enumerate(optional));
  for (const auto& [reach, names] : by_reach) clauses.push_back(declared_data_words(reach, text::enumerate(names)));
  if (!cluster.shared.empty())
    clauses.push_back("all nodes see the same files under " + text::enumerate(cluster.shared));
  if (!users.empty())
    clauses.push_back(
        fmt::format("{} {} only what `uses` names", text::enumerate(users), users.size() == 1 ? "needs" : "need"));
  return clauses.empty() ? "" : fmt::format("As declared, {}.", fmt::join(clauses, "; "));
}

}  // namespace

std::string assumed_words(const model::Cluster& cluster, const application::Part& part) {
  if (part.kind != application::Kind::quorum || !part.checked() || part.doubts.suspected) return "";
  const model::DataQuorum& quorum = cluster.quorums[*part.quorum];
  if (quorum.separate) return "";
  if (!part.basis.assumed)
    return fmt::format("As declared, {} is a cluster that works with {} of its {}.", part.id, part.members.needs,
                       text::counted(part.members.total, "member"));
  std::vector<std::string> assumed{quorum.assumption};
  const systems::System* system = systems::find_system(quorum.system);
  if (quorum.has_primary && (system == nullptr || !system->clients_learn) && quorum.needs_all.empty())
    assumed.emplace_back("it fails over by itself, and its clients or the proxy in front of it find the new primary");
  std::erase(assumed, "");
  return fmt::format("{} is a {} that needs {} of its {}, going by {}.{}{}", part.id,
                     quorum.has_primary || quorum.needs == 1 ? "cluster" : "quorum", part.members.needs,
                     text::counted(part.members.total, "member"), quorum.evidence,
                     assumed.empty() ? "" : fmt::format(" This assumes that {}.", fmt::join(assumed, ", and that ")),
                     quorum.doubt.empty() ? "" : fmt::format(" That may be wrong: {}.", quorum.doubt));
}

std::vector<std::string> assumed_storage(const application::Application& application) {
  constexpr std::size_t kNamed = 4;
  std::set<std::string> clauses;
  for (const application::Part& part : application.parts)
    clauses.insert(part.service.data.assumed.begin(), part.service.data.assumed.end());
  std::vector<std::string> sentences;
  for (const std::string& clause : clauses)
    if (sentences.size() < kNamed) sentences.push_back(text::upper(clause.substr(0, 1)) + clause.substr(1) + ".");
  if (clauses.size() > kNamed)
    sentences.push_back(fmt::format("The same holds for {} more mounts.", clauses.size() - kNamed));
  return sentences;
}

Section assumed_section(const model::Cluster& cluster, const application::Application& application,
                        const stackfile::Stack* planned) {
  std::vector<std::string> sentences, empty, proxies;
  for (const application::Part& part : application.parts) sentences.push_back(assumed_words(cluster, part));
  std::erase(sentences, "");
  const auto is_recognised = [&](const application::Part& part) {
    return part.basis.assumed && !assumed_words(cluster, part).empty();
  };
  if (std::ranges::any_of(application.parts, is_recognised))
    sentences.push_back(
        cluster.as_written || cluster.live
            ? "To correct a cluster, give its services the labels swarmplan.quorum=NAME and swarmplan.needs=N."
            : "To correct a cluster, declare it in [quorums.NAME] of the spec; `needs = 1` says that one member is "
              "enough.");
  if (std::string declared = declared_words(cluster); !declared.empty()) sentences.push_back(std::move(declared));
  for (const application::Part& part : application.parts) {
    if (part.checked() && !part.basis.note.empty() && !part.doubts.unsure && part.members.unseen == 0)
      sentences.push_back(text::upper(part.basis.note.substr(0, 1)) + part.basis.note.substr(1) + ".");
    if (part.required && part.service.data.certificates && !part.service.held && !part.service.data.may_stay_behind())
      proxies.push_back(part.id);
    if (part.required && part.keeps_data_in_memory() && part.checked() && !part.doubts.suspected &&
        part.service.restart_blocker == application::RestartBlocker::none)
      empty.push_back(part.id);
  }
  if (!proxies.empty())
    sentences.push_back(fmt::format("On another node, {} {} certificates again. Let's Encrypt limits how often.",
                                    text::enumerate(proxies), proxies.size() == 1 ? "requests its" : "request their"));
  if (!empty.empty())
    sentences.push_back(text::enumerate(empty) + (empty.size() == 1 ? " has no volume, so it comes back empty."
                                                                    : " have no volume, so they come back empty."));
  const auto gets_spread = [](const model::Service& service) {
    return !service.spread_written && !service.preferences.empty() && service.count() > 1;
  };
  if (!cluster.compose.empty() && planned != nullptr && std::ranges::any_of(planned->services, gets_spread))
    sentences.emplace_back("You deploy the output of `swarmplan stack`, which adds a spread to services without one.");
  std::ranges::move(assumed_storage(application), std::back_inserter(sentences));
  if (cluster.live && lacks_values(cluster) && !unneeded_words(cluster, application).empty())
    sentences.emplace_back(
        "No variable names a tool. The dump has no values of variables; `swarmplan snapshot --env` keeps them.");
  if (cluster.as_written) std::ranges::copy(cluster.as_written->assumed, std::back_inserter(sentences));
  Section section{"Assumed", {}};
  for (std::string& sentence : sentences) section.blocks.emplace_back(Paragraph{std::move(sentence), "", "-", 0});
  return section;
}

Section not_checked_section(const Report& report) {
  if (!report.facts.cluster.has_layout())
    return {
        "",
        {Paragraph{"the managers, zones, and whatever runs outside the stack. Save the output of `docker node ls` as "
                   "nodes.txt, or write a spec.",
                   "Not checked:", "", 0}}};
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
                              report.facts.cluster.as_written ? "input"
                              : report.facts.cluster.live     ? "dump"
                                                              : "spec",
                              list.absent.size() == 1 ? "this" : "them"),
                  "Not checked:", "", 0});
  return section;
}

}  // namespace planner::report
