#include "planner/output/recipes/fitting.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/plain_image.hpp"

namespace planner::recipes {
namespace {

using yaml::YamlValue;

/// Docker merges only files of the same version, and a file without one has the newest.
void fit_version(Fitting& fitting) {
  constexpr std::array<std::string_view, 9> kUsable{"3", "3.6", "3.7", "3.8", "3.9", "3.10", "3.11", "3.12", "3.13"};
  const std::optional<std::string> version = fitting.old.version();
  if (!version)
    fitting.lines.remove({}, "version");
  else if (std::ranges::count(kUsable, *version) > 0)
    fitting.lines.set({}, "version", yaml::new_text(*version));
  else
    fitting.notes.push_back(fmt::format(
        "Your file has version {}. Change it to \"3.8\", because docker stack deploy merges only files of one version.",
        *version));
}

/// Compose lets clients use these names too.
std::vector<YamlValue> take_other_names(OldService& old) {
  std::vector<YamlValue> names;
  for (const std::string_view key : {"container_name", "hostname"}) {
    const std::string name = old.take(key).value_or(YamlValue()).text;
    const bool known = name == old.name() || std::ranges::count(names, name, &YamlValue::text) > 0;
    if (!name.empty() && !known && name.find("{{") == std::string::npos) names.push_back(yaml::new_text(name));
  }
  return names;
}

void fit_networks(Fitting& fitting, const YamlValue& own_networks) {
  const std::vector<YamlValue> names = take_other_names(fitting.old);
  std::optional<YamlValue> joined = fitting.old.take("networks");
  if (!joined && names.empty()) return;
  if (!joined) yaml::add(joined.emplace(yaml::new_mapping()), "default", YamlValue());

  YamlValue networks = yaml::new_mapping();
  for (const yaml::YamlField& network : joined->entries) {
    const YamlValue* written = network.value.get("aliases");
    YamlValue aliases = written == nullptr ? yaml::new_sequence() : *written;
    aliases.items.insert(aliases.items.end(), names.begin(), names.end());
    yaml::add_if_any(yaml::add(networks, network.key, yaml::new_mapping()), "aliases", std::move(aliases));
    copy_definition(fitting, "networks", network.key);
  }
  for (const YamlValue& own : own_networks.items)
    if (own.text != "default") yaml::set(networks, own.text, yaml::new_mapping());
  fitting.lines.set({"services", fitting.recipe.service}, "networks", networks);
}

/// A number, or a variable that Docker replaces. It becomes part of a script.
bool is_port_text(std::string_view port) {
  const auto is_of_variable = [](char c) { return text::is_ascii_alnum(c) || c == '_' || c == ':' || c == '-'; };
  if (port.starts_with("${") && port.ends_with('}'))
    return std::ranges::all_of(port.substr(2, port.size() - 3), is_of_variable);
  return !port.empty() && !port.starts_with('0') && std::ranges::all_of(port, text::is_digit);
}

}  // namespace

std::string tag_of(const OldService& old) {
  const std::string image = stackfile::plain_image(old.service());
  const std::size_t colon = image.substr(0, image.find('@')).find(':', image.rfind('/') + 1);
  return colon == std::string::npos ? "" : image.substr(colon + 1, image.find('@') - colon - 1);
}

void note_other_image(Fitting& fitting, std::string_view consequence) {
  const std::string image = stackfile::plain_image(fitting.old.service());
  std::string name = image.substr(0, image.find_first_of(":@", image.rfind('/') + 1));
  for (const std::string_view start : {"docker.io/", "library/", "bitnami/", "bitnamilegacy/"})
    if (name.starts_with(start)) name.erase(0, start.size());
  if (name != fitting.recipe.name && name != text::lower_case(fitting.recipe.product))
    fitting.notes.push_back(fmt::format("The recipe does not use your image, so {}.", consequence));
}

void copy_definition(Fitting& fitting, const std::string& kind, const std::string& name) {
  const YamlValue* written = fitting.old.definition(kind, name);
  if (written == nullptr) return;
  const YamlValue definition = written->is_null() ? yaml::new_mapping() : *written;
  if (fitting.lines.has({}, kind)) return fitting.lines.set({kind}, name, definition);
  YamlValue objects = yaml::new_mapping();
  yaml::add(objects, name, definition);
  fitting.lines.set({}, kind, objects);
}

bool move_key(Fitting& fitting, const std::string& key, RecipeLines::Path to) {
  const std::optional<YamlValue> value = fitting.old.take(key);
  if (!value) return false;
  fitting.lines.set(to, key, *value);
  if (key == "secrets" || key == "configs")
    for (const YamlValue& grant : value->items) copy_definition(fitting, key, source_of(grant));
  return true;
}

void listen_on(Fitting& fitting, std::string_view usual, const std::string& port) {
  if (is_port_text(port))
    fitting.lines.replace(fmt::format("bind :{}", usual), "bind :" + port);
  else
    fitting.old.pass_over(fmt::format("the port {} (it listens on {})", text::shortened(port), usual));
}

void fit_access(Fitting& fitting, const YamlValue& own_networks) {
  fit_version(fitting);
  fit_networks(fitting, own_networks);
  move_key(fitting, "ports", {"services", fitting.recipe.service});
}

}  // namespace planner::recipes
