#include "planner/input/live/spec_differences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/input/live/known_settings.hpp"

namespace planner::live {
namespace {

void add_unknown_differences(const Spec& first, const Spec& second, SpecPath path, std::vector<Difference>& all) {
  path.emplace_back();
  for (const std::string& key : differing_keys(first, second)) {
    path.back() = key;
    const Spec &one = at(first, SpecPath{key}), &other = at(second, SpecPath{key});
    if ((one.is_object() || one.is_null()) && (other.is_object() || other.is_null()))
      add_unknown_differences(one, other, path, all);
    else
      all.push_back({fmt::format("{}", fmt::join(path, ".")), path, share(one), share(other)});
  }
}

}  // namespace

std::set<std::string> differing_keys(const Spec& first, const Spec& second) {
  std::set<std::string> keys;
  for (const Spec* object : {&first, &second})
    if (object->is_object())
      for (const auto& member : object->items())
        if (const SpecPath key{member.key()}; at(first, key) != at(second, key)) keys.insert(member.key());
  return keys;
}

std::vector<Difference> differences_of(const Spec& running, const Spec& requested) {
  if (running == requested) return {};
  std::vector<Difference> all;
  Spec rest_of_running = running, rest_of_requested = requested;
  const auto forget = [&](std::string_view keys) {
    set_at(rest_of_running, keys, nullptr);
    set_at(rest_of_requested, keys, nullptr);
  };
  for (const KnownSetting& setting : known_settings()) {
    const Spec &before = at(running, setting.keys), &after = at(requested, setting.keys);
    forget(setting.keys);
    if (before == after) continue;
    if (!setting.names_members)
      all.push_back({std::string(setting.name), path_of(setting.keys), share(before), share(after)});
    else
      for (const std::string& member : differing_keys(before, after))
        all.push_back({fmt::format("{}.{}", setting.name, member), path_of(setting.keys),
                       share(at(before, SpecPath{member})), share(at(after, SpecPath{member}))});
  }
  forget("TaskTemplate/ForceUpdate");
  add_unknown_differences(rest_of_running, rest_of_requested, {}, all);
  return all;
}

Spec with_differences(Spec stored, const Spec& requested, std::span<const Difference> differences) {
  for (const Difference& difference : differences) set_at(stored, difference.path, at(requested, difference.path));
  return stored;
}

bool is_known_setting(std::string_view name) {
  return !name.empty() && std::ranges::any_of(known_settings(), [&](const KnownSetting& each) {
    return settings_overlap(each.name, name);
  });
}

bool settings_overlap(std::string_view first, std::string_view second) {
  if (first.size() > second.size()) std::swap(first, second);
  return second.starts_with(first) && (first.empty() || first.size() == second.size() || second[first.size()] == '.');
}

}  // namespace planner::live
