// Records the values that a plan writes into a stack, so that deploy.sh can notice another one.
#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

using OtherInShell = model::FixedValue::OtherInShell;

/// Returns the name that a value gets: DB_PASSWORD for "DB_PASSWORD=${P}" in a list, and else its key.
std::string name_of_setting(const yaml::YamlValue& setting, const std::string& path) {
  if (path.ends_with(".environment")) return setting.text.substr(0, setting.text.find('='));
  return path.substr(path.rfind('.') + 1);
}

/// Docker gives an empty entry of `environment` the value of its own variable of that name.
bool is_empty_variable(const Conversion& conversion, const yaml::YamlValue& setting, const std::string& path) {
  if (path.find(".environment") == std::string::npos) return false;
  const std::string value = setting.text.substr(path.ends_with(".environment") ? setting.text.find('=') + 1 : 0);
  const std::optional<docker::Template> parts = docker::parse_template(value, docker::WordEnd::matching_brace);
  return parts && docker::evaluate(*parts, conversion.values()).text.empty();
}

OtherInShell if_shell_differs(const std::string& setting, const std::string& variable, const std::string& value) {
  const bool is_password = docker::may_name_password(setting) || docker::may_name_password(variable) ||
                           docker::holds_password("", docker::escape_dollars(value));
  return setting == "image" || is_password ? OtherInShell::refused : OtherInShell::named;
}

void add_positions(const yaml::YamlValue& value, std::set<text::SourceRange>& positions) {
  positions.insert(value.where);
  for (const yaml::YamlValue& item : value.items) add_positions(item, positions);
  for (const yaml::YamlField& entry : value.entries) add_positions(entry.value, positions);
}

/// Removes the settings for which `with_spec` takes those of the spec.
void drop_replaced(yaml::YamlValue& service, const model::Service& spec) {
  if (spec.image.is_given()) yaml::take(service, "image");
  if (!spec.command.empty()) yaml::take(service, "command");
  if (!spec.entrypoint.empty()) yaml::take(service, "entrypoint");
  if (spec.healthcheck && !only_sets_start_period(*spec.healthcheck)) yaml::take(service, "healthcheck");
  if (spec.replicas.is_given() || spec.is_global()) yaml::take(yaml::mapping_in(service, "deploy"), "replicas");
  for (const model::Pair& variable : spec.env) yaml::take(yaml::mapping_in(service, "environment"), *variable.name);
}

}  // namespace

bool decides_conversion(const Conversion& conversion, std::string_view path) {
  std::vector<std::string> keys = docker::split_template(path, '.');
  keys.resize(std::max<std::size_t>(keys.size(), 4));
  const std::string &key = keys[2], &below = keys[3];
  if (keys[0] != "services")  // The key of a config may have dots.
    return path.ends_with(".driver") || path.ends_with(".external") || path.ends_with(".file");
  if (key == "scale" || (key == "deploy" && below == "replicas")) return conversion.divided_services.contains(keys[1]);
  if (key == "deploy") return below == "mode" || (below == "placement" && keys.back() != "max_replicas_per_node");
  if (key == "healthcheck") return below == "disable";
  if (key == "networks") return below.empty();
  return text::is_listed(key,
                         " configs container_name cpu_period cpu_quota env_file links network_mode pids_limit "
                         "platform ports profiles restart secrets shm_size tmpfs volumes ");
}

model::FixedValue fixed_value_of(std::string variable, std::string_view value) {
  std::string digest = text::hash_of(variable + std::string(value));
  return {std::move(variable), std::move(digest)};
}

void fix_variables(Conversion& conversion, const yaml::YamlValue& setting, std::string_view text,
                   const std::string& path) {
  if (!conversion.is_written()) return;
  const auto is_from_shell = [&](const std::string& name) { return conversion.from_shell.contains(name); };
  for (docker::TemplatePart& part :
       docker::parse_template(text, docker::WordEnd::matching_brace).value_or(docker::Template())) {
    if (part.name.empty()) continue;
    const std::string name = name_of_setting(setting, path);
    const std::string word = docker::print_template(part.word);
    if (part.operation.ends_with('-') && !docker::holds_variable(part.word) &&
        (docker::holds_password(name, word) || docker::holds_password(part.name, word)))
      part.word.clear();  // The default stays out of deploy.sh. The checksum of its file shows a change.
    const std::string value = docker::evaluate({part}, conversion.values()).text;
    model::FixedValue fixed = fixed_value_of(docker::print_template({part}), value);
    fixed.other = conversion.keeps_variables() ? OtherInShell::refused
                  : name == part.name && is_empty_variable(conversion, setting, path)
                      ? OtherInShell::passed
                      : if_shell_differs(name, part.name, value);
    fixed.from_shell = std::ranges::any_of(docker::names_in({part}), is_from_shell);
    conversion.fixed_settings.push_back({std::move(fixed), path, setting.where});
  }
}

void keep_fixed_settings(Conversion& conversion, const model::Cluster& cluster, const model::ComposeTree& tree) {
  if (conversion.fixed_settings.empty()) return;
  yaml::YamlValue root = tree.root();
  for (const model::Service& spec : cluster.services)
    if (yaml::YamlValue* service = yaml::value_in(yaml::mapping_in(root, "services"), spec.name))
      drop_replaced(*service, spec);
  std::set<text::SourceRange> positions;
  add_positions(root, positions);
  std::set<std::string> left_out;
  for (const model::LeftOutService& service : conversion.source.left_out) left_out.insert("services." + service.name);

  // A setting that decides the conversion may count although it has left no value, like a port on 127.0.0.1.
  const auto counts = [&](const FixedSetting& each) {
    if (positions.contains(each.where) || each.path.ends_with(".profiles")) return true;
    const std::string owner = each.path.substr(0, each.path.find('.', each.path.find('.') + 1));
    return decides_conversion(conversion, each.path) && !left_out.contains(owner);
  };
  std::map<std::string, model::FixedValue> by_variable;
  for (const FixedSetting& each : conversion.fixed_settings) {
    if (!counts(each)) continue;
    model::FixedValue& kept = by_variable.emplace(each.value.variable, each.value).first->second;
    kept.other = std::max(kept.other, each.value.other);
  }
  for (auto& [variable, value] : by_variable) conversion.fixed.values.push_back(std::move(value));
}

}  // namespace planner::compose
