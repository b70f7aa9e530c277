// What happens inside the sandbox of a rehearsal of the network.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/director.hpp"
#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/engine.hpp"
#include "cli/rehearse/messages.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/traffic.hpp"
#include "embedded/on_machine.sh.hpp"

namespace cli::inline rehearse {
namespace {

namespace fs = std::filesystem;
using planner::drills::EdgeSeen;
using planner::drills::MachineIndex;
using planner::drills::NetworkDrill;
using planner::drills::NetworkDrillSeen;
using planner::drills::NetworkMachine;
using planner::drills::NetworkPlan;

constexpr double kServedLimitS = 180;  // until every edge must be served, at first and after each return
constexpr double kWatchedS = planner::drills::kNoticedByHaproxyS + 1;  // at least, so that late changes are seen
constexpr double kSettledLimitS = planner::drills::kNoticedAtLatestS + 5;
constexpr double kWholeLimitS = 600;  // until the Swarm is complete again
constexpr double kRejoinLimitS = 90;  // until docker is restarted on nodes that have not returned
constexpr int kSteady = 5;            // answers in a row

constexpr const char* kEveryAddress = "0.0.0.0";
constexpr const char* kDnsServer = "20.255.0.53";

struct Stage {
  const NetworkPlan& plan;
  const Programs& programs;
  const Speaker& speaker;
  RehearsalContext& swarm;

  /// Behind the machines of the plan: a client for each edge, then the DNS server.
  MachineIndex client_of(std::size_t edge) const { return MachineIndex(plan.machines.size() + edge); }
  MachineIndex dns_server() const { return client_of(plan.edges.size()); }

