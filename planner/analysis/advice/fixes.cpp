// Question: which change makes a weak part survive, and harms no other?
// Idea: proposals are tried from the smallest on, on a copy of the cluster, and the evaluator is asked again. One is
// kept if some loss no longer stops its part, and nothing gets worse. So every kept change shrinks one finite set, and
// advice that is followed never leads back to an earlier state. A first pass keeps only what leaves nothing weak in the
// part.
//
// Example: web is pinned to w1 by the label front=true. Labelling w2 would help, but db asks for the same label and
// could then start without its data. That is rejected, and removing the constraint of web is kept.
//
// Cost: each trial computes one verdict. The services with the same proposal share a trial, which is halved only if it
// does harm, and the same new nodes are evaluated once. Large inputs get fewer trials. Source: own.
#include "planner/analysis/advice/fixes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <memory>
#include <set>
#include <span>

#include "planner/analysis/advice/proposals.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::advice {
namespace {

using application::Cause;

constexpr std::size_t kSizeOfAllTrials = 200'000;  // The size counts nodes, and each service as kSizeOfService nodes.
constexpr std::size_t kSizeOfService = 20;
constexpr std::size_t kFewestTrials = 2, kMostTrials = 300;
constexpr std::size_t kMostPartsInTrial = 100;
constexpr std::size_t kMostPartsTriedAlone = 6;  // With more weak parts, changes of the layout share their trials too.

struct Strategy {
  std::vector<Proposal> proposals;  // All proposals must apply.
  bool one_at_a_time = false;       // The strategy changes the layout, which may help the next part too.
  bool for_idle = false;            // The strategy keeps the constraints, so it suits a part without eligible nodes.
  bool independent = false;         // Its change for one part does not help another, so all parts share one trial.
};

const std::vector<Strategy>& strategies() {
  static const std::vector<Strategy> kStrategies{
      {{give_missing_labels}, true, true},
      {{activate_managers}, true, true},
      {{let_restart}},
      {{keep_apart_in_place}},
      {.proposals = {pin_members}, .one_at_a_time = true, .independent = true},
      {{move_outside_members}, true},
      {{label_more_nodes}, true},
      {{drop_place_constraints}},
      {{drop_label_constraints}},
      {{drop_place_constraints, let_restart}},
      {{drop_label_constraints, let_restart}},
      {{keep_apart}},
      {{spread_over_zones}},
      {{keep_near_data}},
      {{add_links}, true},
      {{add_node_elsewhere}, true},
      {{add_node_elsewhere, let_restart}, true},
      {{drop_label_constraints, add_node_elsewhere}, true},
      {{add_node_beside}, true},
      {{add_node_to_each_zone}, true},
  };
  return kStrategies;
}

/// A baseline is an evaluated cluster with the look-ups that proposals need.
class Baseline {
 public:
  explicit Baseline(const EvaluatedCluster& evaluated)
      : Baseline(evaluated, std::make_shared<const VerdictSummary>(summary_of(evaluated))) {}
  Baseline(const EvaluatedCluster& evaluated, std::shared_ptr<const VerdictSummary> summary)
      : evaluated_(evaluated),
        summary_(std::move(summary)),
        nodes_(stackfile::swarm_nodes(evaluated.cluster.topology)),
        index_(evaluated) {
    for (const application::Part& part : evaluated.application.parts) parts_.emplace(id_of(part), &part);
    for (const application::Weakness& weak : evaluated.verdict.weaknesses)
      if (weak.hit.outcome.stops()) causes_.emplace(weak.hit.part, weak.hit.outcome.cause);
    for (const auto* goals : {&evaluated.verdict.missed_survival, &evaluated.verdict.missed_application})
      for (const application::MissedGoal& missed : *goals) causes_.emplace(missed.hit.part, missed.hit.outcome.cause);
  }

  const EvaluatedCluster& evaluated() const { return evaluated_; }
  const VerdictSummary& summary() const { return *summary_; }

