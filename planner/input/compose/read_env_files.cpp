// env_file → environment. Existing entries of environment win.
//
// A value may contain variables. They are looked up in the variables given now, then in the service's own environment,
// then in the lines before. All others become variables of the deploy. Compose looks in its own environment before the
// service and the file. Deploy replaces nothing, so the env files of stack files are taken literally.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

using Names = std::map<std::string, docker::Template, std::less<>>;

const docker::Template* find(const Names& names, std::string_view name) {
  const auto found = names.find(name);
  return found == names.end() ? nullptr : &found->second;
}

class EnvFiles {
 public:
  EnvFiles(Conversion& conversion, const yaml::YamlField& service);
  void add(const yaml::YamlValue& file);
  void put(std::string name, yaml::YamlValue value);
  /// Gives each line a stand-in, so that the written stack has none of their values.
  void hide_values();
  yaml::YamlValue environment;
  yaml::YamlValue absent = yaml::new_sequence();  // They stay in env_file, so that rules know of further variables.

 private:
  void add_lines(const yaml::YamlValue& at, const std::string& name, const docker::EnvFile& file);
  void add_absent(const yaml::YamlValue& named, const std::string& shown, std::string_view why, std::string fix);
  void add_bare(const yaml::YamlValue& at, const std::string& name);
  void add_line(const yaml::YamlValue& at, const std::string& name, const docker::EnvLine& line);

  /// Whether the service itself gives the variable another value.
  bool is_overridden(std::string_view name) const { return overridden_.contains(name); }
  const docker::Template* meaning_of(std::string_view name);
  void settle_line(yaml::YamlValue& value, const std::string& file, const docker::EnvLine& line,
                   const docker::Template& parts, const std::string& path);

  Conversion& conversion_;
  std::string service_, path_;
  Names given_, own_, earlier_;                              // in the order in which a line looks for a variable
  std::map<std::string, std::size_t, std::less<>> entries_;  // position in the environment
  model::VariableNames overridden_;
  std::map<std::string, text::OpenText> lines_;  // of the entries that have values
};

/// Takes the values and the defaults of the variables, because a later line may ask whether the result is empty.
docker::Template settled(docker::Template parts, const model::Variables& values) {
  docker::Evaluated now = docker::evaluate(parts, values);
  if (now.is_complete()) return {{.text = std::move(now.text)}};
  return docker::bind_values(parts, values).value_or(std::move(parts));
}

EnvFiles::EnvFiles(Conversion& conversion, const yaml::YamlField& service)
    : environment(yaml::new_mapping(service.value)),
      conversion_(conversion),
      service_(service.key),
      path_(fmt::format("services.{}.env_file", service.key)) {
  if (const yaml::YamlValue* own = service.value.get("environment"))
    for (const yaml::YamlField& entry : own->entries) {
      overridden_.insert(entry.key);
      const model::Variables& values = conversion.scope_at(entry.value.where)->known;
      if (entry.value.is_scalar())
        own_[entry.key] = settled(open_parts(entry.value), values);
      else if (values.contains(entry.key))
        own_[entry.key] = {{.text = values.at(entry.key)}};
    }
}

// Compose reads the env files of all services, also of included ones, with the variables of the whole project.
const docker::Template* EnvFiles::meaning_of(std::string_view name) {
  if (const auto value = conversion_.scope->known.find(name); value != conversion_.scope->known.end())
    return &(given_[value->first] = {{.text = value->second}});
  const docker::Template* own = find(own_, name);
  return own != nullptr ? own : find(earlier_, name);
}

void EnvFiles::put(std::string name, yaml::YamlValue value) {
  const auto [entry, fresh] = entries_.emplace(name, environment.entries.size());
  if (fresh)
    environment.entries.push_back({std::move(name), value.where, std::move(value)});
  else
    environment.entries[entry->second].value = std::move(value);
}

