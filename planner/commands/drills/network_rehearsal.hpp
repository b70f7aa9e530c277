#pragma once
// The data of a rehearsal of the network: its machines, which region should answer the clients of each edge after each
// loss, and which one did.
#include <optional>
#include <string>
#include <vector>

#include "planner/commands/drills/rehearsal.hpp"

namespace planner::drills {

/// HAProxy sends no more requests to a machine without power after this many seconds: two checks, 2 s apart, of 2 s
/// each.
constexpr double kNoticedByHaproxyS = 7;
/// What a busy machine may need for that.
constexpr double kNoticedAtLatestS = 30;

using MachineIndex = Index<struct NetworkMachine>;

/// The engines of a Swarm run on the first machines, in their order.
constexpr MachineIndex machine_of(EngineIndex engine) { return MachineIndex(engine.value()); }

struct NetworkMachine {
  std::string name;       // host name; of a managed load balancer, the place
  std::string region;     // id
  std::string address;    // that clients and other machines use
  std::string cable;      // of its network card: with tunnels its public address, else `address`
  bool answers = false;   // a web server there, or a task of the Swarm, answers with the name of the region
  bool balances = false;  // HAProxy runs there, as haproxy.sh configures it
};

struct RehearsedEdge {
  std::string id;
  MachineIndex balancer{};   // which its clients ask, if they have no DNS
  std::string home;          // the region that answers before any loss; empty: none
  std::string country = {};  // of its clients, whom DNS sends to this edge; empty: they ask its load balancer
};

/// A DNS server with gdnsd.conf and gdnsd.zone as `plan` writes them, on a machine that never fails. Its clients are in
/// 20.i.0.0/16 for edge i.
struct RehearsedDns {
  std::string config, zone;
  std::string zone_name;  // of the file
  std::string database;   // of the countries of the clients, in MaxMind's format
  std::string question;   // the name that clients resolve
};

struct NetworkDrill {
  std::string title;  // "eu.fra fails"
  std::vector<MachineIndex> down;
  std::vector<std::optional<std::string>>
      answers;  // by edge: the region; empty: none; nullopt: the edge itself is lost, and its clients have no DNS
};

struct NetworkPlan {
  std::string name;  // of the cluster
  std::string file;  // the spec's path as the user wrote it
  int port = 0;      // that clients ask
  IndexedVector<MachineIndex, NetworkMachine> machines;
  std::vector<RehearsedEdge> edges;
  std::optional<RehearsedDns> dns;  // nullopt: clients know their load balancer
  std::vector<NetworkDrill> drills;
  std::string wireguard;  // wireguard.sh; empty: the plan has no tunnels
  std::string haproxy;    // haproxy.sh
  RehearsalPlan swarm;    // see machine_of; without engines: the plan is decentralized
  std::vector<std::string> notes;
};

/// What the clients of one edge saw.
struct EdgeSeen {
  std::string answers;  // the region that answered at the end; empty: none
  std::optional<double>
      after;  // seconds from the loss until it answered all requests; 0: it always did; nullopt: never
};

struct NetworkDrillSeen {
  std::vector<EdgeSeen> edges;      // in the order of NetworkPlan::edges
  std::optional<double> recovered;  // seconds from the return until every edge was served as before
};

struct NetworkSeen {
  double joined = 0;  // seconds that wireguard.sh took
  double served = 0;  // seconds from then until every edge was served
  std::vector<NetworkDrillSeen> drills;
  std::string trouble;       // why it ended early; empty if it did not
  RehearsalSeen swarm = {};  // how its engines started
};

/// One sentence for each edge that was not answered as predicted.
std::vector<std::string> differences(const NetworkPlan& plan, const NetworkDrill& drill, const NetworkDrillSeen& seen);

/// Number of drills that were not tried or not as predicted.
std::size_t count_differing(const NetworkPlan& plan, const NetworkSeen& seen);

}  // namespace planner::drills
