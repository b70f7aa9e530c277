// Keys that docker stack deploy accepts and ignores.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/lost_restart.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_key_ignored {
namespace {

using Kind = stackfile::StackTrouble::Kind;

/// Keys whose loss changes nothing in a running service.
constexpr std::array<std::string_view, 4> kHarmless{"services.*.build", "services.*.container_name",
                                                    "services.*.expose", "services.*.restart"};

const yaml::YamlValue* written(const stackfile::StackFile& stack, const std::string& service, std::string_view key) {
  const std::span<const yaml::YamlField> services = stackfile::written_services(stack);
  const auto own = std::ranges::find(services, service, &yaml::YamlField::key);
  const yaml::YamlField* field = own == services.end() ? nullptr : own->value.find(key);
  return field == nullptr ? nullptr : &field->value;
}

bool is_order(const stackfile::StackTrouble& trouble) {
  return trouble.kind == Kind::ignored && trouble.pattern == "services.*.depends_on";
}

/// Swarm does the same without the key, or image-missing reports it.
bool needs_no_word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.pattern == "services.*.build") return written(stack, trouble.service, "image") == nullptr;
  if (trouble.pattern != "services.*.container_name") return false;
  const yaml::YamlValue* name = written(stack, trouble.service, "container_name");
  return name != nullptr && docker::read_text(name) == trouble.service;
}

bool is_harmless(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (std::ranges::find(kHarmless, trouble.pattern) != kHarmless.end()) return true;
  const std::string_view key = trouble.pattern.substr(trouble.pattern.rfind('.') + 1);
  const yaml::YamlValue* value =
      key == "links" || key == "network_mode" ? written(stack, trouble.service, key) : nullptr;
  if (value == nullptr) return false;
  if (key == "network_mode") return docker::read_text(value) == "bridge" || docker::read_text(value) == "default";
  return std::ranges::none_of(value->items, [](const yaml::YamlValue& link) {
    return docker::read_text(&link)->find(':') != std::string::npos;
  });
}

bool may_be_needed(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  constexpr std::array<std::string_view, 3> kNeeded{"services.*.devices", "services.*.network_mode",
                                                    "services.*.privileged"};
  return std::ranges::count(kNeeded, trouble.pattern) > 0 && !is_harmless(stack, trouble);
}

/// Without a message for what tell_order reports.
text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.kind == Kind::no_effect)
    return {.severity = text::Severity::warning,
            .message = fmt::format("{} {}", trouble.path, trouble.detail),
            .help = std::string(trouble.instead)};
  if (is_order(trouble) || needs_no_word(stack, trouble)) return {};
  if (trouble.pattern == "services.*.restart" && !is_restart_left_out(stack, trouble.service))
    return {.severity = text::Severity::info,
            .message =
                {trouble.path,
                 "docker stack deploy says that it ignores this key, but uses it if there is no deploy.restart_policy"},
            .help = instead_of(trouble)};
  if (trouble.pattern == "services.*.build")
    for (const model::Service& service : stack.services)
      if (text::shortened(service.name) == trouble.service && service.image && !is_pinned(service))
        if (const auto finding = built_without_registry(trouble.path, service.image)) return *finding;
  return {.severity = is_harmless(stack, trouble) ? text::Severity::info : text::Severity::warning,
          .message = {fmt::format("{} has no effect", trouble.path),
                      fmt::format("docker stack deploy {}",
                                  trouble.kind == Kind::ignored ? "silently ignores it" : "ignores it with a warning")},
          .help = instead_of(trouble),
          .bearing = {may_be_needed(stack, trouble) ? text::Bearing::Kind::condition : text::Bearing::Kind::none}};
}

/// One finding a file: compose files have depends_on in most services.
void tell_order(const stackfile::StackFile& stack, std::vector<text::Finding>& findings) {
  std::vector<std::string> services;
  const stackfile::StackTrouble* first = nullptr;
  for (const stackfile::StackTrouble& trouble : stack.troubles) {
    if (!is_order(trouble)) continue;
    if (const yaml::YamlValue* value = written(stack, trouble.service, "depends_on");
        value != nullptr && value->is_mapping())
      continue;  // stack-refused reports it
    if (first == nullptr) first = &trouble;
    services.push_back(trouble.service);
  }
  if (first == nullptr) return;
  findings.push_back({.severity = text::Severity::info,
                      .message = {fmt::format("depends_on of {} has no effect", text::enumerate(services)),
                                  "Swarm starts all services at once"},
                      .where = first->where,
                      .help = "let each service retry until what it needs is up, or exit so that Swarm restarts it"});
}

/// A file that needs the conversion stays a file for Compose, so it keeps the keys that the conversion settles.
text::Finding word_for_compose_file(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  text::Finding finding = word(stack, trouble);
  if (trouble.kind != Kind::no_effect && trouble.pattern != "services.*.build" && is_settled_by_conversion(trouble))
    finding.help = "keep it: `swarmplan init` writes a spec that converts this key for Swarm";
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings =
      report_troubles(stack, {Kind::warned, Kind::deprecated, Kind::ignored, Kind::no_effect},
                      std::ranges::any_of(stack.troubles, is_form_of_compose) ? word_for_compose_file : word);
  std::erase_if(findings, [](const text::Finding& finding) { return finding.message.empty(); });
  tell_order(stack, findings);
  for (text::Finding& finding : findings)
    if (finding.bearing.kind == text::Bearing::Kind::by_severity) finding.bearing.kind = text::Bearing::Kind::none;
  return findings;
}

}  // namespace planner::rules::stack_key_ignored
