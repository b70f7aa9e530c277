// Compares the tree of values with the table of keys, from the top down. Reports unknown and refused keys and does not
// enter them. Checks each value for the types of its key, then for the syntax of its text.
#include "planner/input/stackfile/key_shapes.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/unknown_key.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::stackfile {
namespace {

using Kind = StackTrouble::Kind;

constexpr std::size_t kMostGuesses = 100;  // suggestions for unknown keys

/// The same text for equal values of equal type.
std::string fingerprint(const yaml::YamlValue& value) {
  if (value.is_scalar()) {
    const double number = docker::number_of(value);
    return number == number ? fmt::format("n{}", number) : fmt::format("t{}:{}", value.text.size(), value.text);
  }
  std::string text = value.is_mapping() ? "{" : "[";
  std::vector<std::string> parts;
  for (const yaml::YamlValue& item : value.items) parts.push_back(fingerprint(item));
  for (const yaml::YamlField& entry : value.entries)
    parts.push_back(fmt::format("{}:{}={}", entry.key.size(), entry.key, fingerprint(entry.value)));
  if (value.is_mapping()) std::ranges::sort(parts);
  return text + fmt::format("{}", fmt::join(parts, ","));
}

/// Returns whether the schema accepts the key but deploy ignores it.
Kind kind_of(docker::Treatment treatment) {
  if (treatment == docker::Treatment::warned) return Kind::warned;
  return treatment == docker::Treatment::deprecated ? Kind::deprecated : Kind::ignored;
}

bool is_true(const yaml::YamlValue& value) {
  return value.is_scalar() && yaml::type_of(value) == yaml::ScalarType::boolean && (value.text[0] | 0x20) == 't';
}

/// Refers to the places above it and to their names.
struct Place {
  std::string_view pattern, name, service;
  const Place* parent = nullptr;

  Place below(std::string_view its_pattern, std::string_view its_name) const {
    return {its_pattern, its_name, pattern == "services" ? its_name : service, this};
  }
  std::string path() const {
    const std::string above = parent == nullptr ? "" : parent->path();
    return above.empty() ? text::shortened(name) : fmt::format("{}.{}", above, text::shortened(name));
  }
};

class Walk {
 public:
  explicit Walk(int version) : version_(version) {}

  void mapping(const yaml::YamlValue& map, const Place& place, const docker::KeyBranch& keys) {
    for (const yaml::YamlField& entry : map.entries) field(entry, map, place, keys);
  }
  std::vector<StackTrouble> take();

 private:
  void add_trouble(Kind kind, const Place& place, text::SourceRange where, text::Statement detail,
                   const docker::ComposeKey* key = nullptr);
  void field(const yaml::YamlField& entry, const yaml::YamlValue& map, const Place& parent,
             const docker::KeyBranch& keys);
  void value(const yaml::YamlValue& value, const Place& place, const docker::KeyBranch& branch,
             text::SourceRange where);
  void scalar(const yaml::YamlValue& value, const Place& place, const docker::ComposeKey& key);
  void list(const yaml::YamlValue& list, const Place& place, const docker::KeyBranch& branch);
  void dollars(const yaml::YamlValue& value, const Place& place);
  void required(const yaml::YamlValue& map, const Place& place, const docker::ComposeKey& key, text::SourceRange where);

