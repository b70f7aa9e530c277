#include "planner/edits/file_edits/auto_fixes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/edits/file_edits/data_pins.hpp"
#include "planner/edits/file_edits/open_questions.hpp"
#include "planner/edits/file_edits/shared_storage.hpp"
#include "planner/edits/recipes/write_recipe.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/wording/keep_in_place.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::file_edits {
namespace {

using advice::DataGroup;
using application::Part;

constexpr int kMembersOfRecipe = 3;

/// Adds the node labels for the members of a recipe. Returns false if the layout has too few nodes for them.
bool label_members(const WrittenInput& input, const model::Service& old, const std::string& key, advice::Edit& edit) {
  const model::Cluster& cluster = input.cluster;
  const std::vector<std::string> unknown(kMembersOfRecipe, "NODE");
  std::vector<std::string> nodes = cluster.has_layout() ? input.index.nodes_to_label(key) : unknown;
  const bool on_managers = rules::held_to_role(old, "manager") != nullptr;
  if (cluster.has_layout() && (on_managers || rules::held_to_role(old, "worker") != nullptr)) {
    std::set<std::string_view> managers;
    for (const model::NodeIndex node : model::managers_of(cluster.topology))
      managers.insert(cluster.topology.nodes[node].id);
    std::erase_if(nodes, [&](const std::string& name) { return managers.contains(name) != on_managers; });
  }
  const bool is_in_use = cluster.has_layout() && input.index.label_keys().contains(key);
  auto next = nodes.begin();
  for (int member = 1; member <= kMembersOfRecipe; ++member) {
    const std::string value = std::to_string(member);
    const auto has_it = [&](const model::Pool& pool) { return docker::label_of(pool.labels, key) == value; };
    if (is_in_use && std::ranges::any_of(cluster.topology.pools, has_it)) continue;
    if (next == nodes.end()) return false;
    edit.labels.push_back({key, value, {*next++}});
  }
  return true;
}

bool has_drained_manager(const model::Topology& topology) {
  return std::ranges::any_of(topology.pools, [](const model::Pool& pool) {
    return pool.role == model::Role::manager && pool.availability != model::Availability::active;
  });
}

/// Only the user can order machines and links, move servers, or declare what a service is.
bool needs_user(const advice::Edit& edit) {
  const auto declares = [](const auto& service) { return service.second.job; };
  return !edit.nodes.empty() || !edit.links.empty() || !edit.members.empty() ||
         std::ranges::any_of(edit.services, declares);
}

bool is_applicable(const AutoFix& auto_fix) {
  return auto_fix.obstacle.empty() && !auto_fix.is_unsafe && !auto_fix.question;
}

class AutoFixFinder {
 public:
  explicit AutoFixFinder(const WrittenInput& input)
      : input_(input),
        facts_(input.facts),
        storage_(input, root_for_data(input)),
        proxy_(advice::replacement_of_proxy(facts_.judged())) {}

  /// Returns the fixes. With `one_is_enough`, the search stops early once a fix is safe and has no obstacle.
  std::vector<AutoFix> find(const std::vector<text::Finding>& findings, bool one_is_enough) {
    if (proxy_) add(recipe_fix(input_, *proxy_, true));
    for (const Part* part : parts_with_advice(facts_)) {
      if (one_is_enough && has_applicable_fix_) break;
      if (const advice::Fix* fix = rules::fix_of(facts_, *part); fix != nullptr && !part->hindered())
        add_fixes_of(*part, *fix);
    }
    for (const model::Hazard& hazard : facts_.cluster.hazards)
      if (advice::Edit change = change_for_hazard(input_, hazard); change.swarm_provider) {
        add({hazard.service, AutoFix::Kind::settings, std::move(change)});
        break;  // This one fix changes the labels of all services.
      }
    for (const text::Finding& finding : findings)
      if (advice::Edit change = change_for_error(input_, finding); !advice::is_empty(change))
        add({finding.place, AutoFix::Kind::settings, std::move(change)});
    for (const text::Finding& finding : findings)
      if (rules::id_of(finding) == rules::RuleId::volume_left_behind && finding.severity == text::Severity::error)
        pin_optional(finding.place);
    add_heartbeat();
    add_restarts();
    return std::move(auto_fixes_);
  }

