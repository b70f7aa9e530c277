#include "planner/commands/drills/probe.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <set>
#include <span>

#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::drills {
namespace {

constexpr int kLastPort = 65535, kHttpPort = 80, kHttpsPort = 443;
constexpr std::size_t kLongestProbe = 2000;

std::optional<Probe> parse_probe(const std::string& written) {
  static const std::regex as_option(R"((?:([\w.-]*):)?(\d{1,5})(/[!-~]*)?)");
  static const std::regex as_address(R"(https?://([\w.-]+)(?::(\d{1,5}))?(/[!-~]*)?)");
  std::smatch parts;
  if (written.size() > kLongestProbe ||
      (!std::regex_match(written, parts, as_option) && !std::regex_match(written, parts, as_address)))
    return std::nullopt;
  const int usual_port = written.starts_with("https://") ? kHttpsPort : kHttpPort;
  Probe probe{parts[1], parts[2].matched ? std::stoi(parts[2]) : usual_port, parts[3].matched ? parts[3].str() : "/"};
  if (probe.port == 0 || probe.port > kLastPort) return std::nullopt;
  probe.is_https = written.starts_with("https://") || (probe.port == kHttpsPort && !written.starts_with("http://"));
  return probe;
}

bool is_dashboard(const model::Service& service) {
  return std::ranges::any_of(service.labels, [](const model::Pair& label) { return label.value == "api@internal"; });
}

/// Returns the host names in the rules of Traefik's routers.
std::set<std::string> routed_hosts(std::span<const model::Service> services) {
  constexpr std::string_view kStart = "Host(`";
  std::set<std::string> hosts;
  for (const model::Service& service : services)
    for (const model::Pair& label : service.labels) {
      const std::size_t at = label.value->find(kStart);
      if (!label.name->starts_with("traefik.http.routers.") || at == std::string::npos || is_dashboard(service))
        continue;
      const std::string rest = label.value->substr(at + kStart.size());
      if (const std::optional<Probe> probe = parse_probe("http://" + rest.substr(0, rest.find('`'))))
        hosts.insert(probe->host);
    }
  return hosts;
}

bool is_host_network(const yaml::YamlField& definition) {
  const stackfile::StackObject network = stackfile::read_object(definition);
  return network.external && network.name.value_or(definition.key) == "host";
}

/// Sets Probe::on_mesh. Returns why no node can answer, or an empty string if one may.
std::string find_port(Probe& probe, const stackfile::Stack& stack) {
  std::set<int> published;
  for (const model::Service& service : stack.services)
    for (const model::PortMapping& port : service.ports) {
      if (!port.published || *port.protocol != "tcp") continue;
      published.insert(*port.published);
      if (probe.port < *port.published || probe.port > port.last_published()) continue;
      probe.on_mesh = !port.is_host();
      return "";
    }
  probe.on_mesh = false;
  if (std::ranges::any_of(stack.definitions.networks, is_host_network)) return "";
  if (published.empty()) return "no service publishes a TCP port, so no client can reach the application";
  std::vector<std::string> numbers;
  for (const int port : published) numbers.push_back(std::to_string(port));
  return fmt::format("no service publishes the port {}; the stack publishes {}", probe.port, text::enumerate(numbers));
}

}  // namespace

ProbeReading read_probe(std::string_view written, const stackfile::Stack& stack) {
  ProbeReading reading{parse_probe(std::string(written))};
  if (!reading.probe)
    return {std::nullopt, "write PORT/PATH, such as 80/health, or with a host name, such as shop.example:80/health"};
  if (std::string error = find_port(*reading.probe, stack); !error.empty()) return {std::nullopt, std::move(error)};
  if (const std::set<std::string> hosts = routed_hosts(stack.services); reading.probe->host.empty() && !hosts.empty()) {
    reading.probe->host = *hosts.begin();
    reading.note = fmt::format("The probe asked for the host {}, which a router of Traefik names.", *hosts.begin());
    if (hosts.size() > 1)
      reading.note += fmt::format(" For another one, write --probe {}:{}{}.", *hosts.rbegin(), reading.probe->port,
                                  reading.probe->path);
  }
  return reading;
}

}  // namespace planner::drills
