#include "planner/output/reference/starter_spec.hpp"

#include <fmt/format.h>

namespace planner::reference {
namespace {

constexpr std::string_view kStarterHead = R"(#:schema ./{}
# What it survives:     swarmplan report
# Mistakes and risks:   swarmplan lint
# The files to run it:  swarmplan plan

)";

constexpr const char* kSample = R"([cluster]
# engine = "28.5"  # the lowest version of Docker Engine in the Swarm
name = "shop"  # the name of the stack, so its service web runs as shop_web

[goals]  # lint reports a missed goal as an error
survive = { zone = 1 }  # the managers keep their quorum if any one zone fails
application = { zone = 1 }  # the application works if any one zone fails

[network]
# The address range for overlay networks. It must not overlap the network of your machines, and cannot change later.
address_pool = "10.77.0.0/16"

# [fra.a] is zone a of the region fra. `managers` and `workers` count its nodes,
# which are named fra-a-manager-1, fra-a-worker-1, fra-a-worker-2 …
[fra.a]
managers = 1
loadbalancer = 1
workers = 2

[fra.b]
managers = 1
loadbalancer = 1
workers = 2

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
image = "nginx:1.27"
replicas = 6
ports = ["8080:80"]

[stack]
variables = "deploy"  # ${NAME} in this spec is a variable, and $$ is a dollar sign
# env_file = ".env"  # their values, unless the shell has others
# Or take the services from your own file:
# compose = ["docker-compose.yml"]
)";

}  // namespace

std::string head_of_starter_spec() { return fmt::format(kStarterHead, kStarterSchemaFile); }

std::string sample_spec() { return head_of_starter_spec() + kSample; }

}  // namespace planner::reference
