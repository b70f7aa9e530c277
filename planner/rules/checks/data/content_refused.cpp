// Files that are too large, or empty, for their secret or config.
#include <fmt/format.h>

#include "planner/base/docker/names.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::content_refused {
namespace {

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects, std::size_t most,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects) {
    if (!object.bytes || (*object.bytes > 0 && *object.bytes <= most)) continue;
    findings.push_back(
        unless_set(object.file.is_assumed() || object.assumed_own,
                   {.message = {fmt::format("{}.{}: {} has {} bytes, but Swarm accepts 1 to {}", section, object.key,
                                            text::shortened(*object.file), *object.bytes, most),
                                "docker stack deploy stops there, after it has created the networks"},
                    .where = object.file.where,
                    .help = *object.bytes == 0 ? "put content into the file, or remove the object"
                                               : "split it into several, or put it into the image or a volume"}));
  }
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects("secrets", stack.secrets, docker::kLargestSecret, findings);
  check_objects("configs", stack.configs, docker::kLargestConfig, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // content_refused.md

extern const Rule rule{
    .name = "content-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::content_refused
