#include "planner/output/report/fix_lines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/input/live/spec_nodes.hpp"

namespace planner::report {
namespace {

using Lines = std::vector<std::string>;
using fixes::ServiceEdit;
using toml_text::TomlLanguage;

std::string toml_list(const std::vector<std::string>& texts) {
  std::vector<std::string> quoted;
  for (const std::string& each : texts) quoted.push_back(TomlLanguage::quote(each));
  return fmt::format("[{}]", fmt::join(quoted, ", "));
}

/// A long list gets a line for each item.
void add_list(Lines& lines, const std::string& key, const std::vector<std::string>& texts) {
  constexpr std::size_t kWidest = 72;
  if (std::string line = key + " = " + toml_list(texts); line.size() <= kWidest)
    return lines.push_back(std::move(line));
  lines.push_back(key + " = [");
  for (const std::string& each : texts) lines.push_back("  " + TomlLanguage::quote(each) + ",");
  lines.emplace_back("]");
}

const yaml::YamlValue* below(const yaml::YamlValue* value, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) value = value == nullptr ? nullptr : value->get(key);
  return value;
}

/// What one file must say about a service. Several files may: their lists of constraints add up.
struct ServiceKeys {
  std::optional<std::vector<std::string>> constraints;
  ServiceEdit rest;
};

class FixPrinter {
 public:
  FixPrinter(const rules::Facts& facts, const fixes::Edit& edit)
      : facts_(facts), cluster_(facts.cluster), edit_(edit) {}

  std::vector<FixLines> print() {
    for (const fixes::NewNode& node : edit_.nodes) add_node(node);
    add_labels();
    for (const auto& [index, change] : edit_.services) add_service(cluster_.services[index], change);
    add_layout();
    if (!commands_.empty()) all_.push_back({commands_lead(), "", "sh", commands_});
    for (auto& [file, lines] : files_) {
      const std::string& name = file == 0 ? facts_.file : cluster_.compose_source.files[at(file)];
      if (file > 0) lines.insert(lines.begin(), "services:");
      if (file > 0 && needs_newer_format()) lines.insert(lines.begin(), "version: \"3.8\"");
      all_.push_back({fmt::format("{}In {}, add or change these keys:", file > 0 ? anchor_words() : "", name), name,
                      file == 0 ? "toml" : "yaml", std::move(lines)});
    }
    return std::move(all_);
  }

 private:
  bool has_spec() const { return cluster_.has_layout() && !cluster_.live; }

  /// Older versions lack max_replicas_per_node or preferences. A plan writes the version that its stack needs.
  bool needs_newer_format() const {
    constexpr int kFormat = 8;
    return cluster_.as_written && cluster_.compose_source.format.value_or(kFormat) < kFormat &&
           std::ranges::any_of(edit_.services, [](const auto& each) {
             return each.second.one_per_node || !each.second.spread.empty();
           });
  }

  /// An alias has the position of its anchor.
  bool is_shared(const std::string& service, std::initializer_list<std::string_view> keys) const {
    const model::ComposeTree& tree = cluster_.compose_source.tree;
    const yaml::YamlField* written = tree.service(service);
    const yaml::YamlValue* own = written == nullptr ? nullptr : below(&written->value, keys);
    return own != nullptr && std::ranges::any_of(tree.root().get("services")->entries, [&](const auto& other) {
             const yaml::YamlValue* its = below(&other.value, keys);
             return &other != written && its != nullptr && its->where == own->where;
           });
  }

  std::string anchor_words() const {
    std::vector<std::string> names;
    for (const auto& [index, change] : edit_.services) {
      const std::string& name = cluster_.services[index].name;
      if (is_shared(name, {"deploy"}) || is_shared(name, {"deploy", change.restarts ? "restart_policy" : "placement"}))
        names.push_back(name);
    }
    if (names.empty()) return "";
    return fmt::format(
        "Other services share the deploy settings of {} through a YAML anchor, so first make a copy of them for {}. ",
        text::enumerate(names), names.size() == 1 ? "it" : "each");
  }

  bool guesses_data_node() const {
    return (!cluster_.live || !cluster_.live->shows_tasks) && !edit_.labels.empty() &&
           std::ranges::all_of(edit_.labels, &fixes::NodeLabel::for_data);
  }

  std::string commands_lead() const {
    if (guesses_data_node()) return "On a manager, run this with the node that has the data in place of NODE:";
    if (!cluster_.has_layout()) return "On a manager, run this with a different node of yours in each line:";
    return fmt::format("{} a manager, run{}:", edit_.nodes.empty() ? "On" : "Join the new nodes. Then, on",
                       updates_ ? " one line at a time, and make the same change in the stack file" : "");
  }

  void label_command(const std::string& key, const std::string& value, const std::string& node) {
    commands_.push_back(text::shell_command({"docker", "node", "update", "--label-add", key + "=" + value, node}));
  }

