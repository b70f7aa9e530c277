// Without a Swarm, each host runs every container, and only one of them can have a published port or a container name.
// A variable counts as its default, as it does for the load balancers.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

/// One entry of `ports`. Each container takes one of the published ports for each target.
struct Publisher {
  const yaml::YamlField* service;
  const yaml::YamlValue* written;
  docker::ShortPort port;
  int containers;

  const docker::PortRange& published() const { return *port.published; }
};

/// Returns nullopt if Docker may choose any port.
std::optional<docker::ShortPort> read_published(const yaml::YamlValue& written) {
  const auto field = [&](std::string_view key) { return *docker::read_text(written.get(key)); };
  std::optional<docker::ShortPort> port =
      written.is_scalar()
          ? docker::parse_port(*docker::read_text(&written))
          : docker::ShortPort{.address = field("host_ip"),
                              .published = docker::parse_port_range(field("published")),
                              .target = docker::parse_port_range(field("target")).value_or(docker::PortRange{}),
                              .protocol = field("protocol").empty() ? "tcp" : text::lower_case(field("protocol"))};
  if (port && port->published && (port->published->first > 0 || !port->published->variable.empty())) return port;
  return std::nullopt;
}

bool covers(std::string_view address, std::string_view other) {
  const bool is_ipv6 = other.find(':') != std::string_view::npos;
  return address.empty() || address == other || address == (is_ipv6 ? "::" : "0.0.0.0");
}

/// Compose takes an entry that a service repeats only once.
bool is_repeated(const Publisher& a, const Publisher& b) {
  const auto address = [](const Publisher& each) { return each.port.address.empty() ? "0.0.0.0" : each.port.address; };
  const auto shift = [](const Publisher& each) { return each.published().first - each.port.target.first; };
  const auto spare = [](const Publisher& each) { return each.published().count() - each.port.target.count(); };
  return a.service == b.service && address(a) == address(b) && shift(a) == shift(b) && spare(a) == spare(b) &&
         (spare(a) == 0 || a.published().first == b.published().first);
}

bool exclude_each_other(const Publisher& a, const Publisher& b) {
  return a.published().variable == b.published().variable && a.port.protocol == b.port.protocol && !is_repeated(a, b) &&
         (covers(a.port.address, b.port.address) || covers(b.port.address, a.port.address));
}

std::string words_of(const docker::PortRange& ports) {
  if (!ports.variable.empty()) return "port " + ports.variable;
  return ports.count() == 1 ? fmt::format("port {}", ports.first) : fmt::format("ports {}-{}", ports.first, ports.last);
}

struct Host {
  Conversion& conversion;
  std::map<int, std::vector<const Publisher*>> publishers_by_port = {};
  std::map<std::string, std::string> services_by_container = {};

  void refuse(const yaml::YamlField& service, std::string_view key, const yaml::YamlValue& at, std::string_view message,
              std::string help) const {
    conversion.error(at, fmt::format("services.{}.{}", service.key, key), message, std::move(help));
  }
  int containers_of(const yaml::YamlField& service) const;
  void take_name(const yaml::YamlField& service, const yaml::YamlValue& written, int containers);
  void take_ports(const Publisher& publisher);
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

void Host::take_ports(const Publisher& publisher) {
  const docker::PortRange& range = publisher.published();
  std::int64_t missing = std::int64_t{publisher.containers} * publisher.port.target.count();
  const Publisher* rival = nullptr;
  for (int port = range.first; port <= range.last && missing > 0; ++port) {
    std::vector<const Publisher*>& others = publishers_by_port[port];
    const auto other = std::ranges::find_if(others, [&](auto* each) { return exclude_each_other(*each, publisher); });
    if (other != others.end()) {
      rival = *other;
    } else {
      others.push_back(&publisher);
      --missing;
    }
  }
  if (missing == 0) return;
  const std::string or_set = range.variable.empty() ? "" : "; or set the variable in an env file of the spec";
  if (rival != nullptr)
    refuse(*publisher.service, "ports", *publisher.written,
           fmt::format("{} also publishes {} on each host, so not all containers can start", rival->service->key,
                       words_of(rival->published())),
           "publish another port" + or_set);
  else
    refuse(*publisher.service, "ports", *publisher.written,
           fmt::format("each host would run {} containers that publish {}, and only {} can start", publisher.containers,
                       words_of(range), range.count() / publisher.port.target.count()),
           "remove replicas or scale, because every service host runs the service already" + or_set);
}

}  // namespace

void check_clashes_on_host(Conversion& conversion, const yaml::YamlValue& services) {
  Host host{conversion};
  std::vector<Publisher> publishers;
  for (const yaml::YamlField& service : services.entries) {
    if (service.value.find("profiles") != nullptr) continue;
    const int containers = host.containers_of(service);
    if (const yaml::YamlValue* name = service.value.get("container_name")) host.take_name(service, *name, containers);
    if (const yaml::YamlValue* ports = service.value.get("ports"))
      for (const yaml::YamlValue& written : ports->items)
        if (std::optional<docker::ShortPort> port = read_published(written))
          publishers.push_back({&service, &written, std::move(*port), containers});
  }
  // If the range that ends first takes its lowest free ports first, then only a real shortage is refused.
  std::ranges::stable_sort(publishers, {}, [](const Publisher& each) { return each.published().last; });
  for (const Publisher& publisher : publishers) host.take_ports(publisher);
}

}  // namespace planner::compose
