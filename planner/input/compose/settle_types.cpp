// Converts every value to a type that deploy accepts for its key. Compose accepts more types, and `docker compose
// config` prints some that deploy refuses. Also reports unknown keys.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/unknown_key.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// Converts between texts, numbers and booleans. Returns false if the value does not fit.
bool make_fit(yaml::YamlValue& value, const docker::ComposeKey& key) {
  if (!value.is_scalar()) return false;
  if ((key.value.shapes & docker::kText) != 0) {
    value.is_text = true;
    return true;
  }
  if (docker::holds_variable(value.text)) return false;
  yaml::YamlValue plain = value;
  plain.is_text = false;
  if (yaml::type_of(plain) == yaml::ScalarType::old_boolean)
    plain.text = docker::docker_boolean(plain.text) == true ? "true" : "false";
  if ((docker::shapes_of(plain, key) & key.value.shapes) == 0) return false;
  value = std::move(plain);
  return true;
}

/// TOML reads [secrets.tls.key] as a secret tls that has a table key. Returns an empty string for any other mistake.
std::string quoted_header(const yaml::YamlField& entry, std::string_view table, std::string path) {
  const std::size_t dot = table.find('.');
  if (entry.where.file > 0 || !entry.value.is_mapping() || dot == std::string_view::npos || table.substr(dot) != ".*")
    return "";
  for (const yaml::YamlValue* value = &entry.value; !value->entries.empty(); value = &value->entries.front().value) {
    const yaml::YamlField& inner = value->entries.front();
    if (!inner.value.is_mapping() || docker::find_compose_key(table, inner.key) != nullptr) break;
    path += "." + inner.key;
  }
  return fmt::format("a name with a dot needs quotes, as in [{}.\"{}\"]", path.substr(0, dot), path.substr(dot + 1));
}

class Settler {
 public:
  explicit Settler(Conversion& conversion) : conversion_(conversion) {}
  void mapping(yaml::YamlValue& map, std::string_view table, const std::string& path);

 private:
  void unknown(const yaml::YamlField& entry, std::string_view table, const std::string& path);
  void value(yaml::YamlValue& value, const docker::ComposeKey& key, const std::string& path);

  Conversion& conversion_;
};

void Settler::unknown(const yaml::YamlField& entry, std::string_view table, const std::string& path) {
  const std::string around = path.substr(0, path.size() - std::min(path.size(), entry.key.size() + 1));
  std::string cure = docker::cure_of_unknown_key({table, around}, entry.key, entry.value);
  if (cure.empty()) cure = quoted_header(entry, table, path);
  if (cure.empty())
    cure = "look up the setting in `swarmplan schema compose`, and remove the key only if there is none";
  yaml::YamlValue at = entry.value;
  at.where = entry.where;
  conversion_.error(at, path, fmt::format("{} does not know this key and refuses the file", conversion_.reader()),
                    cure);
}

void Settler::value(yaml::YamlValue& value, const docker::ComposeKey& key, const std::string& path) {
  constexpr docker::Shapes scalars = docker::kText | docker::kInteger | docker::kNumber | docker::kBoolean;
  const bool is_text_in_spec = value.where.file <= 0 && (key.value.shapes & scalars) == docker::kText;
  if (conversion_.on_hosts && value.is_scalar() && (key.value.shapes & scalars) != 0 && !is_text_in_spec)
    return;  // Compose converts it
  const auto fits = [&] { return (docker::shapes_of(value, key) & key.value.shapes) != 0 || make_fit(value, key); };
  const bool takes_variable = (key.value.shapes & docker::kText) != 0 || key.value.has(docker::kCast);
  if (!fits()) conversion_.use_default(value, path);
  if (value.is_scalar() && value.open && !takes_variable) fix_value(conversion_, value, path);
  if (!fits() && key.value.has(docker::kNoReal) && docker::shapes_of(value, key) == docker::kNumber)
    return conversion_.error(value, path, "it must be a whole number, without a point or an exponent", "");
  if (!fits() && value.is_scalar() && (key.value.shapes & docker::kList) != 0 && !docker::holds_variable(value.text))
    return conversion_.error(value, path, "it must be " + docker::words_of_shapes(key.value.shapes),
                             "put the value between [ and ]");
  if (!fits())
    return conversion_.error(
        value, path,
        fmt::format("it must be {}{}", docker::words_of_shapes(key.value.shapes),
                    docker::holds_variable(value.text) ? ", and docker stack deploy accepts no variable here" : ""),
        docker::holds_variable(value.text) ? "set its value now with --env-file FILE or --interpolate" : "");
  if (value.is_mapping()) return mapping(value, key.path, path);
  const docker::ComposeKey* item =
      value.is_sequence() ? docker::find_compose_key(std::string(key.path) + ".[]") : nullptr;
  if (item == nullptr) return;
  std::erase_if(value.items, [](const yaml::YamlValue& each) { return each.is_null(); });
  for (yaml::YamlValue& each : value.items) this->value(each, *item, path);
}

void Settler::mapping(yaml::YamlValue& map, std::string_view table, const std::string& path) {
  std::erase_if(map.entries, [&](yaml::YamlField& entry) {
    const std::string here = path.empty() ? entry.key : path + "." + entry.key;
    const docker::ComposeKey* key = docker::find_compose_key(table, entry.key);
    if (key == nullptr && entry.key.starts_with("x-"))
      leave_out_extension(conversion_, entry, here);
    else if (key == nullptr)
      unknown(entry, table, here);
    if (key == nullptr) return true;
    // Other steps handle a key that the stack will not have, whatever its type.
    if (key->treatment != docker::Treatment::taken && key->outcome != docker::Outcome::kept) return false;
    if (entry.value.tag == "!reset") return false;  // merging removes the key, whatever its value
    if (entry.value.is_null() && !conversion_.as_written && is_replaced_whole(*key)) return false;  // and so does null
    if (entry.value.is_null() && (key->value.shapes & docker::kNull) == 0) return true;
    if (key->path != "services.*.env_file") value(entry.value, *key, here);
    return false;
  });
}

}  // namespace

void settle_types(Conversion& conversion, yaml::YamlValue& root) { Settler(conversion).mapping(root, "", ""); }

}  // namespace planner::compose
