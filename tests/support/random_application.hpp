#pragma once
// Small random layouts with services and a data quorum, and what brute force says about them. It knows the machines and
// the rules of placement by itself, and uses nothing of the analysis.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

struct DrawnHost {
  std::string name, region, zone;  // the zone with its region
  bool manager = false, drained = false;
  int tag = 0;  // the value of a label
};

struct DrawnService {
  std::string name;
  int replicas = 1;  // 0: global
  int max_per_node = 0;
  int tag = -1;      // the label that it needs; -1: none
  std::string zone;  // that it needs; may be empty
  bool host_port = false, volume = false, votes = false;
};

using HostNames = std::set<std::string>;

struct DrawnApplication {
  std::vector<DrawnHost> hosts;
  std::vector<DrawnService> services;
  std::vector<std::string> outside;           // a host for each further member of the quorum
  std::map<std::string, HostNames> domains;   // by id
  std::map<std::string, std::string> levels;  // by the id of a domain
  std::string spec;                           // the quorum is named q
};

DrawnApplication draw_application(std::uint64_t seed);

/// The services of the spec with their labels, as the commands see them.
model::Cluster open_application(const std::string& spec);

/// Every way to put the tasks on hosts within the hard limits; a host is repeated for each task.
std::vector<std::vector<std::string>> all_placements(const DrawnApplication& drawn, const DrawnService& service);

struct QuorumByForce {
  int members = 0;
  int least_left = 0, most_left = 0;

  bool may_stop() const { return least_left <= members / 2; }
};

QuorumByForce quorum_by_force(const DrawnApplication& drawn, const HostNames& lost);

/// True if with some placement no task is left, and none starts elsewhere with its data.
bool service_may_stop(const DrawnApplication& drawn, const DrawnService& service, const HostNames& lost);

bool managers_stop(const DrawnApplication& drawn, const HostNames& lost);

}  // namespace planner::test
