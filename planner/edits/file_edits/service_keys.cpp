// Drafts the edits that change how Swarm runs a service. Each goes into the file that sets the key today, because a
// later file wins. Lists of constraints add up, so each file keeps its own.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/file_edits/draft_steps.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::file_edits {
namespace {

class ServiceKeys {
 public:
  ServiceKeys(const WrittenInput& input, const model::Service& service, Draft& draft)
      : input_(input), service_(service), origin_(model::origin_of(input.cluster, service)), draft_(draft) {}

  void change_constraints(const advice::ServiceEdit& edit) {
    std::set<int> files;
    for (const model::Text& each : edit.dropped) files.insert(std::max(each.where.file, 0));
    const int home = is_placed_by_spec(edit.added) ? 0 : origin_.file;
    if (!edit.added.empty()) files.insert(home);
    for (const int file : files) {
      const std::vector<std::string> added = file == home ? edit.added : std::vector<std::string>();
      if (file == 0)
        change_constraints_in_spec(edit.dropped, added);
      else
        change_constraints_in(file, edit.dropped, added);
      for (const std::string& each : added)
        note(file, each.starts_with("node.role") ? Phrase{"kept ", "", " on the managers"} : Phrase{"pinned ", ""});
    }
    for (const model::Text& each : edit.dropped)
      note(each.where.file, {fmt::format("removed the constraint {} of ", input_.as_written(service_, each)), ""});
  }

  void add_replica() {
    const bool is_written = service_.replicas.is_given() && service_.replicas.where.line > 0;
    const int file = is_written ? service_.replicas.where.file : origin_.file;
    set(file, {"replicas"}, "2", {"replicas"}, yaml::new_integer(2));
    note(file, {"gave ", "", " two replicas"});
  }

  void declare_job() {
    set(origin_.file, {"optional"}, "true", {"mode"}, yaml::new_text(model::mode_of(service_.is_global(), true)));
  }

  void spread_over(const std::string& label) {
    yaml::YamlValue preferences = yaml::new_sequence();
    yaml::add(preferences.items.emplace_back(yaml::new_mapping()), "spread", yaml::new_text("node.labels." + label));
    const bool has_preferences = input_.keys_in_spec(service_, {"spread"}).back() == "preferences";
    const int file = has_preferences ? 0 : origin_.file;
    set(file, {"spread"},
        has_preferences ? fmt::format(R"([{{ spread = "node.labels.{}" }}])", label) : toml_list({label}),
        {"placement", "preferences"}, std::move(preferences));
    note(file, {"spread ", "", " over the label " + label});
  }

  void limit_to_one_per_node() {
    const int file = service_.max_per_node.is_given() ? service_.max_per_node.where.file : origin_.file;
    set(file, {"max_per_node"}, "1", {"placement", "max_replicas_per_node"}, yaml::new_integer(1));
    note(file, {"limited ", "", " to one task on each node"});
  }

  /// `policy` is "update" or "rollback".
  void stop_first(const std::string& policy, const model::Text& order) {
    const int file = order.where.file;
    set(file, {policy, "order"}, R"("stop-first")", {policy + "_config", "order"}, yaml::new_text("stop-first"));
    note(file, {"set the " + policy + " order of ", "", " to stop-first"});
  }

  void let_restart() {
    const model::RestartPolicy& policy = *service_.restart;
    const bool has_condition = policy.condition.value_or("any") != "any";
    const int file = has_condition ? policy.condition.where.file : policy.max_attempts.where.file;
    note(file, {"let Swarm always restart ", ""});
    if (file <= 0) {
      const std::string delay = policy.delay ? ", delay = " + toml_text::TomlLanguage::quote(*policy.delay) : "";
      return set_in_spec({"restart"}, fmt::format(R"({{ condition = "any"{} }})", delay));
    }
    if (has_condition) set_in_stack(file, {"restart_policy", "condition"}, yaml::new_text("any"));
    if (policy.max_attempts.value_or(0) > 0)
      set_in_stack(policy.max_attempts.where.file, {"restart_policy", "max_attempts"}, yaml::new_integer(0));
  }

 private:
  using Keys = std::vector<std::string>;

  /// The next upgrade replaces a Compose file, so its pins belong in the spec.
  bool is_placed_by_spec(const std::vector<std::string>& added) const {
    const auto names_label = [](const std::string& each) { return each.starts_with("node.labels."); };
    return input_.has_spec() && !input_.cluster.has_given_stacks() && !service_.as_written &&
           std::ranges::all_of(added, names_label);
  }

