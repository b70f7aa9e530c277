// driver_opts with `encrypted: false`, which still turns encryption on.
#include <fmt/format.h>

#include "planner/docker/docker_values.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::encryption_switched_on {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
    driver_opts:
      encrypted: "false"
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
)"}};

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks)
    for (const stackfile::StackLabel& option : network.driver_opts) {
      if (option.key != "encrypted" || (docker::docker_boolean(option.value) != false && option.value != "0")) continue;
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = fmt::format("networks.{} says encrypted: \"{}\" and is encrypted: the driver checks only that "
                                  "the option exists, not its value",
                                  network.key, option.value),
           .where = option.where,
           .help = "remove the option"});
    }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "encryption-switched-on",
    .severity = text::Severity::warning,
    .summary = "a network option encrypted that says false, which encrypts",
    .why =
        "The overlay driver encrypts a network as soon as its options hold the key `encrypted`, whatever the "
        "value. Each packet then goes through IPsec: 26 bytes less of each frame, IP protocol 50 has to be let "
        "through between all nodes, and throughput falls.\n"
        "Source: https://github.com/moby/moby/blob/master/daemon/libnetwork/drivers/overlay/ov_network.go",
    .fix = "Take the option out for a plain network; `encrypted: \"\"` says yes.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::encryption_switched_on
