// Gives the variables of a Compose file their values, in one pass. Each text is parsed once, and becomes two things:
// the text that the verdict takes, and the text::OpenText that a plan prints and a deploy fills in. A variable whose
// value decides the conversion is in neither, because the stack would have another form with another value.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Compose keeps a dollar sign that starts no variable, as in $(date).
std::string with_plain_dollars_escaped(std::string_view text) {
  std::string escaped;
  for (std::size_t at = 0; at < text.size(); ++at) {
    escaped += text[at];
    if (text[at] != '$') continue;
    const char next = at + 1 < text.size() ? text[at + 1] : ' ';
    if (next == '$') ++at;
    if (next != '{' && !docker::begins_variable(next)) escaped += '$';
  }
  return escaped;
}

/// Returns true if the variable stands for one whole port, as in "${PORT}:80". Docker can fill that in.
bool is_whole_port(const docker::Template& parts, std::size_t index, const std::string& value) {
  const bool begins = index == 0 || parts[index - 1].text.ends_with(':');
  const bool ends = index + 1 == parts.size() || parts[index + 1].text.find_first_of(":/") == 0;
  const std::optional<docker::PortRange> port = docker::parse_port_range(value);
  return begins && ends && port && port->first > 0 && std::ranges::all_of(value, text::is_digit);
}

/// One text of a file.
class TextReading {
 public:
  TextReading(Conversion& conversion, yaml::YamlValue& value, const std::string& path)
      : conversion_(conversion), value_(value), path_(path), values_(conversion.scope_at(value.where)->known) {}

  void read() {
    std::optional<docker::Template> parts = docker::parse_template(value_.text, docker::WordEnd::matching_brace);
    if (!parts) {
      value_.text = with_plain_dollars_escaped(value_.text);
      parts = docker::parse_template(value_.text, docker::WordEnd::matching_brace);
    }
    if (!parts) return conversion_.error(value_, path_, "a $ that starts no variable", "write $$ for a dollar");
    if (!docker::holds_variable(*parts)) return;
    conversion_.variables.merge(docker::names_in(*parts));
    value_.is_text = true;
    if (conversion_.inputs.hides_secrets && docker::may_hold_secret(path_)) return;
    if (!conversion_.others_stay_open || !docker::bind_values(*parts, values_))
      return set_evaluated(conversion_, value_, docker::evaluate(*parts, values_), path_);

    docker::Template open = without_deciding_variables(*parts);
    set_unknown(conversion_, value_, docker::bind_values(open, values_).value_or(docker::Template()), path_);
    // Most unset variables need no open text, because the text itself still has them.
    const bool says_more =
        conversion_.scope_at(value_.where) != conversion_.scope || docker::print_template(open) != value_.text;
    if (says_more && docker::holds_variable(open)) set_open_parts(conversion_, value_, std::move(open));
  }

 private:
  /// Returns true if the form of the stack is the same for every value that Docker accepts here, so that a default
  /// may stay open. The verdict takes that default all the same.
  bool has_same_form_by_default(const docker::Template& parts) const {
    const bool is_source = path_.ends_with(".volumes") || path_.ends_with(".volumes.source");
    return path_.ends_with(".constraints") || (is_source && docker::evaluate(parts, values_).text.starts_with('/'));
  }

  /// Later steps check the default of a restart policy and of a mode.
  bool may_leave_default(const docker::Template& parts) const {
    return conversion_.hosts_fill_defaults || path_.ends_with(".restart") || path_.ends_with(".deploy.mode") ||
           has_same_form_by_default(parts);
  }

  bool decides(const docker::Template& parts, std::size_t index, const std::string& value) const {
    const auto is_set = [&](const std::string& name) { return values_.contains(name); };
    if (parts[index].name == kProjectVariable) return is_set(parts[index].name);
    if (!decides_conversion(conversion_, path_)) return false;
    if (std::ranges::none_of(docker::names_in({parts[index]}), is_set) && may_leave_default(parts)) return false;
    const bool is_port = path_.ends_with(".ports") || path_.find(".ports.") != std::string::npos;
    return !is_port || !is_whole_port(parts, index, value);
  }

  docker::Template without_deciding_variables(const docker::Template& parts) const {
    docker::Template open = parts;
    for (std::size_t index = 0; index < parts.size(); ++index) {
      if (parts[index].name.empty()) continue;
      docker::Evaluated now = docker::evaluate({parts[index]}, values_);
      if (!now.is_complete() || !decides(parts, index, now.text)) continue;
      fix_variables(conversion_, value_, docker::names_in({parts[index]}), path_);
      open[index] = {.text = std::move(now.text)};
    }
    return open;
  }

  Conversion& conversion_;
  yaml::YamlValue& value_;
  const std::string& path_;
  const model::Variables& values_;
};

