// Without a Swarm there is no routing mesh, so only one container on each host can publish a port.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

struct HostPort {
  std::string service, address, protocol;
  int first = 0, last = 0;
};

/// Returns nullopt if Docker may choose the port, as it does for one target and a range, or if a variable decides it.
std::optional<HostPort> fixed_port_of(const std::string& service, const yaml::YamlValue& port) {
  const auto field = [&](std::string_view key, const char* otherwise) {
    return port.get(key) == nullptr ? otherwise : port.get(key)->text;
  };
  const std::optional<docker::ShortPort> parsed =
      port.is_scalar() ? docker::parse_port(port.text)
                       : docker::ShortPort{.address = field("host_ip", ""),
                                           .published = docker::parse_port_range(field("published", "")),
                                           .protocol = field("protocol", "tcp")};
  if (!parsed || !parsed->published || parsed->published->first == 0 ||
      parsed->published->count() > parsed->target.count())
    return std::nullopt;
  return HostPort{service, parsed->address, parsed->protocol, parsed->published->first, parsed->published->last};
}

bool takes_all_addresses(const HostPort& port) { return port.address.empty() || port.address == "0.0.0.0"; }

bool clash(const HostPort& a, const HostPort& b) {
  return a.service != b.service && a.first <= b.last && b.first <= a.last && a.protocol == b.protocol &&
         (a.address == b.address || takes_all_addresses(a) || takes_all_addresses(b));
}

/// Returns 1 if a variable without a default decides the number.
int containers_of(const yaml::YamlValue& service) {
  const yaml::YamlValue* deploy = service.get("deploy");
  const yaml::YamlValue* count = deploy == nullptr ? nullptr : deploy->get("replicas");
  if (count == nullptr) count = service.get("scale");
  return docker::read_int(count).value_or(1);
}

}  // namespace

void check_host_ports(Conversion& conversion, const yaml::YamlValue& services) {
  std::vector<HostPort> taken;
  for (const yaml::YamlField& service : services.entries) {
    const yaml::YamlValue* ports = service.value.get("ports");
    const int containers = containers_of(service.value);
    if (ports == nullptr || containers == 0 || service.value.find("profiles") != nullptr) continue;
    const std::string path = fmt::format("services.{}.ports", service.key);
    for (const yaml::YamlValue& written : ports->items) {
      const std::optional<HostPort> port = fixed_port_of(service.key, written);
      if (!port) continue;
      const auto other = std::ranges::find_if(taken, [&](const HostPort& each) { return clash(each, *port); });
      if (containers > 1)
        conversion.error(written, path,
                         fmt::format("each host would run {} containers that publish port {}, and only one can start",
                                     containers, port->first),
                         "remove replicas or scale, because every service host runs the service already");
      else if (other != taken.end())
        conversion.error(written, path,
                         fmt::format("{} publishes port {} on each host too, so only one of the two can start",
                                     other->service, std::max(port->first, other->first)),
                         "give one of them another port");
      taken.push_back(*port);
    }
  }
}

}  // namespace planner::compose
