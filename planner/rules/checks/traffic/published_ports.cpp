// Ports that are not published as they should be.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <optional>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::port_leads_nowhere {
namespace {

constexpr double kMostPort = 65535;
constexpr std::string_view kUnheard = "nothing answers", unstarted = "no task of it starts";

struct Nowhere {
  std::string words, end, help;
  text::SourceRange where;
};

bool is_too_large(const yaml::YamlField* port) {
  return port != nullptr && docker::is_whole_number(port->value) && docker::number_of(port->value) > kMostPort;
}

/// Checks `published` separately: the manager cannot assign such a port, and the engine cannot open it.
std::optional<Nowhere> nowhere(const yaml::YamlValue& port) {
  if (port.is_scalar()) {
    const std::optional<docker::ShortPort> read = docker::parse_port(port.text);
    if (!read || !read->target.variable.empty() || read->target.first != 0) return std::nullopt;
    return Nowhere{fmt::format("the port {} leads to 0", text::shortened(port.text)), std::string(kUnheard),
                   "PUBLISHED:TARGET, each from 1", port.where};
  }
  if (!port.is_mapping()) return std::nullopt;
  const yaml::YamlField* published = port.find("published");
  const yaml::YamlField* target = port.find("target");
  if (is_too_large(published))
    return Nowhere{fmt::format("{} is not a port to publish", text::shortened(published->value.text)),
                   std::string(unstarted), "published: 1 to 65535", published->value.where};
  const std::string what =
      published == nullptr ? "a port" : fmt::format("the port {}", text::shortened(published->value.text));
  if (target == nullptr)
    return Nowhere{fmt::format("{} has no target", what), std::string(kUnheard), "target: the port of the container",
                   port.where};
  if (!is_too_large(target) && docker::number_of(target->value) != 0) return std::nullopt;
  const yaml::YamlField* mode = port.find("mode");
  const bool opened = is_too_large(target) && mode != nullptr && text::lower_case(mode->value.text) == "host";
  return Nowhere{fmt::format("{} leads to {}", what, text::shortened(target->value.text)),
                 std::string(opened ? unstarted : kUnheard), "target: 1 to 65535", target->value.where};
}

bool has_default(const yaml::YamlValue& port) {
  return docker::read_text(&port).is_assumed() ||
         std::ranges::any_of(port.entries, has_default, &yaml::YamlField::value);
}

yaml::YamlValue as_default(yaml::YamlValue port) {
  if (const model::Text text = docker::read_text(&port); text.is_assumed()) return yaml::new_plain(*text, port);
  for (yaml::YamlField& entry : port.entries) entry.value = as_default(std::move(entry.value));
  return port;
}

void check_service(const yaml::YamlField& service, std::vector<text::Finding>& findings) {
  const yaml::YamlField* ports = service.value.find("ports");
  if (ports == nullptr) return;
  for (const yaml::YamlValue& port : ports->value.items) {
    std::optional<Nowhere> found = nowhere(port);
    const bool assumed = !found && has_default(port);
    if (assumed) found = nowhere(as_default(port));
    if (!found) continue;
    const bool others_answer = found->end == kUnheard && ports->value.items.size() > 1;
    findings.push_back(unless_set(
        assumed,
        {.message = text::in_service(text::shortened(service.key),
                                     {found->words, fmt::format("docker stack deploy accepts it, and {}", found->end)}),
         .where = found->where,
         .place = text::shortened(service.key),
         .help = std::move(found->help),
         .bearing = {others_answer ? text::Bearing::Kind::condition : text::Bearing::Kind::certain}}));
  }
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField& service = in.written;
  check_service(service, findings);
  return findings;
}

}  // namespace planner::rules::port_leads_nowhere

namespace planner::rules::port_not_published {

std::vector<text::Finding> check(const Facts& facts) {
  static constexpr std::array<std::string_view, 1> kSaysMore{"only-port-dropped"};
  std::vector<text::Finding> findings;
  for (const stackfile::UnpublishedPorts& each : facts.stack.unpublished)
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} {} not published", fmt::join(each.ports, ", "),
                                 each.ports.size() == 1 ? "is" : "are"),
                     fmt::format("{} is one service a zone, and Swarm gives an ingress port to one service only",
                                 each.service)},
         .where = each.where,
         .place = each.service,
         .help = fmt::format(
             "mode = \"host\" on it, or the port on a service in front that reaches all zones by the name {}",
             each.service),
         .same_as = kSaysMore});
  return findings;
}

}  // namespace planner::rules::port_not_published

namespace planner::rules::port_range_large {
namespace {

constexpr int kMostPorts = 500;  // our threshold: 2,001 are reported to time out, and Docker states no limit

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  int mesh = 0, host = 0;
  for (const model::PortMapping& port : in.service.ports) (port.is_host() ? host : mesh) += port.count;
  if (mesh + host <= kMostPorts) return {};
  const auto largest = std::ranges::max_element(in.service.ports, {}, &model::PortMapping::count);
  const std::string cost =
      mesh > host ? fmt::format("every node sets up {} firewall rules and {} open sockets for them", 3 * mesh, mesh)
                  : fmt::format("each node that runs a task starts up to {} proxy processes for them", host);
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("services.{} publishes {} ports", in.service.name, mesh + host),
                       fmt::format("{}, and tasks may time out before they start", cost)},
           .where = largest->where,
           .help = "leave ports out and put the service on the node's own network: networks: [node], and at the top "
                   "networks: { node: { external: true, name: host } }; or publish fewer ports"}};
}

}  // namespace planner::rules::port_range_large
