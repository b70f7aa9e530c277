#pragma once
// Random applications with all that makes a verdict hard: links, autoscaled pools, reservations, spreads, restart
// policies and every kind of mount. The generator knows by itself which nodes reach the data of each service.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace planner::test {

enum class Keeps { nothing, everywhere, on_server, in_zone, on_node, somewhere };

struct BusyService {
  Keeps data = Keeps::nothing;
  std::string server;  // with Keeps::on_server
};

struct BusyApplication {
  std::string spec, stack;                     // cluster.toml and stack.yml
  std::string smaller;                         // the spec without the node `leaving`
  std::string leaving;                         // a worker that serves no storage
  std::vector<std::string> hosts;              // those with a name
  std::map<std::string, std::string> domains;  // the level of each zone and region
  std::map<std::string, BusyService> services;
  bool pools = false;  // some machines have no name
  bool goal = false;   // [goals] has application = { zone = 1 }
};

BusyApplication draw_busy_application(std::uint64_t seed);

}  // namespace planner::test
