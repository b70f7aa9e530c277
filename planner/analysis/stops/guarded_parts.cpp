#include "planner/analysis/stops/guarded_parts.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/application_after.hpp"

namespace planner::stops {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;
using application::State;

/// The stop is planned, so the managers get their quorum back, and then replace the tasks.
application::Outcome with_managers_back(application::Outcome outcome) {
  if (outcome.cause == Cause::no_managers) outcome.state = State::recovers;
  return outcome;
}

bool is_movable(const Part& part) {
  return part.checked() &&
         (part.members.total != 1 || part.service.restart_blocker == application::RestartBlocker::none);
}

bool is_beyond_tasks(const Part& part, Cause cause) {
  const bool has_tasks = part.kind == PartKind::service || part.kind == PartKind::quorum;
  return !has_tasks || cause == Cause::server || cause == Cause::partition;
}

}  // namespace

GuardedParts::GuardedParts(const model::Cluster& cluster, application::Application application,
                           const failure::Failure& before, Scope scope)
    : scope_(scope) {
  for (Part& part : application.parts) part.dependencies.includes.clear();  // The proxies are guarded themselves.
  application_ = std::make_shared<const application::Application>(std::move(application));
  before_ = failure::loss_of(cluster, *application_, before);
  add_groups();
  for (const Alike& group : groups_) touched_.add(*application_, application_->parts[group.parts.front()]);
}

void GuardedParts::add_groups() {
  const std::vector<std::size_t> alike = application::first_alike(*application_);
  std::map<std::tuple<std::size_t, bool, bool>, std::size_t> known;
  for (std::size_t index = 0; index < alike.size(); ++index) {
    const Part& part = application_->parts[index];
    if (!part.is_guarded() || part.kind == PartKind::swarm || (part.checked() && part.members.needs == 0)) continue;
    if (scope_ == Scope::movable && !is_movable(part)) continue;
    const State now = part.basis.coverage == application::Coverage::unknown
                          ? State::works  // But it may be on any node.
                          : with_managers_back(outcome_of(*application_, part, before_)).state;
    const bool may_pause = (part.kind == PartKind::service && part.members.total == 1) || part.fails_over();
    const State wanted = may_pause ? State::recovers : State::works;
    if (now > wanted)
      missed_.push_back((part.kind == PartKind::quorum ? "the quorum of " : "the availability of ") + part_name(part));
    if (now > State::unknown) continue;
    const auto [found, is_new] = known.try_emplace({alike[index], part.basis.assumed, part.required}, groups_.size());
    if (is_new) groups_.push_back({{}, std::max(now, wanted)});
    groups_[found->second].parts.push_back(index);
  }
}

application::HostLoss GuardedParts::loss_with(std::span<const model::NodeIndex> nodes) const {
  std::vector<application::Losable> more;
  for (const model::NodeIndex node : nodes) more.push_back({std::nullopt, application::host_of(node)});
  return application::loss_of(*application_, more, before_);
}

std::vector<application::PartOutcome> GuardedParts::outages(const application::HostLoss& loss,
                                                            std::size_t enough) const {
  std::vector<application::PartOutcome> hits;
  const application::LossEvaluator evaluator(*application_, loss);
  for (const std::size_t number : touched_.by(loss)) {
    const Alike& group = groups_[number];
    const Part& first = application_->parts[group.parts.front()];
    const application::Outcome outcome = with_managers_back(evaluator.outcome_of(first));
    if (outcome.state <= group.allowed) continue;
    if (scope_ == Scope::beyond_tasks && (outcome.state == State::unknown || !is_beyond_tasks(first, outcome.cause)))
      continue;
    for (const std::size_t part : group.parts) hits.push_back({&application_->parts[part], outcome});
    if (hits.size() >= enough) break;
  }
  std::ranges::sort(hits, {}, &application::PartOutcome::part);
  return hits;
}

std::optional<application::PartOutcome> GuardedParts::lost_managers(const application::HostLoss& loss) const {
  const Part* managers = application::find_part(*application_, PartKind::swarm);
  if (managers == nullptr || outcome_of(*application_, *managers, before_).stops()) return std::nullopt;
  const application::PartOutcome hit{managers, outcome_of(*application_, *managers, loss)};
  return hit.outcome.stops() ? std::optional(hit) : std::nullopt;
}

}  // namespace planner::stops
