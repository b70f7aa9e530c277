// Finds the ports that Compose keeps from some clients: by an address of the port or of its networks, or because the
// service has only internal networks. Swarm opens every published port on all addresses.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

std::string text_below(const yaml::YamlValue* mapping, std::string_view key) {
  const yaml::YamlValue* value = mapping == nullptr ? nullptr : mapping->get(key);
  return value == nullptr ? "" : value->text;
}

/// Returns a clause that says how the networks of a service limit a port without an address, or an empty string.
std::string limit_of_networks(const yaml::YamlValue& service, const yaml::YamlValue* definitions) {
  std::vector<std::string> names{"default"};
  if (const yaml::YamlValue* own = service.get("networks"); own != nullptr && !own->entries.empty()) {
    names.clear();
    for (const yaml::YamlField& entry : own->entries) names.push_back(entry.key);
  }
  std::string limit = "is not published by Compose, because the service has only internal networks";
  for (const std::string& name : names) {
    const yaml::YamlValue* network = definitions == nullptr ? nullptr : definitions->get(name);
    if (network == nullptr || text_below(network, "driver") == "overlay") return "";  // It is written for Swarm.
    if (text::same_word(text_below(network, "internal"), "true")) continue;
    const std::string address = text_below(network->get("driver_opts"), "com.docker.network.bridge.host_binding_ipv4");
    if (docker::is_every_address(address)) return "";
    limit = fmt::format("is meant for the address {} of the network {}", address, name);
  }
  return limit;
}

/// Returns "8080:80/udp", or ":80" if Swarm chooses the published port. A range has an item for each of its ports.
std::string short_form_of(const yaml::YamlValue& first, const yaml::YamlValue& last) {
  const auto range = [&](std::string_view key) {
    const std::string from = text_below(&first, key), to = text_below(&last, key);
    return from == to ? from : from + "-" + to;
  };
  const std::string protocol = text_below(&first, "protocol");
  return fmt::format("{}:{}{}", range("published"), range("target"),
                     protocol.empty() || protocol == "tcp" ? "" : "/" + protocol);
}

void note_ports_of(Conversion& conversion, const yaml::YamlField& service, const std::vector<yaml::YamlValue>& ports,
                   const std::string& limit_without_address) {
  for (auto first = ports.begin(), end = first; first != ports.end(); first = end) {
    end = std::find_if(first, ports.end(), [&](const yaml::YamlValue& port) { return port.where != first->where; });
    const auto address = conversion.port_addresses.find(first->where);
    const bool is_on_host = text_below(&*first, "mode") == "host";
    const bool is_for_swarm = first->where.file <= 0 || is_on_host;
    std::string limit = is_for_swarm ? "" : limit_without_address;
    if (address != conversion.port_addresses.end())
      limit = docker::is_every_address(address->second) ? "" : "is meant for the address " + address->second;
    if (limit.empty()) continue;
    const std::string port = short_form_of(*first, *std::prev(end));
    conversion.changes.push_back(
        {.kind = model::ComposeChange::Kind::left_out,
         .file = conversion.file_of(first->where),
         .where = first->where,
         .path = fmt::format("services.{}.ports.host_ip", service.key),
         .explanation = fmt::format("the port {} {}", port.substr(port.starts_with(':') ? 1 : 0), limit),
         .opened_port = is_on_host ? "host_ip: 0.0.0.0" : "\"0.0.0.0:" + port + "\""});
  }
}

}  // namespace

void note_opened_ports(Conversion& conversion, const yaml::YamlValue& root) {
  const yaml::YamlValue* services = root.get("services");
  if (services == nullptr) return;
  for (const yaml::YamlField& service : services->entries)
    if (const yaml::YamlValue* ports = service.value.get("ports"))
      note_ports_of(conversion, service, ports->items, limit_of_networks(service.value, root.get("networks")));
}

}  // namespace planner::compose
