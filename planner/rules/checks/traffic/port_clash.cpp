// Published ports that Swarm refuses together.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <tuple>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/ports_taken.hpp"

namespace planner::rules::port_clash {
namespace {

constexpr const char* kHelpForOneService = "publish one of them on another port";
constexpr const char* kHelp =
    "publish one of them on another port, or put a proxy in front of both. If they run on different nodes, you can "
    "also publish the port with `mode: host` in both; each then answers only on its own nodes";

struct Published {
  const model::Service* service = nullptr;
  const model::PortMapping* port = nullptr;
};

/// Sorted by content, so that the order in the file does not decide which of two services gets the finding.
std::vector<Published> published_ports(const stackfile::StackFile& stack) {
  std::vector<Published> ports;
  for (const model::Service& service : stack.services)
    for (const model::PortMapping& port : service.ports)
      if (port.published) ports.push_back({&service, &port});
  std::ranges::stable_sort(ports, {}, [](const Published& p) {
    return std::tie(*p.port->protocol, *p.port->published, p.service->name, p.port->count, *p.port->mode,
                    *p.port->target);
  });
  return ports;
}

/// The scheduler places two services with the same host port on different nodes.
bool clash(const Published& a, const Published& b) {
  const bool overlap = a.port->protocol == *b.port->protocol && *b.port->published <= a.port->last_published();
  return overlap &&
         (a.service == b.service ? a.port->is_host() == b.port->is_host() : !a.port->is_host() || !b.port->is_host());
}

void check_clashes(const stackfile::StackFile& stack, std::vector<text::Finding>& findings) {
  const std::vector<Published> ports = published_ports(stack);
  const Published* fixed = nullptr;  // the last one without a variable: a default between two must not hide their clash
  for (std::size_t i = 1; i < ports.size(); ++i) {
    if (!ports[i - 1].port->is_assumed()) fixed = &ports[i - 1];
    const Published& b = ports[i];
    const Published& a = fixed != nullptr && clash(*fixed, b) ? *fixed : ports[i - 1];
    if (!clash(a, b)) continue;
    const bool first = a.service->name < b.service->name;
    const Published& at = first ? a : b;
    const Published& other = first ? b : a;
    findings.push_back(unless_set(
        a.port->is_assumed() || b.port->is_assumed(),
        {.message = {fmt::format("services.{} publishes port {}/{}, which services.{} publishes too", at.service->name,
                                 *b.port->published, *b.port->protocol, other.service->name),
                     "the engine refuses the one created second"},
         .where = at.port->where,
         .place = at.service->name,
         .help = a.service == b.service ? kHelpForOneService : kHelp,
         .bearing = {.kind = text::Bearing::Kind::certain,
                     .clause = fmt::format("port {}/{} is published twice, and the engine refuses the service that it "
                                           "creates second",
                                           *b.port->published, *b.port->protocol),
                     .services = {at.service->name, other.service->name}}}));
  }
}

void check_dnsrr(const stackfile::StackFile& stack, std::vector<text::Finding>& findings) {
  for (const model::Service& service : stack.services) {
    if (service.endpoint_mode != "dnsrr") continue;
    for (const model::PortMapping& port : service.ports) {
      if (port.is_host() || port.mode.how() == model::Given::at_deploy) continue;
      findings.push_back(unless_set(
          service.endpoint_mode.is_assumed() || port.mode.is_assumed(),
          {.message = {fmt::format("services.{} has endpoint_mode dnsrr and publishes a port through the routing mesh",
                                   service.name),
                       "the engine refuses it"},
           .where = port.where,
           .place = service.name,
           .help = "mode: host for the port, or endpoint_mode: vip"}));
    }
  }
}

/// Every port is compared with every other one, so their number has a limit.
std::vector<Published> first_ports(const stackfile::StackFile& stack) {
  constexpr std::size_t most = 1'000;
  std::vector<Published> ports = published_ports(stack);
  if (ports.size() > most) ports.resize(most);
  return ports;
}

/// Of different files. The scheduler places two services with the same host port on different nodes.
bool overlap(const model::PortMapping& a, const model::PortMapping& b) {
  return a.protocol == *b.protocol && *a.published <= b.last_published() && *b.published <= a.last_published() &&
         (!a.is_host() || !b.is_host());
}

/// A service without an image in one of the files is one service in both.
bool is_same(const model::Service& a, const model::Service& b) {
  return a.name == b.name && !(a.image.is_given() && b.image.is_given());
}

/// The ports of a running Swarm, without those of services that the file may replace: STACK_NAME for NAME.
stackfile::StackFile running_ports(const FileAndLayout& in) {
  stackfile::StackFile running{.file = "the running Swarm"};
  for (const model::Service& service : in.layout.services) {
    const auto replaces = [&](const model::Service& own) { return service.name.ends_with("_" + own.name); };
    if (service.placeholder || std::ranges::any_of(in.stack.services, replaces)) continue;
    running.services.push_back({.name = service.name, .image = service.image, .ports = service.ports});
  }
  return running;
}

std::vector<text::Finding> check_running_beside(const stackfile::StackFile& stack, const model::RunningBeside& beside) {
  std::vector<text::Finding> findings =
      ports_taken(stack, {.file = "the running Swarm", .services = beside.of_other_stacks}, is_same, true);
  for (text::Finding& finding : findings)
    if (finding.severity == text::Severity::error) finding.bearing.kind = text::Bearing::Kind::certain;
  std::ranges::move(ports_taken(stack, {.file = "the running Swarm", .services = beside.maybe_replaced}, is_same),
                    std::back_inserter(findings));
  return findings;
}

}  // namespace

/// Ports of the running Swarm and of the earlier files.
std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  const auto has_ports = [](const model::Service& service) { return !service.ports.empty(); };
  if (std::ranges::none_of(in.stack.services, has_ports)) return findings;
  if (in.layout.running_beside)
    findings = check_running_beside(in.stack, *in.layout.running_beside);
  else if (in.layout.live)
    findings = ports_taken(in.stack, running_ports(in), is_same);
  for (const stackfile::StackFile& other : in.files) {
    if (&other == &in.stack || in.stack.found) break;
    std::ranges::move(ports_taken(in.stack, other, is_same, in.one_swarm), std::back_inserter(findings));
  }
  return findings;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_clashes(stack, findings);
  check_dnsrr(stack, findings);
  return findings;
}

}  // namespace planner::rules::port_clash

namespace planner::rules {

std::vector<text::Finding> ports_taken(const stackfile::StackFile& stack, const stackfile::StackFile& other,
                                       SameService same, bool one_swarm) {
  std::vector<text::Finding> findings;
  const std::vector<port_clash::Published> here = port_clash::first_ports(stack);
  if (here.empty()) return findings;
  for (const port_clash::Published& theirs : port_clash::first_ports(other))
    for (const port_clash::Published& ours : here)
      if (port_clash::overlap(*ours.port, *theirs.port) && !same(*ours.service, *theirs.service))
        findings.push_back(unless_set(
            ours.port->is_assumed() || theirs.port->is_assumed(),
            {.severity = one_swarm ? text::Severity::error : text::Severity::warning,
             .message = {fmt::format("services.{} publishes port {}/{}, which services.{} of {} publishes too",
                                     ours.service->name, *ours.port->published, *ours.port->protocol,
                                     theirs.service->name, other.file),
                         "in one Swarm the engine refuses the one created second"},
             .where = ours.port->where,
             .place = ours.service->name,
             .help = port_clash::kHelp,
             .among_stacks = true}));
  return findings;
}

}  // namespace planner::rules