  const std::set<std::string>& losses_of(const PartId& id) const { return summary_->own_losses(id); }

  ProposalContext context_for(const PartId& id) const {
    const application::Part& part = *parts_.at(id);
    const auto cause = causes_.find(&part);
    const bool is_service = part.kind == application::PartKind::service && !part.stands_for_all;
    return {evaluated_,
            part,
            nodes_,
            index_,
            is_service ? index_.service(part.id) : std::nullopt,
            cause == causes_.end() ? Cause::too_few : cause->second,
            claims_};
  }

  void claim_nodes(const Edit& edit) const {
    const auto& nodes = evaluated_.cluster.topology.nodes;
    if (claims_.empty())
      for (const model::NodeIndex node : nodes.indices()) numbers_.emplace(nodes[node].id, at(node.value()));
    claims_.resize(nodes.size());
    for (const NodeLabel& label : edit.labels)
      for (const std::string& node : label.nodes) ++claims_[numbers_.at(node)];
  }

 private:
  EvaluatedCluster evaluated_;
  std::shared_ptr<const VerdictSummary> summary_;
  stackfile::SwarmNodes nodes_;
  ClusterIndex index_;
  std::map<PartId, const application::Part*> parts_;
  std::map<const application::Part*, Cause> causes_;
  mutable std::vector<int> claims_;
  mutable std::map<std::string_view, std::size_t> numbers_;  // Maps the name of each node to its index.
};

using Proposed = std::pair<PartId, Fix>;

Edit edit_of(const std::vector<Proposed>& batch) {
  Edit all;
  for (const auto& [id, fix] : batch) merge(all, fix.tested.edit);
  return all;
}

/// Returns false if another proposal gives nodes one of the same labels.
bool claim_labels(const Edit& edit, std::set<std::string>& claimed) {
  const auto is_claimed = [&](const NodeLabel& label) { return claimed.contains(label.key + "=" + label.value); };
  if (std::ranges::any_of(edit.labels, is_claimed)) return false;
  for (const NodeLabel& label : edit.labels) claimed.insert(label.key + "=" + label.value);
  return true;
}

class FixSearch {
 public:
  FixSearch(const EvaluatedCluster& evaluated, MakeUpNodes make_up_nodes, Scope scope)
      : first_(evaluated), make_up_nodes_(make_up_nodes) {
    const std::size_t size = evaluated.cluster.topology.nodes.size() + kSizeOfService * evaluated.stack.services.size();
    trials_ = std::clamp(kSizeOfAllTrials / (size + 1), kFewestTrials, kMostTrials);
    for (const auto& [id, part] : first_.summary().parts)
      if (!part.own.empty()) fixes_[id] = {};
    if (scope == Scope::all) most_parts_ = first_.summary().parts.size();
    shares_trials_ = fixes_.size() > std::min(trials_, kMostPartsTriedAlone);
    proposals_ = scope == Scope::all ? std::numeric_limits<std::size_t>::max() : trials_;
  }

  Fixes run() {
    try_all(true);
    while (try_all(false)) {
    }
    for (auto& [id, fix] : fixes_) finish(id, fix);
    // If no change helps a part without eligible nodes, the error of `lint` says more than the search.
    std::erase_if(fixes_, [&](const auto& each) {
      return first_.summary().idle.contains(each.first) && each.second.gain.empty();
    });
    pin_services_to_data();
    return std::move(fixes_);
  }

  /// Finds fixes that avoid interruptions, for an application that survives every single loss.
  Fixes shorten_outages() {
    std::vector<Proposed> batch;
    for (const PartId& id : first_.summary().interrupted)
      if (Fix fix; batch.size() < most_parts_ && (spread_over_zones(first_.context_for(id), fix.tested) ||
                                                  add_replica(first_.context_for(id), fix.tested)))
        batch.emplace_back(id, std::move(fix));
    Fixes fixes;
    while (!batch.empty() && fixes.empty()) {
      const std::unique_ptr<Trial> trial = trial_of(edit_of(batch));
      const VerdictSummary after = summary_of(trial->judged());
      if (!what_gets_worse(first_.summary(), after).empty()) break;
      if (std::erase_if(batch, [&](const Proposed& each) { return after.interrupted.contains(each.first); }) > 0)
        continue;
      for (auto& [id, fix] : batch) {
        fix.gain = id.second + " works without interruption";
        fixes.emplace(id, std::move(fix));
      }
    }
    return fixes;
  }