/// lengthen_pairs has made a key of the name in "NAME=value", which may have variables. One may also hold both.
void interpolate_name(Conversion& conversion, yaml::YamlField& entry, const std::string& path, bool is_environment) {
  yaml::YamlValue name = yaml::new_text(entry.key, {.where = entry.where});
  interpolate_text(conversion, name, path);
  yaml::YamlValue& value = entry.value;
  const bool is_bare = is_environment ? value.is_null() : value.text.empty() && !value.open;
  if (name.open) {
    text::OpenText open = value.open ? *value.open : text::OpenText{open_parts(value), name.open->scope};
    open.name = name.open->parts;
    open.is_bare = is_bare;
    value.open = std::make_shared<const text::OpenText>(std::move(open));
  }
  entry.key = is_bare ? docker::split_template(name.text, '=').front() : name.text;
  if (entry.key.size() == name.text.size()) return;
  value.kind = yaml::YamlValue::Kind::scalar;
  value.text = name.text.substr(entry.key.size() + 1);
  value.is_text = true;
}

void interpolate_names(Conversion& conversion, yaml::YamlValue& pairs, const std::string& path) {
  const auto has_dollar = [](const yaml::YamlField& entry) { return entry.key.find('$') != std::string::npos; };
  if (std::ranges::none_of(pairs.entries, has_dollar)) return;
  for (yaml::YamlField& entry : std::exchange(pairs.entries, {})) {
    if (has_dollar(entry)) interpolate_name(conversion, entry, path, path.ends_with(".environment"));
    if (!entry.key.empty()) yaml::set(pairs, entry.key, std::move(entry.value));  // Of equal names, the last wins.
  }
}

void interpolate_below(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  for (yaml::YamlField& entry : value.entries) {
    const std::string below = path.empty() ? entry.key : path + "." + entry.key;
    interpolate_below(conversion, entry.value, below);
    if (path.find('.') != std::string::npos && text::is_listed(entry.key, " environment labels sysctls "))
      interpolate_names(conversion, entry.value, below);
  }
  for (yaml::YamlValue& item : value.items) interpolate_below(conversion, item, path);
  if (value.is_scalar()) interpolate_text(conversion, value, path);
}

void fill_bare_name(Conversion& conversion, yaml::YamlField& entry, const std::string& service) {
  conversion.variables.insert(entry.key);
  const Scope& scope = conversion.scope_at(entry.value.where);
  if (scope->known.contains(entry.key) && docker::is_variable_name(entry.key)) {
    entry.value.kind = yaml::YamlValue::Kind::scalar;
    entry.value.text = "${" + entry.key + "}";
    interpolate_text(conversion, entry.value, fmt::format("services.{}.environment.{}", service, entry.key));
  } else if (scope != conversion.scope) {
    set_open_parts(conversion, entry.value, {});  // The deploy must know which env files may set it.
  }
  if (!entry.value.open) return;
  text::OpenText open = *entry.value.open;
  open.is_bare = true;
  entry.value.open = std::make_shared<const text::OpenText>(std::move(open));
}

}  // namespace

docker::Template open_parts(const yaml::YamlValue& value) {
  return value.open ? value.open->parts : docker::parts_in(value.text);
}

void set_open_parts(const Conversion& conversion, yaml::YamlValue& value, docker::Template parts) {
  text::OpenText open = value.open ? *value.open : text::OpenText{{}, conversion.scope_at(value.where)};
  open.parts = std::move(parts);
  value.open = std::make_shared<const text::OpenText>(std::move(open));
}

// The analysis reads the grammar of Docker. A form that only Compose has becomes its default, or a plain variable.
void set_unknown(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                 const std::string& path) {
  if (conversion.on_hosts) {
    value.text = docker::print_template(parts);
    conversion.has_room(value.where, value.text.size());
    return;
  }
  docker::Template readable = parts;
  for (docker::TemplatePart& part : readable) {
    if (part.name.empty() || docker::for_deploy({part}).why.empty()) continue;
    docker::Evaluated now = docker::evaluate({part}, {});
    if (now.is_complete())
      part = {.text = std::move(now.text)};
    else
      part = {.name = now.missing.empty() ? now.unset.front() : now.missing};
  }
  set_for_deploy(conversion, value, readable, path);
}

void interpolate_text(Conversion& conversion, yaml::YamlValue& value, const std::string& path) {
  if (value.text.find('$') != std::string::npos) TextReading(conversion, value, path).read();
}

void fill_bare_names(Conversion& conversion, yaml::YamlValue& root) {
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries)
    if (yaml::YamlValue* environment = yaml::value_in(service.value, "environment"))
      for (yaml::YamlField& entry : environment->entries)
        if (entry.value.is_null()) fill_bare_name(conversion, entry, service.key);
}

void interpolate(Conversion& conversion, yaml::YamlValue& root) { interpolate_below(conversion, root, ""); }

}  // namespace planner::compose
