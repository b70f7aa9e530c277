#include "cli/rehearse/network.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"

namespace cli::inline rehearse {
namespace {

constexpr const char* kBatch = "/run/rehearsal/ip";

/// Runs several `ip` commands in one network namespace; in the sandbox's own if `network` is empty.
void batch(const Programs& programs, const std::string& network, const std::string& lines) {
  std::ofstream(kBatch) << lines;
  std::vector<std::string> argv{programs.ip};
  if (!network.empty()) argv.insert(argv.end(), {"-n", network});
  argv.insert(argv.end(), {"-batch", kBatch});
  const Outcome outcome = run_program({argv, programs.environment});
  if (!outcome.ok()) throw Error(ExitCode::machine, Message("ip failed: {}", Lines{outcome.err}));
}

/// Rules for the ends of each pair of parted engines: drop the traffic from the other end, or accept it again.
void rules(const Programs& programs, const planner::drills::RehearsedEngines& engines,
           const planner::drills::Drill& drill, std::string_view verb) {
  std::map<planner::drills::EngineIndex, std::string> lines;
  const auto drop = [&](planner::drills::EngineIndex at, planner::drills::EngineIndex from) {
    lines[at] += fmt::format("rule {} priority 100 from {}/32 blackhole\n", verb, engines[from].address);
  };
  for (const auto& [a, b] : drill.parted) {
    if (drill.kind != planner::drills::DrillKind::one_way) drop(a, b);
    drop(b, a);
  }
  for (const auto& [engine, text] : lines) batch(programs, network_of(machine_of(engine)), text);
}

/// The end of a machine's cable in the bridge.
std::string plug_of(planner::drills::MachineIndex machine) { return fmt::format("p{}", machine.value()); }

}  // namespace

std::string network_of(planner::drills::MachineIndex machine) { return fmt::format("e{}", machine.value()); }

std::string network_file(planner::drills::MachineIndex machine) { return "/run/netns/" + network_of(machine); }

InNetwork::InNetwork(const std::string& file) : before_(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC)) {
  const int other = open(file.c_str(), O_RDONLY | O_CLOEXEC);
  entered_ = before_ >= 0 && other >= 0 && setns(other, CLONE_NEWNET) == 0;
  close(other);
}

InNetwork::~InNetwork() {
  if (entered_) setns(before_, CLONE_NEWNET);
  close(before_);
}

std::string bridge_of(std::size_t zone) { return fmt::format("zone{}", zone); }

void lay_cables(const Programs& programs, const CableEnds& machines, std::span<const std::string> zones) {
  mkdir("/run/netns", 0755);
  std::string room = "link set lo up\n";
  for (std::size_t zone = 0; zone < std::max<std::size_t>(zones.size(), 1); ++zone)
    room += fmt::format("link add {0} type bridge\nlink set {0} up\n", bridge_of(zone));
  for (const planner::drills::MachineIndex machine : machines.indices()) {
    const auto zone = std::ranges::find(zones, machines[machine].zone);
    room += fmt::format("netns add {0}\nlink add {1} type veth peer name eth0 netns {0}\nlink set {1} master {2} up\n",
                        network_of(machine), plug_of(machine),
                        bridge_of(zone == zones.end() ? 0 : static_cast<std::size_t>(zone - zones.begin())));
  }
  batch(programs, "", room);
  // Consult the table of local addresses after our rules, so that a rule can drop incoming packets.
  for (const planner::drills::MachineIndex machine : machines.indices())
    batch(programs, network_of(machine),
          fmt::format("link set lo up\naddress add {}/32 dev eth0\nlink set eth0 up\nroute add default dev eth0\n"
                      "rule add priority 1000 from all lookup local\nrule del priority 0 from all lookup local\n",
                      machines[machine].address));
}

void plug(const Programs& programs, planner::drills::MachineIndex machine, bool in) {
  batch(programs, "", fmt::format("link set {} {}\n", plug_of(machine), in ? "up" : "down"));
}

void cut(const Programs& programs, const planner::drills::RehearsedEngines& engines,
         const planner::drills::Drill& drill) {
  rules(programs, engines, drill, "add");
}

void heal(const Programs& programs, const planner::drills::RehearsedEngines& engines,
          const planner::drills::Drill& drill) {
  rules(programs, engines, drill, "del");
}

Passage usual_passage(const planner::drills::RehearsalPlan& plan, std::size_t from, std::size_t to) {
  const double ms = plan.distances ? plan.distances->ms[from][to] : 0;
  if (!std::isfinite(ms)) return {.loss = 1};
  planner::drills::ZoneWay way;
  if (plan.distances && !plan.distances->ways.empty()) way = plan.distances->ways[from][to];
  return {static_cast<float>(ms / 2), static_cast<float>(way.quality.loss),
          static_cast<float>(way.quality.jitter_ms / 2), static_cast<float>(way.quality.mbit), way.narrowest};
}

PacketSwitch join_zones(const Programs& programs, const planner::drills::RehearsalPlan& plan) {
  PacketSwitch between(plan.zones.size());
  for (std::size_t zone = 0; zone < plan.zones.size(); ++zone) {
    for (std::size_t to = 0; to < plan.zones.size(); ++to) between.set(zone, to, usual_passage(plan, zone, to));
    expect_success(
        run_program({{programs.ip, "link", "set", PacketSwitch::device_of(zone), "master", bridge_of(zone), "up"},
                     programs.environment}),
        "ip link");
  }
  return between;
}

}  // namespace cli::inline rehearse
