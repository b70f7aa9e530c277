// Keys that are at the wrong place, misspelt, or of docker compose alone.
#include <algorithm>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/rules/lint_fix/finding_place.hpp"
#include "planner/rules/lint_fix/mend.hpp"

namespace planner::rules {
namespace {

using Kind = stackfile::StackTrouble::Kind;
using Path = std::vector<std::string>;

Path below(Path path, std::string key) {
  path.push_back(std::move(key));
  return path;
}

/// Returns the fix that makes these changes, unless one would overwrite a value that the file has.
Mend with_new_keys(const ToMend& in, std::vector<yaml::KeyChange> changes, std::vector<yaml::KeyChange> added) {
  for (yaml::KeyChange& change : added) {
    const yaml::YamlValue* value = &in.stack.root;
    for (const std::string& key : change.path) value = value == nullptr ? nullptr : value->get(key);
    if (value != nullptr) return {};
    changes.push_back(std::move(change));
  }
  return {.keys = std::move(changes), .safe = false};
}

/// A comment on the line of a key, or above it, silences what is found there. It would be left without its key, and
/// silence the next one.
bool is_allowed_for(const ToMend& in, const yaml::YamlField& entry) {
  const int line = entry.where.line;
  return std::ranges::any_of(in.stack.allowances, [&](const text::Allowance& allowance) {
    return allowance.where.line == line || allowance.where.line == line - 1;
  });
}

/// Returns the entry of the finding if it is a key of one service, and not of a part that services share.
std::optional<FoundEntry> key_of_service(const ToMend& in) {
  const std::vector<FoundEntry> found = entries_at_finding(in);
  if (found.size() != 1 || found[0].path.size() != 2 || found[0].path[0] != "services") return std::nullopt;
  return is_allowed_for(in, *found[0].entry) ? std::nullopt : std::optional(found[0]);
}

/// Removes a key of a service and adds others, whose paths begin in that service.
Mend move_entry(const ToMend& in, const FoundEntry& found, std::vector<yaml::KeyChange> added) {
  for (yaml::KeyChange& change : added) change.path.insert(change.path.begin(), found.path.begin(), found.path.end());
  return with_new_keys(in, {{below(found.path, found.entry->key)}}, std::move(added));
}

/// A value of several lines is too much to lose unseen, and so is the last key of a mapping.
Mend take_out_key(const ToMend& in) {
  const std::vector<FoundEntry> found = entries_at_finding(in);
  if (found.empty() || found.front().map->entries.size() < 2) return {};
  const yaml::YamlField& entry = *found.front().entry;
  const yaml::YamlNode* value = in.source.node_at(entry.value.where);
  if (value == nullptr || entry.value.where.line != entry.where.line || is_allowed_for(in, entry)) return {};
  if (in.source.part(value->at, value->end).find('\n') != std::string_view::npos) return {};
  return {.in_place = yaml::PlaceChange{entry.where}, .safe = false};
}

/// A key of docker compose whose value Swarm takes at another place.
struct Moved {
  std::string_view pattern;
  std::string_view path;  // in the service
  bool is_text;
};

constexpr Moved kMoved[] = {
    {"services.*.cpus", "deploy.resources.limits.cpus", true},
    {"services.*.mem_limit", "deploy.resources.limits.memory", true},
    {"services.*.mem_reservation", "deploy.resources.reservations.memory", true},
    {"services.*.pids_limit", "deploy.resources.limits.pids", false},
    {"services.*.scale", "deploy.replicas", false},
};

/// Gives the value the quotes that its new key needs. Returns nullopt for one that has no form there.
std::optional<yaml::KeyChange> change_for(const Moved& moved, const yaml::YamlValue& value) {
  if (!value.is_scalar() || !value.tag.empty() || value.text.empty()) return std::nullopt;
  if (!moved.is_text && !std::ranges::all_of(value.text, text::is_digit)) return std::nullopt;
  const Path path = docker::split_template(moved.path, '.');
  if (!moved.is_text) return yaml::KeyChange{path, yaml::new_plain(value.text)};
  if (yaml::type_of(value) != yaml::ScalarType::text) return yaml::KeyChange{path, yaml::new_text(value.text)};
  return yaml::KeyChange{.path = path, .value = value, .is_moved = true};
}

/// The task of a job ends for good once it ends well; another condition would change when it is tried again.
bool is_job(const ToMend& in, const std::string& service) {
  return std::ranges::any_of(in.stack.services,
                             [&](const model::Service& one) { return one.name == service && one.is_job(); });
}

}  // namespace

Mend mend_restart(const ToMend& in) {
  const std::optional<FoundEntry> found = key_of_service(in);
  // A restart_policy in one file wins over the restart of another.
  if (!found || in.merged || is_job(in, found->path.back())) return {};
  const std::string& restart = found->entry->value.text;
  const std::size_t colon = std::min(restart.find(':'), restart.size());
  const std::string word = restart.substr(0, colon);
  if (restart != "no" && word != "on-failure") return {};
  if (restart.find('$') != std::string::npos) return {};  // without a value max_attempts is refused
  const Path policy{"deploy", "restart_policy"};
  std::vector<yaml::KeyChange> added{{below(policy, "condition"), yaml::new_plain(restart == "no" ? "none" : word)}};
  if (colon < restart.size())
    added.push_back({below(policy, "max_attempts"), yaml::new_plain(restart.substr(colon + 1))});
  return move_entry(in, *found, std::move(added));
}

Mend mend_ignored_key(const ToMend& in) {
  const stackfile::StackTrouble* trouble = trouble_at_finding(in, {Kind::warned, Kind::deprecated, Kind::ignored});
  if (trouble == nullptr) return {};
  if (trouble->pattern == "services.*.restart") return mend_restart(in);  // it may be obeyed, so it never just goes
  if (trouble->pattern == "services.*.build" || trouble->pattern == "services.*.depends_on") return {};
  return take_out_key(in);
}

Mend mend_refused_key(const ToMend& in) {
  const stackfile::StackTrouble* trouble = trouble_at_finding(in, {Kind::refused});
  if (trouble == nullptr) return {};
  const auto moved = std::ranges::find(kMoved, trouble->pattern, &Moved::pattern);
  if (moved == std::end(kMoved)) {
    const bool needless = trouble->instead.empty() || trouble->instead.starts_with("nothing: ");
    return needless ? take_out_key(in) : Mend();
  }
  const std::optional<FoundEntry> found = key_of_service(in);
  const std::optional<yaml::KeyChange> change = found ? change_for(*moved, found->entry->value) : std::nullopt;
  return change ? move_entry(in, *found, {*change}) : Mend();
}

Mend mend_key_name(const ToMend& in) {
  const std::string_view name = in.finding.help.guess();
  const std::vector<FoundEntry> found = entries_at_finding(in);
  if (name.empty() || found.empty()) return {};
  // A key may override one that a merge brings, whose anchor is further up.
  const yaml::YamlField* same = found.front().map->find(name);
  if (same != nullptr && same->where.line >= found.front().map->where.line) return {};
  const std::optional<WrittenScalar> key = scalar_at(in, found.front().entry->where);
  return key ? rewritten_as(*key, std::string(name), false) : Mend();
}

Mend mend_version(const ToMend& in) {
  if (in.merged) return {};  // the client refuses files of different versions
  int newest = in.stack.version;
  for (const stackfile::StackTrouble& trouble : in.stack.troubles)
    if (trouble.kind == Kind::too_new) newest = std::max(newest, trouble.since);
  const yaml::YamlValue* version = in.stack.root.get("version");
  const std::optional<WrittenScalar> scalar = version == nullptr ? std::nullopt : scalar_at(in, version->where);
  return scalar ? rewritten_as(*scalar, "\"3." + std::to_string(newest) + "\"", false) : Mend();
}

/// external: {name: proxy} → external: true, name: proxy
Mend mend_external_name(const ToMend& in) {
  if (in.merged) return {};  // name in one file and external.name in another are refused
  std::vector<yaml::KeyChange> changes, names;
  for (FoundEntry& found : entries_at_finding(in)) {
    if (found.path.empty() || found.path.back() != "external" || found.map->entries.size() != 1) continue;
    changes.push_back({found.path, yaml::new_flag(true)});
    found.path.back() = "name";
    names.push_back({.path = found.path, .value = found.entry->value, .is_moved = true});
  }
  return with_new_keys(in, std::move(changes), std::move(names));
}

}  // namespace planner::rules
