#include "planner/commands/drills/balancer_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/base/text/base64.hpp"

namespace planner::drills {
namespace {

std::uint64_t take_varint(std::string_view& bytes) {
  std::uint64_t value = 0;
  for (int shift = 0; !bytes.empty() && shift < 64; shift += 7) {
    const auto byte = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    value |= std::uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80) break;
  }
  return value;
}

/// WireField holds a field of a Protocol Buffers message. The fields of an endpoint are varints or length-delimited.
struct WireField {
  std::uint64_t id = 0;
  int number = 0;
  std::string_view bytes;
};

std::vector<WireField> fields_of(std::string_view message) {
  constexpr std::uint64_t kWithLength = 2;
  std::vector<WireField> fields;
  while (!message.empty()) {
    const std::uint64_t key = take_varint(message), value = take_varint(message);
    const std::string_view bytes = message.substr(0, (key & 7U) == kWithLength ? value : 0);
    message.remove_prefix(bytes.size());
    fields.push_back({key >> 3U, static_cast<int>(value), bytes});
  }
  return fields;
}

IngressPort port_of(std::string_view message) {
  enum : std::uint64_t { kProtocol = 2, kTarget = 3, kPublished = 4 };
  IngressPort port;
  for (const WireField& field : fields_of(message)) {
    if (field.id == kProtocol && field.number != 0) port.protocol = field.number == 1 ? "udp" : "sctp";
    if (field.id == kTarget) port.target = field.number;
    if (field.id == kPublished) port.published = field.number;
  }
  return port;
}

std::string address_in(std::string_view bytes) {
  return bytes.find_first_not_of("0123456789.") == std::string_view::npos ? std::string(bytes) : "";
}

TaskEndpoint endpoint_of(std::string_view message) {
  enum : std::uint64_t { kVirtualAddress = 4, kAddress = 5, kPort = 6, kDisabled = 9 };
  TaskEndpoint endpoint;
  for (const WireField& field : fields_of(message)) {
    if (field.id == kVirtualAddress) endpoint.virtual_address = address_in(field.bytes);
    if (field.id == kAddress) endpoint.address = address_in(field.bytes);
    if (field.id == kPort) endpoint.ports.push_back(port_of(field.bytes));
    if (field.id == kDisabled) endpoint.disabled = field.number != 0;
  }
  return endpoint;
}

}  // namespace

std::vector<TaskEndpoint> read_endpoint_table(std::string_view json) {
  const nlohmann::json table = nlohmann::json::parse(json, nullptr, false);
  const nlohmann::json::json_pointer entries("/details/entries");
  std::vector<TaskEndpoint> endpoints;
  if (!table.is_object() || !table.contains(entries)) return endpoints;
  for (const nlohmann::json& entry : table[entries])
    if (TaskEndpoint endpoint = endpoint_of(text::from_base64(entry.value("value", ""))); !endpoint.address.empty())
      endpoints.push_back(std::move(endpoint));
  return endpoints;
}

std::string balancer_rules(std::vector<TaskEndpoint> endpoints, bool first) {
  std::ranges::sort(endpoints, {}, &TaskEndpoint::address);
  std::map<std::string, std::vector<std::string>> destinations;  // Each key is the match of a rule.
  std::string known;
  for (const TaskEndpoint& endpoint : endpoints) {
    known += fmt::format("-A TASKS -d {0} -j ACCEPT\n-A TASKS -s {0} -m conntrack --ctdir REPLY -j ACCEPT\n",
                         endpoint.address);
    if (endpoint.disabled || endpoint.virtual_address.empty()) continue;
    destinations["-d " + endpoint.virtual_address].push_back(endpoint.address);
    for (const IngressPort& port : endpoint.ports)
      destinations[fmt::format("-p {} -m addrtype --dst-type LOCAL -m {} --dport {}", port.protocol, port.protocol,
                               port.published)]
          .push_back(fmt::format("{}:{}", endpoint.address, port.target));
  }
  // IPVS ends a connection to a task that has left the table when the next packet comes (expire_nodest_conn).
  // The two tables change one after the other, so a new task must be let through before it gets connections.
  std::string rules = "*filter\n:TASKS - [0:0]\n";
  if (first) rules += "-A FORWARD -j TASKS\n";
  rules += known + "-A TASKS -p tcp -j REJECT --reject-with tcp-reset\nCOMMIT\n";
  rules += "*nat\n:BALANCE - [0:0]\n";
  if (first) rules += "-A PREROUTING -j BALANCE\n-A POSTROUTING -m conntrack --ctstate DNAT -j MASQUERADE\n";
  for (const auto& [match, tasks] : destinations)
    for (std::size_t i = 0; i < tasks.size(); ++i)
      rules += fmt::format("-A BALANCE {} -m statistic --mode nth --every {} --packet 0 -j DNAT --to-destination {}\n",
                           match, tasks.size() - i, tasks[i]);
  return rules + "COMMIT\n";
}

std::string node_rules(const std::vector<TaskEndpoint>& of_ingress, const std::string& address, bool first) {
  std::set<IngressPort> ports;
  for (const TaskEndpoint& endpoint : of_ingress) ports.insert(endpoint.ports.begin(), endpoint.ports.end());
  std::string rules = "*nat\n:BALANCE - [0:0]\n";
  for (const IngressPort& port : ports)
    rules += fmt::format("-A BALANCE -p {0} -m {0} --dport {1} -j DNAT --to-destination {2}\n", port.protocol,
                         port.published, address);
  if (!first) return rules + "COMMIT\n";
  return rules + fmt::format(
                     "-I PREROUTING -m addrtype --dst-type LOCAL -j BALANCE\n"
                     "-I OUTPUT -m addrtype --dst-type LOCAL -j BALANCE\n"
                     "-I POSTROUTING -d {0} -m addrtype --src-type LOCAL -j MASQUERADE\n"
                     "COMMIT\n*filter\n"
                     "-I DOCKER-USER -d {0} -j ACCEPT\n"
                     "-I DOCKER-USER -s {0} -j ACCEPT\n"
                     "COMMIT\n",
                     address);
}

}  // namespace planner::drills
