// `stack --explain`: every difference between the compose files and the stack, by file and line.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/input/stackfile/update_policy.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::deployment {

std::string changes_in_short(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const std::vector<model::ComposeChange>& changes = cluster.changes;
  const auto lost = std::ranges::count(changes, model::ComposeChange::Kind::left_out, &model::ComposeChange::kind);
  return fmt::format("{} rewritten, {} left out, {} added", std::ssize(changes) - lost, lost,
                     added_settings(cluster, stack).size());
}

std::string_view login_option(const stackfile::Stack& stack) {
  const auto needs_login = [](const model::Service& service) {
    const std::optional<docker::ImageName> image = stackfile::image_name_of(service);
    return image && docker::asks_for_login(image->registry);
  };
  return std::ranges::any_of(stack.services, needs_login) ? " --with-registry-auth" : "";
}

std::string spec_name(const rules::Facts& facts) {
  const bool named = !facts.file.empty() && facts.file != "<stdin>" && !facts.file.starts_with("/dev/");
  return named ? text::visible_text(facts.file.substr(facts.file.rfind('/') + 1)) : "SPEC";
}

bool reads_files(const stackfile::Stack& stack) {
  const auto has_file = [](const yaml::YamlField& object) { return object.value.find("file") != nullptr; };
  const auto is_relative = [](const model::Mount& mount) {
    const std::string source = docker::written_text(mount.source);
    return mount.type == "bind" && !source.starts_with('/') && !source.starts_with('$');
  };
  return std::ranges::any_of(stack.definitions.secrets, has_file) ||
         std::ranges::any_of(stack.definitions.configs, has_file) ||
         std::ranges::any_of(stack.services, [&](const model::Service& each) {
           return std::ranges::any_of(each.volumes, is_relative);
         });
}

std::vector<std::string> expected_objects(const std::vector<std::string>& names,
                                          const std::vector<yaml::YamlField>& definitions) {
  std::vector<std::string> missing;
  for (const std::string& name : names) {
    const auto found = std::ranges::find(definitions, name, &yaml::YamlField::key);
    if (found == definitions.end()) {
      missing.push_back(name);
    } else if (found->value.find("external") != nullptr) {
      const yaml::YamlField* own = found->value.find("name");
      missing.push_back(own == nullptr ? name : own->value.text);
    }
  }
  return missing;
}

std::vector<std::string> objects_to_create(const rules::Facts& facts, std::string_view kind) {
  const stackfile::Stack& stack = facts.stack;
  std::set<text::SourceRange> created;
  for (const model::StackSource& source : facts.cluster.stacks)
    if (source.input)
      for (const model::InlineObject& object : source.input->outside.inline_objects)
        if (object.kind == kind) created.insert(object.definition.where);
  const std::vector<yaml::YamlField>& definitions =
      kind == "secret" ? stack.definitions.secrets : stack.definitions.configs;
  std::vector<std::string> names = kind == "secret" ? stack.secrets : stack.configs;
  for (const yaml::YamlField& definition : definitions)
    if (created.contains(definition.value.where)) std::erase(names, definition.key);
  return expected_objects(names, definitions);
}
namespace {

/// "delay: 10s, monitor: 30s": the parts of a policy that nobody wrote.
std::string filled_parts(const std::optional<model::UpdatePolicy>& written, const model::UpdatePolicy& printed) {
  const model::UpdatePolicy own = written.value_or(model::UpdatePolicy{});
  std::vector<std::string> parts;
  if (!own.parallelism.is_given() && printed.parallelism)
    parts.push_back(fmt::format("parallelism: {}", *printed.parallelism));
  const auto add = [&](const char* key, const model::Text& before, const model::Text& after) {
    if (model::is_blank(before) && !model::is_blank(after))
      parts.push_back(fmt::format("{}: {}", key, docker::written_text(after)));
  };
  add("delay", own.delay, printed.delay);
  add("failure_action", own.failure_action, printed.failure_action);
  add("monitor", own.monitor, printed.monitor);
  add("order", own.order, printed.order);
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string additions(const model::Cluster& cluster, const stackfile::Stack& stack) {
  const std::vector<AddedSetting> added = added_settings(cluster, stack);
  if (added.empty()) return {};
  std::string text = "\nAdded to deploy where the files say nothing of it:\n";
  for (const auto& [setting, services] : added)
    text += fmt::format("  {}: {}\n", services, text::visible_text(setting));
  return text;
}

std::string with_notes(std::string text, const stackfile::Stack& stack) {
  for (const std::string& note : stack.notes) text += fmt::format("\n{}\n", text::visible_text(note));
  return text;
}

}  // namespace

std::vector<AddedSetting> added_settings(const model::Cluster& cluster, const stackfile::Stack& stack) {
  std::vector<std::pair<std::string, std::vector<std::string>>> added;
  const auto add = [&](std::string what, const std::string& service) {
    auto same = std::ranges::find(added, what, &std::pair<std::string, std::vector<std::string>>::first);
    if (same == added.end()) same = added.insert(added.end(), {std::move(what), {}});
    same->second.push_back(service);
  };
  for (const model::Service& each : stack.services) {
    const model::Service& service = stackfile::declared_service(cluster, each);
    for (const std::string& constraint : model::values_of(each.constraints))
      if (std::ranges::none_of(service.constraints, [&](const model::Text& own) { return own == constraint; }))
        add("placement.constraints: " + constraint, each.name);
    for (const std::string& preference : model::values_of(each.preferences))
      if (!service.spread_written) add("placement.preferences: spread: " + preference, each.name);
    if (each.is_job()) continue;
    if (std::string parts = filled_parts(each.update, stackfile::update_policy(each)); !parts.empty())
      add("update_config: " + parts, each.name);
    if (std::string parts = filled_parts(each.rollback, stackfile::rollback_policy(each)); !parts.empty())
      add("rollback_config: " + parts, each.name);
  }
  std::vector<AddedSetting> settings;
  settings.reserve(added.size());
  for (const auto& [what, services] : added)
    settings.push_back({what, services.size() == stack.services.size() ? "every service" : text::join(services, ", ")});
  return settings;
}

Terminal emit_stack_changes(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  if (cluster.compose.empty() && cluster.changes.empty())
    return terminal_lines(with_notes(
        "The spec defines all services and names no compose file.\n" + additions(cluster, report.facts.stack),
        report.facts.stack));
  std::string out =
      fmt::format("{}: {}\n", text::visible_text(report.facts.file), changes_in_short(cluster, report.facts.stack));
  for (const model::ComposeChange& change : cluster.changes)
    out += fmt::format("\n{}:{}  {}\n  {}{}\n", text::visible_text(change.file), change.where.line,
                       text::visible_text(change.path),
                       change.kind == model::ComposeChange::Kind::left_out ? "left out: " : "",
                       text::visible_text(change.explanation));
  return terminal_lines(with_notes(out + additions(cluster, report.facts.stack), report.facts.stack));
}

}  // namespace planner::deployment
