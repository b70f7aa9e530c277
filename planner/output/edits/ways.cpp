#include "planner/output/edits/ways.hpp"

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

/// Returns false if the layout has too few nodes for them.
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

/// Only the owner can order machines and links, move servers, or declare what a service is.
bool needs_owner(const fixes::Edit& edit) {
  const auto declares = [](const auto& service) { return service.second.job; };
  return !edit.nodes.empty() || !edit.links.empty() || !edit.members.empty() ||
         std::ranges::any_of(edit.services, declares);
}

/// What the judge cannot see of an edit.
void add_checks(const WrittenInput& input, Way& way) {
  for (const auto& [index, edit] : way.change.placement.services) {
    const model::Service& service = input.cluster.services[index];
    if (edit.second_replica && stackfile::image_word(service) != "nginx")
      way.checks.push_back({"Check that two tasks of ", service.name,
                            " can run at once, which fails with sessions in memory or a built-in scheduler."});
    if (edit.dropped.empty() || edit.runs_on) continue;
    if (input.index.data_places().of(service).certificates)
      way.checks.push_back({"On another node, ", service.name,
                            " requests its certificates again, which counts against the limits of Let's Encrypt."});
    const std::string needs = way.kind == Way::Kind::settings ? fixes::before_it_moves(service) : "";
    if (needs.empty())
      way.checks.push_back({"Check that ", service.name, " can run on the other nodes."});
    else
      way.checks.push_back({"Check that ", service.name, " can run on the other nodes: " + needs + "."});
  }
  if (way.change.placement.active_managers)
    way.checks.push_back(
        {"If the Swarm already runs, make its managers active with `docker node update "
         "--availability active`.",
         ""});
}

bool is_open(const Way& way) { return way.obstacle.empty() && !way.is_unsafe; }

class WayFinder {
 public:
  explicit WayFinder(const WrittenInput& input)
      : input_(input),
        facts_(input.facts),
        storage_(input, root_for_data(input)),
        proxy_(fixes::replacement_of_proxy(facts_.judged())) {
    for (const auto& [id, fix] : facts_.fixes)
      for (const fixes::NodeLabel& label : fix.edit.labels)
        if (label.for_data) pins_.emplace(fmt::format("node.labels.{} == {}", label.key, label.value), &label);
  }

  /// With `one_is_enough`, it stops early once a way has no obstacle.
  std::vector<Way> find(const std::vector<text::Finding>& findings, bool one_is_enough) {
    if (proxy_) add(recipe_way(input_, *proxy_));
    for (const Part* part : parts_with_advice(facts_)) {
      if (one_is_enough && has_open_way_) break;
      if (const fixes::Fix* fix = rules::fix_of(facts_, *part); fix != nullptr && !part->hindered())
        add_ways_of(*part, *fix);
    }
    for (const model::Hazard& hazard : facts_.cluster.hazards)
      if (Change change = change_for_hazard(input_, hazard); change.swarm_provider) {
        add({hazard.service, Way::Kind::settings, std::move(change)});
        break;  // the labels of all services change with it
      }
    for (const text::Finding& finding : findings)
      if (Change change = change_for_error(input_, finding); !fixes::is_empty(change.placement))
        add({finding.place, Way::Kind::settings, std::move(change)});
    add_heartbeat();
    return std::move(ways_);
  }

 private:
  void add(Way way) {
    add_checks(input_, way);
    has_open_way_ = has_open_way_ || is_open(way);
    ways_.push_back(std::move(way));
  }

  void add_ways_of(const Part& part, const fixes::Fix& fix) {
    if (fix.replacement && fix.replacement->recipe != nullptr) add(recipe_way(input_, *fix.replacement));
    const std::optional<std::size_t> service =
        part.kind == application::Kind::service ? input_.index.service(part.id) : std::nullopt;
    if (service && !storage_.root().empty() && !fix.rest.empty() && part.service.data.may_stay_behind() &&
        !part.is_member())
      add_shared_storage(part, *service);
    if (fixes::is_empty(fix.edit) || needs_owner(fix.edit) || (fix.pins && part.service.data.unmounted)) return;
    add(fix.pins ? pin_way(part, fix) : settings_way(part, fix));
  }

  void add_shared_storage(const Part& part, std::size_t service) {
    SharedWay shared = storage_.way_for(service);
    Way way{part.id, Way::Kind::shared_storage, std::move(shared.change), std::move(shared.obstacle)};
    way.is_unsafe = shared.may_corrupt;
    if (!shared.risk.empty()) way.data_risks.push_back({shared.risk, ""});
    add(std::move(way));
  }

