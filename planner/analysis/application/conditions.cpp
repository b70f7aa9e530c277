#include "planner/analysis/application/conditions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::application {
namespace {

/// If the server of the storage is a node of the layout, the evaluator counts its loss.
std::vector<model::Condition> conditions_of(const Part& part) {
  std::vector<model::Condition> conditions = part.basis.conditions;
  const bool servers_are_nodes = std::ranges::any_of(part.members.groups, [&](const Group& group) {
    return !group.servers.empty() && group.servers.size() >= part.service.data.storage.size();
  });
  if (!part.service.data.storage.empty() && !servers_are_nodes)
    conditions.push_back({model::kStorageCondition, "the storage behind {} outlives the loss",
                          part.service.data.storage, part.service.data.systems});
  if (!part.service.data.condition.empty())
    conditions.push_back({"major-version", part.service.data.condition, {}, {part.id}});
  if (const stackfile::KeptData& data = part.service.data; data.may_lose_folder && !part.is_member())
    conditions.push_back({model::kFolderCondition,
                          data.folder.empty()
                              ? "you can afford to lose the data of {}, which has no mount"
                              : fmt::format("you can afford to lose the files of {{}} in {}", data.folder),
                          {part.id}});
  if (part.service.data.has_unknown_folder && !part.is_member())
    conditions.push_back({model::kFolderCondition, "a mount covers the data folder of {}", {part.id}});
  if (part.is_member() && !part.service.data.missing_mount.empty())
    conditions.push_back({"data-folder-not-mounted",
                          "the members can start empty, because no mount covers the data folder of {}",
                          {part.id}});
  return conditions;
}

/// Returns the kinds of conditions on what follows after a part has lost a member: a restart, a failover or lost data.
/// The others must hold even before a loss, or speak of things whose place is not known.
std::set<std::string_view> kinds_after_lost_member(const model::Cluster& cluster) {
  std::set<std::string_view> kinds{"own-failover",         "host-port-moves",    "restart-variables",
                                   "replica-not-replaced", "port-of-one-member", model::kFolderCondition};
  for (const model::Hazard& hazard : cluster.hazards)
    if (hazard.harm == model::Harm::comeback) kinds.insert(hazard.rule);
  for (const model::Hazard& hazard : cluster.hazards)
    if (hazard.harm != model::Harm::comeback) kinds.erase(hazard.rule);
  return kinds;
}

/// Real nodes can be lost in any number, and the evaluator does not know which of them have the labels.
model::Condition condition_on(const model::AskedLabels& asked, bool has_layout) {
  const std::string labels = text::join(asked.labels, " and ");
  if (asked.nodes == 1) return {"node-labels", "you have labelled nodes with {}", {labels}, asked.labels, 1};
  return {
      .kind = "node-labels",
      .clause = fmt::format("at least {} nodes have the label{} {}{}", asked.nodes, asked.labels.size() == 1 ? "" : "s",
                            labels, has_layout && !asked.pins ? ", and the loss spares one of them" : ""),
      .subject = asked.labels,
      .amount = static_cast<double>(asked.nodes)};
}

/// Services of other stacks can join a network that is external or has a name.
bool has_open_network(const model::ComposeObjects& objects) {
  return std::ranges::any_of(objects.networks, [](const yaml::YamlField& field) {
    const stackfile::StackObject network = stackfile::read_object(field);
    return network.external || network.name.is_given();
  });
}

/// A stack may lose its only port in the conversion, or have it in a Compose file that the spec does not name.
std::vector<model::Condition> conditions_of_closed_stacks(const model::Cluster& cluster) {
  if (cluster.control != model::Control::centralized) return {};
  std::set<std::string_view> reached;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].published || cluster.roles[i].routed) reached.insert(cluster.services[i].stack);
  std::vector<model::Condition> conditions;
  for (const model::StackSource& stack : cluster.stacks) {
    if (stack.as_written || stack.files.empty() || stack.error || reached.contains(stack.prefix) ||
        has_open_network(stack.content ? stack.content->objects : cluster.objects))
      continue;
    conditions.push_back({.kind = model::kClosedCondition,
                          .clause = "no client has to reach {}, which has no published port, route, tunnel or "
                                    "external network",
                          .things = {stack.prefix.empty() ? "the stack" : "the stack " + stack.prefix},
                          .subject = {stack.prefix},
                          .stack = stack.prefix});
  }
  return conditions;
}

}  // namespace

void add_label_conditions(const model::Cluster& cluster, Application& application) {
  if (cluster.asked_labels.empty()) return;
  std::map<std::string_view, std::string_view> declared;
  for (const model::Service& service : cluster.services) declared.emplace(service.name, service.declared_name());
  std::map<std::string_view, std::vector<const model::AskedLabels*>> by_part;
  for (const model::AskedLabels& asked : cluster.asked_labels)
    for (const std::string& service : asked.services) by_part[declared[service]].push_back(&asked);
  for (Part& part : application.parts)
    if (part.kind == PartKind::service)
      for (const model::AskedLabels* asked : by_part[part.id])
        part.basis.conditions.push_back(condition_on(*asked, cluster.has_layout()));
}

std::set<std::size_t> required_quorums(const Application& application) {
  std::set<std::size_t> quorums;
  for (const Part& part : application.parts)
    if (part.kind == PartKind::quorum && part.required) quorums.insert(*part.quorum);
  return quorums;
}