  void note(int file, Phrase phrase) {
    phrase.name = origin_.key;
    draft_.summary[std::max(file, 0)].push_back(std::move(phrase));
  }

  void set_in_spec(const Keys& keys, std::string value) {
    draft_.spec.push_back({{toml_text::KeyChange::Kind::set, input_.keys_in_spec(service_, keys), {std::move(value)}}});
  }

  void set_in_stack(int file, Keys keys, yaml::YamlValue value) {
    keys.insert(keys.begin(), {"services", origin_.key, "deploy"});
    draft_.stacks[file].push_back({std::move(keys), std::move(value)});
  }

  void set(int file, const Keys& in_spec, std::string toml, Keys below_deploy, yaml::YamlValue value) {
    if (file <= 0)
      set_in_spec(in_spec, std::move(toml));
    else
      set_in_stack(file, std::move(below_deploy), std::move(value));
  }

  /// Returns true if the constraint comes from `regions` or `zones`, and not from the list of constraints in the spec.
  bool is_of_places(const model::Text& constraint) const {
    const model::ComposeKeys* keys = service_.compose_keys.get();
    if (keys == nullptr || (!keys->written.contains("regions") && !keys->written.contains("zones"))) return false;
    const yaml::YamlValue* list = &keys->tree;
    for (const std::string_view key : {"deploy", "placement", "constraints"})
      list = list == nullptr ? nullptr : list->get(key);
    return constraint.where.file <= 0 &&
           (list == nullptr || std::ranges::count(list->items, constraint.where, &yaml::YamlValue::where) == 0);
  }

  void change_constraints_in_spec(const std::vector<model::Text>& dropped, const std::vector<std::string>& added) {
    if (std::ranges::any_of(dropped, [&](const model::Text& each) { return is_of_places(each); }))
      draft_.obstacle = fmt::format("`regions` or `zones` keeps {} to its locations", origin_.key);
    std::vector<std::string> list;
    for (const model::Text& each : service_.constraints)
      if (each.where.file <= 0 && !is_of_places(each) &&
          std::ranges::count(dropped, each.where, &model::Text::where) == 0)
        list.push_back(*each);
    list.insert(list.end(), added.begin(), added.end());
    // A pin of swarmplan leaves no trace, unless the list must replace that of a base.
    const auto is_own_pin = [](const model::Text& each) {
      return stackfile::is_pin_label(each->substr(0, each->find(' ')));
    };
    const bool is_needed = !list.empty() || !input_.cluster.bases.empty() || !std::ranges::all_of(dropped, is_own_pin);
    using Kind = toml_text::KeyChange::Kind;
    draft_.spec.push_back(
        {{is_needed ? Kind::set_list : Kind::remove, input_.keys_in_spec(service_, {"where"}), toml_texts(list)}});
  }

  void change_constraints_in(int file, const std::vector<model::Text>& dropped, const std::vector<std::string>& added) {
    const yaml::YamlValue* written = input_.definition(file, "services", origin_.key);
    for (const std::string_view key : {"deploy", "placement", "constraints"})
      written = written == nullptr ? nullptr : written->get(key);
    yaml::YamlValue list = yaml::new_sequence();
    if (written != nullptr) list.items = written->items;
    for (const model::Text& each : dropped) {
      const auto is_it = [&](const yaml::YamlValue& item) { return item.where == each.where; };
      if (each.where.file == file && std::erase_if(list.items, is_it) == 0)
        draft_.obstacle = fmt::format("{} gets a constraint from another service", origin_.key);
    }
    for (const std::string& each : added) list.items.push_back(yaml::new_text(each));
    set_in_stack(file, {"placement", "constraints"}, std::move(list));
  }

  const WrittenInput& input_;
  const model::Service& service_;
  model::ServiceOrigin origin_;
  Draft& draft_;
};

}  // namespace

void draft_service(const WrittenInput& input, const model::Service& service, const advice::ServiceEdit& edit,
                   Draft& draft) {
  ServiceKeys keys(input, service, draft);
  if (edit.second_replica) keys.add_replica();
  if (edit.job) keys.declare_job();
  keys.change_constraints(edit);
  if (!edit.spread.empty()) keys.spread_over(edit.spread);
  if (edit.one_per_node) keys.limit_to_one_per_node();
  if (edit.stop_first) keys.stop_first("update", service.update_order());
  if (edit.rollback_stops_first) keys.stop_first("rollback", service.rollback->order);
  if (edit.restarts) keys.let_restart();
}

}  // namespace planner::file_edits
