// Asks the evaluator about each single loss and each goal, and orders the parts from the weakest.
#include "planner/analysis/application/verdict.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "planner/analysis/application/dependencies.hpp"
#include "planner/analysis/application/loss_choices.hpp"
#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {
namespace {

constexpr std::size_t kFatalNodesTried = 100;  // The verdict names only a few fatal nodes.

/// Ranks the levels from the smallest loss to the largest. Declared domains, such as providers, come between regions
/// and groups.
int size_of_level(std::string_view level) {
  int size = 0;
  for (const std::string_view known : {"node", "rack", "zone", "region"}) {
    if (level == known) return size;
    ++size;
  }
  return level == "group" ? size + 1 : size;
}

bool works_now(const Part& part) { return part.required && part.checked() && part.members.up >= part.members.needs; }

void add_hit(const Part& part, const Outcome& outcome, PartOutcomes& hits) {
  if (works_now(part) && (part.kind != PartKind::service || part.is_hosts() || outcome.state != State::works))
    hits.push_back({&part, outcome});
}

PartOutcomes hits_of(const Application& application, const std::vector<AnyOutcome>& outcomes) {
  PartOutcomes hits;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    Outcome outcome = outcomes[i].worst;
    if (outcome.stops() && outcomes[i].stops == Frequency::sometimes) outcome.state = State::may_stop;
    outcome.left = outcomes[i].least_left;
    outcome.left_at_best = std::max(outcome.left_at_best, outcomes[i].most_left);
    add_hit(application.parts[i], outcome, hits);
  }
  return hits;
}

class VerdictBuilder {
 public:
  VerdictBuilder(const model::Cluster& cluster, Application& application)
      : cluster_(cluster), topology_(cluster.topology), application_(application), alike_(first_alike(application)) {}

  Verdict build();

 private:
  void note(const Part& part, const Outcome& outcome, const std::string& level, const Losable& lost);
  using Machines = std::vector<std::pair<Losable, Outcome>>;
  Machines fatal_machines(const Part& part, Frequency stops) const;
  void add_states(const std::string& level, std::vector<State> of_parts);
  void evaluate_nodes();
  void evaluate_level(const std::string& level, const IndexedVector<model::DomainIndex, int>& machines, int all);
  void evaluate_domains();
  std::vector<MissedGoal> missed(const std::vector<model::SurvivalGoal>& goals, bool (*covers)(const Part&)) const;
  std::vector<int> ranks(const std::vector<int>& users) const;
  void order();

  const model::Cluster& cluster_;
  const model::Topology& topology_;
  Application& application_;
  std::vector<std::size_t> alike_;
  Verdict verdict_;
  std::map<const Part*, Weakness> weaknesses_;
};

/// Keeps the losses that are worst for the part, and the smallest of those that stop it. A stop that is only due to the
/// managers or to a proxy counts as their weakness instead. The levels must come from small to large.
void VerdictBuilder::note(const Part& part, const Outcome& outcome, const std::string& level, const Losable& lost) {
  if (!works_now(part) || outcome.promised() || outcome.cause == Cause::no_managers || outcome.through) return;
  const auto [found, fresh] = weaknesses_.try_emplace(&part);
  Weakness& known = found->second;
  const bool same_level = known.level == level;
  if (!fresh && ((!same_level && known.hit.outcome.stops()) || outcome.state < known.hit.outcome.state)) return;
  if (fresh || outcome.state > known.hit.outcome.state) {
    known = {{&part, outcome}, level, {id_of(application_, topology_, lost)}, lost};
  } else if (same_level) {
    known.lost.push_back(id_of(application_, topology_, lost));
    if (outcome.left >= known.hit.outcome.left) return;
    known.hit.outcome = outcome;
    known.worst = lost;
  }
}