 private:
  /// Many parts ask for the same new nodes. Returns null unless that change was evaluated since the last one was kept.
  std::shared_ptr<const VerdictSummary> summary_if_tried(const Edit& edit) const {
    if (!only_adds_nodes(edit)) return nullptr;
    for (const auto& [nodes, summary] : tried_nodes_)
      if (std::ranges::equal(nodes, edit.nodes, is_same_node)) return summary;
    return nullptr;
  }

  /// Evaluates the cluster with `edit` and all changes that were kept.
  std::unique_ptr<Trial> trial_of(const Edit& edit) const {
    model::Cluster changed = edited(baseline().evaluated().cluster, edit);
    if (!changed.has_layout()) make_up_nodes_(changed);
    return std::make_unique<Trial>(std::move(changed));
  }

  /// Pins services to their data. They survive no further loss, but an outage no longer turns into a loss of data.
  void pin_services_to_data() {
    std::vector<Proposed> batch;
    std::map<const DataGroup*, Edit> pins;
    for (const application::Weakness& weak : baseline().evaluated().verdict.weaknesses) {
      const PartId id = id_of(*weak.hit.part);
      if (!fixes_.contains(id)) continue;
      if (batch.size() == most_parts_ && weak.hit.part->service.restarts_empty) {
        std::string& details = batch.back().second.tested.details;
        details = then(details, "more services come back empty, and the next report has their constraints");
        batch.back().second.only_pins = false;
        break;
      }
      if (Fix fix; batch.size() < most_parts_ && pin_to_data(baseline().context_for(id), pins, fix))
        batch.emplace_back(id, std::move(fix));
    }
    if (batch.empty()) return;
    const std::unique_ptr<Trial> trial = trial_of(edit_of(batch));
    const Baseline after(trial->judged());
    if (!what_pins_make_worse(baseline().summary(), after.summary()).empty()) return;
    for (const auto& [id, pinning] : batch) {
      if (!after.context_for(id).part.service.pinned) continue;
      Fix& fix = fixes_[id];
      fix.only_pins = pinning.only_pins && fix.tested.action.empty();
      fix.pins = true;
      if (const application::Part& part = baseline().context_for(id).part;
          part.basis.hazard && part.basis.hazard->rule_id == model::RuleId::volume_users_apart &&
          pinning.readers.empty())
        fix.finding.clear();  // The pin is the fix.
      fix.readers = pinning.readers;
      fix.only_copy = fix.only_copy && fix.only_pins;
      Advice both = pinning.tested;
      both.edit = {};
      add_advice(both, fix.tested);
      merge(both.edit, pinning.tested.edit);  // The pin was tried after the other changes, which may drop constraints.
      fix.tested = std::move(both);
    }
  }

  const Baseline& baseline() const { return latest_ ? *latest_ : first_; }

