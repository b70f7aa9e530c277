#include "planner/output/edits/auto_fixes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/application/heartbeat_risk.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/output/edits/shared_storage.hpp"
#include "planner/output/recipes/write_recipe.hpp"
#include "planner/rules/keep_in_place.hpp"
#include "planner/rules/placement_fix.hpp"

namespace planner::edits {
namespace {

using application::Part;

constexpr int kMembersOfRecipe = 3;

/// Adds the node labels for the members of a recipe. Returns false if the layout has too few nodes for them.
bool label_members(const WrittenInput& input, const std::string& key, fixes::Edit& edit) {
  const model::Cluster& cluster = input.cluster;
  const std::vector<std::string> unknown(kMembersOfRecipe, "NODE");
  const std::vector<std::string>& nodes = cluster.has_layout() ? input.index.nodes_to_label(key) : unknown;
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
bool needs_user(const fixes::Edit& edit) {
  const auto declares = [](const auto& service) { return service.second.job; };
  return !edit.nodes.empty() || !edit.links.empty() || !edit.members.empty() ||
         std::ranges::any_of(edit.services, declares);
}

/// Asks the user to check the effects of an edit that the evaluator cannot see.
void add_checks(const WrittenInput& input, AutoFix& auto_fix) {
  for (const auto& [index, edit] : auto_fix.change.placement.services) {
    const model::Service& service = input.cluster.services[index];
    if (edit.second_replica && stackfile::image_word(service) != "nginx")
      auto_fix.checks.push_back({"Check that two tasks of ", service.name,
                                 " can run at once, which fails with sessions in memory or a built-in scheduler."});
    if (edit.dropped.empty() || edit.runs_on) continue;
    if (input.index.data_places().of(service).certificates)
      auto_fix.checks.push_back(
          {"On another node, ", service.name,
           " requests its certificates again, which counts against the limits of Let's Encrypt."});
    const std::string needs = auto_fix.kind == AutoFix::Kind::settings ? fixes::before_it_moves(service) : "";
    if (needs.empty())
      auto_fix.checks.push_back({"Check that ", service.name, " can run on the other nodes."});
    else
      auto_fix.checks.push_back({"Check that ", service.name, " can run on the other nodes: " + needs + "."});
  }
  if (auto_fix.change.placement.active_managers)
    auto_fix.checks.push_back(
        {"If the Swarm already runs, make its managers active with `docker node update "
         "--availability active`.",
         ""});
}

bool is_applicable(const AutoFix& auto_fix) { return auto_fix.obstacle.empty() && !auto_fix.is_unsafe; }

class AutoFixFinder {
 public:
  explicit AutoFixFinder(const WrittenInput& input)
      : input_(input),
        facts_(input.facts),
        storage_(input, root_for_data(input)),
        proxy_(fixes::replacement_of_proxy(facts_.judged())) {
    for (const auto& [id, fix] : facts_.fixes)
      for (const fixes::NodeLabel& label : fix.edit.labels)
        if (label.for_data) pins_.emplace(fmt::format("node.labels.{} == {}", label.key, label.value), &label);
  }

  /// Returns the fixes. With `one_is_enough`, the search stops early once a fix is safe and has no obstacle.
  std::vector<AutoFix> find(const std::vector<text::Finding>& findings, bool one_is_enough) {
    if (proxy_) add(recipe_fix(input_, *proxy_));
    for (const Part* part : parts_with_advice(facts_)) {
      if (one_is_enough && has_applicable_fix_) break;
      if (const fixes::Fix* fix = rules::fix_of(facts_, *part); fix != nullptr && !part->hindered())
        add_fixes_of(*part, *fix);
    }
    for (const model::Hazard& hazard : facts_.cluster.hazards)
      if (Change change = change_for_hazard(input_, hazard); change.swarm_provider) {
        add({hazard.service, AutoFix::Kind::settings, std::move(change)});
        break;  // This one fix changes the labels of all services.
      }
    for (const text::Finding& finding : findings)
      if (Change change = change_for_error(input_, finding); !fixes::is_empty(change.placement))
        add({finding.place, AutoFix::Kind::settings, std::move(change)});
    add_heartbeat();
    return std::move(auto_fixes_);
  }

 private:
  void add(AutoFix auto_fix) {
    add_checks(input_, auto_fix);
    has_applicable_fix_ = has_applicable_fix_ || is_applicable(auto_fix);
    auto_fixes_.push_back(std::move(auto_fix));
  }

  void add_fixes_of(const Part& part, const fixes::Fix& fix) {
    if (fix.replacement && fix.replacement->recipe != nullptr) add(recipe_fix(input_, *fix.replacement));
    const std::optional<std::size_t> service =
        part.kind == application::PartKind::service ? input_.index.service(part.id) : std::nullopt;
    if (service && !storage_.root().empty() && !fix.rest.empty() && part.service.data.may_stay_behind() &&
        !part.is_member())
      add_shared_storage(part, *service);
    if (fixes::is_empty(fix.edit) || needs_user(fix.edit) || (fix.pins && part.service.data.unmounted)) return;
    add(fix.pins ? pin_fix(part, fix) : settings_fix(part, fix));
  }

  void add_shared_storage(const Part& part, std::size_t service) {
    StorageMove shared = storage_.plan_move(service);
    AutoFix auto_fix{part.id, AutoFix::Kind::shared_storage, std::move(shared.change), std::move(shared.obstacle)};
    auto_fix.is_unsafe = shared.may_corrupt;
    if (!shared.risk.empty()) auto_fix.data_risks.push_back({shared.risk, ""});
    add(std::move(auto_fix));
  }

  static AutoFix settings_fix(const Part& part, const fixes::Fix& fix) {
    AutoFix auto_fix{part.id, AutoFix::Kind::settings, {fix.edit}};
    const auto places_it = [](const auto& service) {
      const fixes::ServiceEdit& edit = service.second;
      return edit.one_per_node || !edit.spread.empty() || !edit.added.empty() || !edit.dropped.empty();
    };
    const bool has_local_data = part.kind == application::PartKind::quorum || part.service.data.may_stay_behind();
    if (has_local_data && (!fix.edit.labels.empty() || std::ranges::any_of(fix.edit.services, places_it)))
      auto_fix.data_risks.push_back(
          {"A task of ", part.id,
           " that moves to another node starts there without its data. If it already runs, choose "
           "the nodes that have the data, or copy it first."});
    return auto_fix;
  }

  /// Services with the same mount share a label, which only the fix of the first one has.
  AutoFix pin_fix(const Part& part, const fixes::Fix& fix) const {
    AutoFix auto_fix{part.id, AutoFix::Kind::pin, {fix.edit}};
    for (const auto& [index, edit] : fix.edit.services)
      for (const std::string& constraint : edit.added)
        if (const auto label = pins_.find(constraint); label != pins_.end())
          merge(auto_fix.change, {{.labels = {*label->second}}});
    if (input_.has_spec())
      auto_fix.data_risks.push_back(
          {"swarmplan had to guess the node of ", part.id,
           fmt::format(", and a task on another node starts empty. If the stack already runs, "
                       "name the node that has the data under [cluster.labels] in {}.",
                       facts_.file)});
    for (const std::string& reader : fix.readers)
      auto_fix.checks.push_back(
          {"Give ", reader,
           fmt::format(" the constraint of {}, because on another node its volume is empty.", part.id)});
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
  std::optional<fixes::Replacement> proxy_;
  std::map<std::string, const fixes::NodeLabel*> pins_;  // The key is the constraint that asks for the label.
  std::vector<AutoFix> auto_fixes_;
  bool has_applicable_fix_ = false;
};

bool may_be_edited(const WrittenInput& input) {
  const bool has_files = input.has_spec() || input.cluster.as_written;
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

const rules::ServiceNow* stranded_service(const rules::Facts& facts) {
  for (const Part& part : facts.application.parts)
    if (const rules::ServiceNow* stranded = rules::stranded_in(facts, part)) return stranded;
  return nullptr;
}

AutoFix recipe_fix(const WrittenInput& input, const fixes::Replacement& replacement) {
  const model::Cluster& cluster = input.cluster;
  const model::Service& service = cluster.services[replacement.service];
  const model::ServiceOrigin origin = model::origin_of(cluster, service);
  AutoFix auto_fix{service.name,
                   AutoFix::Kind::recipe,
                   {.recipes = {{replacement, fixes::command_for(cluster, replacement).folder}}}};

  const std::string label = recipes::member_label(*replacement.recipe, origin.key, cluster.compose_source.tree.root());
  if (label.empty())
    auto_fix.change.placement.active_managers = input.has_spec() && has_drained_manager(cluster.topology);
  else if (!label_members(input, label, auto_fix.change.placement))
    auto_fix.obstacle = "its three members need three nodes that run tasks";

  for (const model::Text& constraint : service.constraints)
    if (!label.empty() && stackfile::picks_nodes(constraint) && constraint->find("node.labels.") != std::string::npos)
      auto_fix.checks.push_back(
          {"The recipe for ", service.name,
           fmt::format(" lacks the constraint {}. If that still matters, label nodes that meet it.", *constraint)});
  if (replacement.changes_product)
    auto_fix.obstacle = fmt::format(
        "only you can choose {} in place of your product. `{}` writes the recipe, and says what that change means",
        replacement.recipe->product, fixes::command_for(cluster, replacement).line);
  if (origin.file == 0) auto_fix.obstacle = "a recipe takes its settings only from a stack file";
  if (const std::vector<std::string>& standbys = cluster.roles[replacement.service].replicas; !standbys.empty())
    auto_fix.obstacle = fmt::format("{} would have nothing to copy", text::enumerate(standbys));
  return auto_fix;
}

Change change_for_error(const WrittenInput& input, const text::Finding& error) {
  if (error.severity != text::Severity::error || error.rule != "start-first-deadlock") return {};
  const std::optional<std::size_t> service = input.index.service(error.place);
  if (!service || input.cluster.services[*service].update_order() != "start-first") return {};
  return {{.services = {{*service, {.stop_first = true}}}}};
}

Change change_for_hazard(const WrittenInput& input, const model::Hazard& hazard) {
  if (hazard.rule != "proxy-flag-refused" || hazard.kind != text::Bearing::Kind::certain) return {};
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

}  // namespace planner::edits
