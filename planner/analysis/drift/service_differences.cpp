// Compares the services of a running Swarm with those of a spec's stack.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string_view>

#include "planner/analysis/drift/differences.hpp"
#include "planner/analysis/drift/setting_differences.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::drift {
namespace {

/// "node.role==worker" and "node.role == worker" are one constraint.
std::string normal(const std::string& text) {
  const std::optional<docker::Constraint> constraint = docker::parse_constraint(text);
  return constraint ? fmt::format("{} {} {}", constraint->key, constraint->equal ? "==" : "!=", constraint->value)
                    : text;
}

/// Those of `texts` that `others` lacks.
Texts missing_in(const Texts& texts, const Texts& others) {
  Texts missing;
  for (const std::string& text : texts)
    if (std::ranges::none_of(others, [&](const std::string& other) { return normal(other) == normal(text); }))
      missing.push_back(text);
  return missing;
}

/// A planned image without a digest allows any. A running one has the digest that the client looked up.
bool is_same_image(const std::string& planned, const std::string& live) {
  const std::optional<docker::ImageName> a = docker::parse_image_name(planned), b = docker::parse_image_name(live);
  if (!a || !b) return planned == live;
  const auto tag = [](const docker::ImageName& name) {
    return name.tag.empty() && name.digest.empty() ? std::string("latest") : name.tag;
  };
  return a->registry == b->registry && a->path == b->path && (a->digest.empty() || a->digest == b->digest) &&
         (tag(*a) == tag(*b) || (!a->digest.empty() && a->tag.empty()));
}

std::string size_words(const model::Service& service) {
  return service.is_global() ? "one on every node" : text::counted(service.count(), "replica");
}

/// Texts with a variable stay as they are written.
Texts shown(const std::vector<model::Text>& values) {
  Texts texts;
  for (const model::Text& value : values) texts.push_back(value.has_variable() ? value.written : *value);
  return texts;
}

std::string or_none(const Texts& texts) { return texts.empty() ? "none" : fmt::format("{}", fmt::join(texts, ", ")); }

class ServiceComparison {
 public:
  ServiceComparison(const model::Cluster& planned, const stackfile::Stack& stack, const live::Dump& dump,
                    const Commands& commands)
      : planned_(planned), stack_(stack), dump_(dump), commands_(commands) {
    for (const live::DumpedService& service : dump.services) running_.emplace(service.name, &service);
  }

  void compare_all() {
    for (const model::Service& service : stack_.services) {
      const std::string name = stackfile::deployed_name(stack_.name, service.name);
      auto live = running_.find(name);
      if (live == running_.end()) live = running_.find(service.name);  // created without a stack
      if (live == running_.end()) {
        add(name, "", size_words(service), std::nullopt, commands_.deploy(name));
        continue;
      }
      pairs_.emplace(live->second->id, std::pair(&service, live->second));
      compare(service, *live->second);
    }
  }

  /// A spec alone cannot have jobs.
  void add_unknown() {
    for (const live::DumpedService& service : dump_.services)
      if (const model::StackSource* stack = model::find_stack(planned_, service.stack);
          stack != nullptr && stack->name == service.stack && !(service.is_job() && stack->files.empty()) &&
          !pairs_.contains(service.id))
        add(service.name, "", std::nullopt, size_words(service),
            by_hand(fmt::format("add it to {}, or remove it: docker service rm NAME", commands_.spec)));
  }

  void add_tasks(const MatchedNodes& matched, const std::set<std::string, std::less<>>& differing_nodes);

  std::vector<std::string> not_compared() const;

  std::vector<Difference> found;

 private:
  void add(const std::string& service, std::string what, std::optional<std::string> planned,
           std::optional<std::string> live, Mend mend = {}) {
    differing_.insert(service);
    found.push_back(
        {Kind::service, "", service, std::move(what), std::move(planned), std::move(live), std::move(mend)});
  }

  Mend mend_of(const model::Service& planned, const live::DumpedService& live, const Texts& unstated) const;
  void compare(const model::Service& planned, const live::DumpedService& live);
  void compare_placement(const model::Service& planned, const live::DumpedService& live);
  ComparedSettings compare_settings_of(const model::Service& planned, const live::DumpedService& live);

