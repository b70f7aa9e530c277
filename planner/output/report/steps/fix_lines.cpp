#include "planner/output/report/steps/fix_lines.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::report {
namespace {

using SpecEdit = toml_text::KeyChange::Kind;

std::string dotted_key(std::span<const std::string> keys) {
  std::vector<std::string> written;
  for (const std::string& key : keys) written.push_back(toml_text::toml_key(key).text());
  return fmt::to_string(fmt::join(written, "."));
}

/// Returns the keys that go into a header, such as [services.web] or [stacks.shop.services.web].
std::span<const std::string> table_keys_of(const toml_text::KeyChange& change) {
  const std::size_t deepest = change.path.front() == "stacks" ? 4 : 2;
  return std::span(change.path).first(std::min(deepest, change.path.size() - 1));
}

/// Several steps may add to the lists of [stack] and [stacks.NAME], so each names only its own item.
bool is_told_in_words(const toml_text::KeyChange& change) {
  return change.kind == SpecEdit::remove || change.path.front() == "stack" ||
         (change.path.front() == "stacks" && table_keys_of(change).size() == 2);
}

/// A long list gets a line for each item.
void add_list(std::vector<std::string>& lines, const std::string& key, const std::vector<std::string>& items) {
  constexpr std::size_t kWidest = 72;
  if (std::string line = fmt::format("{} = [{}]", key, fmt::join(items, ", ")); line.size() <= kWidest)
    return lines.push_back(std::move(line));
  lines.push_back(key + " = [");
  for (const std::string& item : items) lines.push_back("  " + item + ",");
  lines.emplace_back("]");
}

bool guesses_data_node(const model::Cluster& cluster, const advice::Edit& edit) {
  return (!cluster.live || !cluster.live->shows_tasks) && !edit.labels.empty() &&
         std::ranges::all_of(edit.labels, &advice::NodeLabel::for_data);
}

std::vector<std::string> spec_lines(const file_edits::Draft& draft, bool guesses_node) {
  std::vector<std::string> lines;
  std::string last_table;
  for (const auto& [change, kept] : draft.spec) {
    if (is_told_in_words(change)) continue;
    const std::span<const std::string> path(change.path);
    const std::size_t depth = table_keys_of(change).size();
    const std::string table = "[" + dotted_key(path.first(depth)) + "]", key = dotted_key(path.subspan(depth));
    const bool hints = guesses_node && table == kLabelsTable;
    if (std::exchange(last_table, table) != table)
      lines.push_back(hints ? table + "    # if it already runs, name the node that has the data" : table);
    std::vector<std::string> items = kept;
    items.insert(items.end(), change.values.begin(), change.values.end());
    if (change.kind == SpecEdit::set)
      lines.push_back(key + " = " + items.front());
    else
      add_list(lines, key, items);
  }
  for (const std::string& ends : draft.links) lines.insert(lines.end(), {"[[links]]", "between = " + ends});
  return lines;
}

std::vector<std::string> stack_lines(const std::vector<yaml::KeyChange>& changes) {
  yaml::YamlValue keys = yaml::new_mapping();
  for (const yaml::KeyChange& change : changes) {
    if (!change.value) continue;
    yaml::YamlValue* mapping = &keys;
    for (const std::string& key : std::span(change.path).first(change.path.size() - 1))
      mapping = &yaml::mapping_in(*mapping, key);
    yaml::set(*mapping, change.path.back(), *change.value);
  }
  if (keys.entries.empty()) return {};
  std::string text = yaml::print_yaml(keys);
  text.pop_back();
  return docker::split_template(text, '\n');
}

/// Returns the services whose changed settings are shared with other services through a YAML anchor.
std::vector<std::string> anchored_services(const file_edits::WrittenInput& input, int file,
                                           const std::vector<yaml::KeyChange>& changes) {
  constexpr std::size_t kDepthOfService = 2;
  std::vector<std::string> names;
  for (const yaml::KeyChange& change : changes) {
    if (change.path.front() != "services" || !change.value) continue;
    const std::string& name = change.path[1];
    const yaml::YamlValue* value = input.definition(file, "services", name);
    bool is_shared = false;
    for (const std::string& key : std::span(change.path).subspan(kDepthOfService)) {
      value = value == nullptr ? nullptr : value->get(key);
      is_shared = is_shared || (value != nullptr && input.is_repeated(*value));
    }
    if (is_shared && (names.empty() || names.back() != name)) names.push_back(name);
  }
  return names;
}

std::string anchor_words(const std::vector<std::string>& names) {
  if (names.empty()) return "";
  return fmt::format(
      "Other services share these settings of {} through a YAML anchor, so first make a copy of them for {}. ",
      text::enumerate(names), names.size() == 1 ? "it" : "each");
}

/// Names the file to edit. The pin, the folder or the recipe of one stack would harm another stack of the same file.
std::string file_words(const file_edits::WrittenInput& input, int file) {
  const model::Cluster& cluster = input.cluster;
  const std::string& path = cluster.compose_source.files[at(file)];
  if (!input.has_several_stacks(file)) return path;
  const std::string& stack = cluster.stacks[cluster.compose[at(file - 1)].stack].prefix;
  return fmt::format("a copy of {} that only {} uses", path, stack.empty() ? "this stack" : "the stack " + stack);
}

std::string removed_from_spec(const toml_text::Path& path) {
  if (path.front() == "cluster") return "the label " + path.back();
  const std::string& owner = path[path.size() - 2];
  return owner == "services" ? "the service " + path.back() : fmt::format("the key {} of {}", path.back(), owner);
}

std::string commands_lead(const model::Cluster& cluster, const advice::Edit& edit, const file_edits::Draft& draft) {
  if (guesses_data_node(cluster, edit))
    return "Check that no node has the label yet. On a manager, run this with the node that has the data in place of "
           "NODE:";
  if (!cluster.has_layout()) return "On a manager, run this with a different node of yours in each line:";
  return fmt::format("{} a manager, run{}:", edit.nodes.empty() ? "On" : "Join the new nodes. Then, on",
                     draft.updates_services ? " one line at a time, and make the same change in the stack file" : "");
}

}  // namespace

