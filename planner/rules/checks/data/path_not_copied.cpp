// Reports writable mounts of relative paths in a decentralized plan, which services.sh does not copy to the hosts.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::path_not_copied {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.cluster.control != model::Control::decentralized) return findings;
  for (const model::ComposeChange& change : facts.cluster.changes) {
    if (change.kind != model::ComposeChange::Kind::left_out || !change.path.ends_with(".volumes")) continue;
    const std::size_t name = change.path.find('.') + 1;
    findings.push_back({.severity = text::Severity::warning,
                        .message = {change.path, change.explanation},
                        .file = change.file,
                        .where = change.where,
                        .place = change.path.substr(name, change.path.rfind('.') - name),
                        .help = "add :ro if the service only reads it; use a volume if it is data of each host"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // path_not_copied.md

extern const Rule rule{
    .name = "path-not-copied",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "every service host has the writable folders of {}",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::path_not_copied
