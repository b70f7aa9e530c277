#include "planner/commands/pipeline/fill_settings.hpp"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <utility>

#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/output/deployment/stack_settings.hpp"

namespace planner::pipeline {
namespace {

/// Looks up the variables of one setting.
struct SettingFiller {
  const deployment::StackSetting& setting;
  const text::VariableScope& scope;
  UnsetVariables& unset;
  bool leaves_unset = false;
  const model::Variables& values = scope.known;

  /// Returns nullopt if there is nothing to fill in.
  std::optional<docker::Template> parts_to_fill() const {
    const std::string& text = setting.value->text;
    const std::shared_ptr<const text::OpenText>& open = setting.value->open;
    if (setting.is_in_environment() && text.find_first_of("=$") == std::string::npos) {
      if (values.contains(text)) return docker::Template{{text + "=", {}, {}, {}}, {{}, text, {}, {}}};
      unset.add_optional(scope, text, setting);
    }
    if (!open && text.find('$') == std::string::npos) return std::nullopt;
    docker::Template parts = docker::parts_in(text);
    if (!open && !docker::holds_variable(parts)) return std::nullopt;
    if (!open || open->variable.empty() || leaves_unset || docker::evaluate(parts, values).is_complete()) return parts;
    unset.add_line(open->variable, open->origin);
    return docker::Template{{.text = open->variable + "="}};
  }

  /// Reports the variables without a value on which the result depends.
  void note_unset(const docker::Template& parts) const {
    for (const docker::TemplatePart& part : parts) {
      if (part.name.empty()) continue;
      const auto value = values.find(part.name);
      const bool is_set = value != values.end();
      const bool counts = is_set && !(part.operation.starts_with(':') && value->second.empty());
      const bool is_required = part.operation.empty() || part.operation.ends_with('?');
      const bool may_stay = leaves_unset && !is_set && !scope.unresolved.contains(part.name);
      if (is_required && !counts && !may_stay) unset.add_required(scope, part.name, docker::print_template(part.word));
      if ((!is_required && !is_set) || scope.provisional.contains(part.name))
        unset.add_optional(scope, part.name, setting);
      if (!is_required && counts == part.operation.ends_with('+')) note_unset(part.word);
    }
  }

  void refuse_length() const {
    unset.add_error(fmt::format("{} of {} would be longer than {} bytes, the limit for a process", setting.path,
                                setting.service, docker::kLongestValue),
                    "move the value into a config or a secret");
  }
};

}  // namespace

void fill_for_swarm(const deployment::StackSetting& setting, const model::StackInput& input, UnsetVariables& unset) {
  const SettingFiller filler{setting, setting.scope(input), unset};
  const std::optional<docker::Template> parts = filler.parts_to_fill();
  if (!parts) return;
  filler.note_unset(*parts);
  const std::string filled = docker::evaluate(*parts, filler.values).text;
  if (filled.size() > docker::kLongestValue) return filler.refuse_length();
  set_interpolated(*setting.value, docker::escape_dollars(deployment::escaped_for_swarm(setting, filled)), setting.key);
}

std::string filled_content(const text::OpenText& content, const std::string& section, UnsetVariables& unset) {
  const deployment::StackSetting setting{.path = section};
  SettingFiller{setting, *content.scope, unset}.note_unset(content.parts);
  std::string filled = docker::evaluate(content.parts, content.scope->known).text;
  if (content.parts.size() > 1 && filled.size() > docker::kLongestValue)
    unset.add_error(
        fmt::format("a content with variables under {} would be longer than {} bytes", section, docker::kLongestValue),
        "move the content into a file");
  return filled;
}

void fill_for_hosts(const deployment::StackSetting& setting, const model::StackInput& input, UnsetVariables& unset) {
  const SettingFiller filler{setting, setting.scope(input), unset, true};
  const std::optional<docker::Template> parts = filler.parts_to_fill();
  if (!parts) return;
  filler.note_unset(*parts);
  std::map<std::string_view, docker::Template> known;
  std::optional<docker::Template> bound = docker::bind_names(*parts, [&](std::string_view name) {
    const auto value = filler.values.find(name);
    return value == filler.values.end() ? nullptr : &(known[value->first] = {{value->second, {}, {}, {}}});
  });
  if (!bound && docker::evaluate(*parts, filler.values).missing.empty()) filler.refuse_length();
  if (!bound) return;
  for (docker::TemplatePart& part : *bound)
    if (!part.name.empty() && part.operation.empty()) part.operation = "?";
  setting.value->text = docker::print_template(*bound);
  setting.value->is_text = true;
}

}  // namespace planner::pipeline
