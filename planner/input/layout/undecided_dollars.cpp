#include "planner/input/layout/undecided_dollars.hpp"

#include <algorithm>
#include <set>

#include "planner/base/docker/template.hpp"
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

std::vector<model::UndecidedDollars> find_undecided_dollars(const std::deque<ServiceSpec>& tables,
                                                            const yaml::YamlValue& objects) {
  std::vector<model::UndecidedDollars> found;
  const auto look_at = [&](const std::string& service, text::SourceRange where, const yaml::YamlValue& tree) {
    DollarSearch search;
    for (const yaml::YamlField& entry : tree.entries) search.look_below(entry.key, entry.value);
    if (!search.paths.empty()) found.push_back({service, where, {search.paths.begin(), search.paths.end()}});
  };
  for (const ServiceSpec& spec : tables) look_at(spec.key, spec.where, spec.compose.tree);
  if (!objects.entries.empty()) look_at("", objects.entries.front().where, objects);
  return found;
}

void make_dollars_text(yaml::YamlValue& value) {
  value.text = docker::escape_dollars(value.text);
  for (yaml::YamlValue& item : value.items) make_dollars_text(item);
  for (yaml::YamlField& entry : value.entries) make_dollars_text(entry.value);
}

}  // namespace planner::layout
