// Files on the local disk of several nodes.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::storage_local_on_several_nodes {
namespace {

/// The uses that the driver does not cover.
std::vector<std::string> local_uses(const model::Storage& storage) {
  if (catalogue::find_storage_driver(storage.driver)->local) return storage.uses;
  std::vector<std::string> local;
  for (const char* use : {"files", "builds", "deployments"})
    if (std::ranges::find(storage.uses, use) == storage.uses.end()) local.emplace_back(use);
  return local;
}

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::Storage>& storage = facts.cluster.storage;
  if (!storage) return {};
  const TaskNodes nodes = task_nodes(facts.cluster);
  const std::vector<std::string> local = local_uses(*storage);
  if (local.empty() || nodes.count < 2) return {};
  return {{.severity = text::Severity::error,
           .message = {fmt::format("{} are kept on the disk of whichever of {} a task runs on", text::enumerate(local),
                                   text::counted(nodes.count, model::name_of(nodes.role))),
                       "what is written on one is not found on the others, and is lost with it"},
           .where = catalogue::find_storage_driver(storage->driver)->local ? storage->where : storage->uses_where,
           .help = catalogue::find_storage_driver(storage->driver)->local
                       ? "a driver that every node reaches, such as s3 or r2"
                       : fmt::format("keep them with {} too: leave storage.uses out, or name all of files, builds, "
                                     "deployments",
                                     storage->driver)}};
}

}  // namespace

extern const RulePage page;  // storage_local_on_several_nodes.md

extern const Rule rule{
    .name = "storage-local-on-several-nodes",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::storage_local_on_several_nodes
