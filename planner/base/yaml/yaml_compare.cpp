#include "planner/base/yaml/yaml_compare.hpp"

#include <algorithm>
#include <functional>
#include <string>

#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::yaml {
namespace {

constexpr std::size_t kFewFields = 12;  // A linear search among so few fields is faster than a hash.

std::size_t hash_of(const YamlValue& value) {
  const std::hash<std::string> hash;
  std::size_t sum = hash(value.text);
  for (const YamlValue& item : value.items) sum = hash(std::to_string(sum)) + hash_of(item);
  for (const YamlField& entry : value.entries) sum += hash(entry.key + std::to_string(hash_of(entry.value)));
  return sum;
}

std::vector<std::size_t> hashes_of_items(const YamlValue& list) {
  std::vector<std::size_t> hashes;
  for (const YamlValue& item : list.items) hashes.push_back(hash_of(item));
  return hashes;
}

}  // namespace

FieldIndex::FieldIndex(const YamlValue& map) : map_(map) {
  if (map.entries.size() <= kFewFields) return;
  for (std::size_t i = 0; i < map.entries.size(); ++i) positions_.emplace(map.entries[i].key, i);
}

std::optional<std::size_t> FieldIndex::position(std::string_view key) const {
  if (positions_.empty()) {
    const YamlField* entry = map_.find(key);
    if (entry == nullptr) return {};
    return static_cast<std::size_t>(entry - map_.entries.data());
  }
  const auto found = positions_.find(key);
  return found == positions_.end() ? std::nullopt : std::optional(found->second);
}

const YamlValue* FieldIndex::get(std::string_view key) const {
  const std::optional<std::size_t> found = position(key);
  return found ? &map_.entries[*found].value : nullptr;
}

bool means_the_same(const YamlValue& a, const YamlValue& b) {
  if (a.kind != b.kind || a.tag != b.tag) return false;
  if (a.is_scalar()) return a.text == b.text && (a.is_text == b.is_text || type_of(a) == type_of(b));
  if (!a.is_mapping()) return std::ranges::equal(a.items, b.items, means_the_same);
  if (a.entries.size() != b.entries.size()) return false;
  const FieldIndex others(b);
  return std::ranges::all_of(a.entries, [&](const YamlField& entry) {
    const YamlValue* other = others.get(entry.key);
    return other != nullptr && means_the_same(entry.value, *other);
  });
}

text::ItemPairs paired_items(const YamlValue& before, const YamlValue& after) {
  return text::pair_items(hashes_of_items(before), hashes_of_items(after));
}

}  // namespace planner::yaml
