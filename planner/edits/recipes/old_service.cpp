#include "planner/edits/recipes/old_service.hpp"

#include <algorithm>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::recipes {

OldService::OldService(const yaml::YamlValue& stack, const yaml::YamlField& service, const ReadEnvFile& read)
    : stack_(&stack),
      service_(stackfile::read_service(service)),
      as_read_(settings_of(service.value, read)),
      remaining_(as_read_.all) {}

const OldSetting* OldService::find(Kind kind, std::string_view name) const {
  const auto found =
      std::ranges::find_if(remaining_, [&](const OldSetting& each) { return each.kind == kind && each.name == name; });
  return found == remaining_.end() ? nullptr : &*found;
}

std::optional<OldSetting> OldService::take(Kind kind, std::string_view name) {
  const OldSetting* found = find(kind, name);
  if (found == nullptr) return std::nullopt;
  OldSetting taken = *found;
  remaining_.erase(remaining_.begin() + (found - remaining_.data()));
  return taken;
}

std::vector<OldSetting> OldService::take_all(Kind kind) {
  return take_if([&](const OldSetting& each) { return each.kind == kind; });
}

std::vector<OldSetting> OldService::take_if(const std::function<bool(const OldSetting&)>& wanted) {
  std::vector<OldSetting> taken, others;
  for (OldSetting& setting : remaining_) (wanted(setting) ? taken : others).push_back(std::move(setting));
  remaining_ = std::move(others);
  return taken;
}

void OldService::leave_option(std::string name, std::string value, std::vector<std::string> words) {
  leave({Kind::option, std::move(name), {"command"}, yaml::new_text(std::move(value)), "", std::move(words)});
}

const yaml::YamlValue* OldService::definition(std::string_view section, std::string_view name) const {
  const yaml::YamlValue* objects = stack_->get(section);
  return objects == nullptr ? nullptr : objects->get(name);
}

std::optional<std::string> OldService::version() const {
  const yaml::YamlValue* version = stack_->get("version");
  return version == nullptr ? std::nullopt : std::optional(version->text);
}

}  // namespace planner::recipes
