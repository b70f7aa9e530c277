// Two mounts, secrets or configs of a service with the same path.
#include <fmt/format.h>

#include <set>

#include "planner/base/text/path.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::target_twice {
namespace {

std::vector<model::Text> targets_of(const std::vector<model::Mount>& mounts) {
  std::vector<model::Text> targets;
  for (const model::Mount& mount : mounts) targets.emplace_back(*mount.target, mount.where, mount.target.how());
  return targets;
}

std::vector<model::Text> targets_of(const std::vector<model::FileGrant>& grants) {
  std::vector<model::Text> targets;
  for (const model::FileGrant& grant : grants) targets.push_back(grant.target.is_given() ? grant.target : grant.source);
  return targets;
}

void check_targets(const model::Service& service, std::string_view kind, const std::vector<model::Text>& targets,
                   std::vector<text::Finding>& findings) {
  std::set<std::string> written, taken, fixed;  // /data and /data/ are one path, which only the nodes see
  for (const model::Text& target : targets) {
    if (!target || target->empty()) continue;
    const bool again = !written.insert(*target).second;
    const std::string path = text::path_from("", *target);
    const bool assumed = target.is_assumed() || fixed.insert(path).second;
    if (taken.insert(path).second) continue;
    findings.push_back(unless_set(
        assumed, {.message = {fmt::format("services.{} has two {} at {}", service.name, kind, text::shortened(*target)),
                              again ? "the engine refuses the service" : "every node rejects its tasks"},
                  .where = target.where,
                  .place = service.name,
                  .help = "give one of the two another target, or remove it"}));
  }
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  check_targets(service, "mounts", targets_of(service.volumes), findings);
  check_targets(service, "secrets", targets_of(service.secrets), findings);
  check_targets(service, "configs", targets_of(service.configs), findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // target_twice.md

extern const Rule rule{
    .name = "target-twice",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::target_twice
