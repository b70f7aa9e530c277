// Without a Swarm, each host runs every container, and only one of them can have a published port or a container name.
// A variable counts as its default, as it does for the load balancers.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

struct HostPort {
  std::string service, address, protocol;
  docker::PortRange published, target;

  /// For one target, Docker gives each container a free port of the range.
  int most_containers() const { return target.count() == 1 ? published.count() : 1; }
};

/// Returns nullopt if Docker may choose any port.
std::optional<HostPort> host_port_of(const std::string& service, const yaml::YamlValue& port) {
  const auto field = [&](std::string_view key) { return *docker::read_text(port.get(key)); };
  const std::optional<docker::ShortPort> parsed =
      port.is_scalar()
          ? docker::parse_port(*docker::read_text(&port))
          : docker::ShortPort{.address = field("host_ip"),
                              .published = docker::parse_port_range(field("published")),
                              .target = docker::parse_port_range(field("target")).value_or(docker::PortRange{}),
                              .protocol = field("protocol").empty() ? "tcp" : field("protocol")};
  if (!parsed || !parsed->published || (parsed->published->first == 0 && parsed->published->variable.empty()))
    return std::nullopt;
  return HostPort{service, parsed->address, parsed->protocol, *parsed->published, parsed->target};
}

bool covers(std::string_view address, std::string_view other) {
  const bool is_ipv6 = other.find(':') != std::string_view::npos;
  return address.empty() || address == other || address == (is_ipv6 ? "::" : "0.0.0.0");
}

/// Compose takes an entry that a service repeats only once.
bool is_repeated(const HostPort& a, const HostPort& b) {
  return a.service == b.service && a.address == b.address &&
         a.published.first - a.target.first == b.published.first - b.target.first;
}

bool overlap(const docker::PortRange& a, const docker::PortRange& b) {
  return a.variable == b.variable && a.first <= b.last && b.first <= a.last;
}

bool clash(const HostPort& a, const HostPort& b) {
  return overlap(a.published, b.published) && a.protocol == b.protocol && !is_repeated(a, b) &&
         a.most_containers() == 1 && b.most_containers() == 1 &&
         (covers(a.address, b.address) || covers(b.address, a.address));
}

std::string words_of(const docker::PortRange& ports) {
  if (!ports.variable.empty()) return "port " + ports.variable;
  return ports.count() == 1 ? fmt::format("port {}", ports.first) : fmt::format("ports {}-{}", ports.first, ports.last);
}

struct Host {
  Conversion& conversion;
  std::vector<HostPort> ports = {};
  std::map<std::string, std::string> services_by_container = {};

  void refuse(const yaml::YamlField& service, std::string_view key, const yaml::YamlValue& at, std::string_view message,
              std::string help) const {
    conversion.error(at, fmt::format("services.{}.{}", service.key, key), message, std::move(help));
  }
  int containers_of(const yaml::YamlField& service) const;
  void take_name(const yaml::YamlField& service, const yaml::YamlValue& written, int containers);
  void take_port(const yaml::YamlField& service, const yaml::YamlValue& written, int containers);
};

/// Returns 1 if a variable without a default decides the number. Reports a number that Compose refuses.
int Host::containers_of(const yaml::YamlField& service) const {
  const yaml::YamlValue* deploy = service.value.get("deploy");
  model::Value<int> containers;
  for (const auto& [key, written] : {std::pair("deploy.replicas", deploy ? deploy->get("replicas") : nullptr),
                                     std::pair("scale", service.value.get("scale"))}) {
    const model::Value<int> count = docker::read_int(written);
    if (count.how() == model::Given::invalid)
      refuse(service, key, *written, fmt::format("\"{}\" is not a number of containers", written->text),
             "write a whole number, 0 or more");
    else if (count && containers && *count != *containers)
      refuse(service, key, *written,
             fmt::format("it is {} and deploy.replicas is {}, so docker compose refuses the file", *count, *containers),
             "remove one of them");
    else if (count)
      containers = count;
  }
  return containers.value_or(1);
}

void Host::take_name(const yaml::YamlField& service, const yaml::YamlValue& written, int containers) {
  const std::string name = *docker::read_text(&written);
  if (name.empty()) return;
  const auto [other, is_free] = services_by_container.emplace(name, service.key);
  if (containers > 1)
    refuse(
        service, "container_name", written,
        fmt::format("each host would run {} containers named {}, so docker compose refuses the file", containers, name),
        "remove container_name");
  else if (!is_free)
    refuse(service, "container_name", written,
           fmt::format("the container of {} is named {} too, so docker compose refuses the file", other->second, name),
           "give one of them another name");
}

void Host::take_port(const yaml::YamlField& service, const yaml::YamlValue& written, int containers) {
  const std::optional<HostPort> port = host_port_of(service.key, written);
  if (!port) return;
  const auto other = std::ranges::find_if(ports, [&](const HostPort& each) { return clash(each, *port); });
  if (containers > port->most_containers())
    refuse(service, "ports", written,
           fmt::format("each host would run {} containers that publish {}, and only {} can start", containers,
                       words_of(port->published), port->most_containers()),
           "remove replicas or scale, because every service host runs the service already");
  else if (other != ports.end())
    refuse(service, "ports", written,
           fmt::format("{} already publishes {} on each host, so this container cannot start", other->service,
                       words_of(other->published)),
           "publish another port");
  ports.push_back(*port);
}

}  // namespace

void check_clashes_on_host(Conversion& conversion, const yaml::YamlValue& services) {
  if (conversion.keeps_variables()) return;  // The first conversion has checked the values that are known.
  Host host{conversion};
  for (const yaml::YamlField& service : services.entries) {
    const int containers = host.containers_of(service);
    if (service.value.find("profiles") != nullptr) continue;
    if (const yaml::YamlValue* name = service.value.get("container_name")) host.take_name(service, *name, containers);
    if (const yaml::YamlValue* ports = service.value.get("ports"); ports != nullptr && containers > 0)
      for (const yaml::YamlValue& port : ports->items) host.take_port(service, port, containers);
  }
}

}  // namespace planner::compose
