#include "planner/operations/deploy/change_list.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::deploy {
namespace {

struct ListedLine {
  char sign;
  std::string name, words;
};

std::string words_of_image(const ServiceChange& change) {
  const std::string &before = *change.running->image, &after = change.image.image;
  if (docker::is_build_of(before, *change.requested->image)) return "image: a new build of " + shown_image(after);
  return fmt::format("image: {} -> {}", shown_image(before, after), shown_image(after, before));
}

/// Returns "variables A, B" for the settings environment.A and environment.B, and takes them out of `settings`.
std::string take_members(std::vector<std::string>& settings, const std::string& prefix, const std::string& noun) {
  std::vector<std::string> names;
  std::erase_if(settings, [&](const std::string& setting) {
    if (setting.starts_with(prefix)) names.push_back(setting.substr(prefix.size()));
    return setting.starts_with(prefix);
  });
  return names.empty() ? "" : fmt::format("{}{} {}", noun, names.size() == 1 ? "" : "s", fmt::join(names, ", "));
}

std::vector<std::string> clauses_of_settings(const ServiceChange& change) {
  std::vector<std::string> rest = change.settings, clauses;
  if (std::erase(rest, "image") > 0) clauses.push_back(words_of_image(change));
  if (std::erase(rest, "deploy.replicas") > 0)
    clauses.push_back(fmt::format("replicas: {} -> {}", change.running->count(), change.requested->count()));
  std::vector<std::string> added = change.added, removed = change.removed;
  for (const auto& [prefix, noun] :
       {std::pair("environment.", "variable"), {"secrets.", "secret"}, {"configs.", "config"}}) {
    std::erase_if(rest, [&, start = prefix](const std::string& setting) {
      return setting.starts_with(start) &&
             std::ranges::count(added, setting) + std::ranges::count(removed, setting) > 0;
    });
    clauses.push_back(take_members(rest, prefix, noun));
    clauses.push_back(take_members(added, prefix, std::string("new ") + noun));
    clauses.push_back(take_members(removed, prefix, std::string("removed ") + noun));
  }
  for (std::string& setting : rest)
    if (std::ranges::count(removed, setting) > 0) setting.insert(0, "removed ");
  clauses.push_back(fmt::format("{}", fmt::join(rest, ", ")));
  std::erase(clauses, "");
  return clauses;
}

/// Returns nullopt if there is nothing to say about the service.
std::optional<ListedLine> line_of(const ServiceChange& change, const RequestedStack& stack) {
  const std::string& whole = change.name();
  const std::string name = whole.substr(whole.starts_with(stack.name + "_") ? stack.name.size() + 1 : 0);
  if (change.action == Action::remove) return ListedLine{'-', name, "removed"};
  if (change.running == nullptr) return ListedLine{'+', name, change.runs_once() ? "new; runs once" : "new"};
  std::vector<std::string> clauses = clauses_of_settings(change);
  if (change.action == Action::update && !change.restarts && !clauses.empty()) clauses.back() += " (no restart)";
  if (change.action == Action::run) clauses.emplace_back("runs again");
  if (change.action == Action::none && clauses.empty()) clauses.emplace_back("unchanged");
  clauses.insert(clauses.end(), change.remarks.begin(), change.remarks.end());
  if (change.action == Action::none && clauses.size() == 1) return std::nullopt;
  return ListedLine{change.action == Action::none ? ' ' : '~', name, fmt::format("{}", fmt::join(clauses, "; "))};
}

std::string list_of_stack(const StackChanges& changes) {
  std::vector<ListedLine> lines;
  for (const ServiceChange& service : changes.services)
    if (std::optional<ListedLine> line = line_of(service, *changes.stack)) lines.push_back(std::move(*line));
  const std::size_t unchanged = changes.services.size() - lines.size();
  const char* other = lines.empty() ? "" : "other ";
  for (const ObjectChange& each : changes.objects)
    if (const bool is_removed = each.action == Action::remove; is_removed || each.action == Action::update)
      lines.push_back({is_removed ? '-' : '~', each.object().shown(), is_removed ? "removed" : "labels"});
  std::size_t width = 0;
  for (const ListedLine& line : lines) width = std::max(width, line.name.size());
  std::string list = text::visible_text(changes.stack->name) + "\n";
  for (const ListedLine& line : lines)
    list += text::visible_text(fmt::format("  {} {:{}}   {}", line.sign, line.name, width, line.words)) + "\n";
  if (unchanged > 0)
    list += fmt::format("    {} {}{} unchanged.\n", unchanged, other, unchanged == 1 ? "service is" : "services are");
  for (const std::string& remark : changes.remarks) list += "    " + text::visible_text(remark) + "\n";
  return list;
}

}  // namespace

