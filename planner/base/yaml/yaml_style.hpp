#pragma once
// Formats values for insertion into an existing YAML file, in the style of that file: with its indentation and line
// breaks, and as JSON if the file is JSON. A scalar or key that comes from the file is copied as it is written there. A
// YamlSource holds that file's text and the positions of its values. A YamlValue is a parsed scalar, list or mapping,
// and a YamlField is a key with its value.
#include <cstddef>
#include <string>
#include <string_view>

#include "planner/base/yaml/yaml_source.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

/// Every line that this class formats begins with its line break. `indent` is a number of spaces, and "in brackets"
/// means inside a flow collection, [] or {}.
class YamlStyle {
 public:
  explicit YamlStyle(const YamlSource& source);

  bool is_json() const { return json_; }
  /// Returns the number of spaces by which the file indents a nested mapping.
  std::size_t step() const { return step_; }
  /// Returns a line break followed by `indent` spaces.
  std::string new_line(std::size_t indent) const;

  /// Formats the value in flow style. `replaced` is the old value as written, whose quotes a string keeps if it can.
  std::string on_one_line(const YamlValue& value, bool in_brackets, std::string_view replaced = {}) const;
  /// Formats `key: value` in flow style.
  std::string entry_in_brackets(const YamlField& entry) const;

  /// Formats `key: value` in block style.
  std::string entry_lines(const YamlField& entry, std::size_t indent) const;
  /// Formats `- item` in block style.
  std::string item_lines(const YamlValue& item, std::size_t indent) const;
  /// These two functions format only the text after the colon of a key, or after a dash, that is indented by `indent`.
  std::string after_colon(const YamlValue& value, std::size_t indent) const;
  std::string after_dash(const YamlValue& value, std::size_t indent) const;
  /// Formats all entries of a mapping, or all items of a list, in block style.
  std::string lines(const YamlValue& collection, std::size_t indent) const;
  /// Indents YAML text whose lines end in LF.
  std::string indented(std::string_view written, std::size_t indent) const;

 private:
  void measure(const Slot& map, bool& has_step, bool& has_dash);
  std::string scalar(const YamlValue& value, bool in_brackets, std::string_view replaced) const;
  std::string key(const YamlField& entry, bool in_brackets) const;

  const YamlSource& source_;
  std::string_view line_break_;
  bool json_ = false;
  /// A mapping is indented `step_` spaces further than its key, and a list `dash_step_` spaces.
  std::size_t step_ = 2, dash_step_ = 2;
};

/// Turns the YAML text of a value into that of an item in block style.
std::string item_text(std::string_view written);

/// Returns whether the value is a mapping or list that is not empty.
inline bool has_content(const YamlValue& value) { return !value.items.empty() || !value.entries.empty(); }

}  // namespace planner::yaml
