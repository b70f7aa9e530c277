// The Docker CLI reads each file into structs, and merges the structs. So a later value that is zero cannot be told
// from a missing one, lists are appended, and a volume, network, secret or config is replaced as a whole. YAML tags
// mean nothing. Source: github.com/docker/cli cli/compose/loader/merge.go.
// tests/comparisons/docker_client/same_report.py compares both merges.
#include "planner/input/compose/merge_as_deploy.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::compose {
namespace {

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

std::string text_at(const yaml::YamlValue& map, std::string_view key) {
  const yaml::YamlValue* value = map.get(key);
  return value == nullptr ? std::string() : value->text;
}

/// Turns each item NAME=VALUE into an entry of a mapping, and each item NAME into an entry without a value.
void list_to_mapping(yaml::YamlValue& value) {
  if (!value.is_sequence() || !std::ranges::all_of(value.items, &yaml::YamlValue::is_scalar)) return;
  yaml::YamlValue named = yaml::new_mapping(value);
  for (const yaml::YamlValue& item : value.items) {
    const std::string name = docker::split_template(item.text, '=').front();
    yaml::YamlValue entry = yaml::new_text(item.text.substr(std::min(name.size() + 1, item.text.size())), item);
    if (name.size() == item.text.size()) entry.kind = yaml::YamlValue::Kind::null;
    yaml::set(named, name, std::move(entry));
  }
  value = std::move(named);
}

/// Converts a value that may be written in two forms to the form in which the Docker CLI merges it.
void to_merged_form(yaml::YamlValue& value, std::string_view name) {
  if (is_among(name, {"environment", "labels", "networks", "sysctls"})) return list_to_mapping(value);
  if (value.is_sequence() || !is_among(name, {"dns", "dns_search", "env_file", "extra_hosts", "test", "tmpfs"})) return;
  yaml::YamlValue list = yaml::new_sequence(value);
  if (name == "test") list.items.push_back(yaml::new_text("CMD-SHELL", value));
  if (value.is_scalar()) list.items.push_back(value);
  for (const yaml::YamlField& host : value.entries)
    list.items.push_back(yaml::new_text(host.key + ":" + host.value.text, host.value));
  value = std::move(list);
}

/// Returns true if the Docker CLI treats the scalar as missing.
bool is_zero(const yaml::YamlValue& value, const docker::KeyBranch& branch) {
  if (value.text.empty()) return true;
  const docker::Value& form = branch.key->value;
  if (value.text.find('$') != std::string::npos) return false;
  if (is_among(branch.name, {"replicas", "parallelism", "retries", "max_attempts"})) return false;
  if (form.shapes == docker::kBoolean) return docker::docker_boolean(value.text) == false;
  if (form.form == docker::Form::memory) return docker::docker_size(value.text) == 0;
  if (form.form == docker::Form::duration || form.form == docker::Form::duration_from_zero ||
      form.form == docker::Form::check_time)
    return docker::parse_docker_duration(value.text) == 0.0;
  return (form.shapes & docker::kText) == 0 && docker::docker_number(value.text) == 0.0;
}

/// Identifies an item of `ports`, `volumes`, `secrets` or `configs`.
struct ListItem {
  std::string id;    // Only the last item with each id stays, and the list is sorted by id.
  std::string port;  // Only an item of `ports` has this text, such as "53/udp".
};

ListItem read_port_item(const yaml::YamlValue& item) {
  std::optional<docker::ShortPort> port;
  if (item.is_scalar())
    port = docker::parse_port(docker::default_of(item.text).value_or(item.text));
  else if (const std::optional<docker::PortRange> target = docker::parse_port_range(text_at(item, "target"))) {
    const std::string published = text_at(item, "published"), protocol = text_at(item, "protocol");
    port = {"", docker::parse_port_range(docker::default_of(published).value_or(published)), *target,
            protocol.empty() ? "tcp" : protocol};
  }
  if (!port) return {fmt::format("{}:{}:{}", item.where.file, item.where.line, item.where.column), ""};
  const docker::PortRange published = port->published.value_or(docker::PortRange());
  const docker::PortRange& shown = port->published ? published : port->target;
  return {fmt::format("{:05}-{:05}{}", published.first, published.last, published.variable),
          fmt::format("{}/{}", shown.variable.empty() ? std::to_string(shown.first) : shown.variable, port->protocol)};
}

ListItem read_list_item(const yaml::YamlValue& item, std::string_view list) {
  if (list == "ports") return read_port_item(item);
  if (list != "volumes") return {item.is_scalar() ? item.text : text_at(item, "source"), ""};
  if (!item.is_scalar()) return {text_at(item, "target"), ""};
  const std::vector<std::string> parts = docker::split_template(item.text, ':');
  return {parts[parts.size() > 1 ? 1 : 0], ""};
}

/// Returns the keys of the earlier definition of a volume or network that the later definition lacks. Returns none if
/// the later definition clearly describes a different object.
std::vector<std::string> lost_keys(const yaml::YamlField& earlier, const yaml::YamlField& later) {
  const auto driver_of = [](const yaml::YamlField& object) {
    const std::string driver = text_at(object.value, "driver");
    return is_among(driver, {"local", "overlay"}) ? std::string() : driver;
  };
  const bool other_driver = later.value.find("driver") != nullptr && driver_of(later) != driver_of(earlier);
  if (other_driver || stackfile::read_object(later).external) return {};
  std::vector<std::string> lost;
  for (const yaml::YamlField& entry : earlier.value.entries) {
    const yaml::YamlValue* same = later.value.get(entry.key);
    const bool is_default = entry.key == "driver" ? driver_of(earlier).empty() : entry.value.text == "false";
    if (same == nullptr && !is_default && !entry.key.starts_with("x-")) lost.push_back(text::shortened(entry.key));
    if (same == nullptr || entry.key != "driver_opts") continue;
    if (same->find("type") != nullptr && text_at(*same, "type") != text_at(entry.value, "type")) continue;
    for (const yaml::YamlField& option : entry.value.entries)
      if (same->find(option.key) == nullptr) lost.push_back("driver_opts." + text::shortened(option.key));
  }
  return lost;
}

class DeployMerger {
 public:
  /// `branch` describes the mapping in the table of Compose keys.
  void merge_entries(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch);
  std::vector<stackfile::StackTrouble> take_troubles() { return std::move(troubles_); }