/// Adds a name without value. It takes the value given now, else that of an earlier line, else that of the shell at
/// deploy time. The .env of an included project gives it none.
void EnvFiles::add_bare(const yaml::YamlValue& at, const std::string& name) {
  if (!conversion_.scope->known.contains(name) && conversion_.scope_at(at.where)->known.contains(name)) return;
  yaml::YamlValue value = yaml::new_text("", at);
  value.kind = yaml::YamlValue::Kind::null;
  if (conversion_.scope->known.contains(name) && earlier_.contains(name)) {  // fill_bare_names has the other case.
    lines_[name].parts = *meaning_of(name);
    value = yaml::new_text(docker::print_template(lines_[name].parts), at);
  }
  conversion_.has_room(at.where, name.size() + yaml::size_of(value));
  if (!value.is_null() || !entries_.contains(name)) put(name, std::move(value));
}

void EnvFiles::hide_values() {
  for (auto& [name, line] : lines_) {
    if (is_overridden(name)) continue;
    line.stand_in = {{.name = conversion_.add_stand_in(service_, name)}};
    environment.entries[entries_.at(name)].value.open = std::make_shared<const text::OpenText>(std::move(line));
  }
}

/// `parts` has only variables whose values are not known. Those without a default never become empty.
void EnvFiles::settle_line(yaml::YamlValue& value, const std::string& file, const docker::EnvLine& line,
                           const docker::Template& parts, const std::string& path) {
  conversion_.variables.merge(docker::names_in(parts));
  if (docker::evaluate(parts, {}).is_complete()) return set_unknown(conversion_, value, parts, path);
  if (!is_overridden(line.name)) {
    conversion_.variables.insert(line.name);
    conversion_.unresolved.emplace(line.name, text::EnvFileLine{file, line.line});
  }
  const bool may_be_one_password =
      docker::is_password_name(line.name) && parts.size() > 1 && line.written.find("${") == std::string::npos;
  if (!may_be_one_password && docker::for_deploy(parts).why.empty())
    return set_for_deploy(conversion_, value, parts, path);
  value.text = "${" + (docker::is_variable_name(line.name) ? line.name : "UNKNOWN") + "}";
}

void EnvFiles::add_line(const yaml::YamlValue& at, const std::string& name, const docker::EnvLine& line) {
  if (!line.value) return add_bare(at, line.name);
  const std::string here = fmt::format("{}: line {} of {}, {}", path_, line.line, name, line.name);
  const std::optional<docker::Template> parts = docker::parse_template(*line.value, docker::WordEnd::matching_brace);
  if (!parts) return conversion_.error(at, here, "a ${ that starts no variable", "write $$ for a dollar");
  std::optional<docker::Template> bound =
      docker::bind_names(*parts, [&](std::string_view variable) { return meaning_of(variable); });
  if (!bound) bound = parts;  // It depends on a value that only the deploy knows.
  yaml::YamlValue value = yaml::new_text("", at);
  settle_line(value, name, line, *bound, here);
  if (!conversion_.has_room(at.where, line.name.size() + yaml::kBytesOfValue)) return;  // the text is counted
  earlier_[line.name] = settled(*bound, conversion_.scope->known);
  lines_[line.name] = {std::move(*bound), conversion_.scope, {}, line.name, {name, line.line}};
  put(line.name, std::move(value));
}

void EnvFiles::add_lines(const yaml::YamlValue& at, const std::string& name, const docker::EnvFile& file) {
  if (file.trouble)
    return conversion_.error(at, path_, fmt::format("line {} of {} {}", file.trouble->line, name, file.trouble->why),
                             file.trouble->of_encoding
                                 ? "save it as UTF-8"
                                 : "write one NAME=value per line; put a value of several lines between quotes");
  if (file.lines.size() + environment.entries.size() > text::kMostEntries)
    return conversion_.too_large(
        at, path_, fmt::format("with {} it has more than {} entries, the limit", name, text::kMostEntries),
        "move the variables into a config");
  bool otherwise = false;
  for (const docker::EnvLine& line : file.lines) {
    if (conversion_.is_full()) return;
    otherwise = otherwise || line.reads_otherwise;
    add_line(at, name, line);
  }
  conversion_.rewritten(at, path_,
                        fmt::format("becomes {} {} of environment from {}{}", file.lines.size(),
                                    file.lines.size() == 1 ? "entry" : "entries", name,
                                    otherwise ? ", with quotes, escapes and $NAME interpreted as in Compose; deploy "
                                                "would keep them literally"
                                              : ""));
}

