// Databases for one writer that run several times, or start again before the old task has ended.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"

namespace planner::rules::database_run_twice {
namespace {

using When = text::HarmfulSetting::When;

bool is_writable(const model::Mount& mount) { return mount.type && mount.type != "tmpfs" && !*mount.read_only; }

/// Returns true if the mount has data that must last, and a second task on the node would get the same files.
bool has_data_files(const model::Service& service, const model::Mount& mount) {
  if (!is_writable(mount) || mount.source->empty() || mount.source->find("{{") != std::string::npos) return false;
  if (mount.type == "cluster" || stackfile::stated_reach(service) == stackfile::DataReach::none) return false;
  const std::string folder = stackfile::data_folder_of(service).path;
  return folder.empty() ? !stackfile::is_beside_database(mount) : catalogue::lies_under(folder, *mount.target);
}

bool shares_files(const model::Service& service) {
  return std::ranges::any_of(service.volumes,
                             [&](const model::Mount& mount) { return has_data_files(service, mount); });
}

bool runs_always(const model::Service& service) {
  return !model::is_run_once(service) && service.replicas.value_or(1) > 0;
}

text::Finding stop_if(bool is_certain, text::HarmfulSetting setting, text::Finding finding) {
  finding.severity = is_certain ? text::Severity::error : text::Severity::warning;
  finding.has_lines = finding.help.find('\n') != std::string::npos;
  if (is_certain) finding.settings = {std::move(setting)};
  return finding;
}

text::Finding on_each_node(const ServiceInFile& in, std::string_view database) {
  const model::Service& service = in.service;
  const bool is_disposable = stackfile::stated_reach(service) == stackfile::DataReach::none;
  return stop_if(
      !is_disposable && is_seen_to_spread(service, in.room, in.layout), {"", service.name, "", When::spread},
      {.message = {fmt::format("services.{} runs {} on each node that it may use", service.name, database),
                   "each task is a separate database, and clients reach any of them"},
       .where = service.mode.where,
       .help = "remove its global mode, so that it has one replica, and pin it to the node that has the data"});
}

text::Finding in_each_zone(const ServiceInFile& in, std::string_view database, const std::string& whole) {
  return stop_if(stackfile::stated_reach(in.service) != stackfile::DataReach::none, {"", in.service.name, "volumes"},
                 {.message = {fmt::format("services.{} runs {} in each zone", whole, database),
                              "each task is a separate database, and clients reach any of them"},
                  .where = in.service.where,
                  .help = "replace per_zone with replicas = 1, and pin it to the node that has the data"});
}

/// Reports an earlier server of the file that has the same data files. Servers with other constraints may
/// each have a volume of that name on a node of their own.
std::optional<text::Finding> with_files_of_other(const ServiceInFile& in, std::string_view database) {
  const model::Service& service = in.service;
  for (const model::Mount& own : service.volumes) {
    if (!has_data_files(service, own)) continue;
    for (const model::Service* other = in.stack.services.data(); other != &service; ++other) {
      const auto is_same = [&](const model::Mount& mount) {
        return mount.source == *own.source && mount.target == *own.target && mount.other_keys.empty() &&
               has_data_files(*other, mount);
      };
      if (!own.other_keys.empty() || std::ranges::none_of(other->volumes, is_same)) continue;
      if (catalogue::database_served(*other) != database || !runs_always(*other) ||
          !std::ranges::is_permutation(model::values_of(service.constraints), model::values_of(other->constraints)))
        continue;
      return text::Finding{.message = {fmt::format("services.{} and {} both run {} on {}", service.name, other->name,
                                                   database, *own.source),
                                       "on one node, they damage each other's files"},
                           .where = own.where,
                           .help = "give each server a volume or folder of its own",
                           .settings = {{"", service.name, "volumes"}, {"", other->name, "volumes"}}};
    }
  }
  return std::nullopt;
}

text::Finding with_replicas(const ServiceInFile& in, std::string_view database) {
  const model::Service& service = in.service;
  const bool may_meet = shares_files(service) && service.max_per_node != 1;
  const bool is_split =
      stackfile::stated_reach(service) != stackfile::DataReach::none && is_seen_to_spread(service, in.room, in.layout);
  return stop_if(
      (may_meet || is_split) && !service.replicas.is_assumed(),
      {"", service.name, "deploy.replicas", may_meet ? When::changed : When::spread},
      {.message = {fmt::format("services.{} runs {} {} times", service.name, database, service.replicas.value_or(1)),
                   "tasks with one volume damage each other's files, and those with their own are different databases "
                   "behind one name"},
       .where = service.replicas.where,
       .help = "for several servers, write one service for each and set up the database's own replication. Otherwise " +
               line_to_write(in.stack, service, {"deploy", "replicas: 1", "replicas = 1"})});
}

/// `key` is update_config or rollback_config. The line belongs in the file that sets the order now.
text::Finding started_first(const ServiceInFile& in, std::string_view database, const model::Text& order,
                            std::string_view key) {
  const model::Service& service = in.service;
  const bool is_in_spec = in.stack.planned && order.where.file <= 0;
  return stop_if(
      shares_files(service) && !order.is_assumed(), {"", service.name, "", When::restarted},
      {.message = {fmt::format("services.{} starts {} anew before the old task has ended", service.name, database),
                   "for a while both write to the same files"},
       .where = order.where,
       .help = fmt::format("set {}.order to stop-first, which is the default:\n{}", key,
                           is_in_spec ? "order = \"stop-first\"" : "order: stop-first")});
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const std::string_view database = catalogue::database_served(service);
  if (database.empty() || !runs_always(service)) return {};
  if (std::optional<text::Finding> finding = with_files_of_other(in, database)) return {std::move(*finding)};
  if (!systems::is_database_without_replication(service)) return {};
  if (const std::string whole = split_service_of(in.stack, service); !whole.empty())
    return {in_each_zone(in, database, whole)};
  if (service.mode == "global" &&
      (in.room == nullptr ? service.constraints.empty() : is_seen_to_spread(service, in.room, in.layout)))
    return {on_each_node(in, database)};
  if (service.mode == "replicated" && service.replicas.value_or(1) > 1) return {with_replicas(in, database)};
  if (service.replicas.value_or(1) != 1 || std::ranges::none_of(service.volumes, is_writable)) return {};
  if (service.update_order() == "start-first")  // A plan gives the rollback the same order.
    return {started_first(in, database, service.update_order(), "update_config")};
  if (service.rollback && service.rollback->order == "start-first")
    return {started_first(in, database, service.rollback->order, "rollback_config")};
  return {};
}

}  // namespace

extern const RulePage page;  // database_run_twice.md

extern const Rule rule{
    .name = "database-run-twice",
    .severity = text::Severity::error,
    .harm = model::Harm::comeback,
    .judged = true,
    .stops_stack = true,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::database_run_twice
