#pragma once
// What a service is to the application: whom it uses, and whether the application can do without it.
#include <string>
#include <vector>

namespace planner::model {

enum class Optional {
  no,
  tool,      // a known dashboard, exporter or log shipper, or an observer; required if a required service uses it
  job,       // it runs once; the same
  off,       // it has 0 replicas, publishes nothing, and no service uses it
  declared,  // by the user
};

/// Whether a new task serves only after somebody has unsealed it.
enum class Sealed { no, maybe, yes };

struct ServiceRole {
  std::vector<std::string> uses = {};      // names of services and quorums, "database", "storage"
  std::vector<std::string> routes = {};    // of a proxy: the services to which it passes requests
  std::vector<std::string> bound_to = {};  // of `uses`: members of a cluster of which it knows no other
  std::vector<std::string> replicas = {};  // of a primary: the services that copy it, and that nothing promotes
  Optional optional = Optional::no;
  bool proxy = false;
  bool published = false;  // clients outside the Swarm reach it
  bool store = false;      // a database, a cache or a queue
  bool cache = false;      // a store that usually holds nothing that cannot be made again
  bool server = false;     // of a replicated system, also if it runs alone
  bool routed = false;     // its labels ask a proxy for requests, which may be in another stack
  bool makes_backups = false;
  Sealed sealed = Sealed::no;
  std::string doubt = {};  // why its labels cannot be followed, a clause; may be empty
};

}  // namespace planner::model
