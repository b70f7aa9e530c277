#include "planner/input/layout/undecided_dollars.hpp"

#include <algorithm>
#include <set>

#include "planner/base/docker/variables.hpp"

namespace planner::layout {
namespace {

/// A dollar sign that is neither doubled nor the start of a variable is text in any case, as in "costs $5".
bool depends_on_variables_key(std::string_view text) {
  return std::ranges::adjacent_find(text, [](char sign, char next) {
           return sign == '$' && (next == '$' || next == '{' || docker::begins_variable(next));
         }) != text.end();
}

/// Collects the paths of the settings that have such a dollar sign.
struct DollarSearch {
  std::set<std::string> paths;

  void look_at(const std::string& path, std::string_view text) {
    if (depends_on_variables_key(text)) paths.insert(path);
  }

  void look_at_all(const std::string& path, const std::vector<model::Text>& texts) {
    for (const model::Text& text : texts) look_at(path, *text);
  }

  /// Only the own keys with free text can have one, because the spec refuses a dollar sign in the others.
  void look_at_own_keys(const model::Service& service) {
    look_at("image", *service.image);
    look_at_all("command", service.command);
    look_at_all("entrypoint", service.entrypoint);
    look_at_all("deploy.placement.constraints", service.constraints);
    if (service.healthcheck) look_at_all("healthcheck", service.healthcheck->test);
    for (const model::Pair& each : service.env) look_at_all("environment." + *each.name, {each.name, each.value});
    for (const model::Pair& each : service.labels) look_at_all("deploy.labels", {each.name, each.value});
    for (const model::Mount& each : service.volumes) look_at_all("volumes", {each.source, each.target});
    for (const model::FileGrant& each : service.secrets) look_at_all("secrets", {each.target, each.uid, each.gid});
    for (const model::FileGrant& each : service.configs) look_at_all("configs", {each.target, each.uid, each.gid});
  }

  void look_below(const std::string& path, const yaml::YamlValue& value) {
    look_at(path, value.text);
    for (const yaml::YamlValue& item : value.items)
      look_below(path == "environment" ? path + "." + item.text.substr(0, item.text.find('=')) : path, item);
    const bool has_settings = path == "environment" || path == "deploy" || path == "deploy.placement";
    for (const yaml::YamlField& entry : value.entries)
      look_below(has_settings ? path + "." + entry.key : path, entry.value);
  }
};

}  // namespace

std::vector<model::UndecidedDollars> find_undecided_dollars(const std::deque<ServiceSpec>& tables) {
  std::vector<model::UndecidedDollars> found;
  for (const ServiceSpec& spec : tables) {
    DollarSearch search;
    search.look_at_own_keys(spec.service);
    if (spec.compose)
      for (const yaml::YamlField& entry : spec.compose->tree.entries) search.look_below(entry.key, entry.value);
    if (!search.paths.empty()) found.push_back({spec.key, spec.where, {search.paths.begin(), search.paths.end()}});
  }
  return found;
}

}  // namespace planner::layout