VerdictBuilder::Machines VerdictBuilder::fatal_machines(const Part& part, Frequency stops) const {
  const int count = stops == Frequency::always ? static_cast<int>(application_.hosts.size()) : 1;
  Machines fatal;
  for (Choice& choice : list_choices(application_, topology_, part, {{"node", count}}, {})) {
    std::ranges::sort(choice.among, {}, &Losable::host);
    for (const Losable& machine : choice.among)
      if (const Outcome outcome = outcome_of(application_, part, loss_of(application_, machine)); outcome.stops())
        fatal.emplace_back(machine, outcome);
  }
  return fatal;
}

void VerdictBuilder::add_states(const std::string& level, std::vector<State> of_parts) {
  State worst = State::works;
  for (std::size_t i = 0; i < of_parts.size(); ++i)
    if (application_.parts[i].required) worst = std::max(worst, of_parts[i]);
  verdict_.states.emplace_back(level, worst);
  verdict_.states_of_parts.push_back(std::move(of_parts));
}

void VerdictBuilder::evaluate_nodes() {
  const std::string level(model::name_of(model::Level::node));
  const std::vector<AnyOutcome> outcomes = outcomes_of_any(application_, topology_, {{level, 1}}, alike_);
  std::map<std::size_t, Machines> fatal;
  std::vector<State> worst;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    Part& part = application_.parts[i];
    const AnyOutcome& any = outcomes[i];
    worst.push_back(any.worst.state);
    if (!part.checked() || any.worst.promised()) continue;
    if (!any.worst.stops()) {
      note(part, any.worst, level, any.witness.empty() ? Losable() : any.witness.front());
      continue;
    }
    const auto [found, fresh] = fatal.try_emplace(alike_[i]);
    if (fresh) found->second = fatal_machines(part, any.stops);
    for (const auto& [machine, outcome] : found->second) {
      worst[i] = std::max(worst[i], outcome.state);
      if (part.fatal.nodes.size() < kFatalNodesTried) note(part, outcome, level, machine);
      if (const auto node = application_.hosts[machine.host].node) part.fatal.nodes.push_back(*node);
    }
  }
  for (Part& part : application_.parts) {
    if (part.dependencies.includes.empty()) continue;
    std::set<model::NodeIndex> nodes(part.fatal.nodes.begin(), part.fatal.nodes.end());
    for (const std::size_t each : part.dependencies.includes)
      nodes.insert(application_.parts[each].fatal.nodes.begin(), application_.parts[each].fatal.nodes.end());
    part.fatal.nodes.assign(nodes.begin(), nodes.end());
  }
  verdict_.any_node = hits_of(application_, outcomes);
  add_states(level, std::move(worst));
}

/// `machines` is -1 for a domain without any host.
void VerdictBuilder::evaluate_level(const std::string& level, const IndexedVector<model::DomainIndex, int>& machines,
                                    int all) {
  LevelLosses losses{level, {}};
  std::vector<State> worst(application_.parts.size(), State::works);
  int domains = 0;
  for (const model::DomainIndex index : topology_.domains.indices()) {
    const model::FailureDomain& domain = topology_.domains[index];
    if (domain.level != level) continue;
    const HostLoss loss = loss_of(application_, index);
    const bool counts =
        !(domain.place && topology_.places[*domain.place].edge) && (machines[index] >= 0 || loss.partition);
    const bool whole = counts && machines[index] == all;
    domains += counts ? 1 : 0;
    if (whole) verdict_.whole.push_back(index);
    if (counts && !whole) losses.domains.emplace_back(index, PartOutcomes());
    const LossEvaluator evaluator(application_, loss);
    for (std::size_t i = 0; i < worst.size(); ++i) {
      Part& part = application_.parts[i];
      const Outcome outcome = evaluator.outcome_of(part);
      if (part.checked() && outcome.stops()) part.fatal.domains.push_back(index);
      if (counts) worst[i] = std::max(worst[i], outcome.state);
      if (!counts || whole) continue;
      add_hit(part, outcome, losses.domains.back().second);
      note(part, outcome, level, {index});
    }
  }
  if (domains > 1) add_states(level, std::move(worst));
  if (!losses.domains.empty()) verdict_.levels.push_back(std::move(losses));
}

