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

Shell remote_functions(std::string_view name) {
  return Shell("\nself={}\n", name) + connection_functions() + embedded::remote_sh::functions +
         embedded::find_ways_sh::functions;
}

Shell ssh_settings(const model::Network& network, const std::vector<std::string>& publics) {
  Shell lines("\nssh_user={} tunnels={}\n", network.ssh_user, network.wireguard_port ? "yes" : "");
  if (publics.empty()) return lines + "publics_of_plan() { :; }\n";
  lines += "publics_of_plan() {\n";
  append_machine_lines(lines, "publics_are", publics);
  return lines + "}\n";
}

Shell ssh_settings(const model::Cluster& cluster) {
  std::vector<std::string> publics;
  for (const model::Node& node : cluster.topology.nodes)
    if (!node.public_address.empty())
      publics.push_back(node.id + "=" + node.public_address);
    else if (cluster.network.wireguard_port && !node.address.empty())  // the operator is outside of the tunnels
      publics.push_back(node.id + "=" + node.id);
  return ssh_settings(cluster.network, publics);
}

}  // namespace planner::scripts