  void add_node(const fixes::NewNode& node) {
    const model::Pool& pool = node.pool;
    const model::Place& place = cluster_.topology.places[pool.place];
    if (!has_spec()) {
      for (const auto& [key, value] : pool.labels) label_command(key, value, node.name);
      return;
    }
    std::string table = fmt::format("{{ hostname = \"{}\", role = \"{}\"", node.name, model::name_of(pool.role));
    if (pool.cpus) table += fmt::format(", cpus = {}", *pool.cpus);
    if (pool.memory) table += fmt::format(", memory = \"{}\"", live::size_text(*pool.memory));
    if (!pool.arch.empty()) table += ", arch = " + TomlLanguage::quote(pool.arch);
    if (pool.os != "linux") table += ", os = " + TomlLanguage::quote(pool.os);
    live::Entries generic;
    for (const auto& [kind, amount] : pool.generic) generic.emplace_back(kind, toml_text::Toml("{}", amount));
    if (!generic.empty()) table += ", generic = " + live::inline_table(generic).text();
    if (!pool.labels.empty()) table += ", labels = " + live::inline_labels(pool.labels).text();
    std::vector<std::string> domains;
    for (const model::DomainIndex index : node.domains)
      if (const model::FailureDomain& domain = cluster_.topology.domains[index];
          !model::lies_in(cluster_.topology, pool.place, domain.whole_places))
        domains.push_back(domain.id);
    if (!domains.empty()) table += ", domains = " + toml_list(domains);
    all_.push_back({fmt::format("In {}, add this machine to the nodes of {}:", facts_.file, place.id),
                    facts_.file,
                    "toml",
                    {fmt::format("nodes = [{} }}]", table)}});
  }

  void add_labels() {
    if (has_spec() && !edit_.labels.empty())
      files_[0].emplace_back(guesses_data_node()
                                 ? "[cluster.labels]    # if it already runs, name the node that has the data"
                                 : "[cluster.labels]");
    for (const fixes::NodeLabel& label : edit_.labels) {
      if (!has_spec()) {
        for (const std::string& node : label.nodes)
          label_command(label.key, label.value,
                        cluster_.live && !(label.for_data && !cluster_.live->shows_tasks) ? node : "NODE");
        continue;
      }
      // The spec may have a line for this label already, so this one names every node that has it.
      std::vector<std::string> nodes;
      for (const model::Node& node : cluster_.topology.nodes)
        if (std::ranges::count(cluster_.topology.pools[node.pool].labels, std::pair(label.key, label.value)) > 0)
          nodes.push_back(node.id);
      nodes.insert(nodes.end(), label.nodes.begin(), label.nodes.end());
      add_list(files_[0], TomlLanguage::quote(label.key + "=" + label.value), nodes);
    }
  }

  void add_layout() {
    if (edit_.active_managers) files_[0].insert(files_[0].end(), {"[defaults.managers]", "availability = \"active\""});
    for (const auto& [quorum, members] : edit_.members) {
      files_[0].push_back(fmt::format("[quorums.{}]", toml_text::toml_key(cluster_.quorums[quorum].id).text()));
      add_list(files_[0], "members", members);
    }
    for (const auto& [from, to] : edit_.links) {
      files_[0].emplace_back("[[links]]");
      files_[0].push_back("between = " + toml_list(model::place_ids(cluster_.topology, {from, to})));
    }
  }

  /// Those of the file that stay, as it writes them.
  std::vector<std::string> kept_constraints(const model::Service& service, const ServiceEdit& change, int file) const {
    std::vector<std::string> kept;
    const auto keep = [&](const text::SourceRange& where, const std::string& written) {
      if (where.file == file && std::ranges::count(change.dropped, where, &model::Text::where) == 0)
        kept.push_back(written);
    };
    const yaml::YamlValue* list =
        below(&cluster_.compose_source.tree.root(), {"services", service.name, "deploy", "placement", "constraints"});
    if (file == 0)
      for (const model::Text& each : service.constraints) keep(each.where, *each);
    else if (list != nullptr)
      for (const yaml::YamlValue& each : list->items) keep(each.where, each.text);
    return kept;
  }

  void add_service(const model::Service& service, const ServiceEdit& change) {
    if (cluster_.live && !cluster_.as_written) return add_update(service, change);
    const int home = model::origin_of(cluster_, service).file;
    std::map<int, ServiceKeys> keys;
    for (const model::Text& each : change.dropped)
      keys[each.where.file].constraints = kept_constraints(service, change, each.where.file);
    if (!change.added.empty()) {
      std::vector<std::string>& list = keys[home].constraints.emplace(kept_constraints(service, change, home));
      list.insert(list.end(), change.added.begin(), change.added.end());
    }
    if (change.one_per_node)
      keys[service.max_per_node.is_given() ? service.max_per_node.where.file : home].rest.one_per_node = true;
    if (change.restarts && service.restart_condition() == "none")
      keys[service.restart_condition().where.file].rest.restarts = true;
    if (change.restarts && service.restart->max_attempts.value_or(0) > 0)
      keys[service.restart->max_attempts.where.file].rest.restarts = true;
    if (change.job) keys[home].rest.job = true;
    if (change.second_replica)
      keys[service.replicas.is_given() && service.replicas.where.line > 0 ? service.replicas.where.file : home]
          .rest.second_replica = true;
    if (!change.spread.empty()) keys[home].rest.spread = change.spread;
    for (const auto& [file, own] : keys) file == 0 ? add_table(service, own) : add_mapping(service, own, files_[file]);
  }

