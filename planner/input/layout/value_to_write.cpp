#include "planner/input/layout/value_to_write.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <optional>
#include <set>
#include <vector>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/real_number.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/units.hpp"

namespace planner::layout {
namespace {

/// The text is a number in quotes, or a duration for a key whose unit is one of time.
std::string number_without_quotes(const Field& field, const std::string& typed) {
  std::optional<double> number = text::real_number(typed);
  if (const std::optional<double> seconds = docker::parse_docker_duration(typed); seconds && !number) {
    if (field.extra.unit == "seconds") number = seconds;
    if (field.extra.unit == "milliseconds") number = *seconds * 1000;
  }
  if (!number || *number < field.extra.min || *number > field.extra.max) return "";
  return field.shape == Shape::integer && *number != std::floor(*number) ? "" : fmt::format("{:.12g}", *number);
}

/// One name is short for a count of 1, so a list of names means the same for each.
std::string one_of_each(const toml::array& names) {
  if (!names.is_homogeneous(toml::node_type::string)) return "";
  std::vector<std::string> pairs;
  for (const toml::node& name : names)
    pairs.push_back(toml_text::toml_key(name.value_or(std::string())).text() + " = 1");
  if (std::set(pairs.begin(), pairs.end()).size() < pairs.size()) return "";  // A name may be repeated to count it.
  return fmt::format("{{ {} }}", fmt::join(pairs, ", "));
}

}  // namespace

std::string value_to_write(const Field& field, const toml::node& written) {
  if (const toml::array* list = written.as_array())
    return field.shape == Shape::integer_map && field.extra.shorthand_text ? one_of_each(*list) : "";
  const std::string typed = written.value_or(std::string());
  if (typed.empty()) return "";
  switch (field.shape) {
    case Shape::integer:
    case Shape::number:
    case Shape::number_or_numbers: return number_without_quotes(field, typed);
    // A text with a comma or a space may be meant as several items, and `between` needs several.
    case Shape::texts:
      return typed.find_first_of(", ") == std::string::npos && field.name != "between"
                 ? fmt::format("[{}]", toml_text::TomlLanguage::quote(typed))
                 : "";
    // Kubernetes writes Gi for GiB.
    case Shape::size:
      return typed.ends_with('i') && parse_spec_size(typed + "B") ? toml_text::TomlLanguage::quote(typed + "B") : "";
    default: return "";
  }
}

}  // namespace planner::layout
