#include "planner/output/scripts/machine_lines.hpp"

#include "embedded/find_ways.sh.hpp"
#include "embedded/remote.sh.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/connection.hpp"

namespace planner::scripts {

void append_machine_lines(Shell& script, const Shell& command, const std::vector<std::string>& machines) {
  constexpr std::size_t kWidth = 110;
  if (machines.empty()) return;
  std::size_t line_start = script.size();
  script += "  ";
  script += command;
  for (const std::string& machine : machines) {
    if (script.size() - line_start > kWidth) {
      line_start = script.size();
      script += " \\\n   ";
    }
    script += " ";
    script += Shell::of(machine);
  }
  script += "\n";
}

void append_remote_functions(Shell& script, std::string_view name, const model::Network& network) {
  script += Shell("\nself={}\n", name);
  script += connection_functions();
  script += embedded::remote_sh::functions;
  script += embedded::find_ways_sh::functions;
  script += Shell("\nssh_user={} tunnels={}\n", network.ssh_user, network.wireguard_port ? "yes" : "");
}

void append_remote_functions(Shell& script, std::string_view name, const model::Cluster& cluster) {
  append_remote_functions(script, name, cluster.network);
  std::vector<std::string> publics;
  for (const model::Node& node : cluster.topology.nodes)
    if (!node.public_address.empty())
      publics.push_back(node.id + "=" + node.public_address);
    else if (cluster.network.wireguard_port && !node.address.empty())  // the operator is outside of the tunnels
      publics.push_back(node.id + "=" + node.id);
  append_machine_lines(script, "publics_are", publics);
}

}  // namespace planner::scripts