void VerdictBuilder::evaluate_domains() {
  IndexedVector<model::DomainIndex, int> machines(topology_.domains.size(), -1);
  int all = 0;
  for (const HostIndex host : application_.hosts.indices()) {
    if (topology_.places[application_.hosts[host].place].edge) continue;
    const int machine = application_.hosts[host].pool ? 1 : 0;
    all += machine;
    for (const model::DomainIndex domain : application_.domains_of[host])
      machines[domain] = std::max(machines[domain], 0) + machine;
  }
  std::vector<std::string> levels = topology_.levels;
  std::ranges::stable_sort(levels, {}, size_of_level);
  for (const std::string& level : levels) evaluate_level(level, machines, all);
  std::ranges::sort(verdict_.whole);
  for (Part& part : application_.parts) std::ranges::sort(part.fatal.domains);
}

/// Evaluates the loss that each goal names. With links or edges it also tries single domains, whose loss may do more
/// harm than a larger loss.
std::vector<MissedGoal> VerdictBuilder::missed(const std::vector<model::SurvivalGoal>& goals,
                                               bool (*covers)(const Part&)) const {
  std::vector<MissedGoal> result;
  const bool tries_singles = application_.links || find_part(application_, PartKind::entry)->client_paths;
  for (std::size_t goal = 0; goal < goals.size() && std::ranges::any_of(application_.parts, covers); ++goal) {
    std::vector<AnyOutcome> outcomes = outcomes_of_any(application_, topology_, goals[goal].losses, alike_);
    for (const auto& [level, count] : tries_singles ? goals[goal].losses : AnyLoss()) {
      std::vector<AnyOutcome> single = outcomes_of_any(application_, topology_, {{level, 1}}, alike_);
      for (std::size_t i = 0; i < single.size(); ++i)
        if (!outcomes[i].worst.stops() && single[i].worst.state > outcomes[i].worst.state) outcomes[i] = single[i];
    }
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      AnyOutcome& any = outcomes[i];
      if (!covers(application_.parts[i]) || any.worst.promised() || any.worst.through) continue;
      if (any.worst.cause == Cause::already) any.witness.clear();
      MissedGoal& one = result.emplace_back(MissedGoal{goal, {&application_.parts[i], any.worst}, any.witness, {}});
      for (const Losable& lost : any.witness) one.lost.push_back(id_of(application_, topology_, lost));
      std::ranges::sort(one.lost);
    }
  }
  return result;
}

/// Ranks equally weak parts: databases and stores that other parts use come first, and then proxies.
std::vector<int> VerdictBuilder::ranks(const std::vector<int>& users) const {
  std::set<std::string_view> proxies;
  for (std::size_t i = 0; i < cluster_.roles.size(); ++i)
    if (cluster_.roles[i].proxy) proxies.insert(cluster_.services[i].declared_name());
  std::vector<int> ranks;
  for (const Part& part : application_.parts) {
    const bool used = users[ranks.size()] > 0;
    const bool store = part.importance == Importance::database || (part.importance == Importance::store && used);
    ranks.push_back(store ? 0 : proxies.contains(part.id) ? 1 : 2);
  }
  return ranks;
}

