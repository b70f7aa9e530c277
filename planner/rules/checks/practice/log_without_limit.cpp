// Log files that grow until the disk is full.
#include <fmt/format.h>

#include "planner/base/docker/read_value.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::log_without_limit {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  const yaml::YamlField* logging = in.written.value.find("logging");
  const yaml::YamlField* driver = logging == nullptr ? nullptr : logging->value.find("driver");
  if (driver == nullptr || docker::read_text(&driver->value) != "json-file") return {};
  const yaml::YamlField* options = logging->value.find("options");
  if (options != nullptr && options->value.find("max-size") != nullptr) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("services.{} writes its log to json-file without max-size", in.service.name),
                       "the file grows until the disk of the node is full"},
           .where = driver->where,
           .help = "options: {max-size: 10m, max-file: \"3\"}; or the driver local, which has a limit"}};
}

}  // namespace

extern const RulePage page;  // log_without_limit.md

extern const Rule rule{
    .name = "log-without-limit",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::log_without_limit
