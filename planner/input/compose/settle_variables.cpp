// Decides for each variable of a compose file whether it gets its value now, or stays for the deploy.
#include <algorithm>
#include <map>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Returns nullopt if a required variable is empty, or if the result is too long.
std::optional<docker::Template> with_known_values(const Conversion& conversion, const docker::Template& parts) {
  std::map<std::string_view, docker::Template> values;
  return docker::bind_names(parts, [&](std::string_view name) -> const docker::Template* {
    const auto given = conversion.values().find(name);
    if (given == conversion.values().end()) return nullptr;
    return &(values[given->first] = {{given->second, {}, {}, {}}});
  });
}

/// Returns true if the variable stands for one whole port, as in "${PORT}:80". Docker can fill that in.
bool is_whole_port(const docker::Template& parts, std::size_t index, const std::string& value) {
  const bool begins = index == 0 || parts[index - 1].text.ends_with(':');
  const bool ends = index + 1 == parts.size() || parts[index + 1].text.find_first_of(":/") == 0;
  return begins && ends && !value.empty() && std::ranges::all_of(value, text::is_digit);
}

/// Builds the new parts of one text.
struct TemplateSettler {
  Conversion& conversion;
  const yaml::YamlValue& setting;
  const std::string& path;
  docker::Template result = {};

  void fix(const docker::TemplatePart& part) const {
    fix_variables(conversion, setting, docker::print_template({part}), path);
  }

  /// Returns true if a variable that is not set now may keep its default open, although its setting decides.
  bool may_leave_default(const docker::Template& parts) const {
    if (conversion.hosts_fill_defaults) return true;
    if (path.ends_with(".restart") || path.ends_with(".deploy.mode")) return true;  // Later steps check the default.
    const bool is_source = path.ends_with(".volumes") || path.ends_with(".volumes.source");
    return conversion.keeps_variables() &&
           (path.ends_with(".constraints") ||
            (is_source && docker::evaluate(parts, conversion.values()).text.starts_with('/')));
  }

  bool decides(const docker::Template& parts, std::size_t index, const std::string& value) const {
    const auto is_set = [&](const std::string& name) { return conversion.values().contains(name); };
    if (parts[index].name == kProjectVariable) return is_set(parts[index].name);
    if (!decides_conversion(conversion, path)) return false;
    if (std::ranges::none_of(docker::names_in({parts[index]}), is_set) && may_leave_default(parts)) return false;
    const bool is_port = path.ends_with(".ports") || path.find(".ports.") != std::string::npos;
    return !is_port || conversion.mode == VariableMode::open_with_fixed_ports || !is_whole_port(parts, index, value);
  }

  void add(const docker::Template& parts, std::size_t index) {
    const docker::TemplatePart& part = parts[index];
    if (part.name.empty()) return result.push_back(part);
    const docker::Evaluated now = docker::evaluate({part}, conversion.values());
    const bool is_needed_now = now.is_complete() && decides(parts, index, now.text);
    if (conversion.keeps_variables() && !is_needed_now) return result.push_back(part);

    const docker::Template bound = with_known_values(conversion, {part}).value_or(docker::Template());
    const bool docker_misreads = !conversion.on_hosts && !docker::for_deploy(bound).why.empty();
    if (is_needed_now || (docker_misreads && now.is_complete())) {
      fix(part);
      result.push_back({now.text, {}, {}, {}});
    } else if (docker_misreads) {
      result.push_back({{}, now.missing.empty() ? now.unset.front() : now.missing, {}, {}});  // The value is not known.
    } else {
      result.insert(result.end(), bound.begin(), bound.end());
    }
  }
};

}  // namespace

void settle_template(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                     const std::string& path) {
  if (!conversion.inputs.variables) return set_for_deploy(conversion, value, parts, path);
  if (!conversion.others_stay_open || !with_known_values(conversion, parts))
    return set_evaluated(conversion, value, docker::evaluate(parts, conversion.values()), path);
  TemplateSettler settler{conversion, value, path};
  for (std::size_t index = 0; index < parts.size(); ++index) settler.add(parts, index);
  if (conversion.keeps_variables() || conversion.on_hosts)
    value.text = docker::print_template(settler.result);
  else
    set_for_deploy(conversion, value, settler.result, path);
  value.is_text = true;
}

}  // namespace planner::compose
