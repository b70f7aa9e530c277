#pragma once
// How large a tree of values is, for limits on memory.
#include <cstddef>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::yaml {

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
