// Reports settings for a store that stand on the proxy of its recipe, as those of an override file do.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/database_password.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::settings_reach_only_proxy {
namespace {

bool is_for_store(const std::string& name) {
  const auto begins_it = [&](const char* prefix) { return name.starts_with(prefix); };
  return name != "REDIS_SERVERS" &&
         std::ranges::any_of(std::array{"POSTGRES", "PGDATA", "MARIADB_", "MYSQL_", "REDIS_", "VALKEY_"}, begins_it);
}

bool is_file_of_store(const std::string& path) {
  return path.find("initdb") != std::string::npos || path.ends_with(".conf") || path.ends_with(".cnf");
}

/// The proxy of Redis needs the same password as its members.
bool reaches_members(const ServiceInFile& in, const model::Pair& variable) {
  const std::string_view uses = in.service.label(model::kUsesLabel);
  const auto is_member = [&](const model::Service& each) {
    return each.name.ends_with(uses.substr(0, uses.find(',')));
  };
  const auto is_same = [&](const model::Pair& each) {
    return each.name == *variable.name && each.value == *variable.value;
  };
  return !uses.empty() && std::ranges::any_of(in.stack.services, [&](const model::Service& each) {
    return is_member(each) && std::ranges::any_of(each.env, is_same);
  });
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::optional<stackfile::RecipeCopy> copy = stackfile::recipe_copy_of(service);
  if (!copy || copy->recipe->name == "traefik") return {};
  std::vector<std::string> names;
  text::SourceRange where = service.where;
  const auto add = [&](std::string name, const text::SourceRange& at) {
    if (names.empty()) where = at;
    names.push_back(std::move(name));
  };
  std::vector<text::HarmfulSetting> passwords;  // The members would keep another one, which may be known.
  for (const model::Pair& each : service.env) {
    if (!is_for_store(*each.name) || reaches_members(in, each)) continue;
    add(*each.name, each.name.where);
    if (stackfile::is_password_variable(*each.name))
      passwords.push_back({"", service.name, "environment." + *each.name});
  }
  if (!service.command.empty()) add("a command", service.command.front().where);
  for (const model::Mount& mount : service.volumes)
    if (mount.target == "/data" || stackfile::is_folder_of_store(*mount.target) || is_file_of_store(*mount.target))
      add("a mount at " + *mount.target, mount.where);
  for (const model::FileGrant& config : service.configs)
    if (is_file_of_store(*config.target)) add("a config at " + *config.target, config.where);
  if (stackfile::recipe_for(service) != nullptr) add("the image", service.image.where);
  if (names.empty()) return {};
  return {
      {.severity = passwords.empty() ? text::Severity::warning : text::Severity::error,
       .message = {fmt::format("services.{} is the proxy of a recipe for {}, so its members never get these settings",
                               service.name, copy->recipe->product),
                   text::enumerate(names)},
       .where = where,
       .help = "give them to the members. To use one recipe for several environments, write variables under x-settings",
       .settings = std::move(passwords)}};
}

}  // namespace

extern const RulePage page;  // settings_reach_only_proxy.md

extern const Rule rule{
    .name = "settings-reach-only-proxy",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::settings_reach_only_proxy
