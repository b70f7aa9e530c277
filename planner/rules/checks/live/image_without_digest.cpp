// Services of a running Swarm whose nodes each looked up the image by themselves.
#include <fmt/format.h>

#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::image_without_digest {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    std::set<std::string_view> nodes;
    for (const live::Task& task : service.tasks)
      if (task.should_run() && !task.node.empty()) nodes.insert(task.node);
    const auto count = static_cast<int>(nodes.size());
    if (service.listed) continue;  // a table leaves the digest out
    if (count < 2 || service.image->empty() || service.image->find('@') != std::string::npos) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("{}: {} has no digest, and its tasks run on {}", service.name,
                                 text::shortened(*service.image), text::counted(count, "node")),
                     "each node has what it found under this name, and they may differ"},
         .where = service.where,
         .place = service.name,
         .help = "docker service update --image IMAGE SERVICE looks the digest up, if a registry has it"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // image_without_digest.md

extern const Rule rule{
    .name = "image-without-digest",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::image_without_digest
