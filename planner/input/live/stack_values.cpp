#include "planner/input/live/stack_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::live {

const DumpJson& value_at(const DumpJson& value, std::initializer_list<const char*> path) {
  static const DumpJson absent;
  const DumpJson* here = &value;
  for (const char* key : path) {
    const auto found = here->is_object() ? here->find(key) : here->end();
    if (!here->is_object() || found == here->end()) return absent;
    here = &*found;
  }
  return *here;
}

std::string text_at(const DumpJson& value, std::initializer_list<const char*> path) {
  const DumpJson& found = value_at(value, path);
  return found.is_string() ? found.get<std::string>() : "";
}

std::int64_t number_at(const DumpJson& value, std::initializer_list<const char*> path) {
  const DumpJson& found = value_at(value, path);
  return found.is_number() ? found.get<std::int64_t>() : 0;
}

bool flag_at(const DumpJson& value, std::initializer_list<const char*> path) {
  const DumpJson& found = value_at(value, path);
  return found.is_boolean() && found.get<bool>();
}

yaml::YamlValue literal(const std::string& text) { return yaml::new_text(docker::escape_dollars(text)); }

yaml::YamlValue literals(const DumpJson& list) {
  yaml::YamlValue result = yaml::new_sequence();
  if (list.is_array())
    for (const DumpJson& item : list)
      if (item.is_string()) result.items.push_back(literal(item.get<std::string>()));
  return result;
}

yaml::YamlValue labels_in(const DumpJson& labels) {
  yaml::YamlValue result = yaml::new_sequence();
  if (labels.is_object())
    for (const auto& [key, value] : labels.items())
      if (value.is_string() && !key.starts_with("com.docker.stack."))
        result.items.push_back(literal(key + "=" + value.get<std::string>()));
  return result;
}

std::string duration_text(std::int64_t nanoseconds) {
  constexpr std::pair<std::int64_t, const char*> units[] = {{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}};
  for (const auto& [size, unit] : units)
    if (nanoseconds % size == 0) return fmt::format("{}{}", nanoseconds / size, unit);
  return fmt::format("{}ns", nanoseconds);
}

void add_text(yaml::YamlValue& map, std::string_view key, const std::string& text) {
  if (!text.empty()) yaml::add(map, key, literal(text));
}

void add_duration(yaml::YamlValue& map, std::string_view key, const DumpJson& nanoseconds) {
  if (nanoseconds.is_number_integer())
    yaml::add(map, key, yaml::new_text(duration_text(nanoseconds.get<std::int64_t>())));
}

void add_flag(yaml::YamlValue& map, std::string_view key, const DumpJson& flag) {
  if (flag.is_boolean()) yaml::add(map, key, yaml::new_flag(flag.get<bool>()));
}

void add_integer(yaml::YamlValue& map, std::string_view key, const DumpJson& number) {
  if (number.is_number_integer()) yaml::add(map, key, yaml::new_integer(number.get<std::int64_t>()));
}

std::string cpus_of(std::int64_t nano) {
  std::string text = fmt::format("{}.{:09}", nano / 1'000'000'000, nano % 1'000'000'000);
  text.resize(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

bool says_something(const DumpJson& value) {
  if (value.is_structured()) return std::any_of(value.begin(), value.end(), says_something);
  return !value.is_null() && value != false && value != 0 && value != "";
}

}  // namespace planner::live