 private:
  void add(AutoFix auto_fix) {
    add_open_questions(input_, auto_fix);
    for (const auto& [index, edit] : auto_fix.change.services)
      if (const model::Service& service = facts_.cluster.services[index];
          input_.index.data_places().of(service).may_lose_folder)
        auto_fix.data_risks.push_back({"The deploy may replace the tasks of ", service.name,
                                       ". First save any data that is in their containers, outside of the mounts."});
    has_applicable_fix_ = has_applicable_fix_ || is_applicable(auto_fix);
    auto_fixes_.push_back(std::move(auto_fix));
  }

  void add_fixes_of(const Part& part, const advice::Fix& fix) {
    if (fix.replacement && fix.replacement->recipe != nullptr) add(recipe_fix(input_, *fix.replacement, true));
    const std::optional<std::size_t> service =
        part.kind == application::PartKind::service ? input_.index.service(part.id) : std::nullopt;
    if (service && !storage_.root().empty() && !fix.rest.action.empty() && part.service.data.may_stay_behind() &&
        !part.is_member())
      add_shared_storage(part, *service);
    if (needs_user(fix.tested.edit)) return;
    advice::Edit edit = fix.tested.edit;
    for (auto& [index, own] : edit.services)
      if (std::exchange(own.restarts, false)) restarted_.insert(index);
    if (advice::is_empty(edit) || (fix.pins && part.service.data.unmounted)) return;
    add(fix.pins ? pin_fix(part, std::move(edit), fix.readers) : settings_fix(part, std::move(edit)));
  }

  /// The verdict has no advice for a service that the application does not need, but its data stops the stack.
  void pin_optional(const std::string& name) {
    const std::optional<std::size_t> service = input_.index.service(name);
    if (!service || facts_.cluster.roles[*service].optional == model::Optional::no) return;
    const Part* part = input_.part_of(facts_.cluster.services[*service]);
    if (advice::Edit edit = missing_pin(input_, *service); part != nullptr && !advice::is_empty(edit))
      add(pin_fix(*part, std::move(edit), {}));
  }

  void add_restarts() {
    for (const model::Hazard& hazard : facts_.cluster.hazards)
      if (const std::optional<std::size_t> index = input_.index.service(hazard.service);
          index && hazard.rule_id == model::RuleId::replica_not_replaced)
        restarted_.insert(*index);
    for (const std::size_t index : restarted_) {
      const model::Service& service = facts_.cluster.services[index];
      const bool has_variable =
          service.restart->condition.has_variable() || service.restart->max_attempts.has_variable();
      if (!has_variable && facts_.cluster.roles[index].optional != model::Optional::job)
        add({service.name, AutoFix::Kind::restart, {.services = {{index, {.restarts = true}}}}});
    }
  }

  void add_shared_storage(const Part& part, std::size_t service) {
    StorageMove shared = storage_.plan_move(service);
    AutoFix auto_fix{part.id, AutoFix::Kind::shared_storage, std::move(shared.change), std::move(shared.obstacle)};
    auto_fix.is_unsafe = shared.content == Content::database;
    if (shared.content == Content::unknown)
      auto_fix.question = {{fmt::format("Can {} of ", text::enumerate(shared.unknown)), part.id,
                            " move to shared storage, where a database or an index can become corrupt? If so, add"},
                           "move:" + part.id};
    if (!shared.risk.empty()) auto_fix.data_risks.push_back({shared.risk, ""});
    add(std::move(auto_fix));
  }