  /// Returns true if something was kept.
  bool try_all(bool whole) {
    const std::size_t kept = kept_;
    for (const Strategy& strategy : strategies()) {
      std::vector<Proposed> batch;
      std::set<std::string> labels;  // The proposals of this pass add these labels.
      // A trial costs the same for any number of changed services, so the parts of all remaining trials share one.
      const std::size_t most = most_parts_ * (strategy.one_at_a_time ? 1 : trials_);
      for (const auto& [id, known] : fixes_) {
        if (baseline().losses_of(id).empty() || (!whole && futile_.contains({&strategy, id}))) continue;
        if (!strategy.for_idle && !first_.summary().parts.at(id).standing.runs) continue;
        if (trials_ == 0 || batch.size() >= most || proposals_ == 0) {
          untried_.insert(id);
          continue;
        }
        untried_.erase(id);
        Fix fix;
        const auto applies = [&, context = baseline().context_for(id)](Proposal each) {
          return each(context, fix.tested);
        };
        if (!std::ranges::all_of(strategy.proposals, applies)) {
          futile_.emplace(&strategy, id);
          continue;
        }
        const bool may_share = (shares_trials_ || strategy.independent) && fix.tested.edit.nodes.empty() &&
                               fix.tested.edit.links.empty() && !fix.tested.edit.active_managers;
        // One change of a label may help all parts that ask for it, so the others wait for the next pass.
        if (may_share && strategy.one_at_a_time && !claim_labels(fix.tested.edit, labels)) continue;
        if (strategy.one_at_a_time) --proposals_;
        if (may_share) baseline().claim_nodes(fix.tested.edit);
        batch.emplace_back(id, std::move(fix));
        if (strategy.one_at_a_time && !may_share) try_batch(strategy, std::exchange(batch, {}), whole);
      }
      try_batch(strategy, std::move(batch), whole);
    }
    return kept_ > kept;
  }

  void try_batch(const Strategy& strategy, std::vector<Proposed> batch, bool whole) {
    if (trials_ == 0)
      for (const auto& [id, fix] : batch) untried_.insert(id);
    if (batch.empty() || trials_ == 0) return;
    --trials_;
    const Edit edit = edit_of(batch);
    std::unique_ptr<Trial> trial;
    std::shared_ptr<const VerdictSummary> after = summary_if_tried(edit);
    if (!after) {
      trial = trial_of(edit);
      after = std::make_shared<const VerdictSummary>(summary_of(trial->judged()));
      if (only_adds_nodes(edit)) tried_nodes_.emplace_back(edit.nodes, after);
    }
    if (!what_gets_worse(baseline().summary(), *after).empty()) {
      if (batch.size() == 1) futile_.emplace(&strategy, batch.front().first);
      if (batch.size() == 1) return;
      // Where many parts harm themselves, halving would take a trial for each.
      const auto harms_itself = [&](const Proposed& each) {
        const bool harms = strategy.one_at_a_time && gets_worse(each.first, baseline().summary(), *after);
        if (harms) futile_.emplace(&strategy, each.first);
        return harms;
      };
      if (std::erase_if(batch, harms_itself) > 0) return try_batch(strategy, std::move(batch), whole);
      const auto middle = batch.begin() + std::ssize(batch) / 2;
      try_batch(strategy, {batch.begin(), middle}, whole);
      return try_batch(strategy, {middle, batch.end()}, whole);
    }
    const auto fails = [&](const Proposed& each) {
      const std::size_t left = after->own_losses(each.first).size();
      if (left >= baseline().losses_of(each.first).size()) futile_.emplace(&strategy, each.first);
      return left >= (whole ? 1 : baseline().losses_of(each.first).size());
    };
    if (std::erase_if(batch, fails) > 0) return try_batch(strategy, std::move(batch), whole);
    for (const auto& [id, fix] : batch) add_advice(fixes_[id].tested, fix.tested);
    // Other proposals for these parts may help now, and after a change of the layout those for all parts.
    if (strategy.one_at_a_time) futile_.clear();
    for (const Strategy& other : strategies())
      for (const auto& [id, fix] : batch) futile_.erase({&other, id});
    if (!trial) trial = trial_of(edit);
    latest_ = std::make_unique<Baseline>(trial->judged(), std::move(after));
    trial_ = std::move(trial);
    tried_nodes_.clear();
    ++kept_;
  }

