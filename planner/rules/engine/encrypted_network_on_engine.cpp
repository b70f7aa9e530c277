// Encrypted networks on engines that cannot carry them.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/engine_facts.hpp"
#include "planner/docker/swarm_defaults.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_pins.hpp"

namespace planner::rules::encrypted_network_on_engine {
namespace {

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([cluster]
engine = "24.0.2"

[network]
data_path_port = 4790

[fra]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
)"},
                                    {"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
    driver_opts:
      encrypted: ""
)"}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([cluster]
engine = "24.0.3"

[network]
data_path_port = 4790

[fra]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
)"},
                                     {"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
    driver_opts:
      encrypted: ""
)"}};

constexpr const docker::EngineFact& kApart = docker::engine_fact("encryption-not-understood");
constexpr const docker::EngineFact& kOnePort = docker::engine_fact("encryption-on-one-port");
constexpr const docker::EngineFact& kGaps = docker::engine_fact("encryption-has-gaps");

struct Reason {
  text::Severity severity = text::Severity::error;
  std::string text{};
  std::string cure{};
};

std::string upgrade(const docker::EngineFact& fact, std::string_view version) {
  const std::optional<docker::Release> release = docker::mended_in(fact, version);
  return release ? fmt::format("upgrade to {} or later", docker::write_release(*release)) : std::string(fact.cure);
}

/// The first reason for which encrypted packets do not arrive, or not encrypted.
std::optional<Reason> find_reason(const model::Cluster& layout) {
  const auto has = [&](docker::Holds wanted) {
    return std::ranges::find_if(layout.engines, [&](const model::EngineGroup& group) {
      return !group.version.empty() && docker::holds(kApart, group.version) == wanted;
    });
  };
  const auto odd = has(docker::Holds::yes), other = has(docker::Holds::no);
  if (odd != layout.engines.end() && other != layout.engines.end())
    return Reason{.text = fmt::format("engines {} and {} do not understand each other's packets: no task on one "
                                      "reaches a task on the other through it",
                                      odd->version, other->version),
                  .cure = upgrade(kApart, odd->version)};
  const int port = layout.network.data_path_port.value_or(docker::kDefaultDataPathPort);
  if (port != docker::kDefaultDataPathPort && docker::holds_on_any(kOnePort, layout.engines) == docker::Holds::yes)
    return Reason{
        .text = fmt::format("engine {} encrypts only on port {}, and data_path_port is {}: it carries nothing "
                            "between nodes",
                            docker::worst(kOnePort, layout.engines)->version, docker::kDefaultDataPathPort, port),
        .cure = upgrade(kOnePort, docker::worst(kOnePort, layout.engines)->version)};
  if (docker::holds_on_any(kGaps, layout.engines) == docker::Holds::yes)
    return Reason{.severity = text::Severity::warning,
                  .text = fmt::format("engine {} takes in packets that are not encrypted, and may send such ones",
                                      docker::worst(kGaps, layout.engines)->version),
                  .cure = upgrade(kGaps, docker::worst(kGaps, layout.engines)->version)};
  return std::nullopt;
}

/// Engines on Windows do not encrypt.
std::optional<Reason> reason_on_windows(const stackfile::StackFile& stack, const std::string& network) {
  for (const stackfile::StackFileService& service : stack.services)
    if (held_to_windows(service) &&
        std::ranges::find(service.networks, network, &stackfile::WrittenText::text) != service.networks.end())
      return Reason{.text = fmt::format("Windows nodes cannot join it: the tasks of {} never start", service.name),
                    .cure = "remove encrypted, or put this service on a network of its own"};
  return std::nullopt;
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const std::optional<Reason> everywhere = find_reason(in.layout);
  for (const stackfile::StackObject& network : in.stack.networks) {
    const auto option = std::ranges::find(network.driver_opts, "encrypted", &stackfile::StackLabel::key);
    if (option == network.driver_opts.end()) continue;
    const std::optional<Reason> windows = reason_on_windows(in.stack, network.key);
    const std::optional<Reason>& reason = windows ? windows : everywhere;
    if (!reason) continue;
    findings.push_back({.severity = reason->severity,
                        .message = fmt::format("networks.{} is encrypted, and {}", network.key, reason->text),
                        .where = option->where,
                        .help = reason->cure});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "encrypted-network-on-engine",
    .severity = text::Severity::error,
    .wider = true,
    .running = true,
    .summary = "an encrypted network on engines that cannot carry it",
    .why =
        "Engines 29.0 to 29.2.0, 28.2.2, 25.0.13 and 25.0.14 mark encrypted packets in another way than all others: "
        "while a Swarm is upgraded from 28.5 to 29.2.0, its two halves are parted, though all nodes are Ready and "
        "names are found. Before 24.0.3 encryption works only on port 4789. Before 20.10.24, and on 23.0.0 to 23.0.2, "
        "packets that are not encrypted are let in. Engines on Windows do not encrypt at all.\n"
        "Source: https://github.com/moby/moby/issues/51798, https://github.com/moby/moby/pull/45637, "
        "https://github.com/moby/moby/security/advisories/GHSA-vwm3-crmr-xfxw, "
        "https://docs.docker.com/engine/network/drivers/overlay/",
    .fix =
        "Upgrade to the release that the finding names, in one step where two releases do not understand each other.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::encrypted_network_on_engine