void EnvFiles::add_absent(const yaml::YamlValue& named, const std::string& shown, std::string_view why,
                          std::string fix) {
  if (!conversion_.has_room(named.where, yaml::size_of(named) + shown.size())) return;
  absent.items.push_back(named);
  conversion_.expect_env_file(shown);
  if (!conversion_.as_written)
    conversion_.source.absent_env_files.push_back({.rule = "invalid-compose",
                                                   .message = fmt::format("{}: {}", path_, why),
                                                   .file = conversion_.file_of(named.where),
                                                   .where = named.where,
                                                   .help = std::move(fix)});
}

void EnvFiles::add(const yaml::YamlValue& file) {
  const auto text_of = [&](std::string_view key) {
    const yaml::YamlField* field = file.find(key);
    return field == nullptr ? std::string() : field->value.text;
  };
  yaml::YamlValue named = yaml::new_text(text_of("path"), file);
  conversion_.use_default(named, path_);
  const std::string name = named.text, format = text_of("format");
  if (conversion_.as_written && docker::holds_variable(name)) return add_absent(named, name, "", "");
  if (name.empty() || docker::holds_variable(name))
    return conversion_.error(file, path_, "the path is known only at deploy time",
                             "set values now with --env-file FILE or --interpolate");
  if (!format.empty() && format != "raw")
    return conversion_.error(file, path_, fmt::format("Compose has no format {}", format),
                             "remove format, or write raw to take every line literally");
  const std::string from_spec = conversion_.from_spec(file.where, docker::literal_of(name));
  const std::string shown = text::path_from(conversion_.spec_folder, from_spec);
  const model::FileReading reading = conversion_.read_env(shown);
  const bool required = docker::docker_boolean(text_of("required")) != false;
  if (reading.text) conversion_.outside.env_files.insert(from_spec);
  if (reading.text && !reading.why.empty())
    conversion_.error(file, path_, fmt::format("{} cannot be read: {}", shown, reading.why), reading.fix);
  else if (reading.text)  // only Compose's reader refuses NUL bytes
    add_lines(file, name,
              (format == "raw" || conversion_.as_written) && reading.text->find('\0') == std::string::npos
                  ? docker::read_raw_env_file(*reading.text)
                  : docker::read_env_file(*reading.text));
  else if (!required)
    return;
  else if (conversion_.as_written && reading.absent)
    absent.items.push_back(named);  // The rule file-not-there gives the condition.
  else if (conversion_.as_written || (reading.absent && !conversion_.on_hosts))
    add_absent(named, shown, fmt::format("{} cannot be read: {}", shown, reading.why), "create it, or remove it here");
  else
    conversion_.error(file, path_, fmt::format("{} cannot be read: {}", shown, reading.why),
                      reading.fix.empty() ? "create it, or remove it here" : reading.fix);
}

}  // namespace

void read_env_files(Conversion& conversion, yaml::YamlValue& root) {
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) {
    std::optional<yaml::YamlValue> files = yaml::take(service.value, "env_file");
    if (!files || files->is_null()) continue;
    EnvFiles reader(conversion, service);
    for (const yaml::YamlValue& file : files->items) {
      reader.add(file);
      if (conversion.is_full()) return;
    }
    if (!conversion.as_written) reader.hide_values();
    if (std::optional<yaml::YamlValue> own = yaml::take(service.value, "environment"))
      for (yaml::YamlField& entry : own->entries) reader.put(std::move(entry.key), std::move(entry.value));
    yaml::set(service.value, "environment", std::move(reader.environment));
    if (!reader.absent.items.empty()) yaml::set(service.value, "env_file", std::move(reader.absent));
  }
}

}  // namespace planner::compose
