#pragma once
// A YAML value with its position, and its size for limits on memory. Aliases and merge keys are already resolved.
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"

namespace planner::text {
struct OpenText;
}

namespace planner::yaml {

/// An entry of a mapping. A template, for it holds a value and a value holds entries: Clang 14 wants both complete.
template <typename Value>
struct Field {
  std::string key;
  text::SourceRange where;  // of the key
  Value value;
  std::vector<std::string> comment{};  // lines to print above it; a file that is read has none here
};

struct YamlValue;
using YamlField = Field<YamlValue>;

struct YamlValue {
  enum class Kind { null, scalar, sequence, mapping };

  Kind kind = Kind::null;
  std::string text{};                // of a scalar, without quotes
  bool is_text = false;              // in quotes, in a block, or tagged !!str: always a string
  std::vector<YamlValue> items{};    // of a sequence
  std::vector<YamlField> entries{};  // of a mapping: its own in order, then merged ones; no duplicate keys
  text::SourceRange where{};         // its position; for an alias, that of its anchor
  std::string tag{};                 // a custom tag such as Compose's !reset; otherwise empty
  /// The text before its variables got their values. It is null if `text` says the same.
  std::shared_ptr<const text::OpenText> open{};

  bool is_null() const { return kind == Kind::null; }
  bool is_scalar() const { return kind == Kind::scalar; }
  bool is_sequence() const { return kind == Kind::sequence; }
  bool is_mapping() const { return kind == Kind::mapping; }

  /// Returns the entry of the key; null if there is none or this is not a mapping. Linear in the entries.
  const YamlField* find(std::string_view key) const;
  /// Returns the value of the key; null if there is none.
  const YamlValue* get(std::string_view key) const;
};

inline const YamlField* YamlValue::find(std::string_view key) const {
  for (const YamlField& entry : entries)
    if (entry.key == key) return &entry;
  return nullptr;
}

inline const YamlValue* YamlValue::get(std::string_view key) const {
  const YamlField* entry = find(key);
  return entry == nullptr ? nullptr : &entry->value;
}

/// What a value counts besides its key and its text.
constexpr std::size_t kBytesOfValue = 100;

/// The bytes of all keys and texts, and kBytesOfValue for each value.
inline std::size_t size_of(const YamlValue& value) {
  std::size_t size = kBytesOfValue + value.text.size() + value.tag.size();
  for (const YamlValue& item : value.items) size += size_of(item);
  for (const YamlField& entry : value.entries) size += entry.key.size() + size_of(entry.value);
  return size;
}

}  // namespace planner::yaml
