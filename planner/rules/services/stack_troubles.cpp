#include "planner/rules/services/stack_troubles.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/services/lost_restart.hpp"

namespace planner::rules {
namespace {

using Kind = stackfile::StackTrouble::Kind;

/// True for a restart that restart-not-obeyed reports, with a fix for both, and for one that Swarm obeys by default.
bool needs_no_report(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.kind != Kind::warned && trouble.kind != Kind::two_readings) return false;
  return trouble.path == fmt::format("services.{}.restart", trouble.service) &&
         (lost_restart(stack, trouble.service) || is_restart_default(stack, trouble.service));
}

bool is_range(const std::optional<docker::PortRange>& ports) {
  return ports && ports->variable.empty() && ports->count() > 1;
}

std::string range_text(int first, int count) {
  return count == 1 ? fmt::format("{}", first) : fmt::format("{}-{}", first, first + count - 1);
}

std::string text_of(const yaml::YamlValue& port, std::string_view key) {
  const yaml::YamlField* field = port.find(key);
  return field == nullptr ? "" : field->value.text;
}

/// The long form takes numbers only.
std::string short_form(const yaml::YamlValue& port) {
  const std::optional<docker::PortRange> target = docker::parse_port_range(text_of(port, "target"));
  std::optional<docker::PortRange> published = docker::parse_port_range(text_of(port, "published"));
  if (!published) published = target;
  if (!target || (!is_range(target) && !is_range(published))) return "";
  const std::string protocol = text_of(port, "protocol");
  const int count = std::max(published->count(), target->count());
  const std::string text = fmt::format("{}:{}{}", range_text(published->first, count),
                                       range_text(target->first, target->count() == 1 ? 1 : count),
                                       protocol.empty() || protocol == "tcp" ? "" : "/" + protocol);
  return fmt::format("the long form takes one port; write a range in the short form: \"{}\"", text);
}

/// "40000-40009:50000-50004" → "40000-40004:50000-50004"
std::string equal_ranges(const std::string& port) {
  const std::size_t slash = std::min(port.find('/'), port.size());
  const std::string numbers = port.substr(0, slash);
  const std::size_t colon = numbers.rfind(':');
  if (colon == std::string::npos) return "";
  const std::size_t before = numbers.rfind(':', colon - 1);
  const std::size_t begin = before == std::string::npos || colon == 0 ? 0 : before + 1;
  const std::optional<docker::PortRange> published = docker::parse_port_range(numbers.substr(begin, colon - begin));
  const std::optional<docker::PortRange> target = docker::parse_port_range(numbers.substr(colon + 1));
  if (!published || !is_range(target) || published->count() == target->count()) return "";
  return fmt::format("publish as many ports as there are targets: \"{}:{}{}\"",
                     range_text(published->first, target->count()), range_text(target->first, target->count()),
                     port.substr(slash));
}

}  // namespace

std::vector<text::Finding> report_troubles(const stackfile::StackFile& stack,
                                           std::initializer_list<stackfile::StackTrouble::Kind> kinds,
                                           text::Finding (*word)(const stackfile::StackFile&,
                                                                 const stackfile::StackTrouble&)) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackTrouble& trouble : stack.troubles) {
    if (std::ranges::find(kinds, trouble.kind) == kinds.end() || needs_no_report(stack, trouble)) continue;
    text::Finding finding = word(stack, trouble);
    finding.where = trouble.where;
    finding.place = trouble.service;
    findings.push_back(std::move(finding));
  }
  return findings;
}

std::string instead_of(const stackfile::StackTrouble& trouble) {
  constexpr std::string_view nothing = "nothing: ";
  if (trouble.instead.empty()) return "remove it; Swarm has no equivalent";
  if (trouble.instead.starts_with(nothing)) return "remove it: " + std::string(trouble.instead.substr(nothing.size()));
  return "replace it with " + std::string(trouble.instead);
}

bool is_form_of_compose(const stackfile::StackTrouble& trouble) {
  const bool has_long_form = trouble.pattern == "services.*.depends_on" || trouble.pattern == "services.*.env_file.[]";
  return trouble.kind == Kind::refused || (trouble.kind == Kind::misshapen && has_long_form);
}

bool is_settled_by_conversion(const stackfile::StackTrouble& trouble) {
  const docker::ComposeKey* key = docker::find_compose_key(trouble.pattern);
  return key != nullptr && key->outcome != docker::Outcome::left_out && key->outcome != docker::Outcome::refused;
}

std::string port_range_cure(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.path.find(".ports.") == std::string::npos) return "";
  for (const yaml::YamlField& service : stackfile::written_services(stack)) {
    const yaml::YamlField* ports = service.value.find("ports");
    if (ports == nullptr) continue;
    for (const yaml::YamlValue& port : ports->value.items) {
      if (port.is_scalar() && port.where == trouble.where) return equal_ranges(port.text);
      if (std::ranges::any_of(port.entries, [&](const yaml::YamlField& e) { return e.value.where == trouble.where; }))
        return short_form(port);
    }
  }
  return "";
}

std::optional<text::Finding> built_without_registry(std::string_view path, const model::Text& image) {
  if (!image || image->find('/') != std::string_view::npos) return std::nullopt;
  return text::Finding{
      .severity = text::Severity::warning,
      .message = {fmt::format("{} has no effect, and the image {} names no registry", path, text::shortened(*image)),
                  "nodes that did not build it reject each task (No such image)"},
      .help = "push the image to a registry, and use its full name, such as registry.example/shop/api:1.4",
      .bearing = {.kind = text::Bearing::Kind::condition,
                  .clause = "every node has the image {}",
                  .things = {text::shortened(*image)},
                  .subject = {image->substr(0, image->find(':'))}}};
}

}  // namespace planner::rules