std::string list_of_changes(const Changes& changes) {
  std::string list;
  for (const StackChanges& stack : changes.stacks) list += list_of_stack(stack);
  return list;
}

std::string question_before(const Changes& changes) {
  constexpr std::size_t kMostNames = 5;
  std::vector<std::string> restarted, stopped, removed, clauses;
  for (const StackChanges& stack : changes.stacks)
    for (const ServiceChange& service : stack.services)
      if (service.action == Action::remove)
        removed.push_back(service.name());
      else if (service.action == Action::update && service.is_off() &&
               std::ranges::any_of(service.running->tasks, &Task::is_live))
        stopped.push_back(service.name());
      else if (service.restarts)
        restarted.push_back(service.name());
  if (!restarted.empty()) clauses.push_back("restarts " + text::folded(restarted, kMostNames));
  if (!stopped.empty()) clauses.push_back("stops " + text::folded(stopped, kMostNames));
  if (!removed.empty()) clauses.push_back("removes " + text::folded(removed, kMostNames));
  return clauses.empty() ? "" : fmt::format("This deploy {}. Continue? [y/N] ", fmt::join(clauses, ", and "));
}

std::string list_of_problems(std::span<const Problem> problems) {
  std::string list;
  for (const Problem& problem : problems) {
    list += "- " + text::visible_text(problem.message) + "\n";
    const Problem* next = &problem == &problems.back() ? nullptr : std::next(&problem);
    if (next != nullptr && next->fix == problem.fix && next->allow == problem.allow) continue;  // They share their fix.
    for (std::string_view rest = problem.fix; !rest.empty();) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      list += "    " + text::visible_text(line) + "\n";
      rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    }
    if (!problem.allow.empty())
      list += "    Or accept the risk with --allow " + text::visible_text(problem.allow.front()) + "\n";
  }
  return list;
}

std::string json_of_deploy(std::string_view result, const Changes& changes, std::span<const Problem> problems) {
  constexpr std::array kActions{"none", "create", "update", "remove", "run"};
  const auto text_or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
  Json json{{"result", result}, {"services", Json::array()}, {"kept", Json::array()}, {"problems", Json::array()}};
  for (const StackChanges& stack : changes.stacks)
    for (const std::string& name : stack.kept) json["kept"].push_back(name);
  for (const StackChanges& stack : changes.stacks)
    for (const ServiceChange& service : stack.services)
      json["services"].push_back(
          {{"stack", stack.stack->name},
           {"name", service.name()},
           {"action", kActions.at(static_cast<std::size_t>(service.action))},
           {"restarts", service.restarts},
           {"settings", service.settings},
           {"added", service.added},
           {"removed", service.removed},
           {"old_image", text_or_null(service.running == nullptr ? "" : *service.running->image)},
           {"new_image", text_or_null(service.image.image)}});
  for (const Problem& problem : problems)
    json["problems"].push_back({{"service", text_or_null(problem.service)},
                                {"message", problem.message},
                                {"fix", text_or_null(problem.fix)},
                                {"allow", text_or_null(problem.allow.empty() ? "" : problem.allow.front())}});
  return json_text(json).text() + "\n";
}

}  // namespace planner::deploy