void VerdictBuilder::order() {
  for (const Part& part : application_.parts) {
    if (!part.required) continue;
    const bool stopped =
        part.basis.coverage == Coverage::idle || (part.checked() && part.members.up < part.members.needs);
    (stopped ? verdict_.stopped : part.checked() ? verdict_.parts : verdict_.unchecked).push_back(&part);
  }
  for (auto& [part, weakness] : weaknesses_) verdict_.weaknesses.push_back(std::move(weakness));
  const std::vector<int> users = count_users(application_), rank = ranks(users);
  const auto index_of = [&](const Part& part) { return static_cast<std::size_t>(&part - application_.parts.data()); };
  std::ranges::stable_sort(verdict_.weaknesses, {}, [&](const Weakness& each) {
    const Part& part = *each.hit.part;
    const bool by_placement = each.hit.outcome.by_choice() && part.members.needs < part.members.total;

    return std::tuple(!each.hit.outcome.stops(), size_of_level(each.level), std::min(part.kind, PartKind::quorum),
                      rank[index_of(part)], part.importance, part.is_member(), by_placement, -users[index_of(part)],
                      !part.votes(), std::string_view(part.id));
  });
  for (std::vector<const Part*>* parts : {&verdict_.stopped, &verdict_.unchecked})
    std::ranges::sort(*parts, {}, [&](const Part* part) {
      return std::tie(part->kind, rank[index_of(*part)], part->importance, part->id);
    });
  const auto is_guaranteed = [](const auto& each) { return each.second <= State::recovers; };
  if (!verdict_.stopped.empty())
    verdict_.weakest = verdict_.stopped.front();
  else if (!verdict_.weaknesses.empty())
    verdict_.weakest = verdict_.weaknesses.front().hit.part;
  // Either a part is unchecked, or a domain that holds all nodes has others beside it.
  else if (!std::ranges::all_of(verdict_.states, is_guaranteed))
    verdict_.weakest = verdict_.unchecked.empty() ? verdict_.parts.front() : verdict_.unchecked.front();
}

Verdict VerdictBuilder::build() {
  evaluate_nodes();
  evaluate_domains();
  order();
  verdict_.missed_survival = missed(
      cluster_.goals.survive, [](const Part& part) { return part.kind == PartKind::quorum && !part.basis.assumed; });
  verdict_.missed_application = missed(cluster_.goals.application, [](const Part& part) { return part.required; });
  return std::move(verdict_);
}

}  // namespace

Verdict find_verdict(const model::Cluster& cluster, Application& application) {
  return VerdictBuilder(cluster, application).build();
}

PartOutcomes hits_of_any(const Application& application, const model::Topology& topology, const std::string& level,
                         int count) {
  return hits_of(application, outcomes_of_any(application, topology, {{level, count}}));
}

std::map<const Part*, double> interrupted_parts(const Verdict& verdict) {
  std::map<const Part*, double> parts;
  const auto collect = [&](const PartOutcomes& hits) {
    for (const PartOutcome& hit : hits)
      if (hit.outcome.state == State::recovers && hit.outcome.through == nullptr && !hit.part->fails_over() &&
          hit.outcome.edges == 0)
        parts[hit.part] = std::max(parts[hit.part], hit.outcome.seconds.value_or(0));
  };
  collect(verdict.any_node);
  for (const LevelLosses& level : verdict.levels)
    for (const auto& [domain, hits] : level.domains) collect(hits);
  return parts;
}

bool database_fails_over(const Verdict& verdict) {
  for (const LevelLosses& level : verdict.levels)
    for (const auto& [domain, hits] : level.domains)
      for (const PartOutcome& hit : hits)
        if (hit.part->fails_over() && hit.outcome.state == State::recovers) return true;
  return false;
}

std::optional<double> pause_of_edges(const Verdict& verdict) {
  const auto pauses = [](const PartOutcome& hit) {
    return hit.outcome.state == State::recovers && hit.outcome.edges > 0;
  };
  if (const auto hit = std::ranges::find_if(verdict.any_node, pauses); hit != verdict.any_node.end())
    return hit->outcome.seconds;
  for (const LevelLosses& level : verdict.levels)
    for (const auto& [domain, hits] : level.domains)
      if (const auto hit = std::ranges::find_if(hits, pauses); hit != hits.end()) return hit->outcome.seconds;
  return std::nullopt;
}

ApplicationAfter application_after(const Application& application, std::span<const Outcome> outcomes) {
  ApplicationAfter after;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const Part& part = application.parts[i];
    const Outcome& outcome = outcomes[i];
    after.tool_stops = after.tool_stops || (part.is_guarded() && part.kind == PartKind::service && !part.required &&
                                            outcome.state == State::stops);
    if (!part.required || outcome.state < after.state || outcome.state == State::works) continue;
    if (std::exchange(after.state, outcome.state) != outcome.state) after.because.clear();
    after.because.push_back(&part);
  }
  return after;
}

}  // namespace planner::application