  static Way settings_way(const Part& part, const fixes::Fix& fix) {
    Way way{part.id, Way::Kind::settings, {fix.edit}};
    const auto places_it = [](const auto& service) {
      const fixes::ServiceEdit& edit = service.second;
      return edit.one_per_node || !edit.spread.empty() || !edit.added.empty() || !edit.dropped.empty();
    };
    const bool has_local_data = part.kind == application::Kind::quorum || part.service.data.may_stay_behind();
    if (has_local_data && (!fix.edit.labels.empty() || std::ranges::any_of(fix.edit.services, places_it)))
      way.data_risks.push_back({"A task of ", part.id,
                                " that moves to another node starts there without its data. If it already runs, choose "
                                "the nodes that have the data, or copy it first."});
    return way;
  }

  /// Services with the same mount share a label, which only the fix of the first one has.
  Way pin_way(const Part& part, const fixes::Fix& fix) const {
    Way way{part.id, Way::Kind::pin, {fix.edit}};
    for (const auto& [index, edit] : fix.edit.services)
      for (const std::string& constraint : edit.added)
        if (const auto label = pins_.find(constraint); label != pins_.end())
          merge(way.change, {{.labels = {*label->second}}});
    if (input_.has_spec())
      way.data_risks.push_back({"swarmplan had to guess the node of ", part.id,
                                fmt::format(", and a task on another node starts empty. If the stack already runs, "
                                            "name the node that has the data under [cluster.labels] in {}.",
                                            facts_.file)});
    for (const std::string& reader : fix.readers)
      way.checks.push_back(
          {"Give ", reader,
           fmt::format(" the constraint of {}, because on another node its volume is empty.", part.id)});
    return way;
  }

  void add_heartbeat() {
    const auto risk = application::find_heartbeat_risk(facts_.cluster, facts_.application);
    if (!risk || !input_.has_spec()) return;
    Way way{"swarm", Way::Kind::settings, {.heartbeat = risk->needed_s}};
    way.checks.push_back(
        {fmt::format("If the Swarm already runs, run `{}` on a manager.", docker::heartbeat_command(risk->needed_s)),
         ""});
    add(std::move(way));
  }

  const WrittenInput& input_;
  const rules::Facts& facts_;
  SharedStorage storage_;
  std::optional<fixes::Replacement> proxy_;
  std::map<std::string, const fixes::NodeLabel*> pins_;  // by the constraint that asks for the label
  std::vector<Way> ways_;
  bool has_open_way_ = false;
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

Way recipe_way(const WrittenInput& input, const fixes::Replacement& replacement) {
  const model::Cluster& cluster = input.cluster;
  const model::Service& service = cluster.services[replacement.service];
  const model::ServiceOrigin origin = model::origin_of(cluster, service);
  Way way{
      service.name, Way::Kind::recipe, {.recipes = {{replacement, fixes::command_for(cluster, replacement).folder}}}};

  const std::string label = recipes::member_label(*replacement.recipe, origin.key, cluster.compose_source.tree.root());
  if (label.empty())
    way.change.placement.active_managers = input.has_spec() && has_drained_manager(cluster.topology);
  else if (!label_members(input, label, way.change.placement))
    way.obstacle = "its three members need three nodes that run tasks";

  for (const model::Text& constraint : service.constraints)
    if (!label.empty() && stackfile::picks_nodes(constraint) && constraint->find("node.labels.") != std::string::npos)
      way.checks.push_back(
          {"The recipe for ", service.name,
           fmt::format(" lacks the constraint {}. If that still matters, label nodes that meet it.", *constraint)});
  if (replacement.changes_product)
    way.obstacle = fmt::format(
        "only you can choose {} in place of your product. `{}` writes the recipe, and says what that change means",
        replacement.recipe->product, fixes::command_for(cluster, replacement).line);
  if (origin.file == 0) way.obstacle = "a recipe takes its settings only from a stack file";
  if (const std::vector<std::string>& standbys = cluster.roles[replacement.service].replicas; !standbys.empty())
    way.obstacle = fmt::format("{} would have nothing to copy", text::enumerate(standbys));
  return way;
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

std::vector<Way> automatic_ways(const WrittenInput& input, const std::vector<text::Finding>& findings) {
  return may_be_edited(input) ? WayFinder(input).find(findings, false) : std::vector<Way>();
}

bool has_automatic_way(const WrittenInput& input, const std::vector<text::Finding>& findings) {
  return may_be_edited(input) && std::ranges::any_of(WayFinder(input).find(findings, true), is_open);
}

}  // namespace planner::edits
