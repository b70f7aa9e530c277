// Finds the variables whose values decide the conversion. Only these values enter a written stack.
#include <algorithm>
#include <set>
#include <span>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

void add_positions(const yaml::YamlValue& value, std::set<text::SourceRange>& positions) {
  positions.insert(value.where);
  for (const yaml::YamlValue& item : value.items) add_positions(item, positions);
  for (const yaml::YamlField& entry : value.entries) add_positions(entry.value, positions);
}

}  // namespace

bool decides_conversion(const Conversion& conversion, std::string_view path) {
  std::vector<std::string> keys = docker::split_template(path, '.');
  keys.resize(std::max<std::size_t>(keys.size(), 4));
  const std::string &key = keys[2], &below = keys[3];
  if (keys[0] == "include") return true;
  if (keys[0] != "services")  // The key of an object may have dots, and so may its labels and options.
    return text::is_listed(path.substr(path.rfind('.') + 1), " driver environment external file ") &&
           std::ranges::none_of(std::span(keys).subspan(2), [](const std::string& each) {
             return text::is_listed(each, " driver_opts labels options ");
           });
  if (key == "scale" || (key == "deploy" && below == "replicas")) return conversion.divided_services.contains(keys[1]);
  if (key == "deploy") return below == "mode" || (below == "placement" && keys.back() != "max_replicas_per_node");
  if (key == "healthcheck") return below == "disable";
  if (key == "networks") return below.empty();
  return text::is_listed(key,
                         " configs container_name cpu_period cpu_quota env_file extends label_file links "
                         "network_mode pids_limit platform ports profiles restart secrets shm_size tmpfs volumes ");
}

void fix_variables(Conversion& conversion, const yaml::YamlValue& setting, const model::VariableNames& names,
                   const std::string& path) {
  if (conversion.as_written) return;
  for (const std::string& name : names)
    conversion.outside.fixed.push_back({name, path, setting.where, conversion.scope_at(setting.where)});
}

void fix_value(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  fix_variables(conversion, value, docker::names_in(open_parts(value)), path);
  value.open.reset();
}

void keep_fixed_variables(Conversion& conversion, const model::ComposeTree& tree) {
  if (conversion.outside.fixed.empty()) return;
  std::set<text::SourceRange> positions;
  add_positions(tree.root(), positions);
  std::set<std::string> left_out;
  for (const model::LeftOutService& service : conversion.source.left_out) left_out.insert("services." + service.name);

  // A setting that decides the conversion may count although it has left no value, like a port on 127.0.0.1.
  const auto counts = [&](const model::FixedVariable& each) {
    if (positions.contains(each.where) || each.path.ends_with(".profiles")) return true;
    const std::string owner = each.path.substr(0, each.path.find('.', each.path.find('.') + 1));
    return decides_conversion(conversion, each.path) && !left_out.contains(owner);
  };
  std::erase_if(conversion.outside.fixed, [&](const model::FixedVariable& each) { return !counts(each); });
}

}  // namespace planner::compose
