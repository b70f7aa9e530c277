// Reports services of a recipe that lack settings of the service that they replace.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/left_over_mark.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::settings_left_over {
namespace {

std::vector<std::string> names_in(const std::string& mark) {
  std::vector<std::string> names;
  for (const std::string& part : docker::split_options(mark))
    if (const std::size_t start = part.find_first_not_of(' '); start != std::string::npos)
      names.push_back(text::shortened(part.substr(start)));
  return names;
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const auto is_mark = [](const model::Pair& label) { return label.name == stackfile::kLeftOverLabel; };
  const auto mark = std::ranges::find_if(in.service.labels, is_mark);
  if (mark == in.service.labels.end()) return {};
  const std::vector<std::string> names = names_in(*mark->value);
  if (names.empty()) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} is a recipe that left over settings of the service that it replaced",
                                   in.service.name),
                       text::enumerate(names)},
           .where = mark->name.where,
           .help = fmt::format("add what you need from the comment at the end of the recipe, then remove the label {}",
                               stackfile::kLeftOverLabel),
           .bearing = {text::Bearing::Kind::condition,
                       in.service.name + " can do without what its recipe left over ({})", names}}};
}

}  // namespace

extern const RulePage page;  // settings_left_over.md

extern const Rule rule{
    .name = "settings-left-over",
    .severity = text::Severity::info,
    .harm = model::Harm::start,
    .only_if = "{} can do without what its recipe left over",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::settings_left_over