  /// The engine that runs on a machine; null: none.
  Engine* engine_on(MachineIndex machine) const {
    const planner::drills::EngineIndex engine(machine.value());
    return swarm.engines.has(engine) ? &swarm.engines[engine] : nullptr;
  }
  void furnish() const;
  void join() const;
  void balance() const;
  void publish() const;
  void serve() const;
  void deploy() const;
  std::vector<Door> doors() const;
  void cut_power_of(const std::vector<MachineIndex>& machines) const;
  void start_again(const std::vector<MachineIndex>& machines) const;
  bool all_serve() const;  // every load balancer runs its task
  void restart_missing() const;
  void wait_for_swarm(Clients& clients) const;
  NetworkDrillSeen run(const NetworkDrill& drill, Clients& clients) const;
};

void Stage::furnish() const {
  const fs::path home(kHome);
  furnish_machines(swarm.engines);
  for (const char* folder : {"/etc/wireguard", "/run/wireguard", "/run/haproxy"}) fs::create_directories(folder);
  std::ofstream(home / "on") << embedded::on_machine_sh;
  fs::permissions(home / "on", fs::perms::owner_all);
  CableEnds cables;
  for (const MachineIndex i : plan.machines.indices()) {
    const NetworkMachine& machine = plan.machines[i];
    const fs::path folder = home / std::to_string(i.value());
    fs::create_directories(folder / "wireguard");
    fs::create_directories(folder / "run");
    fs::create_directories(folder / "www");
    std::ofstream(folder / "www/index.html") << machine.region;
    for (const std::string& name : {machine.name, machine.address, machine.cable}) {
      std::error_code ignored;
      fs::create_symlink(folder, home / "names" / name, ignored);
    }
    cables.push_back({machine.cable});
  }
  for (std::size_t edge = 0; plan.dns && edge < plan.edges.size(); ++edge)
    cables.push_back({fmt::format("20.{}.0.1", edge)});
  if (plan.dns) cables.push_back({kDnsServer});
  lay_cables(programs, cables);
}

/// gdnsd with the files of the plan, where the head of gdnsd.conf puts them.
void Stage::publish() const {
  if (!plan.dns) return;
  for (const char* folder : {"/etc/gdnsd/zones", "/etc/gdnsd/geoip", "/run/gdnsd", "/var/lib/gdnsd"})
    fs::create_directories(folder);
  std::ofstream("/etc/gdnsd/config") << plan.dns->config;
  std::ofstream("/etc/gdnsd/zones/" + plan.dns->zone_name) << plan.dns->zone;
  std::ofstream("/etc/gdnsd/geoip/GeoLite2-Country.mmdb", std::ios::binary) << plan.dns->database;
  expect_success(run_program({{programs.bash, "-c", "gdnsd checkconf"}, programs.environment}), "gdnsd.conf");
  const std::string start =
      fmt::format("ip netns exec {} gdnsd start >{}/gdnsd.log 2>&1 &", network_of(dns_server()), kHome);
  expect_success(run_program({{programs.bash, "-c", start}, programs.environment}), "gdnsd");
}

/// The kernel's own WireGuard, or wireguard-go, which needs a device.
void check_wireguard(const Programs& programs) {
  const Outcome kernel =
      run_program({{programs.ip, "link", "add", "wireguard-try", "type", "wireguard"}, programs.environment});
  if (kernel.ok()) {
    run_program({{programs.ip, "link", "delete", "wireguard-try"}, programs.environment});
    return;
  }
  if (!run_program({{programs.bash, "-c", "command -v wireguard-go"}, programs.environment}).ok())
    throw Error(ExitCode::machine,
                "this kernel has no WireGuard, and there is no wireguard-go; on Debian: apt-get install wireguard-go");
  if (!fs::is_character_file("/dev/net/tun"))
    throw Error(ExitCode::machine,
                "this kernel has no WireGuard, and wireguard-go needs /dev/net/tun: modprobe tun; in a container: "
                "mkdir -p /dev/net && mknod /dev/net/tun c 10 200");
}

void Stage::join() const {
  if (plan.wireguard.empty()) return;
  check_wireguard(programs);
  std::ofstream(fmt::format("{}/wireguard.sh", kHome)) << plan.wireguard;
  Command script{{programs.bash, "wireguard.sh"}, programs.environment};
  script.environment.push_back("SWARMPLAN_ON=" + on_program());
  script.directory = kHome;
  script.limit = 120 + 15 * static_cast<double>(plan.machines.size());
  expect_success(run_program(script), "wireguard.sh");
}

void Stage::balance() const {
  std::ofstream(fmt::format("{}/haproxy.sh", kHome)) << plan.haproxy;
  for (const MachineIndex i : plan.machines.indices()) {
    const std::string& name = plan.machines[i].name;
    if (!plan.machines[i].balances) continue;
    Command print{{programs.bash, "haproxy.sh", "--print", name}, programs.environment};
    print.directory = kHome;
    const Outcome configuration = run_program(print);
    expect_success(configuration, "haproxy.sh --print " + name);
    const std::string file = fmt::format("{}/{}/haproxy.cfg", kHome, i.value());
    std::ofstream(file) << configuration.out;
    expect_success(run_program({{on_program(), name, "haproxy", "-D", "-f", file}, programs.environment}),
                   "HAProxy on " + name);
  }
}

void Stage::serve() const {
  for (const MachineIndex machine : plan.machines.indices())
    if (plan.machines[machine].answers && engine_on(machine) == nullptr)
      start_server({network_of(machine), kEveryAddress, plan.port}, plan.machines[machine].region);
}

/// A service of the Swarm answers on its load balancers, with the page of their machine.
void Stage::deploy() const {
  if (swarm.engines.empty()) return;
  const std::string service = fmt::format(
      "service create --detach --no-resolve-image --name rehearsal --network rehearsal --mode global "
      "--constraint node.labels.role==loadbalancer --publish mode=host,target=80,published={} "
      "--mount type=bind,readonly,target=/www,source={}/names/{{{{.Node.Hostname}}}}/www {} "
      "/bin/busybox httpd -f -p 80 -h /www",
      plan.port, kHome, plan.swarm.images.front());
  for (const std::string& command : {std::string("network create --driver overlay rehearsal"), service}) {
    std::istringstream words(command);
    std::string refusal;
    if (!through_a_manager(swarm, {std::istream_iterator<std::string>(words), {}}, kServedLimitS, refusal))
      throw Error(ExitCode::machine, fmt::format("docker {} failed: {}", command, refusal));
  }
}

std::vector<Door> Stage::doors() const {
  std::vector<Door> doors;
  for (std::size_t i = 0; i < plan.edges.size(); ++i) {
    const planner::drills::RehearsedEdge& edge = plan.edges[i];
    if (plan.dns && !edge.country.empty())
      doors.push_back({network_of(client_of(i)), kDnsServer, plan.port, plan.dns->question});
    else
      doors.push_back({network_of(edge.balancer), plan.machines[edge.balancer].address, plan.port});
  }
  return doors;
}

/// All cables first, so that no machine tells the others of its end.
void Stage::cut_power_of(const std::vector<MachineIndex>& machines) const {
  for (const MachineIndex machine : machines) plug(programs, machine, false);
  for (const MachineIndex machine : machines)
    if (Engine* const engine = engine_on(machine)) cut_power(*engine);
}

void Stage::start_again(const std::vector<MachineIndex>& machines) const {
  for (const MachineIndex machine : machines) {
    plug(programs, machine, true);
    if (Engine* const engine = engine_on(machine)) boot(*engine, programs, swarm.group);
  }
  wait_for_engines(swarm);
}

bool Stage::all_serve() const {
  const auto balancers = std::ranges::count(plan.swarm.engines, planner::model::Role::loadbalancer,
                                            &planner::drills::RehearsedEngine::role);
  const Outcome services =
      ask(programs, swarm.at(managers_on(swarm).front()), {"service", "ls", "--format", "{{.Replicas}}"});
  return services.out == fmt::format("{0}/{0}\n", balancers);
}

/// Now and then an engine that has booted again does not return to its Swarm (20.10.24, on a busy machine).
void Stage::restart_missing() const {
  const std::vector<std::string> missing = missing_nodes(swarm);
  for (Engine& engine : swarm.engines) {
    if (std::ranges::count(missing, engine.name) == 0) continue;
    speaker.doing(fmt::format("{} has not returned to the Swarm; restarting docker there", engine.name));
    shut_down(engine);
    boot(engine, programs, swarm.group);
  }
  wait_for_engines(swarm);
}

/// What is not back yet would be missing in the next drill.
void Stage::wait_for_swarm(Clients& clients) const {
  if (swarm.engines.empty()) return;
  const double start = now();
  for (double restarted = start; !wait_until_whole(swarm, 0);) {
    if (now() > restarted + kRejoinLimitS) {
      restart_missing();
      restarted = now();
    }
    if (now() > start + kWholeLimitS)
      throw Error(ExitCode::machine, fmt::format("the Swarm is not complete after {:.0f} s; it lacks {}", kWholeLimitS,
                                                 fmt::join(missing_nodes(swarm), ", ")));
    clients.listen(0.5);
  }
  const double whole = now();  // a load balancer that the spec drains never gets its task
  while (!all_serve() && now() < whole + kServedLimitS) clients.listen(0.5);
}

/// By edge; nullopt: nobody listens there.
using Expected = std::vector<std::optional<std::string>>;

bool all_answer(const std::vector<Hearing>& heard, const Expected& expected) {
  for (std::size_t i = 0; i < heard.size(); ++i)
    if (expected[i] && (heard[i].name != *expected[i] || heard[i].times < kSteady)) return false;
  return true;
}

/// Listens until everybody is answered as expected, for at least `least` seconds. Returns false after `limit`.
bool settles(Clients& clients, const Expected& expected, double least, double limit) {
  const double start = now();
  while (now() < start + limit) {
    clients.listen(0.2);
    if (now() >= start + least && all_answer(clients.heard(), expected)) return true;
  }
  return false;
}

Expected homes_of(const NetworkPlan& plan) {
  Expected homes;
  for (const planner::drills::RehearsedEdge& edge : plan.edges) homes.emplace_back(edge.home);
  return homes;
}

NetworkDrillSeen Stage::run(const NetworkDrill& drill, Clients& clients) const {
  NetworkDrillSeen seen;
  const double lost = now();
  cut_power_of(drill.down);
  settles(clients, drill.answers, kWatchedS, kSettledLimitS);
  for (const Hearing& hearing : clients.heard())
    seen.edges.push_back(
        {hearing.name, hearing.times < kSteady ? std::nullopt : std::optional(std::max(0.0, hearing.since - lost))});
  const double back = now();
  start_again(drill.down);
  if (settles(clients, homes_of(plan), 0, kServedLimitS)) seen.recovered = now() - back;
  return seen;
}

/// "edge.lon: nobody, predicted eu.fra"
std::string unserved(const NetworkPlan& plan, const std::vector<Hearing>& heard) {
  std::string text;
  for (std::size_t i = 0; i < heard.size(); ++i)
    if (heard[i].name != plan.edges[i].home)
      text += fmt::format("{}{}: {}, predicted {}", text.empty() ? "" : "; ", plan.edges[i].id,
                          heard[i].name.empty() ? "nobody" : heard[i].name,
                          plan.edges[i].home.empty() ? "nobody" : plan.edges[i].home);
  return text;
}

}  // namespace

void direct_network(const NetworkPlan& plan, const Programs& programs, const std::string& group, int messages) {
  const Speaker speaker{messages};
  RehearsalContext swarm{plan.swarm, programs, group, speaker, engines_off(plan.swarm)};
  const Stage stage{plan, programs, speaker, swarm};
  try {
    const double start = now();
    speaker.doing(0, fmt::format("joining {} machines{}", plan.machines.size(),
                                 plan.wireguard.empty() ? "" : " by wireguard.sh"));
    stage.furnish();
    stage.join();
    const double joined = now() - start;
    if (!swarm.engines.empty()) start_swarm(swarm);
    const double formed = now();
    speaker.doing(1, "starting load balancers, servers and clients");
    stage.serve();
    stage.deploy();
    stage.balance();
    stage.publish();
    Clients clients(stage.doors());
    if (!settles(clients, homes_of(plan), 0, kServedLimitS))
      throw Error(ExitCode::machine, fmt::format("some edges got no answer, or a wrong one, in {:.0f} s: {}",
                                                 kServedLimitS, unserved(plan, clients.heard())));
    speaker.served(joined, now() - formed);
    for (std::size_t i = 0; i < plan.drills.size(); ++i) {
      stage.wait_for_swarm(clients);
      speaker.doing(static_cast<int>(i) + 2, plan.drills[i].title);
      speaker.seen(stage.run(plan.drills[i], clients));
    }
  } catch (const std::exception& error) {
    speaker.trouble(error.what());
  }
}

}  // namespace cli::inline rehearse
