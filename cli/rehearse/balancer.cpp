#include "cli/rehearse/balancer.hpp"

#include <fmt/format.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <tuple>

#include "cli/process/process.hpp"
#include "cli/rehearse/http.hpp"
#include "cli/rehearse/network.hpp"
#include "planner/commands/drills/balancer_rules.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::TaskEndpoint;

constexpr double kPause = 0.25;  // The unit is seconds. Swarm gives the nodes 2 s to learn that a task will stop.
constexpr std::size_t kDigitsOfNetwork = 9;
constexpr int kDiagnosticPort = 23771;
constexpr const char* kInputFile = "/run/balancer";
constexpr const char* kIngress = "ingress_sbox";

/// BalancedNetwork tracks the namespace in which an engine balances the load of one network. The engine creates the
/// namespace anew with the network's first task.
struct BalancedNetwork {
  bool forwards = false;
  std::string id = {};
  std::string rules = {};  // These iptables rules are installed. The text is empty at first.
  std::set<std::string> addresses = {};
  // Only the ingress network uses the next two fields.
  std::string on_bridge = {};
  std::string node_rules = {};
};

std::string id_of_network(const std::string& namespace_name) {
  const HttpReply reply = http_to_socket("/run/docker.sock", {.path = "/networks", .limit = 2});
  const nlohmann::json networks = nlohmann::json::parse(reply.body, nullptr, false);
  if (!networks.is_array()) return "";
  for (const nlohmann::json& network : networks) {
    const std::string id = network.value("Id", "");
    if (namespace_name == (network.value("Ingress", false) ? kIngress : "lb_" + id.substr(0, kDigitsOfNetwork)))
      return id;
  }
  return "";
}

/// A new namespace takes this setting from the real machine. Docker turns it on there, but only where it runs itself.
bool turn_on_forwarding(const std::string& namespace_file) {
  const InNetwork inside(namespace_file);
  return inside.entered() && std::ofstream("/proc/sys/net/ipv4/ip_forward") << 1 << std::flush;
}

/// An engine starts the server that shows its tables only when it reads its settings again.
void ask_for_diagnostics() {
  std::ofstream("/etc/docker/daemon.json") << nlohmann::json{{"network-diagnostic-port", kDiagnosticPort}};
  if (pid_t engine = 0; std::ifstream("/run/docker/pid") >> engine) kill(engine, SIGHUP);
}

bool feed(const Programs& programs, std::vector<std::string> words, const std::string& input) {
  std::ofstream(kInputFile) << input;
  words.front() = find_program(programs.path, words.front());
  Command command{std::move(words), programs.environment};
  command.input_file = kInputFile;
  const Outcome outcome = run_program(command);
  if (!outcome.ok()) fmt::print(stderr, "the balancer cannot set its rules: {}\n", outcome.err);
  return outcome.ok();
}

bool set_rules(const Programs& programs, const std::string& rules) {
  return feed(programs, {"iptables-restore", "--wait", "--noflush"}, rules);
}

/// Returns the address of this namespace on the node's bridge, or an empty string if it has none yet.
std::string address_on_bridge(const Programs& programs) {
  std::istringstream words(run_program({{programs.ip, "-4", "-brief", "address", "show", "eth1"}, {}}).out);
  std::string device, state, address;
  words >> device >> state >> address;
  return address.substr(0, address.find('/'));
}

/// Makes this namespace answer for the virtual addresses, and forward their connections. The addresses are not put on
/// eth0, because the engine removes an address from there with the last task of its service.
bool serve(const Programs& programs, const std::vector<TaskEndpoint>& endpoints, BalancedNetwork& network) {
  std::set<std::string> addresses;
  for (const TaskEndpoint& endpoint : endpoints)
    if (!endpoint.virtual_address.empty()) addresses.insert(endpoint.virtual_address);
  std::string changes;
  for (const std::string& address : addresses) changes += fmt::format("address replace {}/32 dev lo\n", address);
  for (const std::string& address : network.addresses)
    if (!addresses.contains(address)) changes += fmt::format("address delete {}/32 dev lo\n", address);
  if (!feed(programs, {"ip", "-batch", "-"}, changes)) return false;
  network.addresses = std::move(addresses);
  for (const char* device : {"all", "eth0"})
    for (const char* setting : {"send_redirects", "arp_ignore"})
      std::ofstream(fmt::format("/proc/sys/net/ipv4/conf/{}/{}", device, setting)) << 0;
  return set_rules(programs, planner::drills::balancer_rules(endpoints, network.rules.empty()));
}

/// Forwards the published ports of the node to the ingress network.
void publish_ports(const Programs& programs, const std::string& namespace_file,
                   const std::vector<TaskEndpoint>& endpoints, BalancedNetwork& ingress) {
  if (ingress.on_bridge.empty())
    if (const InNetwork inside(namespace_file); inside.entered()) ingress.on_bridge = address_on_bridge(programs);
  std::string rules = planner::drills::node_rules(endpoints, ingress.on_bridge, false);
  if (ingress.on_bridge.empty() || rules == ingress.node_rules) return;
  std::ofstream("/proc/sys/net/ipv4/conf/docker_gwbridge/route_localnet") << 1;
  if (set_rules(programs, planner::drills::node_rules(endpoints, ingress.on_bridge, ingress.node_rules.empty())))
    ingress.node_rules = std::move(rules);
}

void balance(const Programs& programs, const std::filesystem::path& namespace_file, BalancedNetwork& network) {
  const HttpReply table = http_to_address(
      "127.0.0.1", kDiagnosticPort, {.path = "/gettable?json&tname=endpoint_table&nid=" + network.id, .limit = 2});
  if (table.refused) ask_for_diagnostics();
  if (!table.ok()) return;
  const std::vector<TaskEndpoint> endpoints = planner::drills::read_endpoint_table(table.body);
  if (std::string rules = planner::drills::balancer_rules(endpoints, false); rules != network.rules) {
    const InNetwork inside(namespace_file);
    if (inside.entered() && serve(programs, endpoints, network)) network.rules = std::move(rules);
  }
  if (namespace_file.filename() == kIngress) publish_ports(programs, namespace_file, endpoints, network);
}

}  // namespace

bool kernel_has_ipvs(const Programs& programs) {
  if (const std::string modprobe = find_program(programs.path, "modprobe"); !modprobe.empty())
    run_program({{modprobe, "-q", "ip_vs"}, programs.environment});
  return access("/proc/net/ip_vs", F_OK) == 0;
}

void run_balancer(const Programs& programs, bool has_ipvs) {
  // A new namespace may reuse the inode of an old one, so the key includes the creation time.
  std::map<std::tuple<ino_t, time_t, long>, BalancedNetwork> known;
  for (;; pause_for(kPause)) {
    decltype(known) present;
    std::error_code failed;
    for (const std::filesystem::directory_entry& file :
         std::filesystem::directory_iterator("/run/docker/netns", failed)) {
      const std::string name = file.path().filename();
      struct stat status {};
      if ((name != kIngress && !name.starts_with("lb_")) || stat(file.path().c_str(), &status) != 0) continue;
      const std::tuple key(status.st_ino, status.st_ctim.tv_sec, status.st_ctim.tv_nsec);
      BalancedNetwork& network = present[key] = std::move(known[key]);
      if (!network.forwards) network.forwards = turn_on_forwarding(file.path());
      if (has_ipvs) continue;
      if (network.id.empty()) network.id = id_of_network(name);
      if (!network.id.empty()) balance(programs, file.path(), network);
    }
    known = std::move(present);
  }
}

}  // namespace rehearse
}  // namespace cli