bool counts_for_verdict(const Part& part, const std::set<std::size_t>& quorums) {
  return part.required || (part.is_member() && quorums.contains(*part.quorum));
}

std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application) {
  return conditions_of(cluster, application, all_losses(cluster, application));
}

LossesInQuestion all_losses(const model::Cluster& cluster, const Application& application) {
  return {[](const Part&) { return true; }, find_heartbeat_risk(cluster, application)};
}

/// With links, a loss may also cut off the members that it does not take.
LossesInQuestion losses_of_goals(const model::Cluster& cluster, const Application& application,
                                 const std::vector<model::SurvivalGoal>& goals) {
  const auto is_hit = [&cluster, &application, goals](HostIndex host) {
    const auto is_named = [&](model::DomainIndex each) {
      return names_level(goals, cluster.topology.domains[each].level);
    };
    return (application.hosts[host].machine && names_level(goals, model::name_of(model::Level::node))) ||
           std::ranges::any_of(application.domains_of[host], is_named);
  };
  const auto hit = [&application, is_hit](const Part& part) {
    return application.links ||
           std::ranges::any_of(most_on_hosts(application, part), is_hit, &std::pair<HostIndex, int>::first);
  };
  return {hit, find_heartbeat_risk(cluster, application, goals)};
}

LossesInQuestion one_loss(const Application& application, std::span<const Outcome> outcomes,
                          const std::optional<HeartbeatRisk>& heartbeat) {
  const auto hit = [&application, outcomes](const Part& part) {
    const Outcome& outcome = outcomes[at(&part - application.parts.data())];
    return outcome.state != State::works || outcome.left < part.members.up;
  };
  return {hit, heartbeat};
}

std::vector<OnlyIf> conditions_of(const model::Cluster& cluster, const Application& application,
                                  const LossesInQuestion& losses) {
  std::vector<OnlyIf> all;
  std::set<std::pair<std::string, std::string>> known;
  std::set<std::string_view> covered{""};
  for (const Part& part : application.parts)
    if (part.optional != model::Optional::stack) covered.insert(part.stack);
  const auto add = [&](const std::string& part, const model::Condition& condition) {
    if (!covered.contains(condition.stack)) return;
    if (known.emplace(part, clause_of(condition)).second) all.push_back({part, condition});
  };
  for (const model::Hazard& hazard : cluster.hazards)
    if (hazard.service.empty()) add("", hazard.condition);
  const std::set<std::size_t> quorums = required_quorums(application);
  const std::set<std::string_view> after_lost_member = kinds_after_lost_member(cluster);
  const bool on_hosts = cluster.control == model::Control::decentralized;  // The hosts represent their services.
  for (const Part& part : application.parts)
    if (counts_for_verdict(part, quorums) || (on_hosts && part.kind == PartKind::service))
      for (const model::Condition& condition : conditions_of(part))
        if (!after_lost_member.contains(condition.kind) || losses.hit(part)) add(part.id, condition);
  for (const Part& part : application.parts)
    for (const model::Condition& condition : part.basis.conditions)
      if (condition.kind == model::kWaitingCondition && part.optional == model::Optional::no) add("", condition);
  // The address of a store is often in a file or a secret, so its users may not be known.
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].optional == model::Optional::off && cluster.roles[i].store)
      add("",
          {"store-turned-off", "the application needs nothing from {}, with 0 replicas", {cluster.services[i].name}});
  if (!cluster.undefined_stores.empty())
    add("", {"store-in-another-stack",
             fmt::format("{{}}, which these files name and do not define, {} the loss too{}",
                         cluster.undefined_stores.size() == 1 ? "survives" : "survive",
                         cluster.has_given_stacks() ? " (--stack NAME=FILE adds another stack)" : ""),
             cluster.undefined_stores});
  for (const model::Condition& condition : cluster.conditions) add("", condition);
  for (const model::Condition& condition : conditions_of_closed_stacks(cluster)) add("", condition);
  std::ranges::stable_sort(all, {}, [](const OnlyIf& each) { return std::tie(each.part, each.condition.clause); });
  if (losses.heartbeat) add("", condition_of(cluster, *losses.heartbeat));
  return all;
}

std::string clause_of(const model::Condition& condition) {
  std::string clause = condition.clause;
  if (condition.things.empty()) return clause;
  std::vector<std::string> things = condition.things;
  std::ranges::sort(things);
  things.erase(std::unique(things.begin(), things.end()), things.end());
  return clause.replace(clause.rfind("{}"), 2, text::enumerate(things));
}

std::vector<std::string> clauses_of(const std::vector<OnlyIf>& conditions) {
  std::vector<model::Condition> merged;
  std::map<std::string_view, std::size_t> by_clause;
  for (const auto& [part, condition] : conditions) {
    const auto [found, fresh] = by_clause.try_emplace(condition.clause, merged.size());
    if (fresh) merged.push_back({condition.kind, condition.clause});
    std::vector<std::string>& things = merged[found->second].things;
    things.insert(things.end(), condition.things.begin(), condition.things.end());
  }
  std::vector<std::string> clauses;
  clauses.reserve(merged.size());
  for (const model::Condition& condition : merged) clauses.push_back(clause_of(condition));
  return clauses;
}

}  // namespace planner::application
