// Encrypted networks on engines that cannot carry them.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/rules/hazards.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::encrypted_network_on_engine {
namespace {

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
  for (const model::Service& service : stack.services)
    if (held_to_windows(service) &&
        std::ranges::any_of(service.networks, [&](const model::Attachment& each) { return each.name == network; }))
      return Reason{.text = fmt::format("Windows nodes cannot join it: the tasks of {} never start", service.name),
                    .cure = "remove encrypted, or put this service on a network of its own"};
  return std::nullopt;
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const std::optional<Reason> everywhere = find_reason(in.layout);
  for (const stackfile::StackObject& network : in.stack.networks) {
    const auto option =
        std::ranges::find_if(network.driver_opts, [](const model::Pair& each) { return each.name == "encrypted"; });
    if (option == network.driver_opts.end()) continue;
    const std::optional<Reason> windows = reason_on_windows(in.stack, network.key);
    const std::optional<Reason>& reason = windows ? windows : everywhere;
    if (!reason) continue;
    findings.push_back(
        {.severity = reason->severity,
         .message = fmt::format("networks.{} is encrypted, and {}", network.key, reason->text),
         .where = option->value.is_given() ? option->value.where : option->name.where,
         .help = reason->cure,
         .bearing = {reason->severity == text::Severity::error ? text::Bearing::Kind::doubt : text::Bearing::Kind::none,
                     "",
                     {network.key},
                     services_with(in.stack, "networks", network.key)}});
  }
  return findings;
}

}  // namespace planner::rules::encrypted_network_on_engine
