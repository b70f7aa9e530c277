#include "planner/rules/traefik_labels.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/rules/assumed.hpp"

namespace planner::rules {
namespace {

/// LabelPart names the positions of the parts of a label such as traefik.http.routers.web.tls.certresolver.
enum LabelPart : std::size_t { kProtocolPart = 1, kKindPart, kNamePart, kOptionPart };

std::vector<TraefikObject>* objects_of_kind(TraefikLabels& labels, std::string_view kind) {
  if (text::same_word(kind, "routers")) return &labels.routers;
  if (text::same_word(kind, "services")) return &labels.services;
  return text::same_word(kind, "middlewares") ? &labels.middlewares : nullptr;
}

}  // namespace

const model::Text& TraefikObject::option(std::string_view key) const {
  static const model::Text kMissing;
  const auto found = options.find(key);
  return found == options.end() ? kMissing : found->second;
}

const model::Pair* TraefikLabels::find(std::string_view name) const {
  const auto found =
      std::ranges::find_if(all, [&](const model::Pair& label) { return text::same_word(*label.name, name); });
  return found == all.end() ? nullptr : &*found;
}

TraefikLabels read_traefik_labels(const std::vector<model::Pair>& labels) {
  TraefikLabels result;
  std::map<std::string, std::size_t> positions;  // Traefik joins labels whose names differ only in case.
  for (const model::Pair& label : split_defaults(labels)) {
    result.has_unseen = result.has_unseen || label.name->empty() || label.name->starts_with('$');
    const std::vector<std::string> path = label_path(label.name);
    if (path.size() < 2 || !text::same_word(path.front(), "traefik")) continue;
    result.all.push_back(label);
    const std::string protocol = text::lower_case(path[kProtocolPart]);
    if (path.size() <= kOptionPart || !text::is_listed(protocol, " http tcp udp ")) continue;
    std::vector<TraefikObject>* objects = objects_of_kind(result, path[kKindPart]);
    if (objects == nullptr) continue;
    const auto option = path.begin() + kOptionPart;
    const auto [position, fresh] = positions.try_emplace(
        text::lower_case(fmt::format("{}", fmt::join(path.begin(), option, "."))), objects->size());
    if (fresh) objects->push_back({protocol, path[kNamePart], where_of_label(label)});
    TraefikObject& object = (*objects)[position->second];
    object.name = std::min(object.name, path[kNamePart]);
    object.options[text::lower_case(fmt::format("{}", fmt::join(option, path.end(), ".")))] = label.value;
  }
  return result;
}

std::vector<std::string> label_path(const model::Text& name) {
  std::vector<std::string> path(1);
  for (const char letter : name.how() == model::Given::at_deploy ? docker::with_variables_as(*name, "$") : *name) {
    if (letter == '.')
      path.emplace_back();
    else
      path.back() += letter;
  }
  return path;
}

bool may_hold_variable(std::string_view name) {
  constexpr std::string_view kJoints = "-_";
  return name.empty() || name.find('$') != std::string_view::npos || name.find("--") != std::string_view::npos ||
         kJoints.find(name.front()) != std::string_view::npos || kJoints.find(name.back()) != std::string_view::npos;
}

const text::SourceRange& where_of_label(const model::Pair& label) {
  return label.value.is_given() ? label.value.where : label.name.where;
}

}  // namespace planner::rules
