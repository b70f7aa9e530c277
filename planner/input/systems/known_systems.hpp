#pragma once
// The systems that keep a quorum of their own: how each one votes, and how a service shows that it is a member.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/systems/program_settings.hpp"

namespace planner::systems {

/// What the settings of one server say about its cluster.
struct Seat {
  std::string sign = {};                // the setting that makes it part of a cluster; empty: another may name it
  std::string cluster = {};             // the name of the cluster; servers with different names are never together
  std::vector<std::string> peers = {};  // addresses that it joins or watches: "etcd2:2380"
  int listed = 0;                       // voters, if it lists them all
  int expected = 0;                     // voters that it waits for; there may be more
  int weight = 1;                       // 0: it does not vote
  int at_least = 0;                     // a setting that raises the majority
  std::string locality = {};            // the failure domain that the server is told it is in
  bool guessed = false;                 // the value that says whether it votes is not known
  bool by_image = false;                // the name of its image is the only sign
  bool plain = false;  // several such servers are a cluster even without a sign: nobody runs them separately
};

struct System {
  std::string_view name;     // "ZooKeeper"
  std::string_view images;   // words, one of which is in the name of its image
  std::string_view servers;  // programs that start a server
  std::string_view clients;  // programs in the same image that do not
  std::string_view rule;     // who votes, and how many are needed
  std::string_view without;  // what happens without a quorum: "takes no writes"
  std::string_view source;   // of the rule
  /// Nullopt if the service is not a server that could vote. `name` is that of the service, in lower case.
  std::optional<Seat> (*seat)(const ProgramSettings& settings, std::string_view image, std::string_view name);
  int most_voters = 0;  // of any number of servers, only this many vote; 0: all
};

std::span<const System> known_systems();

/// Returns null for an unknown name.
const System* find_system(std::string_view name);

struct Server {
  const System* system = nullptr;
  Seat seat = {};
};

/// Nullopt for a service that is no server of a known system: a client, an exporter, a job, anything else.
std::optional<Server> server_of(const model::Service& service);

}  // namespace planner::systems
