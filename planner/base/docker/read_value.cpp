// Reads a scalar of a stack file as a typed value.
#include "planner/base/docker/read_value.hpp"

#include <cmath>
#include <optional>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::docker {
namespace {

using model::Given;

/// `parse` gets the text after the defaults of variables are filled in, and returns nullopt if it is invalid.
template <class T, class Parse>
model::Value<T> read_typed(const yaml::YamlValue* value, Parse parse) {
  if (value == nullptr || !value->is_scalar()) return {};
  const bool variable = holds_variable(value->text);
  std::optional<T> parsed;
  if (!variable)
    parsed = parse(value->text);
  else if (const std::optional<std::string> text = default_of(value->text))
    parsed = parse(*text);
  const Given how =
      variable ? (parsed ? Given::by_default : Given::at_deploy) : (parsed ? Given::fixed : Given::invalid);
  model::Value<T> result(parsed.value_or(T{}), value->where, how);
  result.written = value->text;
  result.open = value->open;
  return result;
}

std::optional<std::int64_t> count_up_to(const std::string& text, double most) {
  const double number = number_of({.kind = yaml::YamlValue::Kind::scalar, .text = text});
  if (std::isnan(number) || number < 0 || number > most || number != std::floor(number)) return std::nullopt;
  return static_cast<std::int64_t>(number);
}

/// The client reads the value of a variable as a decimal number, even if it starts with 0.
std::string without_octal(const yaml::YamlValue& value, const std::string& text) {
  if (!holds_variable(value.text)) return text;
  const std::size_t first = text.find_first_not_of('0');
  return first == std::string::npos ? text : text.substr(first);
}

}  // namespace

model::Text read_text(std::string written, text::SourceRange where) {
  if (written.find('$') == std::string::npos) return {std::move(written), where};
  const bool variable = holds_variable(written);
  std::optional<std::string> value = variable ? default_of(written) : without_escapes(written);
  const Given how = !variable ? Given::fixed : value ? Given::by_default : Given::at_deploy;
  model::Text result(std::move(value).value_or(written), where, how);
  if (variable) result.written = std::move(written);
  return result;
}

model::Text read_text(const yaml::YamlValue* value) {
  if (value == nullptr || !value->is_scalar()) return {};
  model::Text result = read_text(value->text, value->where);
  result.open = value->open;
  return result;
}

model::Count read_count(const yaml::YamlValue* value) {
  constexpr double kMost = 1e15 - 1;
  return read_typed<std::int64_t>(
      value, [&](const std::string& text) { return count_up_to(without_octal(*value, text), kMost); });
}

model::Value<int> read_int(const yaml::YamlValue* value, int most) {
  return read_typed<int>(value, [&](const std::string& text) {
    const std::optional<std::int64_t> count = count_up_to(without_octal(*value, text), most);
    return count ? std::optional(static_cast<int>(*count)) : std::nullopt;
  });
}

model::Count read_size(const yaml::YamlValue* value) { return read_typed<std::int64_t>(value, docker_size); }

model::Value<double> read_processors(const yaml::YamlValue* value) {
  return read_typed<double>(value, [](const std::string& text) {
    const std::optional<double> cpus = docker_processors(text);
    return cpus && *cpus >= 0 ? cpus : std::nullopt;
  });
}

model::Value<double> read_real(const yaml::YamlValue* value) { return read_typed<double>(value, docker_number); }

model::Value<bool> read_flag(const yaml::YamlValue* value) { return read_typed<bool>(value, docker_boolean); }

std::string written_text(const model::Text& text) {
  return text.written.empty() ? escape_dollars(*text) : text.written;
}

}  // namespace planner::docker
