// Reads a stack file: its services, its objects, and what `docker stack deploy` refuses or ignores.
#include "planner/input/stackfile/read_stack.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/masked_yaml.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::stackfile {
namespace {

using Kind = StackTrouble::Kind;

std::vector<StackObject> read_objects(const yaml::YamlValue& root, std::string_view section) {
  std::vector<StackObject> objects;
  if (const yaml::YamlField* field = root.find(section))
    for (const yaml::YamlField& entry : field->value.entries) objects.push_back(read_object(entry));
  return objects;
}

/// Reports keys of one object that exclude each other: github.com/docker/cli cli/compose/loader/loader.go LoadVolumes
/// and others
void report_conflicts(const yaml::YamlValue& root, std::string_view section, std::vector<StackTrouble>& troubles) {
  const yaml::YamlField* field = root.find(section);
  if (field == nullptr) return;
  for (const yaml::YamlField& entry : field->value.entries) {
    const auto add_trouble = [&](const yaml::YamlField& at, std::string_view other) {
      troubles.push_back({.kind = Kind::misshapen,
                          .path = fmt::format("{}.{}.{}", section, text::shortened(entry.key), at.key),
                          .where = at.where,
                          .detail = fmt::format("left out where {} is given", other)});
    };
    const yaml::YamlField* external = entry.value.find("external");
    const yaml::YamlField* name = entry.value.find("name");
    if (external != nullptr && name != nullptr && external->value.find("name") != nullptr)
      add_trouble(*name, "external.name");
    const yaml::YamlField* driver = entry.value.find("driver");
    const yaml::YamlField* file = entry.value.find("file");
    if (section == "secrets" && driver != nullptr && file != nullptr) add_trouble(*file, "driver");
    if (section != "volumes" || external == nullptr || !read_object(entry).external) continue;
    for (const std::string_view key : {"driver", "driver_opts", "labels"})
      if (const yaml::YamlField* other = entry.value.find(key)) add_trouble(*other, "external");
  }
}

void read_version(StackFile& stack) {
  const yaml::YamlField* version = stack.root.find("version");
  const std::optional<int> format = format_version(stack.root);
  stack.version = format.value_or(docker::kNewestFormat);
  if (version == nullptr) return;
  stack.version_where = version->where;
  if (!format)
    stack.troubles.push_back({.kind = Kind::misshapen,
                              .path = "version",
                              .where = version->value.where,
                              .detail = "one of \"3.0\" to \"3.13\"; \"3.8\" is taken by every client"});
}

void append(std::vector<StackTrouble>& to, std::vector<StackTrouble> from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

using Path = std::vector<std::string>;

bool has_dollar(const yaml::YamlValue& value) {
  for (const yaml::YamlField& entry : value.entries)
    if (has_dollar(entry.value)) return true;
  return value.text.find('$') != std::string::npos || std::ranges::any_of(value.items, has_dollar);
}

/// Calls `visit(value, default, key, path)`. `branch` and the key are null where the table of keys ends.
template <class Value, class Visit>
void each_default(Value& value, const docker::KeyBranch* branch, Path& path, const Visit& visit) {
  const auto enter = [&](Value& inner, const docker::KeyBranch* below, std::string name) {
    path.push_back(std::move(name));
    each_default(inner, below, path, visit);
    path.pop_back();
  };
  for (auto& entry : value.entries)
    if (entry.key != "environment")
      enter(entry.value, branch == nullptr ? nullptr : branch->entry(entry.key), text::shortened(entry.key));
  for (std::size_t i = 0; i < value.items.size(); ++i)
    enter(value.items[i], branch == nullptr ? nullptr : branch->items(), std::to_string(i));
  if (!docker::holds_variable(value.text) || value.text.find("-}") != std::string::npos) return;
  if (const std::optional<std::string> text = docker::default_of(value.text))
    visit(value, *text, branch == nullptr ? nullptr : branch->key, path);
}

/// Replaces the value as the client does. Returns false, and changes nothing, if the client cannot convert the default.
bool settle(yaml::YamlValue& value, const std::string& text, const docker::ComposeKey* key) {
  const bool is_cast = key != nullptr && key->value.has(docker::kCast);
  if (is_cast && !docker::can_be_cast(text, docker::cast_of(*key))) return false;
  value.text = docker::escape_dollars(text);
  value.is_text = !is_cast;
  if (is_cast && docker::cast_of(*key) == docker::kBoolean)
    value.text = docker::docker_boolean(text) == true ? "true" : "false";
  return true;
}

StackTrouble not_cast(const yaml::YamlValue& value, const std::string& text, const docker::ComposeKey& key,
                      const Path& path) {
  return {
      .kind = StackTrouble::Kind::misshapen,
      .path = fmt::format("{}", fmt::join(path, ".")),
      .service = path.front() == "services" ? path[1] : "",
      .where = value.where,
      .detail = fmt::format("{}, not \"{}\"", docker::words_of_shapes(docker::cast_of(key)), text::shortened(text))};
}

/// A detail may quote its value, or the part of it that begins with a dollar sign. It must not show a password.
void mask_details(const yaml::YamlValue& root, std::vector<StackTrouble>& troubles) {
  const auto quotes = [](const StackTrouble& each) { return each.detail.find_first_of("\"$") != std::string::npos; };
  if (std::ranges::none_of(troubles, quotes)) return;
  const docker::MaskedScalars masked = docker::masked_scalars(root);
  for (StackTrouble& trouble : troubles) {
    const auto found = masked.find(trouble.where);
    if (found == masked.end()) continue;
    const auto& [written, shown] = found->second;
    const std::string quoted = '"' + text::shortened(written) + '"';
    const bool is_method_of_hash = trouble.kind == Kind::lost_dollar && !docker::dollars_of_hashes(written).empty();
    if (const std::size_t at = trouble.detail.find(quoted); at != std::string::npos)
      trouble.detail = std::string(trouble.detail).replace(at + 1, quoted.size() - 2, text::shortened(shown));
    else if (trouble.detail.starts_with('$') && !is_method_of_hash && shown.find(trouble.detail) == std::string::npos)
      trouble.detail = fmt::format("{}{}", trouble.detail.starts_with("${") ? "${" : "$", docker::kMask);
  }
}

}  // namespace

StackFile read_stack(yaml::YamlValue root, std::string_view file) {
  StackFile stack;
  stack.file = file;
  stack.root = std::move(root);
  if (!stack.root.is_mapping()) {
    stack.refused.push_back({.message = "the file has to be a mapping with the key services: docker stack deploy "
                                        "refuses the file",
                             .where = stack.root.where});
    return stack;
  }
  read_version(stack);
  stack.services.reserve(written_services(stack).size());
  for (const yaml::YamlField& entry : written_services(stack)) {
    model::Service& service = stack.services.emplace_back(read_service(entry));
    // In the tree of several stacks, this label says which of them has the service.
    const std::string owner(service.label(model::kStackLabel));
    if (service.name.starts_with(owner + "_")) service.stack = owner;
  }
  stack.networks = read_objects(stack.root, "networks");
  stack.volumes = read_objects(stack.root, "volumes");
  stack.secrets = read_objects(stack.root, "secrets");
  stack.configs = read_objects(stack.root, "configs");
  append(stack.troubles, find_key_troubles(stack.root, stack.version));
  append(stack.troubles, find_lost_dollars(stack.root));
  append(stack.troubles, find_rejected_values(stack.root));
  for (const std::string_view section : {"networks", "volumes", "secrets", "configs"})
    report_conflicts(stack.root, section, stack.troubles);
  mask_details(stack.root, stack.troubles);
  return stack;
}

namespace {

/// Why the services are too many, or their names too long for the findings that repeat them; empty if neither.
std::string why_too_large(const yaml::YamlValue& root) {
  const yaml::YamlField* services = root.find("services");
  if (services == nullptr) return {};
  if (services->value.entries.size() > text::kMostStackServices)
    return fmt::format("this file has {} services, at most {} are read", services->value.entries.size(),
                       text::kMostStackServices);
  std::size_t bytes = 0;
  for (const yaml::YamlField& service : services->value.entries)
    bytes += service.key.size() * (yaml::size_of(service.value) / yaml::kBytesOfValue);
  if (bytes <= text::kMostRepeatedNameBytes) return {};
  return fmt::format("the names of the services have {} bytes, counted for each of their values; at most {} are read",
                     bytes, text::kMostRepeatedNameBytes);
}

/// Docker reads a scalar with a tag of its own as a text, and a list or a mapping as if it had no tag.
void settle_tags(yaml::YamlValue& value, Path& path, std::vector<StackTrouble>& troubles) {
  if (!value.tag.empty() && value.is_scalar()) value.is_text = true;
  if ((value.tag == "!reset" || value.tag == "!override") && troubles.size() <= text::kMostTroubles)
    troubles.push_back(
        {.kind = Kind::no_effect,
         .path = fmt::format("{}", fmt::join(path, ".")),
         .service = path.size() > 1 && path.front() == "services" ? path[1] : "",
         .where = value.where,
         .instead = "remove the tag, and remove from the earlier file what the stack must not have",
         .detail = fmt::format(
             "has the tag {}, which only docker compose obeys: docker stack deploy {}", value.tag,
             value.is_scalar() ? "reads the value as a text" : "merges the value with those of earlier files")});
  for (yaml::YamlValue& item : value.items) settle_tags(item, path, troubles);
  for (yaml::YamlField& entry : value.entries) {
    path.push_back(text::shortened(entry.key));
    settle_tags(entry.value, path, troubles);
    path.pop_back();
  }
}

}  // namespace

StackReading read_stack_file(std::string_view yaml, std::string_view file) {
  yaml::YamlReading reading = yaml::read_yaml(yaml, file);
  if (!reading.root) return {std::nullopt, std::move(reading.findings)};
  if (std::string why = why_too_large(*reading.root); !why.empty())
    return {std::nullopt,
            {{.rule = "too-large",
              .message = std::move(why),
              .file = std::string(file),
              .help = "split the stack, and keep names under 64 characters"}}};
  std::vector<StackTrouble> tags;
  if (Path top; yaml.find('!') != std::string_view::npos) settle_tags(*reading.root, top, tags);
  StackFile stack = read_stack(std::move(*reading.root), file);
  append(stack.troubles, std::move(tags));
  if (stack.troubles.size() > text::kMostTroubles)
    return {std::nullopt,
            {{.rule = "too-large",
              .message = fmt::format("docker stack deploy would refuse more than {} entries of this file",
                                     text::kMostTroubles),
              .file = std::string(file),
              .help = "this is hardly a stack file: name another one"}}};
  stack.refused.insert(stack.refused.begin(), std::make_move_iterator(reading.refused.begin()),
                       std::make_move_iterator(reading.refused.end()));
  stack.allowances = std::move(reading.allowances);
  if (reading.more)
    stack.troubles.push_back({.kind = Kind::ignored,
                              .path = "what follows this line",
                              .where = *reading.more,
                              .instead = "nothing: docker reads the first document of a file alone; write one file"});
  return {std::move(stack), {}};
}

std::optional<StackFile> with_defaults(const StackFile& file) {
  if (!has_dollar(file.root)) return std::nullopt;
  bool has_default = false;
  Path top;
  each_default(file.root, nullptr, top, [&](const auto&...) { has_default = true; });
  if (!has_default) return std::nullopt;
  yaml::YamlValue root = file.root;
  std::vector<StackTrouble> refused;
  std::set<text::SourceRange> seen;  // an alias repeats its anchor
  each_default(root, &docker::compose_key_tree(), top,
               [&](yaml::YamlValue& value, const std::string& text, const docker::ComposeKey* key, const Path& path) {
                 if (!settle(value, text, key) && seen.insert(value.where).second)
                   refused.push_back(not_cast(value, text, *key, path));
               });
  StackFile stack = read_stack(std::move(root), file.file);
  // What has the wrong type now had it before, or is among the refused.
  std::erase_if(stack.troubles, [](const StackTrouble& each) {
    return each.kind == StackTrouble::Kind::misshapen && !each.pattern.empty();
  });
  std::ranges::move(refused, std::back_inserter(stack.troubles));
  return stack;
}

bool is_about_dollar(const StackTrouble& trouble) {
  return trouble.kind == Kind::malformed_dollar || trouble.kind == Kind::unseen_dollar ||
         trouble.kind == Kind::lost_dollar || trouble.kind == Kind::kept_dollar ||
         trouble.kind == Kind::unasked_variable;
}

bool is_about_text(const StackTrouble& trouble) {
  return trouble.kind == Kind::no_effect || (trouble.kind == Kind::ignored && trouble.pattern.empty());
}

}  // namespace planner::stackfile
