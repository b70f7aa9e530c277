#pragma once
// Runs `init --recipe`, and reads the stack file that it prints.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "planner/base/yaml/yaml_tree.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::written_recipe {

using nlohmann::json;

inline bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

inline bool has_item(const json& list, const std::string& item) {
  return std::find(list.begin(), list.end(), item) != list.end();
}

inline json as_json(const planner::yaml::YamlValue& value) {
  if (value.is_scalar()) return value.text;
  json all = value.is_sequence() ? json::array() : json::object();
  for (const planner::yaml::YamlValue& item : value.items) all.push_back(as_json(item));
  for (const auto& entry : value.entries) all[entry.key] = as_json(entry.value);
  return all;
}

inline json read_as_json(const std::string& text) {
  const planner::yaml::YamlReading reading = planner::yaml::read_yaml(text, "stack.yml");
  REQUIRE_MESSAGE(reading.root.has_value(), text);
  CHECK_MESSAGE(reading.refused.empty(), text);
  return as_json(reading.root.value_or(planner::yaml::YamlValue()));
}

struct Fitted {
  json stack;
  std::string said;
  std::string text;

  /// The names in the mark of the service that has one.
  std::string mark() const {
    for (const json& service : stack["services"])
      if (const json& labels = service["deploy"].value("labels", json()); labels.contains("swarmplan.left-over"))
        return labels["swarmplan.left-over"];
    return "";
  }

  /// The keys in the comment at the end of the file.
  json left_over() const {
    const std::string indent = "#   ";
    std::istringstream comment(text.substr(std::min(text.find("\n# Left over:"), text.size())));
    std::string keys;
    for (std::string line; std::getline(comment, line);)
      if (line.starts_with(indent)) keys += line.substr(indent.size()) + "\n";
    return keys.empty() ? json::object() : read_as_json(keys);
  }
};

inline Fitted fitted_by(std::vector<std::string> options, const std::string& input = "") {
  options.insert(options.begin(), {"init", "-"});
  const Outcome outcome = run(options, input);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return {read_as_json(outcome.out), outcome.err, outcome.out};
}

/// The recipe in place of the only service of `file` that fits.
inline Fitted fitted(const std::string& recipe, const std::string& file) {
  return fitted_by({"--recipe", recipe, "--in", "-"}, file);
}

/// The recipe in place of a service with these keys. `rest` has further lines of its file.
inline Fitted fitted_keys(const std::string& recipe, const std::string& keys, const std::string& rest = "") {
  return fitted_by({"--recipe", recipe, "--replace", "old", "--in", "-"}, "services: {old: {" + keys + "}}\n" + rest);
}

}  // namespace cli::test::written_recipe
