// Log files that grow until the disk is full.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::log_without_limit {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    logging:
      driver: json-file
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    logging:
      driver: json-file
      options: { max-size: 10m, max-file: "3" }
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  const yaml::YamlField* logging = in.written.value.find("logging");
  const yaml::YamlField* driver = logging == nullptr ? nullptr : logging->value.find("driver");
  if (driver == nullptr || driver->value.text != "json-file") return {};
  const yaml::YamlField* options = logging->value.find("options");
  if (options != nullptr && options->value.find("max-size") != nullptr) return {};
  return {{.severity = text::Severity::info,
           .message = fmt::format("services.{} writes its log to json-file without max-size: the file grows until the "
                                  "disk of the node is full",
                                  in.service.name),
           .where = driver->where,
           .help = "options: {max-size: 10m, max-file: \"3\"}; or the driver local, which has a limit"}};
}

}  // namespace

extern const Rule rule{
    .name = "log-without-limit",
    .severity = text::Severity::info,
    .summary = "the log driver json-file without a limit",
    .why =
        "json-file has no limit of its own: max-size is -1. A full disk stops every service of the node, and "
        "on a manager the Raft log too. Reported only where a file names the driver: daemon.json can have "
        "limits for all others.\nSource: https://docs.docker.com/engine/logging/drivers/json-file/",
    .fix = "Set max-size and max-file, or use the driver local, which keeps 100 MB a container.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::log_without_limit
