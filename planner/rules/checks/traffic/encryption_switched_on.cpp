// driver_opts with `encrypted: false`, which still turns encryption on.
#include <fmt/format.h>

#include "planner/base/docker/docker_values.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::encryption_switched_on {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks)
    for (const model::Pair& option : network.driver_opts) {
      if (option.name != "encrypted" || (docker::docker_boolean(*option.value) != false && option.value != "0"))
        continue;
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("networks.{} says encrypted: \"{}\" and is encrypted", network.key, *option.value),
                       "the driver checks only that the option exists, not its value"},
           .where = option.value.where,
           .help = "remove the option"});
    }
  return findings;
}

}  // namespace

extern const RulePage page;  // encryption_switched_on.md

extern const Rule rule{
    .name = "encryption-switched-on",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::encryption_switched_on
