#include "planner/analysis/application/stack_verdicts.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace planner::application {
namespace {

using PartsByStack = std::map<std::string, std::vector<std::size_t>>;

/// Returns what each stack is there for. A quorum stands for its members.
PartsByStack purposes_of_stacks(const model::Cluster& cluster, const Application& application) {
  PartsByStack stacks;
  for (const model::ServiceRole& role : cluster.roles) stacks[role.stack];
  for (const model::StackSource& stack : cluster.stacks) stacks[stack.prefix];
  std::map<std::size_t, std::size_t> of_quorum;
  for (std::size_t i = 0; i < application.parts.size(); ++i) {
    const Part& part = application.parts[i];
    if (part.kind == PartKind::quorum) of_quorum.emplace(*part.quorum, i);
    if (part.serves_stack) stacks[part.stack].push_back(part.is_member() ? of_quorum.at(*part.quorum) : i);
  }
  return stacks;
}

/// Returns the required parts outside the Swarm whose users are not known. Any stack may need them.
std::vector<std::size_t> parts_without_user(const model::Cluster& cluster, const Application& application) {
  std::set<std::size_t> used;
  for (const Part& part : application.parts) used.insert(part.dependencies.uses.begin(), part.dependencies.uses.end());
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < application.parts.size(); ++i) {
    const Part& part = application.parts[i];
    const bool is_outside =
        part.kind > PartKind::service || (part.quorum && cluster.quorums[*part.quorum].services.empty());
    if (is_outside && part.required && !used.contains(i)) found.push_back(i);
  }
  return found;
}

/// What is in front of a used part does not count, because a client inside the Swarm does not pass it.
std::vector<const Part*> needed_parts(const Application& application, const std::vector<std::size_t>& purposes) {
  std::vector<const Part*> parts;
  std::set<std::size_t> seen;
  const auto add = [&](const std::vector<std::size_t>& more) {
    for (const std::size_t each : more)
      if (application.parts[each].optional != model::Optional::declared && seen.insert(each).second)
        parts.push_back(&application.parts[each]);
  };
  add(purposes);
  for (const std::size_t own : purposes) add(application.parts[own].dependencies.behind);
  for (std::size_t next = 0; next < parts.size();) add(parts[next++]->dependencies.uses);
  return parts;
}

/// Returns the worst outcome of each part for each of Verdict::states. That of the entry is for the load balancers
/// alone, because each stack has its own proxies.
std::vector<std::vector<Outcome>> worst_outcomes(const model::Topology& topology, const Application& application,
                                                 const Verdict& verdict, std::size_t entry) {
  Part balancers = application.parts[entry];
  balancers.dependencies = {};
  const std::vector<std::size_t> alike = first_alike(application);
  std::vector<std::vector<Outcome>> levels;
  for (std::size_t level = 0; level < verdict.states.size(); ++level) {
    const AnyLoss one{{verdict.states[level].first, 1}};
    std::vector<Outcome>& outcomes = levels.emplace_back();
    for (const AnyOutcome& any : outcomes_of_any(application, topology, one, alike)) outcomes.push_back(any.worst);
    for (std::size_t i = 0; i < outcomes.size(); ++i) outcomes[i].state = verdict.states_of_parts[level][i];
    outcomes[entry] = outcome_of_any(application, topology, balancers, one).worst;
  }
  return levels;
}

PartOutcome worst_of(const StackVerdict& stack, const Application& application, const std::vector<Outcome>& outcomes) {
  const auto outcome = [&](const Part* part) { return outcomes[at(part - application.parts.data())]; };
  const auto worst = std::ranges::max_element(stack.parts, {}, [&](const Part* part) {
    const Outcome own = outcome(part);
    // No bound on a restart covers the failover of a database, whose time is not known.
    const bool unbounded = own.state == State::recovers && part->fails_over();
    return std::tuple(own.state, own.cause == Cause::already, unbounded, own.promised() ? own.seconds.value_or(0) : 0,
                      part->stack == stack.name, -static_cast<int>(part->importance));
  });
  return worst == stack.parts.end() ? PartOutcome() : PartOutcome{*worst, outcome(*worst)};
}

}  // namespace

const Part* StackVerdict::weakest() const {
  for (const State least : {State::may_stop, State::unknown})
    for (const PartOutcome& hit : worst)
      if (hit.outcome.state >= least) return hit.part;
  return nullptr;
}

std::vector<StackVerdict> find_stack_verdicts(const model::Cluster& cluster, const Application& application,
                                              const Verdict& verdict) {
  PartsByStack purposes = purposes_of_stacks(cluster, application);
  // A running Swarm may have services outside all stacks.
  const std::size_t counted = std::max(cluster.stacks.size(), purposes.size() - purposes.count(""));
  if (counted < 2 && std::ranges::none_of(cluster.stacks, &model::StackSource::is_listed)) return {};

  const std::size_t entry =
      at(std::ranges::find(application.parts, PartKind::entry, &Part::kind) - application.parts.begin());
  const std::vector<std::vector<Outcome>> outcomes = worst_outcomes(cluster.topology, application, verdict, entry);
  const std::vector<std::size_t> of_all = parts_without_user(cluster, application);
  std::set<std::string_view> public_stacks, optional;
  for (const model::ServiceRole& role : cluster.roles)
    if (role.published || role.routed || !role.behind.empty()) public_stacks.insert(role.stack);
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.optional) optional.insert(stack.name);

  std::vector<StackVerdict> stacks;
  for (auto& [name, own] : purposes) {
    if (!cluster.only_stack.empty() && name != cluster.only_stack) continue;
    StackVerdict& stack = stacks.emplace_back();
    stack.name = name;
    const auto is_required = [&](std::size_t part) { return application.parts[part].required; };
    stack.optional = optional.contains(name) || (!own.empty() && std::ranges::none_of(own, is_required));
    own.insert(own.end(), of_all.begin(), of_all.end());
    stack.parts = needed_parts(application, own);
    if (public_stacks.contains(name) && application.parts[entry].members.total > 0)
      stack.parts.push_back(&application.parts[entry]);

    std::set<std::string> used;
    for (const Part* part : stack.parts)
      if (!part->stack.empty() && part->stack != name) used.insert(part->stack);
    stack.uses.assign(used.begin(), used.end());
    for (const std::vector<Outcome>& level : outcomes) stack.worst.push_back(worst_of(stack, application, level));
  }
  return stacks;
}

}  // namespace planner::application
