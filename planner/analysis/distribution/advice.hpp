#pragma once
// Where the members of a quorum should be: on the present sites, and with one more.
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/distribution/seats.hpp"

namespace planner::distribution {

struct Arrangement {
  ByZone zones;
  Counts counts;  // by seat; of today's arrangement, the members that are up
  Size size;
  std::vector<model::DomainIndex> fatal;       // single domains whose loss stops the quorum
  int changes = 0;                             // members added and removed, zone by zone
  int seat_changes = 0;                        // the same, with moves inside a zone and members that are replaced
  std::vector<std::string> missed_goals = {};  // as keys of [goals]; with a new site, only the survival goals
  std::vector<Tolerance> tolerances = {};
  std::vector<std::string> worse = {};  // levels of which it survives fewer losses at once than today
};

/// Why a domain stays fatal on the present sites.
struct Obstacle {
  enum class Kind {
    everything,  // the domain holds every node
    two_sites,   // the level has just two domains
    partition,   // its loss cuts the links between the others
    few_nodes,   // too few nodes could be members
    conflict,    // it could be survived, but only at the price of another domain or of a goal
  };
  Kind kind = Kind::conflict;
  std::string level;
  std::vector<std::string> ids;  // the domain; for two_sites, both
};

struct Advice {
  Arrangement now, best;
  std::optional<Arrangement> with_new_site;  // nullopt if one more site does not help
  std::optional<Obstacle> obstacle;          // nullopt if `best` has no fatal domain
  bool proved = true;                        // false: a search ended at its limit, and a better layout may exist
};

/// Unless a command asks for all, it has only the managers, and only if something is wrong with them.
struct AllAdvice {
  std::optional<Advice> managers;
  std::map<std::size_t, Advice> quorums;  // by index in Application::parts
};

/// `seating` holds today's members and the candidate sizes. If it has room for none of these, `best` is `now`.
Advice advise(Seating seating, const model::Cluster& cluster, Size now);

}  // namespace planner::distribution
