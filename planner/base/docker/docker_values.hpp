#pragma once
// Numbers, sizes and durations ("1m30s") as docker reads them.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

/// Reads a decimal number with or without exponent.
std::optional<double> docker_number(std::string_view text);

/// Returns the number of an unquoted scalar: 3, 3.0, 1_0, 0x10. NaN for all other values.
double number_of(const yaml::YamlValue& scalar);

/// Reads a key that takes a boolean: true, True, yes, on, y, and their opposites. A variable counts as its default.
/// Returns nullopt for anything else. Source: docker/cli, cli/compose/loader/interpolate.go, toBoolean.
std::optional<bool> docker_boolean(std::string_view text);

/// True for 3, 3.0, 1_0 and 0x10, false for "3" in quotes.
bool is_whole_number(const yaml::YamlValue& scalar);

/// Reads a number of CPUs: "0.5" or "1/2" (Go's big.Rat).
std::optional<double> docker_processors(std::string_view text);

/// Reads a whole number that fits an int: 3, 3.0, "3". Returns nullopt for other values and variables.
std::optional<int> docker_integer(const yaml::YamlValue& value);

/// Reads a size in bytes: "64m", "1.5GiB", "512" (github.com/docker/go-units, RAMInBytes).
std::optional<std::int64_t> docker_size(std::string_view text);

/// Converts a scalar to a text like docker: a text is unchanged, 1.10 becomes 1.1, 0x10 becomes 16.
std::string docker_text(const yaml::YamlValue& scalar);

/// "a,b=c" → its non-empty parts.
std::vector<std::string> split_options(std::string_view text);

/// Returns seconds. Reads numbers with the units ns, us, µs, ms, s, m or h and an optional sign; "0" needs no unit.
/// Returns nullopt if Go's time.ParseDuration refuses it, for example if it exceeds 292 years.
std::optional<double> parse_docker_duration(std::string_view text);

}  // namespace planner::docker
