// Files on the local disk of several nodes.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/store_parts.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/harmful_setting.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::storage_local_on_several_nodes {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Storage>& storage = facts.cluster.storage;
  if (!storage) return {};
  const TaskNodes nodes = task_nodes(facts.cluster);
  const std::vector<std::string> local = application::local_uses_of(*storage);
  if (local.empty() || nodes.count < 2 || application::keeps_files_in_volumes(facts.cluster, facts.stack)) return {};
  return {{.severity = text::Severity::error,
           .message = {fmt::format("{} are kept on the disk of whichever of {} a task runs on", text::enumerate(local),
                                   text::counted(nodes.count, model::name_of(nodes.role))),
                       "what is written on one is not found on the others, and is lost with it"},
           .where = catalogue::find_storage_driver(storage->driver)->local ? storage->where : storage->uses_where,
           .help = catalogue::find_storage_driver(storage->driver)->local
                       ? "a driver that every node reaches, such as s3 or r2"
                       : fmt::format("keep them with {} too: leave storage.uses out, or name all of files, builds, "
                                     "deployments",
                                     storage->driver),
           .settings = new_services_of(facts.cluster)}};
}

}  // namespace

extern const RulePage page;  // storage_local_on_several_nodes.md

extern const Rule rule{
    .name = "storage-local-on-several-nodes",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::storage_local_on_several_nodes