  static AutoFix settings_fix(const Part& part, advice::Edit change) {
    AutoFix auto_fix{part.id, AutoFix::Kind::settings, std::move(change)};
    const advice::Edit& all = auto_fix.change;
    const auto places_it = [](const auto& service) {
      const advice::ServiceEdit& edit = service.second;
      return edit.one_per_node || !edit.spread.empty() || !edit.added.empty() || !edit.dropped.empty();
    };
    const bool has_local_data = part.kind == application::PartKind::quorum || part.service.data.may_stay_behind();
    if (has_local_data && (!all.labels.empty() || std::ranges::any_of(all.services, places_it)))
      auto_fix.data_risks.push_back(
          {"A task of ", part.id,
           " that moves to another node starts there without its data. If it already runs, choose "
           "the nodes that have the data, or copy it first."});
    return auto_fix;
  }

  /// A pin that is taken from another service keeps its variables.
  void copy_as_written(const DataGroup& group, advice::Edit& edit) const {
    for (const std::size_t writer : group.writers)
      for (const model::Text& constraint : input_.cluster.services[writer].constraints)
        for (auto& [index, own] : edit.services)
          std::ranges::replace(own.added, *constraint, input_.as_written(input_.cluster.services[writer], constraint));
  }

  AutoFix pin_fix(const Part& part, advice::Edit edit, const std::vector<std::string>& readers) const {
    const DataGroup& group = input_.index.data_users().of(*input_.index.service(part.id));
    if (edit.labels.empty()) copy_as_written(group, edit);
    AutoFix auto_fix{part.id, AutoFix::Kind::pin, std::move(edit)};
    std::vector<std::string> writers;
    for (const std::size_t writer : group.writers) writers.push_back(input_.cluster.services[writer].name);
    if (writers.size() > 1)
      auto_fix.data_risks.push_back(
          {fmt::format("{} write to the same volume or folder, and are pinned to one node. If they have run on "
                       "different nodes, first bring their data together there.",
                       text::enumerate(writers)),
           ""});
    if (input_.has_spec() && !auto_fix.change.labels.empty())
      auto_fix.data_risks.push_back(
          {"swarmplan had to guess the node of ", part.id,
           fmt::format(", and a task on another node starts empty. If the stack already runs, "
                       "name the node that has the data under [cluster.labels] in {}.",
                       facts_.file)});
    for (const std::string& reader : readers)
      auto_fix.checks.push_back(
          {"Check that ", reader,
           fmt::format(" runs on the node of {}, because elsewhere its data is missing.", part.id)});
    return auto_fix;
  }

  void add_heartbeat() {
    const auto risk = application::find_heartbeat_risk(facts_.cluster, facts_.application);
    if (!risk || !input_.has_spec()) return;
    AutoFix auto_fix{"swarm", AutoFix::Kind::settings, {.heartbeat = risk->needed_s}};
    auto_fix.checks.push_back(
        {fmt::format("If the Swarm already runs, run `{}` on a manager.", docker::heartbeat_command(risk->needed_s)),
         ""});
    add(std::move(auto_fix));
  }

  const WrittenInput& input_;
  const rules::Facts& facts_;
  SharedStorage storage_;
  std::optional<advice::Replacement> proxy_;
  std::set<std::size_t> restarted_;  // These services need another restart policy.
  std::vector<AutoFix> auto_fixes_;
  bool has_applicable_fix_ = false;
};

bool may_be_edited(const WrittenInput& input) {
  const bool has_files = input.has_spec() || input.cluster.has_given_stacks();
  return has_files && !input.cluster.services_unread && stranded_service(input.facts) == nullptr;
}

}  // namespace

std::vector<const Part*> parts_with_advice(const rules::Facts& facts) {
  const application::Verdict& verdict = facts.verdict;
  std::vector<const Part*> parts;
  std::set<const Part*> known;
  const auto add = [&](const application::PartOutcome& hit) {
    if (hit.outcome.stops() && known.insert(hit.part).second) parts.push_back(hit.part);
  };
  for (const application::Weakness& weak : verdict.weaknesses) add(weak.hit);
  for (const auto* goals : {&verdict.missed_survival, &verdict.missed_application})
    for (const application::MissedGoal& missed : *goals) add(missed.hit);
  for (const Part* part : verdict.stopped)
    if (rules::fix_of(facts, *part) != nullptr && known.insert(part).second) parts.push_back(part);
  for (const auto& [part, seconds] : application::interrupted_parts(verdict))
    if (known.insert(part).second) parts.push_back(part);
  return parts;
}

