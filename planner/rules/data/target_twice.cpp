// Two mounts, secrets or configs of a service with the same path.
#include <fmt/format.h>

#include <set>

#include "planner/docker/variables.hpp"
#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"
#include "planner/text/path.hpp"

namespace planner::rules::target_twice {
namespace {

std::vector<stackfile::WrittenText> targets_of(const std::vector<stackfile::StackMount>& mounts) {
  std::vector<stackfile::WrittenText> targets;
  for (const stackfile::StackMount& mount : mounts) targets.push_back({mount.target, mount.where});
  return targets;
}

void check_targets(const stackfile::StackFileService& service, std::string_view kind,
                   const std::vector<stackfile::WrittenText>& targets, std::vector<text::Finding>& findings) {
  std::set<std::string> written, taken;  // /data and /data/ are one path, which only the nodes see
  for (const stackfile::WrittenText& target : targets) {
    if (target.text.empty() || docker::holds_variable(target.text)) continue;
    const bool again = !written.insert(target.text).second;
    if (taken.insert(text::path_from("", target.text)).second) continue;
    findings.push_back(
        {.message = fmt::format("services.{} has two {} at {}: {}", service.name, kind, text::shortened(target.text),
                                again ? "the engine refuses the service" : "every node rejects its tasks"),
         .where = target.where,
         .place = service.name,
         .help = "give one of the two another target, or remove it"});
  }
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  check_targets(service, "mounts", targets_of(service.mounts), findings);
  check_targets(service, "secrets", service.secret_targets, findings);
  check_targets(service, "configs", service.config_targets, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // target_twice.md

extern const Rule rule{
    .name = "target-twice",
    .severity = text::Severity::error,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::target_twice
