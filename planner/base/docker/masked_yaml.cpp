#include "planner/base/docker/masked_yaml.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::docker {
namespace {

/// The items of these lists have the form NAME=value. Those of any other list may be arguments.
std::vector<std::string> masked_items(std::string_view key, const yaml::YamlValue& list) {
  std::vector<std::string> words(list.items.size());
  std::ranges::transform(list.items, words.begin(), &yaml::YamlValue::text);
  if (!text::is_listed(key, " args environment labels ")) return masked_arguments(words);
  for (std::string& word : words) {
    const std::size_t value = word.find('=') + 1;
    word = word.substr(0, value) + masked_value(word.substr(0, value), word.substr(value));
  }
  return words;
}

void add_masked_scalars(std::string_view key, const yaml::YamlValue& value, MaskedScalars& masked) {
  const auto add = [&](const yaml::YamlValue& scalar, std::string shown) {
    if (shown != scalar.text) masked.try_emplace(scalar.where, MaskedScalar{scalar.text, std::move(shown)});
  };
  if (value.is_scalar()) return add(value, masked_value(key, value.text));
  for (const yaml::YamlField& entry : value.entries) add_masked_scalars(entry.key, entry.value, masked);
  std::vector<std::string> items = masked_items(key, value);
  for (std::size_t i = 0; i < items.size(); ++i)
    if (value.items[i].is_scalar())
      add(value.items[i], std::move(items[i]));
    else
      add_masked_scalars(key, value.items[i], masked);
}

}  // namespace

MaskedScalars masked_scalars(const yaml::YamlValue& root) {
  MaskedScalars masked;
  add_masked_scalars("", root, masked);
  return masked;
}

const std::string& shown_text(const MaskedScalars& masked, const yaml::YamlValue& value) {
  const auto found = value.is_scalar() ? masked.find(value.where) : masked.end();
  return found == masked.end() ? value.text : found->second.shown;
}

}  // namespace planner::docker