  void finish(const PartId& id, Fix& fix) const {
    std::vector<std::string> gained;
    std::ranges::set_difference(first_.losses_of(id), baseline().losses_of(id), std::back_inserter(gained));
    const std::string name = application::part_name(first_.context_for(id).part);
    const bool job = std::ranges::any_of(fix.tested.edit.services, [](const auto& each) { return each.second.job; });
    if (fix.tested.action.empty() && !gained.empty()) fix.tested.action = "make the changes for the other services";
    const std::size_t stopped = gained.size();
    if (!job)
      std::erase_if(gained, [&](const auto& loss) { return baseline().summary().parts.at(id).unknown.contains(loss); });
    if (gained.size() < stopped)
      fix.rest.action =
          fmt::format("after that, run the report again, because it is still unknown whether {} survives", name);
    if (!gained.empty() && !job) {
      const bool needs_managers = baseline().summary().parts.at(id).stops != baseline().losses_of(id);
      fix.gain = fmt::format("{} survives the loss of {}{}", name, text::join(gained, " or "),
                             needs_managers && id.first != application::PartKind::entry ? ", if the managers do" : "");
    }
    if (baseline().losses_of(id).empty()) return;
    const bool is_untried_quorum = untried_.contains(id) && id.first == application::PartKind::quorum;
    if (!is_untried_quorum || baseline().context_for(id).part.basis.hazard)
      add_remaining_advice(baseline().context_for(id), fix);
    if (untried_.contains(id) && !fix.only_copy && !fix.replacement)
      fix.rest = {
          fmt::format("the input is too large to try every change for {}. Make the others, and ask again", name)};
  }

  Baseline first_;
  MakeUpNodes make_up_nodes_;
  std::unique_ptr<Trial> trial_;      // This trial has all changes that were kept.
  std::unique_ptr<Baseline> latest_;  // This baseline refers to `trial_`.
  Fixes fixes_;
  std::set<std::pair<const Strategy*, PartId>> futile_;
  std::set<PartId> untried_;
  std::vector<std::pair<std::vector<NewNode>, std::shared_ptr<const VerdictSummary>>> tried_nodes_;
  std::size_t trials_ = 0, kept_ = 0, most_parts_ = kMostPartsInTrial;
  std::size_t proposals_ = 0;   // This many more changes of the layout may be proposed. Each looks at all nodes.
  bool shares_trials_ = false;  // Changes of the layout share trials too, unless they add machines or links.
};

}  // namespace

Advice Fix::tried() const {
  Advice advice = tested;
  if (!gain.empty()) advice.details = then(advice.details, "with that, " + gain);
  return advice;
}

std::string Fix::words(const model::Cluster& cluster) const {
  std::string all = then(in_full(tried()), then(finding, in_full(rest)));
  if (!replacement || replacement->recipe == nullptr) return all;
  return then(all, fmt::format("to write the tested stack, run `{}`", command_for(cluster, *replacement).line));
}

Fixes find_fixes(const EvaluatedCluster& evaluated, MakeUpNodes make_up_nodes, Scope scope) {
  const auto is_at_risk = [](const application::Part& part) {
    return part.kind == application::PartKind::quorum && (!part.fatal.domains.empty() || !part.fatal.nodes.empty());
  };
  const application::Verdict& verdict = evaluated.verdict;
  const auto is_idle = [](const application::Part* part) {
    return part->basis.coverage == application::Coverage::idle;
  };
  const bool has_weak_part = std::ranges::any_of(verdict.stopped, is_idle) || !verdict.weaknesses.empty() ||
                             !verdict.missed_survival.empty() || !verdict.missed_application.empty();
  Fixes fixes;
  if (has_weak_part || std::ranges::any_of(evaluated.application.parts, is_at_risk))
    fixes = FixSearch(evaluated, make_up_nodes, scope).run();
  const auto is_interrupted = [](const auto& level) { return level.second == application::State::recovers; };
  if (!has_weak_part && verdict.weakest == nullptr && std::ranges::any_of(verdict.states, is_interrupted))
    fixes.merge(FixSearch(evaluated, make_up_nodes, scope).shorten_outages());
  return fixes;
}

}  // namespace planner::advice
