#pragma once
// One network namespace for each engine, all joined by a bridge in the sandbox's own namespace, or by one for each
// zone. To cut two engines off, a rule at each end silently drops packets from the other, like a broken cable.
// For distance between zones, each has a port of a switch that keeps frames for half of the round trip.
#include <span>
#include <string>
#include <vector>

#include "cli/rehearse/packet_switch.hpp"
#include "cli/rehearse/programs.hpp"
#include "planner/commands/drills/network_rehearsal.hpp"
#include "planner/commands/drills/rehearsal.hpp"

namespace cli::inline rehearse {

/// What a cable needs of a machine: its address and its zone.
struct CableEnd {
  std::string address;  // IPv4
  std::string zone = {};
};
using CableEnds = planner::IndexedVector<planner::drills::MachineIndex, CableEnd>;

/// Creates the bridge and the link of every machine. `zones`: each of these has a bridge of its own, and nothing joins
/// them yet. Throws Error.
void lay_cables(const Programs& programs, const CableEnds& machines, std::span<const std::string> zones = {});

/// The bridge of a zone, by its index.
std::string bridge_of(std::size_t zone);

/// Unplugs the cable of a machine, or plugs it in again.
void plug(const Programs& programs, planner::drills::MachineIndex machine, bool in);

void cut(const Programs& programs, const planner::drills::RehearsedEngines& engines,
         const planner::drills::Drill& drill);
void heal(const Programs& programs, const planner::drills::RehearsedEngines& engines,
          const planner::drills::Drill& drill);

/// The name of a machine's network namespace, for `ip netns`.
std::string network_of(planner::drills::MachineIndex machine);

/// The file of that namespace.
std::string network_file(planner::drills::MachineIndex machine);

/// While it exists, this thread and the programs that it starts are in another network namespace.
class InNetwork {
 public:
  explicit InNetwork(const std::string& file);
  ~InNetwork();
  InNetwork(const InNetwork&) = delete;
  InNetwork& operator=(const InNetwork&) = delete;

  bool entered() const { return entered_; }

 private:
  int before_;
  bool entered_ = false;
};

/// Joins the bridges of the zones, until the sandbox ends. Throws Error.
PacketSwitch join_zones(const Programs& programs, const planner::drills::RehearsalPlan& plan);

/// What happens to frames between two zones outside of drills.
Passage usual_passage(const planner::drills::RehearsalPlan& plan, std::size_t from, std::size_t to);

}  // namespace cli::inline rehearse
