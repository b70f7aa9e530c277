// Files that are too large, or empty, for their secret or config.
#include <fmt/format.h>

#include "planner/docker/names.hpp"
#include "planner/rules/rule.hpp"
#include "planner/stackfile/key_shapes.hpp"

namespace planner::rules::content_refused {
namespace {

constexpr std::string_view stack_file = R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    configs: [routes]
configs:
  routes:
    name: routes-${VERSION}
    file: routes.txt
)";

constexpr text::SourceFile bad[] = {{"stack.yml", stack_file}, {"routes.txt", ""}};

constexpr text::SourceFile good[] = {{"stack.yml", stack_file}, {"routes.txt", "/ api\n"}};

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects, std::size_t most,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects) {
    if (!object.bytes || (*object.bytes > 0 && *object.bytes <= most)) continue;
    findings.push_back(
        {.message = fmt::format("{}.{}: {} has {} bytes, but Swarm accepts 1 to {}: docker stack deploy stops there, "
                                "after it has created the networks",
                                section, object.key, text::shortened(object.file->text), *object.bytes, most),
         .where = object.file->where,
         .help = *object.bytes == 0 ? "put content into the file, or remove the object"
                                    : "split it into several, or put it into the image or a volume"});
  }
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects("secrets", stack.secrets, docker::kLargestSecret, findings);
  check_objects("configs", stack.configs, docker::kLargestConfig, findings);
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "content-refused",
    .severity = text::Severity::error,
    .refused = true,
    .summary = "a secret or config whose file is empty or too large",
    .why =
        "Secrets and configs are part of the managers' log, so Swarm limits their size: a secret has 1 to 511999 "
        "bytes, "
        "a config 1 to 1023999. One more is refused (config data must be larger than 0 and less than 1024000 bytes), "
        "when the networks and the objects before it have been made; docker stack config looks at no file. Checked "
        "if the file is next to the stack file.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/api/validation/secrets.go; seen on engines 20.10, 26.1 "
        "and 28",
    .fix = "Split the file into several, or put what is large into the image or a volume; leave out what is empty.",
    .automatic = by_hand::kElsewhere,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::content_refused
