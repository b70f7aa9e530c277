#include "planner/input/guesses/related_keys.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/input/layout/value_to_write.hpp"

namespace planner::guesses {
namespace {

struct KnownKey {
  std::string_view name;
  std::string doc = {};
  const layout::Field* field = nullptr;  // The keys of Compose have none.
  std::string_view place = {};           // It is empty for a key of the same table.
};

std::vector<KnownKey> known_keys(const Scope& scope) {
  std::vector<KnownKey> keys;
  const auto add = [&](const layout::Field& field, std::string_view place) {
    if (std::ranges::count(keys, field.name, &KnownKey::name) == 0)
      keys.push_back({field.name, std::string(field.doc), &field, place});
  };
  for (const layout::Field& field : scope.record.fields) add(field, "");
  if (&scope.record == &layout::kServiceRecord) {
    for (const layout::ShortName& each : layout::kShortNames)
      keys.push_back({each.name, fmt::format("Compose's `{}`.", each.path)});
    for (const docker::KeyBranch* each : layout::direct_compose_keys())
      if (std::ranges::count(keys, each->name, &KnownKey::name) == 0) keys.push_back({each->name, "As in Compose."});
  }
  if (scope.outer != nullptr && scope.outer != &layout::kSpecRecord)
    for (const layout::Field& field : scope.outer->fields) add(field, ", in the table around this one");
  for (const layout::LooseKey& loose : layout::loose_keys())
    add(*loose.field, scope.takes_loose_keys() ? "" : ", above the first table");
  for (const layout::Field& field : layout::kPlaceRecord.fields)
    if (layout::is_loose_key_of_zone(field.name)) add(field, ", in each zone, or at the top if the spec has no zones");
  return keys;
}

bool takes_value(const KnownKey& key, const layout::Item& item) {
  if (key.field == nullptr) return true;
  if (key.field->extra.record != nullptr)
    return !item.value->is_value() || (key.field->extra.shorthand_integer && item.value->is_integer());
  layout::Decoder decoder;
  layout::Decoded decoded;
  try {
    return layout::decode_value(decoder, *key.field, item, {}, decoded);
  } catch (const layout::TooLarge&) {
    return false;
  }
}

bool names_yaml_file(const toml::node& value) {
  if (const toml::array* list = value.as_array()) return !list->empty() && names_yaml_file(list->front());
  const std::string path = value.value_or(std::string());
  return path.ends_with(".yml") || path.ends_with(".yaml");
}

std::vector<std::string> words_of_key(std::string_view key) {
  std::string name = text::lower_case(key);
  std::ranges::replace(name, '-', '_');
  std::vector<std::string> words = docker::split_template(name, '_');
  constexpr std::pair<const char*, const char*> kSynonyms[] = {
      {"cores", "cpus"},       {"instances", "replicas"}, {"latency", "rtt"},        {"ram", "memory"},
      {"sla", "availability"}, {"tolerate", "survive"},   {"uptime", "availability"}};
  for (const auto& [theirs, ours] : kSynonyms) std::ranges::replace(words, std::string(theirs), std::string(ours));
  return words;
}

/// Counts the words of a known key that the unknown one has or abbreviates, and subtracts less for each other word.
int shared_words(std::string_view known, const std::vector<std::string>& written) {
  constexpr int kShared = 10;
  int score = 0;
  for (const std::string& word : words_of_key(known)) {
    const auto is_alike = [&](const std::string& other) {
      return std::min(word.size(), other.size()) >= 3 && (word.starts_with(other) || other.starts_with(word));
    };
    score += std::ranges::any_of(written, is_alike) ? kShared : -1;
  }
  return score;
}

/// A key is related if the result is positive.
int likeness(const Scope& scope, const KnownKey& key, const layout::Item& unknown, bool same_name_only) {
  constexpr int kSure = 100;
  if (key.name == unknown.key) return key.place.empty() ? 0 : 2 * kSure;
  if (same_name_only || (!key.place.empty() && !scope.takes_loose_keys())) return 0;
  if ((key.name == "compose" || key.name == "files") && names_yaml_file(*unknown.value)) return kSure;
  if (!text::nearest(unknown.key, {&key.name, 1}).empty()) return kSure;
  return shared_words(key.name, words_of_key(unknown.key));
}

}  // namespace

bool Scope::takes_loose_keys() const { return &record == &layout::kSpecRecord || record.name == "cluster"; }

std::string related_keys(const Scope& scope, const layout::Item& unknown, bool same_name_only) {
  int best = 1;
  std::string lines;
  for (const KnownKey& key : known_keys(scope)) {
    const int score = likeness(scope, key, unknown, same_name_only);
    if (score < best) continue;
    const bool is_taken = takes_value(key, unknown);
    const std::string value = is_taken ? "" : layout::value_to_write(*key.field, *unknown.value);
    if (!is_taken && value.empty()) continue;
    if (std::exchange(best, score) < score) lines.clear();
    lines += fmt::format("\n`{}{}{}`{}: {}", key.name, value.empty() ? "" : " = ", value, key.place, key.doc);
  }
  return lines.empty()
             ? ""
             : "use the key below if it is what you mean. `swarmplan schema reference` lists all keys." + lines;
}

}  // namespace planner::guesses