  int version_;
  std::size_t guesses_ = 0;
  std::vector<StackTrouble> troubles_;
};

void Walk::add_trouble(Kind kind, const Place& place, text::SourceRange where, text::Statement detail,
                       const docker::ComposeKey* key) {
  if (troubles_.size() > text::kMostTroubles) return;
  troubles_.push_back({.kind = kind,
                       .path = place.path(),
                       .service = text::shortened(place.service),
                       .where = where,
                       .pattern = key != nullptr ? key->path : std::string_view(),
                       .instead = key != nullptr ? key->instead : std::string_view(),
                       .since = key != nullptr ? key->since : 0,
                       .detail = std::move(detail)});
}

void Walk::field(const yaml::YamlField& entry, const yaml::YamlValue& map, const Place& parent,
                 const docker::KeyBranch& keys) {
  const docker::KeyBranch* branch = keys.entry(entry.key);
  if (branch == nullptr) {
    const std::string name = text::shortened(entry.key);
    const Place here = parent.below({}, entry.key);
    return add_trouble(Kind::unknown, here, entry.where,
                       guesses_++ < kMostGuesses ? docker::cure_of_unknown_key(
                                                       {std::string(parent.pattern), parent.path()}, name, entry.value)
                                                 : "");
  }
  const docker::ComposeKey* key = branch->key;
  const Place here = parent.below(key->path, entry.key);
  if (key->path.ends_with('*') && !key->path.ends_with("x-*") && !docker::may_be_named(*key, entry.key))
    return add_trouble(Kind::misshapen, here, entry.where, "named with one or more of A-Z a-z 0-9 . _ -");
  if (key->path == "networks.*" && !docker::may_be_named(*docker::find_compose_key("volumes.*"), entry.key) &&
      !entry.value.is_scalar())
    return;  // not checked
  if (key->since == docker::kNever) return add_trouble(Kind::refused, here, entry.where, "", key);
  if (key->since > version_) return add_trouble(Kind::too_new, here, entry.where, "", key);
  const bool describes = entry.key == kClusterSpecKey && is_external_object(map);
  if (key->treatment != docker::Treatment::taken && !describes &&
      (keys.key == nullptr || keys.key->treatment == docker::Treatment::taken))
    add_trouble(kind_of(key->treatment), here, entry.where, "", key);
  value(entry.value, here, *branch, entry.where);
}

void Walk::value(const yaml::YamlValue& value, const Place& place, const docker::KeyBranch& branch,
                 text::SourceRange where) {
  const docker::ComposeKey& key = *branch.key;
  const text::SourceRange at = value.is_scalar() ? value.where : where;
  const docker::Shapes have = docker::shapes_of(value, key);
  if ((have & key.value.shapes) == 0) {
    std::string expected = docker::words_of_shapes(key.value.shapes);
    if (have == docker::kText && (key.value.shapes & (docker::kInteger | docker::kNumber | docker::kBoolean)) != 0 &&
        value.is_text)
      expected += key.path.ends_with(".mode") ? ", with a leading 0 and without quotes" : ", without quotes";
    else if (have == docker::kNumber && key.value.has(docker::kNoReal))
      expected = "a whole number, without a point or an exponent";
    else if (value.is_scalar() && (key.value.shapes & docker::kText) != 0)
      expected += fmt::format(": \"{}\" with quotes", text::shortened(value.text));
    dollars(value, place);
    return add_trouble(Kind::misshapen, place, at, std::move(expected), &key);
  }
  if (key.value.shapes == docker::kAny || (value.is_mapping() && branch.below.empty())) return dollars(value, place);
  if (value.is_scalar()) return scalar(value, place, key);
  if (value.is_sequence()) return list(value, place, branch);
  required(value, place, key, where);
  mapping(value, place, branch);
}

void Walk::scalar(const yaml::YamlValue& value, const Place& place, const docker::ComposeKey& key) {
  dollars(value, place);
  if (yaml::type_of(value) == yaml::ScalarType::old_boolean)
    add_trouble(Kind::two_readings, place, value.where, text::shortened(value.text));
  if (key.value.form != docker::Form::task_template && docker::holds_variable(value.text)) return;
  for (const docker::FormCheck& check : docker::checks_of(key.value.form))
    if (!check.fits(value)) {
      add_trouble(check.by == docker::Refuser::client ? Kind::misshapen : Kind::ill_formed, place, value.where,
                  fmt::format("{}, not \"{}\"", check.expected, text::shortened(value.text)));
      if (troubles_.back().where == value.where) troubles_.back().syntax = check.syntax;
      return;
    }
}

void Walk::list(const yaml::YamlValue& list, const Place& place, const docker::KeyBranch& branch) {
  const bool once = list.items.size() > 1 && branch.key->value.has(docker::kOnce);
  std::set<std::string> seen;
  const docker::KeyBranch* of_items = branch.items();
  const std::string_view pattern = of_items == nullptr ? "" : of_items->key->path;
  for (std::size_t i = 0; i < list.items.size(); ++i) {
    const yaml::YamlValue& item = list.items[i];
    const std::string number = std::to_string(i);
    const Place here{pattern, number, place.service, &place};
    if (once && !seen.insert(fingerprint(item)).second)
      add_trouble(Kind::misshapen, here, item.where, "written once, and the list has it already");
    if (of_items != nullptr)
      value(item, here, *of_items, item.where);
    else
      dollars(item, here);
  }
}

void Walk::dollars(const yaml::YamlValue& value, const Place& place) {
  if (value.is_scalar() && value.text.find('$') != std::string::npos) {
    const docker::VariableUses variables = docker::variables_of(value.text);
    if (variables.malformed)
      add_trouble(
          docker::is_overlooked(value.text, *variables.malformed) ? Kind::unseen_dollar : Kind::malformed_dollar, place,
          value.where, text::shortened(value.text.substr(*variables.malformed)));
    for (const std::string& name : docker::unasked_variables(value.text))
      add_trouble(Kind::unasked_variable, place, value.where, text::shortened(name));
  }
  for (const yaml::YamlValue& item : value.items) dollars(item, place);
  for (const yaml::YamlField& entry : value.entries) dollars(entry.value, place);
}

/// Checks for missing keys that another key requires, and for keys that exclude each other.
void Walk::required(const yaml::YamlValue& map, const Place& place, const docker::ComposeKey& key,
                    text::SourceRange where) {
  const auto need = [&](std::string_view name, Kind kind) {
    if (map.find(name) == nullptr) add_trouble(kind, place, where, fmt::format("given with {}", name));
  };
  std::string_view names = key.value.required;
  while (!names.empty()) {
    const std::size_t blank = std::min(names.find(' '), names.size());
    need(names.substr(0, blank), Kind::misshapen);
    names.remove_prefix(std::min(blank + 1, names.size()));
  }
  if (key.value.has(docker::kSourced)) need("source", Kind::ill_formed);
  if (key.value.has(docker::kOneKey) && map.entries.size() > 1)
    add_trouble(Kind::ill_formed, place, where, "given with one of config, file and registry");
  if (place.pattern != "services.*.healthcheck") return;
  const yaml::YamlField* disable = map.find("disable");
  const yaml::YamlField* test = map.find("test");
  if (disable == nullptr || test == nullptr || !is_true(disable->value)) return;
  if (test->value.is_scalar() || !test->value.items.empty())
    add_trouble(Kind::ill_formed, place.below({}, "test"), test->where, "left out where disable is true");
}

/// An alias repeats the same mistake wherever it is used. Reports it once, for the first use.
std::vector<StackTrouble> Walk::take() {
  std::ranges::stable_sort(troubles_, {}, &StackTrouble::where);
  std::set<std::tuple<text::SourceRange, int, std::string_view, std::string>> reported;
  std::erase_if(troubles_, [&](const StackTrouble& trouble) {
    const std::size_t dot = trouble.path.rfind('.');
    std::string last = trouble.path.substr(dot == std::string::npos ? 0 : dot + 1);
    return !reported.emplace(trouble.where, static_cast<int>(trouble.kind), trouble.pattern, std::move(last)).second;
  });
  return std::move(troubles_);
}

}  // namespace

std::optional<int> format_version(const yaml::YamlValue& root) {
  const yaml::YamlField* version = root.find("version");
  return docker::parse_format_version(version == nullptr ? std::string_view() : std::string_view(version->value.text));
}

std::vector<StackTrouble> find_key_troubles(const yaml::YamlValue& root, int version) {
  Walk walk(version);
  walk.mapping(root, {}, docker::compose_key_tree());
  return walk.take();
}

}  // namespace planner::stackfile
