#pragma once
// Single values of what `docker inspect` prints, as a stack file writes them. Dollar signs are doubled.
#include <cstdint>
#include <initializer_list>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::live {

using DumpJson = nlohmann::json;

/// The value at a path; null if there is none.
const DumpJson& value_at(const DumpJson& value, std::initializer_list<const char*> path);

/// Empty, 0 or false if there is none, or one of another type.
std::string text_at(const DumpJson& value, std::initializer_list<const char*> path);
std::int64_t number_at(const DumpJson& value, std::initializer_list<const char*> path);
bool flag_at(const DumpJson& value, std::initializer_list<const char*> path);

/// Texts that docker stack deploy leaves as they are.
yaml::YamlValue literal(const std::string& text);
yaml::YamlValue literals(const DumpJson& list);

/// As a list, since a key may hold a dollar sign too. Without the labels that the client sets.
yaml::YamlValue labels_in(const DumpJson& labels);

/// Nanoseconds as docker reads them: "90s", "250ms".
std::string duration_text(std::int64_t nanoseconds);

/// Each adds the key only if there is a value.
void add_text(yaml::YamlValue& map, std::string_view key, const std::string& text);
void add_duration(yaml::YamlValue& map, std::string_view key, const DumpJson& nanoseconds);
void add_flag(yaml::YamlValue& map, std::string_view key, const DumpJson& flag);
void add_integer(yaml::YamlValue& map, std::string_view key, const DumpJson& number);

/// Billionths of a CPU as CPUs: "0.5".
std::string cpus_of(std::int64_t nano);

/// The client always sends Privileges, mostly with nothing in them.
bool says_something(const DumpJson& value);

}  // namespace planner::live
