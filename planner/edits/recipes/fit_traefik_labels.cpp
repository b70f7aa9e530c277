#include "planner/edits/recipes/fit_traefik_labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/input/traefik/traefik_upgrade.hpp"

namespace planner::recipes {
namespace {

using traefik::Flag;
using Kind = OldSetting::Kind;

/// Traefik reads the name of a label as it reads that of a flag: "http.routers.web.rule".
Flag as_flag(const OldSetting& label) {
  return {label.name.substr(std::string_view("traefik.").size()), label.value.text};
}

bool is_for_traefik(const OldSetting& setting) {
  return setting.kind == Kind::label && text::lower_case(setting.name).starts_with("traefik.");
}

/// In a Swarm, Traefik reads the labels of services, and not those of their containers.
bool reads_containers(const std::vector<Flag>& flags) {
  const traefik::Providers reads = traefik::providers_of(flags);
  return reads.containers || !reads.services;
}

/// The recipe needs its own labels to be read, which would turn on routes that were off.
bool were_routes_on(const std::vector<OldSetting>& labels, const std::vector<Flag>& flags) {
  for (const OldSetting& label : labels)
    if (as_flag(label).is("enable")) return as_flag(label).is_on();
  return std::ranges::none_of(
      flags, [](const Flag& flag) { return flag.is_under("providers.*.exposedByDefault") && !flag.is_on(); });
}

/// Says which routers and services the labels define, by their names.
struct OwnRoutes {
  /// Maps "http.routers.NAME" to the router's options, whose keys are in lower case.
  std::map<std::string, std::map<std::string, std::string>> routers;
  std::set<std::string> http_services;

  void add(const Flag& label) {
    const std::vector<std::string> words = docker::split_template(label.name, '.');
    if (words.size() < 4) return;
    if (label.is_under("http.services")) http_services.insert(words[2]);
    if (label.is_under("*.routers"))
      routers[fmt::format("{}.routers.{}", text::lower_case(words[0]), words[2])][text::lower_case(words[3])] =
          label.value;
  }
};

/// Traefik links a router that names no service to the only one in the same labels, and the recipe adds a second one.
void complete_routers(Fitting& fitting, const OwnRoutes& routes) {
  const bool was_version_2 = traefik::major_of(traefik::releases_of(fitting.old.service())) == 2;
  for (const auto& [router, keys] : routes.routers) {
    if (router.starts_with("http.") && !keys.contains("service") && routes.http_services.size() < 2)
      fitting.stack.set(fitting.front_labels(), fmt::format("traefik.{}.service", router),
                        yaml::new_text(routes.http_services.empty() ? "noop@internal" : *routes.http_services.begin()));
    if (was_version_2 && keys.contains("rule") && traefik::needs_syntax_of_version_2(keys.at("rule")))
      fitting.stack.set(fitting.front_labels(), fmt::format("traefik.{}.ruleSyntax", router), yaml::new_text("v2"));
  }
}

void move_other_labels(Fitting& fitting) {
  const auto is_other = [](const OldSetting& each) {
    return each.kind == Kind::label && !is_for_traefik(each) && !each.name.starts_with("swarmplan.") &&
           !docker::holds_variable(each.name);
  };
  const RecipeStack::Path of_containers{"services", "traefik", "labels"};
  for (const OldSetting& label : fitting.old.take_if(is_other))
    fitting.stack.set(label.path.front() == "deploy" ? fitting.front_labels() : of_containers, label.name, label.value);
}

}  // namespace

void fit_traefik_labels(Fitting& fitting, const std::vector<Flag>& flags) {
  move_other_labels(fitting);
  const bool of_containers = reads_containers(flags);
  std::vector<OldSetting> labels = fitting.old.take_if(
      [&](const OldSetting& each) { return is_for_traefik(each) && (of_containers || each.path.front() == "deploy"); });
  const bool routes_on = were_routes_on(labels, flags);
  const yaml::YamlValue& own = fitting.stack.original_value(fitting.front_labels());
  OwnRoutes routes;
  for (OldSetting& label : labels) {
    const Flag read = with_swarm_provider(as_flag(label));
    // `traefik.enable` has already decided which labels are copied. A variable in it can no longer switch them.
    if (read.is("enable") && !docker::holds_variable(read.value)) continue;
    const bool is_own = read.is("enable") || read.is_under("docker") || read.is_under("swarm") || own.get(label.name);
    if (!routes_on || is_own) {
      fitting.old.leave(std::move(label));
      continue;
    }
    fitting.stack.set(fitting.front_labels(), label.name, yaml::new_text(read.value));
    routes.add(read);
  }
  complete_routers(fitting, routes);
}

}  // namespace planner::recipes