std::vector<FixLines> lines_of(const file_edits::WrittenInput& input, const advice::Edit& change) {
  return lines_of(input, change, file_edits::draft_of(input, change));
}

std::vector<FixLines> lines_of(const file_edits::WrittenInput& input, const advice::Edit& change,
                               const file_edits::Draft& draft) {
  const std::string& spec = input.facts.file;
  std::vector<FixLines> all;
  for (const file_edits::SpecMachine& machine : draft.machines)
    all.push_back({fmt::format("In {}, add this machine to the nodes of {}:", spec, machine.place),
                   spec,
                   "toml",
                   {fmt::format("nodes = [{}]", machine.table)}});
  if (!draft.commands.empty()) all.push_back({commands_lead(input.cluster, change, draft), "", "sh", draft.commands});
  if (std::vector<std::string> lines = spec_lines(draft, guesses_data_node(input.cluster, change)); !lines.empty())
    all.push_back({fmt::format("In {}, add or change these keys:", spec), spec, "toml", std::move(lines)});
  for (const auto& [file, changes] : draft.stacks) {
    const std::string& name = input.cluster.compose_source.files[at(file)];
    if (std::vector<std::string> lines = stack_lines(changes); !lines.empty())
      all.push_back({fmt::format("{}In {}, add or change these keys:",
                                 anchor_words(anchored_services(input, file, changes)), file_words(input, file)),
                     name, "yaml", std::move(lines)});
  }
  return all;
}

std::vector<std::string> clauses_of(const file_edits::WrittenInput& input, const file_edits::Draft& draft) {
  std::map<std::string, std::vector<std::string>> removed;  // Maps each removed item to its files.
  for (const auto& [file, changes] : draft.stacks)
    for (const yaml::KeyChange& change : changes) {
      const std::string& key = change.path[std::min<std::size_t>(1, change.path.size() - 1)];
      if (!change.value)
        removed[change.path.front() == "services" ? "the service " + key
                                                  : fmt::format("the key {} of the volume {}", change.path.back(), key)]
            .push_back(file_words(input, file));
    }
  std::vector<std::string> additions;
  for (const file_edits::SpecKey& key : draft.spec)
    if (const toml_text::KeyChange& change = key.change; change.kind == SpecEdit::remove)
      removed[removed_from_spec(change.path)].push_back(input.facts.file);
    else if (is_told_in_words(change))
      additions.push_back(fmt::format("add {} to the list {} in [{}] of {}", text::enumerate(change.values),
                                      change.path.back(), dotted_key(table_keys_of(change)), input.facts.file));

  std::vector<std::string> clauses;
  clauses.reserve(removed.size() + additions.size());
  for (const auto& [what, files] : removed)
    clauses.push_back(fmt::format("take {} out of {}", what, text::enumerate(files)));
  std::ranges::reverse(clauses);  // The services come before their labels and keys.
  clauses.insert(clauses.end(), additions.begin(), additions.end());
  return clauses;
}

}  // namespace planner::report
