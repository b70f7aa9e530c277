// Sorts the nodes and the services of a running Swarm by what is wrong with them.
#include <algorithm>

#include "planner/base/docker/node_match.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/output/report/outage/outage_parts.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::report {
namespace {

void add_down_nodes(Damage& damage) {
  const live::Swarm& dump = *damage.facts.dump;
  const std::vector<std::string> names = live::node_names(dump);
  const bool new_leader = live::leader_has_changed(dump);  // A change of the leader has a paragraph of its own.
  damage.nodes = damage.managers = rules::managers_to_start(damage.facts);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const live::Node& node = dump.nodes[i];
    if (live::is_replaced(node)) {
      damage.nodes.push_back("the stale node " + live::name_of(node));
    } else if (node.manager && node.state == "down" && !live::is_down(node)) {
      damage.nodes.push_back(names[i]);
      damage.voters.push_back(&node);
    } else if (!node.manager && live::is_down(node)) {
      damage.nodes.push_back(names[i]);
      if (!live::awaits_promotion(node)) damage.workers.push_back(names[i]);
    } else if (node.state == "unknown" && !live::is_down(node) && !new_leader) {
      damage.unknown.push_back(names[i]);
    }
  }
}

bool has_ready_namesake(const live::Swarm& dump, const live::Node& node) {
  return !node.hostname.empty() && std::ranges::any_of(dump.nodes, [&](const live::Node& other) {
    return other.hostname == node.hostname && other.state == "ready";
  });
}

/// Nobody can start the entry that a machine has left behind when it joined again.
void set_old_entries_apart(Damage& damage) {
  const live::Swarm& dump = *damage.facts.dump;
  for (const live::Node& node : dump.nodes) {
    if (node.state != "down" || !has_ready_namesake(dump, node)) continue;
    if (std::erase(damage.managers, node.id) + std::erase(damage.workers, node.id) == 0) continue;
    std::erase(damage.nodes, node.id);
    damage.old_entries.push_back(&node);
  }
}

void add_services_now(Damage& damage) {
  for (const outage::ServiceNow& service : damage.facts.swarm_now.services) {
    if (service.is_down())
      damage.down.push_back(&service);
    else if (service.is_short())
      damage.short_of_replicas.push_back(&service);
    else if (service.update_waits)
      damage.updates_waiting.push_back(&service);
    else if (service.completed)
      damage.completed.push_back(&service);
    if (service.is_stranded() && service.keeps_data() && !service.left->restarted_on.empty())
      (service.left->may_be_old ? damage.moved : damage.restarted_empty).push_back(&service);
  }
}

std::vector<const live::Node*> nodes_allowed(const rules::Facts& facts, const model::Service& service) {
  const docker::Placement placement = docker::read_placement(service.constraints);
  std::vector<const live::Node*> nodes;
  for (const live::Node& node : facts.dump->nodes)
    if (docker::may_run(live::attributes_of(node), placement.constraints)) nodes.push_back(&node);
  return nodes;
}

/// Returns true if the constraints of the service allow a node that is down, and none that is up.
bool is_pinned_to_down_node(const rules::Facts& facts, const std::string& name) {
  const auto service = std::ranges::find(facts.cluster.services, name, &model::Service::name);
  if (service == facts.cluster.services.end() || (!service->is_global() && service->count() == 0)) return false;
  const std::vector<const live::Node*> nodes = nodes_allowed(facts, *service);
  return !nodes.empty() && std::ranges::all_of(nodes, [](const auto* node) { return live::is_down(*node); });
}

bool has_member_for_down_node(const rules::Facts& facts, const model::DataQuorum& quorum) {
  return std::ranges::any_of(facts.cluster.services, [&](const model::Service& service) {
    return std::ranges::count(quorum.services, service.name) > 0 &&
           std::ranges::any_of(nodes_allowed(facts, service), [](const auto* node) { return live::is_down(*node); });
  });
}

/// Tasks show better than constraints whether a service runs. `docker service ls` may count a task that is lost.
void add_stopped_service(const std::string& name, Damage& damage) {
  const std::vector<outage::ServiceNow>& services = damage.facts.swarm_now.services;
  const auto shown = std::ranges::find_if(services, [&](const outage::ServiceNow& each) {
    return each.name == name || std::ranges::count(each.written_as, name) > 0;
  });
  if (shown == services.end())
    damage.without_node.push_back(name);
  else if (shown->only_counted ? shown->running > 0 : shown->wanted == 0)
    damage.without_node.push_back(shown->name);
}

/// Adds the parts that have stopped according to the verdict, if a node that is down explains it.
void add_stopped_parts(Damage& damage) {
  const rules::Facts& facts = damage.facts;
  for (const application::Part* part : facts.verdict.stopped) {
    if (part->hindered()) continue;
    if (part->kind == application::PartKind::service && facts.cluster.has_given_stacks() &&
        is_pinned_to_down_node(facts, part->id))
      add_stopped_service(part->id, damage);
    if (part->kind == application::PartKind::quorum && part->checked() &&
        has_member_for_down_node(facts, facts.cluster.quorums[*part->quorum]))
      damage.stopped_quorums.push_back(part);
  }
}

}  // namespace

ServicesNow Damage::troubled() const {
  ServicesNow all = down;
  all.insert(all.end(), short_of_replicas.begin(), short_of_replicas.end());
  all.insert(all.end(), updates_waiting.begin(), updates_waiting.end());
  return all;
}

std::vector<std::string> Damage::services_down() const {
  std::vector<std::string> names = service_names(down);
  names.insert(names.end(), without_node.begin(), without_node.end());
  return names;
}

bool Damage::is_none() const {
  return nodes.empty() && unknown.empty() && old_entries.empty() && troubled().empty() && completed.empty();
}

const text::Finding* explanation_of(const Damage& damage, const outage::ServiceNow& service) {
  if (!service.waits_for.empty() || service.starting) return nullptr;
  for (const text::Finding& finding : damage.report.findings) {
    const bool is_about_it = finding.place == service.name || std::ranges::count(finding.services, service.name) > 0;
    const rules::Rule* rule = is_about_it ? rules::find_rule(finding.rule) : nullptr;
    if (rule == nullptr || finding.severity != text::Severity::error || rule->harm != model::Harm::start) continue;
    // The rules on a running Swarm say what is down, and not why. A task stays New only for lack of an address.
    if (rules::group_of(*rule).name != "live" && service.unallocated == (rule->id == rules::RuleId::network_too_small))
      return &finding;
  }
  return nullptr;
}

Damage damage_of(const Report& report) {
  Damage damage{report, report.facts};
  add_down_nodes(damage);
  damage.together = rules::down_together(*report.facts.dump);
  if (!damage.lacks_quorum() && !damage.together) set_old_entries_apart(damage);
  add_services_now(damage);
  if (!damage.nodes.empty()) add_stopped_parts(damage);
  return damage;
}

}  // namespace planner::report