  const model::Cluster& planned_;
  const stackfile::Stack& stack_;
  const live::Dump& dump_;
  const Commands& commands_;
  std::map<std::string_view, const live::DumpedService*> running_;
  std::map<std::string_view, std::pair<const model::Service*, const live::DumpedService*>> pairs_;  // by id
  std::set<std::string, std::less<>> differing_;                                                    // names of services
  bool has_variables_ = false, values_missing_ = false, passwords_missing_ = false, networks_missing_ = false;
};

void ServiceComparison::compare(const model::Service& planned, const live::DumpedService& live) {
  const bool global = planned.is_global();
  const std::size_t first = found.size();
  ComparedSettings settings = compare_settings_of(planned, live);
  const bool both_run_once = model::is_run_once(planned) && model::is_run_once(live);
  Mend mend = mend_of(planned, live, settings.unstated);
  if (global != live.is_global() || (planned.is_job() != live.is_job() && !both_run_once)) {
    if (mend.act == Mend::Act::deploy)
      mend = by_hand("Swarm cannot change the mode: remove the service, then run " + mend.words);
    return add(live.name, "mode", size_words(planned), size_words(live), std::move(mend));
  }
  if (!planned.image->empty() && !planned.image.has_variable() && !is_same_image(*planned.image, *live.image))
    add(live.name, "image", *planned.image, *live.image);
  if (!global && planned.count() != live.count() && !planned.replicas.has_variable() && !model::is_scheduled(planned))
    add(live.name, "replicas", std::to_string(planned.count()), std::to_string(live.count()));
  compare_placement(planned, live);
  for (SettingDifference& each : settings.differences)
    add(live.name, std::move(each.what), std::move(each.planned), std::move(each.live));
  for (Difference& difference : std::span(found).subspan(first)) difference.mend = mend;
}

/// A deploy sends the whole service. Without compose files, that has only what the spec says.
Mend ServiceComparison::mend_of(const model::Service& planned, const live::DumpedService& live,
                                const Texts& unstated) const {
  if (model::is_run_once(planned) || model::is_run_once(live))
    return by_hand("it runs once, and any change runs it again. After a rollback, leave it as it is");
  if (live.stack.empty() || live.name != stackfile::deployed_name(stack_.name, planned.name))
    return by_hand(fmt::format("no stack of {} has deployed it, so use docker service update, or correct the spec",
                               commands_.spec));
  if (unstated.empty()) return commands_.deploy(live.name);
  return by_hand(
      fmt::format("a deploy would remove its {}, which {} omits. Add them, or change the stack as it runs: "
                  "swarmplan stack --from-live {}",
                  text::enumerate(unstated), commands_.spec, text::shell_word(live.stack)));
}

ComparedSettings ServiceComparison::compare_settings_of(const model::Service& planned,
                                                        const live::DumpedService& live) {
  const model::StackSource* stack = model::find_stack(planned_, planned.stack);
  const bool from_files = stack != nullptr && !stack->files.empty();
  ComparedSettings compared = compare_settings(stack_, planned, from_files, live, dump_);
  has_variables_ = has_variables_ || compared.has_variables;
  passwords_missing_ = passwords_missing_ || compared.passwords_missing;
  values_missing_ = values_missing_ || compared.values_missing;
  networks_missing_ = networks_missing_ || compared.networks_missing;
  return compared;
}

std::vector<std::string> ServiceComparison::not_compared() const {
  std::vector<std::string> parts;
  if (planned_.compose.empty())
    parts.emplace_back(
        "commands, variables, mounts, networks, secrets, configs, labels, limits and policies that the spec omits");
  if (passwords_missing_) parts.emplace_back("passwords and contents of secrets, which the snapshot masks");
  if (values_missing_) parts.emplace_back("values of environment variables, which the snapshot leaves out");
  if (has_variables_) parts.emplace_back("values with a variable, which the deploy replaces");
  if (networks_missing_) parts.emplace_back("networks of services, which the snapshot leaves out");
  if (std::ranges::any_of(dump_.services, &live::DumpedService::limits_swap))
    parts.emplace_back("swap limits and swappiness, which a deploy of the stack removes");
  std::set<std::string> other_stacks;
  for (const live::DumpedService& service : dump_.services)
    if (!service.stack.empty() && !pairs_.contains(service.id) && !differing_.contains(service.name))
      other_stacks.insert(service.stack);
  for (const model::StackSource& stack : planned_.stacks) other_stacks.erase(stack.name);
  if (!other_stacks.empty())
    parts.push_back(fmt::format("the running {} {}, which the spec does not have", other_stacks.size() == 1 ? "stack" : "stacks",
                                text::enumerate({other_stacks.begin(), other_stacks.end()})));
  parts.emplace_back("aliases in networks, options of mounts");
  return parts;
}

void ServiceComparison::compare_placement(const model::Service& planned, const live::DumpedService& live) {
  const Texts wanted = shown(planned.constraints), running = shown(live.constraints);
  if (!missing_in(running, wanted).empty() || !missing_in(wanted, running).empty())
    add(live.name, "constraints", or_none(wanted), or_none(running));
  const Texts spread = shown(planned.preferences);
  Texts preferences = shown(live.preferences);
  std::erase_if(preferences, [&](const std::string& text) {
    const bool sayable = text.starts_with("node.labels.") && docker::is_label_key(text);
    return !sayable && std::ranges::find(spread, text) == spread.end();
  });
  // A stack leaves out the default spread if no node has its label. Where it still runs, it has no effect.
  const auto has_zone = [](const live::DumpedNode& node) { return !live::label_of(node, "zone").empty(); };
  if (spread.empty() && !planned.spread_written && preferences == Texts{*model::spread_over("zone")} &&
      std::ranges::none_of(dump_.nodes, has_zone))
    preferences.clear();
  if (spread != preferences && !live.is_global())  // Swarm ignores those of a global service
    add(live.name, "spread", or_none(spread), or_none(preferences));
  const std::int64_t most = *planned.max_per_node;
  if (live.max_per_node != most && !live.is_global() && !planned.max_per_node.has_variable())
    add(live.name, "max_per_node", std::to_string(most), std::to_string(*live.max_per_node));
}

/// Swarm moves tasks by itself when labels, roles or constraints change, so only services and nodes without any
/// difference are asked.
void ServiceComparison::add_tasks(const MatchedNodes& matched,
                                  const std::set<std::string, std::less<>>& differing_nodes) {
  const std::vector<std::string> levels = model::level_labels(planned_.topology);
  std::map<std::string_view, const RunningNode*> nodes;
  for (const RunningNode& node : matched.running) nodes.emplace(dump_.nodes[node.number].id, &node);
  std::map<std::pair<std::string, std::string>, int> misplaced;  // service and node
  for (const live::DumpedTask& task : dump_.tasks) {
    const auto pair = pairs_.find(task.service);
    const auto node = nodes.find(task.node);
    if (task.desired != "running" || pair == pairs_.end() || node == nodes.end()) continue;
    const auto& [service, live] = pair->second;
    if (model::is_run_once(*live)) continue;
    if (!node->second->pool || differing_.contains(live->name) || differing_nodes.contains(node->second->name))
      continue;
    docker::NodeAttributes attributes = stackfile::pool_attributes(planned_.topology, *node->second->pool, levels);
    attributes.host_name = dump_.nodes[node->second->number].hostname;
    attributes.id = dump_.nodes[node->second->number].id;
    if (!docker::may_run(attributes, docker::read_placement(service->constraints).constraints))
      ++misplaced[{live->name, node->second->name}];
  }
  for (const auto& [where, count] : misplaced)
    found.push_back({Kind::task, where.second, where.first, "", std::nullopt, text::counted(count, "task"),
                     by_hand("unless it has local data there, replace its tasks: docker service update --force " +
                             text::shell_word(where.first))});
}

}  // namespace

ServiceDifferences service_differences(const model::Cluster& planned, const stackfile::Stack& stack,
                                       const live::Dump& dump, const MatchedNodes& matched,
                                       const std::vector<Difference>& of_nodes, const Commands& commands) {
  std::set<std::string, std::less<>> differing_nodes;
  for (const Difference& difference : of_nodes) differing_nodes.insert(difference.node);
  ServiceComparison comparison(planned, stack, dump, commands);
  comparison.compare_all();
  comparison.add_tasks(matched, differing_nodes);
  comparison.add_unknown();
  return {std::move(comparison.found), comparison.not_compared()};
}

}  // namespace planner::drift
