#include "tests/support/fuzz/made_compose.hpp"

#include <fmt/format.h>

#include <map>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/rules/rule.hpp"
#include "tests/support/compose_case.hpp"
#include "tests/support/fuzz/choices.hpp"

namespace planner::test {
namespace {

std::string_view texts_of(docker::Form form) {
  using docker::Form;
  switch (form) {
    case Form::check_time:
    case Form::duration:
    case Form::duration_from_zero: return "<10s|1m30s|0|2000µs|-1s>";
    case Form::endpoint_mode: return "<vip|dnsrr|DNSRR>";
    case Form::failure_action: return "<pause|rollback>";
    case Form::image: return "<box:1|traefik:v3|postgres|registry.example/a/b>";
    case Form::memory: return "<64M|1g|1k>";
    case Form::mount_type: return "<volume|bind|tmpfs|cluster>";
    case Form::order: return "<start-first|stop-first>";
    case Form::ports: return "<|127.0.0.1:80:|80:|80-81:|${P:-80}:><80|80-81><|/udp>";
    case Form::processors: return "<0.5|2>";
    case Form::restart: return "<always|no|on-failure:3>";
    case Form::restart_condition: return "<any|none|on-failure>";
    case Form::service_mode: return "<replicated|global|replicated-job>";
    case Form::volume: return "<a:|./a:|/srv:|></a|/b><|:ro|:z>";
    default: return "<a|b|/a|./a|A=1|1|host|node.role == manager|node.labels.zone|10.1.0.0/24|{{.Task.Slot}}|$$a|>";
  }
}

/// The keys of mappings, by the path of the mapping.
const std::map<std::string_view, std::vector<std::string_view>>& inner_keys() {
  static const auto keys = [] {
    std::map<std::string_view, std::vector<std::string_view>> found;
    for (const auto part : docker::compose_keys())
      for (const docker::ComposeKey& key : part)
        if (const std::size_t dot = key.path.rfind('.'); dot != std::string_view::npos && !key.path.ends_with("[]"))
          found[key.path.substr(0, dot)].push_back(key.path.substr(dot + 1));
    return found;
  }();
  return keys;
}

std::string made_value(Choices& choices, const std::string& path);

std::string made_mapping(Choices& choices, const std::string& path, std::map<std::string, std::string> entries = {}) {
  if (const auto keys = inner_keys().find(path); keys != inner_keys().end())
    for (std::size_t more = choices.below(5); more > 0; --more) {
      const std::string key = choices.of(keys->second);
      const std::string name = key == "*" ? choices.fill("<a|b>") : key;
      entries[name] = made_value(choices, path + "." + key);
    }
  std::string text;
  for (const auto& [key, value] : entries) text += fmt::format("{}'{}': {}", text.empty() ? "" : ", ", key, value);
  return "{" + text + "}";
}

std::string made_value(Choices& choices, const std::string& path) {
  const docker::ComposeKey* key = docker::find_compose_key(path);
  if (key == nullptr) return "a";
  if (choices.below(16) == 15) return choices.fill("<'${V}'|'${V:-1}'|~|[]|{}>");
  std::vector<docker::Shapes> shapes;
  for (docker::Shapes shape = 1; shape < docker::kAny; shape *= 2)
    if ((key->value.shapes & shape) != 0) shapes.push_back(shape);
  switch (shapes[choices.below(shapes.size())]) {
    case docker::kText: return "'" + choices.fill(texts_of(key->value.form)) + "'";
    case docker::kInteger: return choices.fill("<1|0|80|-1|0440|99999999999>");
    case docker::kNumber: return choices.fill("<1|0.5|80|2.0>");
    case docker::kBoolean: return choices.fill("<true|false>");
    case docker::kMap: return made_mapping(choices, path);
    case docker::kNull: return "~";
  }
  const std::string first = made_value(choices, path + ".[]");
  return "[" + first + (choices.below(2) == 0 ? "" : ", " + made_value(choices, path + ".[]")) + "]";
}

std::string made_file(Choices& choices) {
  std::string text = choices.fill("{services: {<a|b>: ");
  const std::string deploy = made_mapping(choices, "services.*.deploy");
  text += made_mapping(choices, "services.*", {{"image", "box"}, {"deploy", deploy}}) + "}";
  for (const std::string kind : {"networks", "volumes", "secrets", "configs"})
    text += fmt::format(", {}: {{a: {}}}", kind,
                        choices.below(4) < 3 ? "{external: true}" : made_value(choices, kind + ".*"));
  return text + "}\n";
}

}  // namespace

std::string made_compose_set(std::string_view bytes) {
  Choices choices(bytes);
  const std::string first = made_file(choices);
  return first + made_file(choices);
}

std::string broken_compose_set(std::string_view set) {
  const std::string first(set.substr(0, set.find('\n') + 1)), second(set.substr(first.size()));
  if (lint::lint({{"a.yml", first}, {"b.yml", second}}, {.merged = {"a.yml", "b.yml"}, .practice = true}).invalid)
    return "YAML that parses is called invalid";
  const ComposeResult result = run({.compose = first,
                                    .files = {{"more.yml", second}, {"a", "A=1\n"}},
                                    .stack_files = R"("docker-compose.yml", "more.yml")"});
  if (result.stack.empty()) return result.findings.empty() ? "refused without a word" : "";
  for (const text::Finding& finding :
       lint::lint({{"stack.yml", result.stack}}, lint::LintInput{.order = {"stack.yml"}}).findings) {
    const rules::Rule* rule = rules::find_rule(finding.rule);
    if (finding.severity == text::Severity::error && (rule == nullptr || rule->refused))
      return "deploy refuses the converted stack: " + finding.message;
  }
  return "";
}

}  // namespace planner::test