 private:
  void merge_entry(yaml::YamlField& earlier, yaml::YamlField later, const docker::KeyBranch& branch);
  void merge_scalar(yaml::YamlField& earlier, yaml::YamlField later, const docker::KeyBranch& branch);
  void merge_list(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch);
  void merge_service(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch);
  void keep_last_of_each(yaml::YamlValue& list, std::string_view name);
  void merge_logging(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch);
  void replace_object(yaml::YamlField& earlier, yaml::YamlField later);
  void report(text::SourceRange where, std::string detail, std::string_view fix);

  std::vector<std::string> path_;
  std::vector<stackfile::StackTrouble> troubles_;
};

void DeployMerger::report(text::SourceRange where, std::string detail, std::string_view fix) {
  troubles_.push_back({.kind = stackfile::StackTrouble::Kind::no_effect,
                       .path = fmt::format("{}", fmt::join(path_, ".")),
                       .service = path_.size() > 1 && path_.front() == "services" ? path_[1] : "",
                       .where = where,
                       .instead = fix,
                       .detail = std::move(detail)});
}

void DeployMerger::merge_entries(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch) {
  std::map<std::string, std::size_t> known;
  for (const yaml::YamlField& entry : earlier.entries) known.emplace(entry.key, known.size());
  for (yaml::YamlField& entry : later.entries) {
    const auto found = known.find(entry.key);
    const docker::KeyBranch* below = branch.entry(entry.key);
    path_.push_back(text::shortened(entry.key));
    if (found == known.end())
      earlier.entries.push_back(std::move(entry));
    else if (below == nullptr || below->key == nullptr || below->name == "x-*")
      earlier.entries[found->second] = std::move(entry);
    else
      merge_entry(earlier.entries[found->second], std::move(entry), *below);
    path_.pop_back();
  }
}

void DeployMerger::merge_entry(yaml::YamlField& earlier, yaml::YamlField later, const docker::KeyBranch& branch) {
  const std::string_view pattern = branch.key->path;
  if (is_among(pattern, {"volumes.*", "networks.*"})) return replace_object(earlier, std::move(later));
  // For these keys, even an empty value replaces the earlier one.
  const bool is_text_by_name =
      pattern.ends_with("labels.*") || pattern.ends_with("sysctls.*") || pattern.ends_with("options.*");
  if (later.value.is_null() && !is_text_by_name) return;
  const bool is_command = is_among(branch.name, {"command", "entrypoint"});
  if (earlier.value.is_null() || is_text_by_name || (is_command && !later.value.items.empty()) ||
      is_among(pattern, {"secrets.*", "configs.*", "services.*.ulimits.*"})) {
    earlier = std::move(later);
    return;
  }
  if (path_.size() > 2) {
    to_merged_form(earlier.value, branch.name);
    to_merged_form(later.value, branch.name);
  }
  if (is_command || later.value.is_scalar() || later.value.kind != earlier.value.kind)
    return merge_scalar(earlier, std::move(later), branch);
  if (later.value.is_sequence()) return merge_list(earlier.value, std::move(later.value), branch);
  if (pattern == "services.*") return merge_service(earlier.value, std::move(later.value), branch);
  if (branch.name == "logging") return merge_logging(earlier.value, std::move(later.value), branch);
  if (pattern == "services.*.networks.*") {
    yaml::take(earlier.value, "aliases");
    yaml::take(later.value, "driver_opts");
  }
  merge_entries(earlier.value, std::move(later.value), branch);
}

void DeployMerger::merge_scalar(yaml::YamlField& earlier, yaml::YamlField later, const docker::KeyBranch& branch) {
  const auto counts = [&](const yaml::YamlValue& value) {
    return value.is_scalar() ? !is_zero(value, branch) : !yaml::is_empty(value);
  };
  if (counts(later.value))
    earlier = std::move(later);
  else if (counts(earlier.value))
    report(
        later.where,
        "has no effect: docker stack deploy keeps the value of an earlier file if the later one is false, 0 or empty",
        "remove the key from the earlier file, and set it only in the files that need it");
}

void DeployMerger::merge_list(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch) {
  if (branch.name == "test" && !earlier.items.empty() && !later.items.empty())
    report(later.where, "does not replace the test of an earlier file: docker stack deploy appends it to that one",
           "write the test in only one of the files");
  std::set<std::string> known;  // A repeated item changes nothing, and is not valid in a single file.
  if (branch.key->value.has(docker::kOnce) && branch.name != "ports")
    for (const yaml::YamlValue& item : earlier.items) known.insert(item.text);
  for (yaml::YamlValue& item : later.items)
    if (!item.is_scalar() || !known.contains(item.text)) earlier.items.push_back(std::move(item));
}

/// The Docker CLI sorts and deduplicates the lists of the earlier file, even if the later file adds nothing to them.
void DeployMerger::merge_service(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch) {
  std::vector<std::string> lists{"ports", "volumes", "secrets", "configs"};
  std::erase_if(lists, [&](const std::string& name) { return earlier.find(name) == nullptr; });
  merge_entries(earlier, std::move(later), branch);
  for (const std::string& name : lists) {
    path_.push_back(name);
    keep_last_of_each(*yaml::value_in(earlier, name), name);
    path_.pop_back();
  }
}

void DeployMerger::keep_last_of_each(yaml::YamlValue& list, std::string_view name) {
  std::map<std::string, std::pair<yaml::YamlValue, std::string>> kept;  // The second of each pair is ListItem::port.
  for (yaml::YamlValue& item : list.items) {
    ListItem read = read_list_item(item, name);
    auto& [last, port] = kept[read.id];
    if (!port.empty() && port != read.port)
      report(last.where,
             fmt::format("loses the port {} to {}: of ports with the same published number, or with none, docker stack "
                         "deploy keeps only the last if the service is in several files",
                         port, read.port),
             "write this service in only one of the files");
    last = std::move(item);
    port = std::move(read.port);
  }
  list.items.clear();
  for (auto& [id, item] : kept) list.items.push_back(std::move(item.first));
}

void DeployMerger::merge_logging(yaml::YamlValue& earlier, yaml::YamlValue later, const docker::KeyBranch& branch) {
  const std::string driver = text_at(earlier, "driver"), later_driver = text_at(later, "driver");
  if (!driver.empty() && !later_driver.empty() && driver != later_driver) {
    earlier = std::move(later);
    return;
  }
  if (const yaml::YamlField* options = later.find("options"); options != nullptr && !earlier.find("options")) {
    report(options->where, "loses its options: docker stack deploy adds them only if the earlier file has options too",
           "write options: {} below logging in the earlier file");
    yaml::take(later, "options");
  }
  merge_entries(earlier, std::move(later), branch);
}

void DeployMerger::replace_object(yaml::YamlField& earlier, yaml::YamlField later) {
  if (const std::vector<std::string> lost = lost_keys(earlier, later); !lost.empty())
    report(later.where,
           fmt::format("loses {} of an earlier file: docker stack deploy takes the whole definition from the later one",
                       text::enumerate(lost)),
           "repeat the whole definition here, or write it in only one of the files");
  earlier = std::move(later);
}

}  // namespace

std::vector<stackfile::StackTrouble> merge_as_deploy(yaml::YamlValue& whole, yaml::YamlValue later) {
  if (!whole.is_mapping()) return {};
  DeployMerger merger;
  merger.merge_entries(whole, std::move(later), docker::compose_key_tree());
  return merger.take_troubles();
}

}  // namespace planner::compose
