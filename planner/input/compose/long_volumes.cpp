// [SOURCE:]TARGET[:OPTIONS]. Source: internal/volumespec of github.com/docker/cli.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

bool is_path(std::string_view source) {
  return source.starts_with('.') || source.starts_with('/') || source.starts_with('~');
}

bool is_drive_letter(char each) { return text::is_ascii_alnum(each) && !text::is_digit(each); }

/// Compose takes C:\data and \\host\share as absolute on every system, because the engine may run on Windows.
bool is_windows_path(std::string_view source) {
  const bool has_drive = source.size() > 2 && is_drive_letter(source[0]) && source[1] == ':';
  return source.starts_with("\\\\") || (has_drive && (source[2] == '\\' || source[2] == '/'));
}

void add_option(Conversion& conversion, yaml::YamlValue& map, const std::string& option, const yaml::YamlValue& at,
                const std::string& path) {
  if (option == "ro") {
    yaml::set(map, "read_only", yaml::new_plain("true", at));
  } else if (option == "nocopy") {
    yaml::set(yaml::mapping_in(map, "volume"), "nocopy", yaml::new_plain("true", at));
  } else if (docker::is_propagation(option)) {
    yaml::set(yaml::mapping_in(map, "bind"), "propagation", yaml::new_text(option, at));
  } else if (option == "z" || option == "Z") {
    conversion.lost(at, path + ".bind.selinux", fmt::format("docker stack deploy ignores the option {}", option));
  } else if (option != "rw" && !option.empty()) {
    conversion.left_out(at, path, fmt::format("the option {}: docker stack deploy ignores it", option));
  }
}

/// Makes a path relative to the spec instead of the compose file. Deploy resolves it on the machine that runs it.
void settle_path(Conversion& conversion, yaml::YamlValue& map, const std::string& path) {
  yaml::YamlValue* source = yaml::value_in(map, "source");
  const yaml::YamlField* type = map.find("type");
  if (source == nullptr || source->text.empty() || type == nullptr || type->value.text != "bind") return;
  if (source->text.starts_with('/') || source->text.starts_with('$') || is_windows_path(source->text)) return;
  if (!source->text.starts_with('~')) {
    const std::string from_spec = conversion.from_spec(map.where, source->text);
    source->text = from_spec == "." ? "./" : from_spec.starts_with('/') ? from_spec : "./" + from_spec;
  }
  conversion.rewritten(
      *source, path,
      fmt::format("the path {} of the machine that deploys: every node that may run a task needs the same "
                  "at that path; a config or a volume needs none",
                  source->text));
}

/// Compose also accepts "10m".
void settle_tmpfs(Conversion& conversion, yaml::YamlValue& map, const std::string& path) {
  yaml::YamlValue* tmpfs = yaml::value_in(map, "tmpfs");
  yaml::YamlValue* size = tmpfs == nullptr ? nullptr : yaml::value_in(*tmpfs, "size");
  if (size == nullptr || !size->is_scalar() || docker::holds_variable(size->text) || docker::docker_integer(*size))
    return;
  const std::optional<std::int64_t> bytes = docker::docker_size(size->text);
  if (!bytes) return conversion.error(*size, path + ".tmpfs.size", fmt::format("\"{}\" is not a size", size->text));
  conversion.rewritten(*size, path + ".tmpfs.size", fmt::format("becomes {}: docker stack deploy takes bytes", *bytes));
  *size = yaml::new_plain(fmt::format("{}", *bytes), *size);
}

/// A plan prints a mount in the short form, unless only its target has a variable.
void keep_open_text(const Conversion& conversion, const yaml::YamlValue& item, yaml::YamlValue& map) {
  const std::vector<std::string> parts = docker::split_template(docker::print_template(item.open->parts), ':');
  if (parts.size() == 1 || docker::holds_variable(parts[0]) || (parts.size() > 2 && docker::holds_variable(parts[2])))
    map.open = item.open;
  else
    set_open_parts(conversion, *yaml::value_in(map, "target"), docker::parts_in(parts[1]));
}

void lengthen_volume(Conversion& conversion, yaml::YamlValue& item, const std::string& path) {
  const std::vector<std::string> parts = docker::split_template(item.text, ':');
  // What the source is, and which options there are, is known only at deploy time.
  if (docker::holds_variable(parts[0]) || (parts.size() == 3 && docker::holds_variable(parts[2]))) return;
  const bool gap = std::ranges::any_of(parts, [](const std::string& part) { return part.empty(); });
  if (parts.size() > 3 || gap)
    return conversion.error(item, path,
                            fmt::format("\"{}\" is not a volume: write SOURCE:TARGET[:OPTIONS]", item.text));
  if (parts.size() > 1 && parts[0].size() == 1 && is_drive_letter(parts[0][0]))
    return conversion.beyond_swarm(item, path,
                                   fmt::format("docker takes the volume {} for the drive of a Windows path", parts[0]),
                                   "give the volume a name of two letters or more");
  yaml::YamlValue map = yaml::new_mapping(item);
  yaml::set(map, "type", yaml::new_text(parts.size() > 1 && is_path(parts[0]) ? "bind" : "volume", item));
  if (parts.size() > 1) yaml::set(map, "source", yaml::new_text(parts[0], item));
  yaml::set(map, "target", yaml::new_text(parts.size() > 1 ? parts[1] : parts[0], item));
  if (parts.size() == 3)
    for (const std::string& option : docker::split_template(parts[2], ','))
      if (option != "z" || is_path(parts[0]))  // the engine labels a volume for SELinux by itself
        add_option(conversion, map, option, item, path);
  if (item.open) keep_open_text(conversion, item, map);
  item = std::move(map);
}

}  // namespace

void lengthen_volumes(Conversion& conversion, yaml::YamlValue& service, const std::string& path) {
  yaml::YamlValue* volumes = yaml::value_in(service, "volumes");
  if (volumes == nullptr || !volumes->is_sequence()) return;
  for (yaml::YamlValue& item : volumes->items) {
    if (item.is_scalar()) lengthen_volume(conversion, item, path + ".volumes");
    if (!item.is_mapping()) continue;
    settle_path(conversion, item, path + ".volumes");
    settle_tmpfs(conversion, item, path + ".volumes");
  }
}

}  // namespace planner::compose
