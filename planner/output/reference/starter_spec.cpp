#include "planner/output/reference/starter_spec.hpp"

#include <fmt/format.h>

#include "planner/base/text/ascii.hpp"
#include "planner/base/toml_text/print_toml.hpp"

namespace planner::reference {
namespace {

constexpr std::string_view kStarterHead = R"(#:schema ./{schema}
# A Swarm over three zones of one region. Any one zone may die: 2 of 3 managers are left, 2 are needed.
# What it survives:   swarmplan report cluster.toml
# Mistakes and risks: swarmplan lint cluster.toml
# All that it needs:  swarmplan plan cluster.toml

[cluster]
# engine = "28.5"  # lowest Docker Engine version in the swarm
name = "{name}"  # the stack's name: services become {name}_web …

[goals]  # what must hold; lint makes a goal missed an error
survive = {{ zone = 1 }}  # the managers keep their quorum if any one zone dies
application = {{ zone = 1 }}  # and the application works, or recovers by itself

[network]
# Overlay networks are cut from this range. It must not overlap the network of your machines, and cannot change later.
address_pool = "10.77.0.0/16"
# With two or three managers in one zone, its loss can make Swarm mark healthy nodes Down. Then add:
# dispatcher_heartbeat = "10s"

)";

constexpr std::string_view kStarterActiveManagers = R"([defaults.managers]
# A service of the stack runs only on managers. Without this line they would be drained, and run no tasks.
availability = "active"

)";

constexpr std::string_view kStarterWithCompose = R"([stack]
compose = [{}]
{}variables = "deploy"  # the stack keeps its variables, and deploy.sh fills them in

# A place with roles is a zone, a place of zones a region. `managers` and `workers` count nodes;
# they are named fra-a-manager-1, fra-a-worker-1 … List existing machines in their zone by name:
# nodes = [{{ hostname = "mgr-1", role = "manager", address = "10.0.1.11" }}]
[fra.a]
managers = 1
workers = 1

[fra.b]
managers = 1
workers = 1

[fra.c]
managers = 1
workers = 1
)";

constexpr std::string_view kStarterWithExample =
    R"(# A place with roles is a zone, a place of zones a region. `managers` and `workers` count nodes;
# they are named fra-a-manager-1, fra-a-worker-1, fra-a-worker-2 …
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
variables = "deploy"  # the stack keeps its variables, and deploy.sh fills them in
# env_file = ".env"  # their values, unless the shell has others
# Or take the services from your own file:
# compose = ["docker-compose.yml"]
)";

/// As Compose names a project after its folder.
std::string stack_name_of(const StarterFolder& folder) {
  constexpr std::size_t kLongest = 20;  // Swarm limits the whole name of a service
  if (folder.compose_files.empty()) return "shop";
  std::string name;
  for (const char c : text::lower_case(folder.name))
    if (text::is_ascii_alnum(c) || (c == '-' && !name.empty())) name += c;
  name = name.substr(0, kLongest);
  name.erase(name.find_last_not_of('-') + 1);
  return name.empty() ? "app" : name;
}

}  // namespace

std::string starter_spec(const StarterFolder& folder) {
  const std::string name = stack_name_of(folder);
  const std::string head = fmt::format(kStarterHead, fmt::arg("schema", kStarterSchemaFile), fmt::arg("name", name));
  if (folder.compose_files.empty()) return head + std::string(kStarterWithExample);
  const std::string managers(folder.needs_active_managers ? kStarterActiveManagers : "");
  std::string files;
  for (const std::string& file : folder.compose_files)
    files += (files.empty() ? "" : ", ") + toml_text::TomlLanguage::quote(file);
  return head + managers + fmt::format(kStarterWithCompose, files, folder.has_dot_env ? "env_file = \".env\"\n" : "");
}

}  // namespace planner::reference
