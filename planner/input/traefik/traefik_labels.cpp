#include "planner/input/traefik/traefik_labels.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::traefik {
namespace {

/// LabelPart names the positions of the parts of a label such as traefik.http.routers.web.tls.certresolver.
enum LabelPart : std::size_t { kProtocolPart = 1, kKindPart, kNamePart, kOptionPart };

std::vector<Object>* objects_of_kind(Labels& labels, std::string_view kind) {
  if (text::same_word(kind, "routers")) return &labels.routers;
  if (text::same_word(kind, "services")) return &labels.services;
  return text::same_word(kind, "middlewares") ? &labels.middlewares : nullptr;
}

bool configures_router(std::string_view key) {
  return key.starts_with("traefik.http.routers.") || key.starts_with("traefik.tcp.routers.") ||
         key.starts_with("traefik.udp.routers.");
}

}  // namespace

const model::Text& Object::option(std::string_view key) const {
  static const model::Text kMissing;
  const auto found = options.find(key);
  return found == options.end() ? kMissing : found->second;
}

const model::Pair* Labels::find(std::string_view name) const {
  const auto found =
      std::ranges::find_if(all, [&](const model::Pair& label) { return text::same_word(*label.name, name); });
  return found == all.end() ? nullptr : &*found;
}

Labels read_labels(const std::vector<model::Pair>& labels) {
  Labels result;
  std::map<std::string, std::size_t> positions;  // Traefik joins labels whose names differ only in case.
  for (const model::Pair& label : model::split_defaults(labels)) {
    result.has_unseen = result.has_unseen || label.name->empty() || label.name->starts_with('$');
    const std::vector<std::string> path = label_path(label.name);
    if (path.size() < 2 || !text::same_word(path.front(), "traefik")) continue;
    result.all.push_back(label);
    const std::string protocol = text::lower_case(path[kProtocolPart]);
    if (path.size() <= kOptionPart || !text::is_listed(protocol, " http tcp udp ")) continue;
    std::vector<Object>* objects = objects_of_kind(result, path[kKindPart]);
    if (objects == nullptr) continue;
    const auto option = path.begin() + kOptionPart;
    const auto [position, fresh] = positions.try_emplace(
        text::lower_case(fmt::format("{}", fmt::join(path.begin(), option, "."))), objects->size());
    if (fresh) objects->push_back({protocol, path[kNamePart], where_of_label(label)});
    Object& object = (*objects)[position->second];
    object.name = std::min(object.name, path[kNamePart]);
    object.options[text::lower_case(fmt::format("{}", fmt::join(option, path.end(), ".")))] = label.value;
  }
  return result;
}

std::vector<std::string> label_path(const model::Text& name) {
  std::vector<std::string> path;
  path.reserve(1 + static_cast<std::size_t>(std::ranges::count(*name, '.')));
  path.emplace_back();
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

const model::Pair* route_label(const std::vector<model::Pair>& labels) {
  const model::Pair* route = nullptr;
  const model::Pair* enabled = nullptr;  // A service with only traefik.enable=true gets a default route.
  for (const model::Pair& label : labels) {
    const std::string key = text::lower_case(*label.name), value = text::lower_case(*label.value);
    if (key == "traefik.enable" && value == "false") return nullptr;
    if (key == "traefik.enable" && value == "true") enabled = &label;
    if (route == nullptr && configures_router(key)) route = &label;
  }
  return route != nullptr ? route : enabled;
}

}  // namespace planner::traefik