  void add_table(const model::Service& service, const ServiceKeys& keys) {
    Lines& lines = files_[0];
    lines.push_back(fmt::format("[services.{}]", toml_text::toml_key(service.name).text()));
    if (keys.constraints) add_list(lines, "where", *keys.constraints);
    if (!keys.rest.spread.empty()) lines.push_back("spread = " + toml_list({keys.rest.spread}));
    if (keys.rest.one_per_node) lines.emplace_back("max_per_node = 1");
    if (keys.rest.second_replica) lines.emplace_back("replicas = 2");
    if (keys.rest.job) lines.emplace_back("optional = true");
    if (!keys.rest.restarts) return;
    const model::RestartPolicy& policy = *service.restart;
    lines.push_back(fmt::format("restart = {{ condition = \"{}\"{} }}",
                                policy.condition == "on-failure" ? "on-failure" : "any",
                                policy.delay ? ", delay = " + TomlLanguage::quote(*policy.delay) : ""));
  }

  void add_mapping(const model::Service& service, const ServiceKeys& keys, Lines& lines) const {
    const auto add = [&](int depth, const std::string& line) {
      lines.push_back(std::string(at(2 * depth), ' ') + line);
    };
    add(1, yaml::yaml_quote(model::origin_of(cluster_, service).key) + ":");
    add(2, "deploy:");
    if (keys.rest.second_replica) add(3, "replicas: 2");
    if (keys.rest.job) add(3, "mode: " + model::mode_of(service.is_global(), true));
    if (keys.constraints || keys.rest.one_per_node || !keys.rest.spread.empty()) add(3, "placement:");
    if (keys.constraints) add(4, keys.constraints->empty() ? "constraints: []" : "constraints:");
    for (const std::string& each : keys.constraints.value_or(Lines())) add(5, "- " + yaml::yaml_quote(each));
    if (!keys.rest.spread.empty()) {
      add(4, "preferences:");
      add(5, "- spread: " + yaml::yaml_quote("node.labels." + keys.rest.spread));
    }
    if (keys.rest.one_per_node) add(4, "max_replicas_per_node: 1");
    if (!keys.rest.restarts) return;
    add(3, "restart_policy:");
    if (service.restart_condition() == "none") add(4, "condition: any");
    if (service.restart->max_attempts.value_or(0) > 0) add(4, "max_attempts: 0");
  }

  /// The layout names a node by its host name, where the service may name it by its id.
  void add_update(const model::Service& service, const ServiceEdit& change) {
    std::vector<std::string> words{"docker", "service", "update"};
    const auto add = [&](const char* option, const std::string& value) { words.insert(words.end(), {option, value}); };
    const auto dumped = std::ranges::find(facts_.dump->services, service.name, &live::DumpedService::name);
    for (std::size_t i = 0; i < service.constraints.size(); ++i)
      if (std::ranges::any_of(change.dropped, [&](const auto& each) { return *each == *service.constraints[i]; }))
        add("--constraint-rm", dumped != facts_.dump->services.end() && i < dumped->constraints.size()
                                   ? *dumped->constraints[i]
                                   : *service.constraints[i]);
    for (const std::string& each : change.added) add("--constraint-add", each);
    if (!change.spread.empty()) add("--placement-pref-add", "spread=node.labels." + change.spread);
    if (change.one_per_node) add("--replicas-max-per-node", "1");
    if (change.second_replica) add("--replicas", "2");
    if (change.job) add("--label-add", "swarmplan.optional=true");
    if (change.restarts && service.restart_condition() == "none") add("--restart-condition", "any");
    if (change.restarts && service.restart->max_attempts.value_or(0) > 0) add("--restart-max-attempts", "0");
    if (words.size() == 3) return;
    words.push_back(service.name);
    commands_.push_back(text::shell_command(words));
    updates_ = true;
  }

  const rules::Facts& facts_;
  const model::Cluster& cluster_;
  const fixes::Edit& edit_;
  std::vector<FixLines> all_;
  std::map<int, Lines> files_;  // by index in ComposeSource::files
  Lines commands_;
  bool updates_ = false;  // some of the commands change a service
};

}  // namespace

std::vector<FixLines> lines_of(const rules::Facts& facts, const fixes::Edit& edit) {
  return FixPrinter(facts, edit).print();
}

}  // namespace planner::report
