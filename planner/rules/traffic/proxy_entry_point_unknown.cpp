// A router of Traefik on entry points that no Traefik of the stack has.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/service_words.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::rules::proxy_entry_point_unknown {
namespace {

/// With such a file, Traefik ignores its flags.
bool may_have_static_file(const model::Service& proxy) {
  const systems::ProgramSettings settings = systems::settings_of(proxy);
  return settings.find({"configfile"}) != nullptr ||
         systems::contains_any(settings.files, {"traefik.y", "traefik.toml", "/etc/traefik ", "/etc/traefik/ "});
}

/// Of all proxies that read the labels of services, in lower case. Empty if the flags may not show them all.
std::set<std::string> entry_points_in(const FileAndLayout& in) {
  constexpr std::string_view kPrefix = "--entrypoints.";
  std::set<std::string> names;
  for (const model::Service* proxy : traefiks_for(in)) {
    if (!providers_of(*proxy).services) continue;
    std::vector<std::string> flags = words_of(*proxy);
    std::erase_if(flags, [&](const std::string& word) { return !word.starts_with(kPrefix); });
    if (flags.empty() || may_have_static_file(*proxy)) return {};
    for (const std::string& flag : flags)
      names.insert(flag.substr(kPrefix.size(), flag.find('.', kPrefix.size()) - kPrefix.size()));
  }
  const auto has_variable = [](const std::string& name) { return name.find('$') != std::string::npos; };
  return std::ranges::any_of(names, has_variable) ? std::set<std::string>() : names;
}

/// Traefik adds the entry point `traefik` by itself for its API.
bool names_no_entry_point(const model::Pair& label, const std::set<std::string>& known) {
  const std::string key = text::lower_case(*label.name);
  if (!is_traefik_route(key) || !key.ends_with(".entrypoints") || !label.value) return false;
  const std::vector<std::string> names = systems::split_at(text::lower_case(*label.value), ", ");
  const auto exists = [&](const std::string& name) { return known.contains(name) || name == "traefik"; };
  return !names.empty() && std::ranges::none_of(names, exists);
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::set<std::string> known = entry_points_in(in);
  if (known.empty()) return {};
  std::vector<text::Finding> findings;
  for (const model::Service& service : in.stack.services) {
    const std::vector<model::Pair> labels = split_defaults(service.labels);
    const auto label =
        std::ranges::find_if(labels, [&](const auto& each) { return names_no_entry_point(each, known); });
    if (label == labels.end() || route_label(labels) == nullptr) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = fmt::format(
                            "services.{}: {} is {}, and Traefik has only the entry points {}: it ignores this router",
                            service.name, text::shortened(*label->name), text::shortened(*label->value),
                            text::enumerate({known.begin(), known.end()})),
                        .where = label->value.where,
                        .place = service.name,
                        .help = "use the same name in the router's label and in Traefik's flags --entrypoints.NAME"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // proxy_entry_point_unknown.md

extern const Rule rule{
    .name = "proxy-entry-point-unknown",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .only_if = "no client needs the router of {} whose entry point Traefik lacks",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_entry_point_unknown
