// Services that come from a recipe.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/stackfile/database_password.hpp"
#include "planner/input/stackfile/left_over_mark.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::recipe_outdated {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const std::optional<stackfile::RecipeCopy> copy = stackfile::recipe_copy_of(in.service);
  if (!copy || copy->revision >= copy->recipe->revision) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} is revision {} of the recipe for {}, which now has revision {}",
                                   in.service.name, copy->revision, copy->recipe->product, copy->recipe->revision),
                       text::join(stackfile::missing_repairs(*copy), ", and ")},
           .where = in.service.where,
           .help = fmt::format("run `swarmplan init --recipe {} NEW_FOLDER`, and copy the differences and the label {} "
                               "into your files. `swarmplan explain recipe-outdated` lists them",
                               copy->recipe->name, stackfile::kRecipeLabel)}};
}

}  // namespace planner::rules::recipe_outdated

namespace planner::rules::release_not_known {
namespace {

/// Returns the tag if it names a later release, and otherwise nothing.
std::string later_release(const catalogue::Product& product, const model::Service& service) {
  if (product.known_until.empty() || !catalogue::is_public_image(service)) return "";
  const std::string tag = catalogue::release_tag(service);
  if (tag.empty() || tag == "latest") return service.image->find('@') == std::string::npos ? "latest" : "";
  const std::optional<docker::Releases> named = docker::parse_releases(tag);
  return named && named->from > docker::parse_releases(product.known_until).value().from ? tag : "";
}

}  // namespace

/// An application may have many services with one image, so only the first gets a finding.
std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  std::set<const catalogue::Product*> named;
  for (const model::Service& service : stack.services) {
    const catalogue::Product* product = catalogue::product_of(service);
    const std::string release = product == nullptr ? "" : later_release(*product, service);
    if (release.empty() || !named.insert(product).second) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("services.{0} runs {1} {2}, but swarmplan's facts on {1} end at {3}", service.name,
                                 product->name, release, product->known_until),
                     "it may miss what a later release needs on several nodes"},
         .where = service.image.where,
         .place = service.name,
         .help =
             "read the release notes for new services, volumes and networks, and rehearse the stack with its images",
         .bearing = {.kind = text::Bearing::Kind::condition,
                     .clause = fmt::format("{} {} works like {}, the last release that swarmplan knows", product->name,
                                           release, product->known_until),
                     .subject = {std::string(product->id)}}});
  }
  return findings;
}

}  // namespace planner::rules::release_not_known

namespace planner::rules::settings_left_over {
namespace {

std::vector<std::string> names_in(const std::string& mark) {
  std::vector<std::string> names;
  for (const std::string& part : docker::split_options(mark))
    if (const std::size_t start = part.find_first_not_of(' '); start != std::string::npos)
      names.push_back(text::shortened(part.substr(start)));
  return names;
}

}  // namespace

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

}  // namespace planner::rules::settings_left_over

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

}  // namespace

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

}  // namespace planner::rules::settings_reach_only_proxy