const outage::ServiceNow* stranded_service(const rules::Facts& facts) {
  for (const Part& part : facts.application.parts)
    if (const outage::ServiceNow* stranded = rules::stranded_in(facts, part)) return stranded;
  return nullptr;
}

AutoFix recipe_fix(const WrittenInput& input, const advice::Replacement& replacement, bool with_own_label) {
  const model::Cluster& cluster = input.cluster;
  const model::Service& service = cluster.services[replacement.service];
  const model::ServiceOrigin origin = model::origin_of(cluster, service);
  AutoFix auto_fix{service.name,
                   AutoFix::Kind::recipe,
                   {.recipes = {{replacement, advice::command_for(cluster, replacement).folder}}}};

  const std::string label = recipes::member_label(*replacement.recipe, origin.key, cluster.compose_source.tree.root());
  const std::string prefix = with_own_label && cluster.lists_stacks() ? service.stack + "." : "";
  if (label.empty())
    auto_fix.change.active_managers = input.has_spec() && has_drained_manager(cluster.topology);
  else if (!label_members(input, service, prefix + label, auto_fix.change))
    auto_fix.obstacle = "its three members need three nodes that may run it";

  if (input.facts.verdict.weakest == nullptr && input.facts.verdict.stopped.empty())
    auto_fix.question = recipe_question(service.name, "The stack already survives without it.");
  if (replacement.changes_product)
    auto_fix.obstacle = fmt::format("only you can choose {} in place of your product", replacement.recipe->product);
  if (origin.file == 0) auto_fix.obstacle = "a recipe takes its settings only from a stack file";
  if (const std::vector<std::string>& standbys = cluster.roles[replacement.service].replicas; !standbys.empty())
    auto_fix.obstacle = fmt::format("{} would have nothing to copy", text::enumerate(standbys));
  return auto_fix;
}

Question recipe_question(const std::string& service, const std::string& doubts) {
  return {{"Do you want to replace ", service, " with a replicated recipe? " + doubts + " If so, add"},
          "recipe:" + service};
}

advice::Edit change_for_error(const WrittenInput& input, const text::Finding& error) {
  if (error.severity != text::Severity::error) return {};
  if (rules::id_of(error) != rules::RuleId::start_first_deadlock &&
      rules::id_of(error) != rules::RuleId::database_run_twice)
    return {};
  const std::optional<std::size_t> service = input.index.service(error.place);
  if (!service) return {};
  const model::Service& own = input.cluster.services[*service];
  if (own.update_order() == "start-first") return {.services = {{*service, {.stop_first = true}}}};
  if (!own.rollback || own.rollback->order.where != error.where) return {};
  return {.services = {{*service, {.rollback_stops_first = true}}}};
}

advice::Edit change_for_hazard(const WrittenInput& input, const model::Hazard& hazard) {
  if (hazard.rule_id != model::RuleId::proxy_flag_refused || hazard.kind != text::Bearing::Kind::certain) return {};
  const auto asks_for_swarm = [](const model::Text& flag) {
    return text::same_word(*flag, "--providers.docker.swarmMode=true") ||
           text::same_word(*flag, "--providers.docker.swarmMode");
  };
  const std::optional<std::size_t> proxy = input.index.service(hazard.service);
  if (!proxy || std::ranges::none_of(input.cluster.services[*proxy].command, asks_for_swarm)) return {};
  return {.swarm_provider = proxy};
}

std::vector<AutoFix> find_auto_fixes(const WrittenInput& input, const std::vector<text::Finding>& findings) {
  return may_be_edited(input) ? AutoFixFinder(input).find(findings, false) : std::vector<AutoFix>();
}

bool has_auto_fix(const WrittenInput& input, const std::vector<text::Finding>& findings) {
  return may_be_edited(input) && std::ranges::any_of(AutoFixFinder(input).find(findings, true), is_applicable);
}

}  // namespace planner::file_edits
