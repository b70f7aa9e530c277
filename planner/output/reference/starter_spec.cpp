// The spec that `swarmplan init` writes: small, commented, without findings.
#include "planner/output/reference/reference_texts.hpp"

namespace planner::reference {

std::string_view starter_spec() {
  return R"(# A Swarm over three zones of one region. Any one zone may die: 2 of 3 managers are left, 2 are needed.
# What it survives:   swarmplan report cluster.toml
# Mistakes and risks: swarmplan lint cluster.toml
# All that it needs:  swarmplan plan cluster.toml

[cluster]
name = "shop"             # the stack's name: services become shop_web …
# engine = "28.5"         # lowest Docker Engine version in the swarm

[goals]                   # what must hold; lint makes a goal missed an error
survive = { zone = 1 }    # any one zone may die

# With two or three managers in one zone, its loss can make Swarm mark healthy nodes Down. Then add:
# [network]
# dispatcher_heartbeat = "10s"

# A place with roles is a zone, a place of zones a region. `managers` and `workers` count nodes;
# they are named fra-a-manager-1, fra-a-worker-1, fra-a-worker-2 …
[fra.a]
managers     = 1
loadbalancer = 1
workers      = 2

[fra.b]
managers     = 1
loadbalancer = 1
workers      = 2

# List existing machines by name, in addition to counts or instead of them.
[fra.c]
workers = 1
nodes = [
  { hostname = "fra-c-mgr", role = "manager", address = "10.0.3.11" },
  { hostname = "fra-c-edge", role = "loadbalancer", address = "10.0.3.12" },
  { hostname = "fra-c-ssd", role = "worker", address = "10.0.3.13", labels = { disk = "ssd" } },
]

# What runs. Replicas are spread over the zones.
[services.web]
image    = "nginx:1.27"
replicas = 6
ports    = ["8080:80"]
)";
}

}  // namespace planner::reference
