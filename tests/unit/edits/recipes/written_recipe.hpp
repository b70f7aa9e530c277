#pragma once
// These test helpers run `swarmplan init --recipe` and parse the stack file that it prints. A recipe is a template for
// a highly available service, such as PostgreSQL, which init fits to the settings of the service that it replaces.
// Settings that init cannot carry over are called "left over".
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

/// Converts YAML to JSON. Every scalar becomes a string.
inline json as_json(const planner::yaml::YamlValue& value) {
  if (value.is_scalar()) return value.text;
  json all = value.is_sequence() ? json::array() : json::object();
  for (const planner::yaml::YamlValue& item : value.items) all.push_back(as_json(item));
  for (const auto& entry : value.entries) all[entry.key] = as_json(entry.value);
  return all;
}

/// Parses YAML text into JSON. Invalid YAML fails the test.
inline json read_as_json(const std::string& text) {
  const planner::yaml::YamlReading reading = planner::yaml::read_yaml(text, "stack.yml");
  REQUIRE_MESSAGE(reading.root.has_value(), text);
  CHECK_MESSAGE(reading.refused.empty(), text);
  return as_json(reading.root.value_or(planner::yaml::YamlValue()));
}

/// Holds the output of one run of init.
struct Fitted {
  json stack;        // The stack file is parsed from `text`.
  std::string said;  // The command printed these notes on stderr.
  std::string text;  // The command printed this stack file on stdout.

  /// Returns the value of the first label swarmplan.left-over, which names the left-over settings, or an empty string.
  std::string mark() const {
    for (const json& service : stack["services"])
      if (const json& labels = service["deploy"].value("labels", json()); labels.contains("swarmplan.left-over"))
        return labels["swarmplan.left-over"];
    return "";
  }

  /// Parses the left-over settings from the "# Left over:" comment at the end of the stack file.
  json left_over() const {
    const std::string indent = "#   ";
    std::istringstream comment(text.substr(std::min(text.find("\n# Left over:"), text.size())));
    std::string keys;
    for (std::string line; std::getline(comment, line);)
      if (line.starts_with(indent)) keys += line.substr(indent.size()) + "\n";
    return keys.empty() ? json::object() : read_as_json(keys);
  }
};

/// Runs `swarmplan init -` with `options` and with `input` on stdin. The command must succeed.
inline Fitted fitted_by(std::vector<std::string> options, const std::string& input = "") {
  options.insert(options.begin(), {"init", "-"});
  const Outcome outcome = run(options, input);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return {read_as_json(outcome.out), outcome.err, outcome.out};
}

/// Runs init to replace the only service that matches the recipe. `file` is the text of a stack file.
inline Fitted fitted(const std::string& recipe, const std::string& file) {
  return fitted_by({"--recipe", recipe, "--in", "-"}, file);
}

/// Runs init to replace a service called old that has the YAML keys `keys`. `rest` has further lines of its stack file.
inline Fitted fitted_keys(const std::string& recipe, const std::string& keys, const std::string& rest = "") {
  return fitted_by({"--recipe", recipe, "--replace", "old", "--in", "-"}, "services: {old: {" + keys + "}}\n" + rest);
}

}  // namespace cli::test::written_recipe
