#include "cli/docker/other_managers.hpp"

#include "planner/base/docker/address.hpp"

namespace cli {
inline namespace docker_api {

std::vector<SshHost> hosts_of_managers(const planner::model::Cluster& cluster) {
  std::vector<SshHost> hosts;
  for (const planner::model::NodeIndex index : planner::model::managers_of(cluster.topology)) {
    const planner::model::Node& node = cluster.topology.nodes[index];
    const std::string& address = node.public_address.empty() ? node.address : node.public_address;
    hosts.push_back({cluster.network.ssh_user, address.empty() ? node.id : address});
  }
  return hosts;
}

Error with_other_managers(const Error& error, const std::vector<SshHost>& managers, const std::string& context) {
  if (error.exit_code != ExitCode::machine || !has_docker()) return error;
  const SshHost present = ssh_host_of(context).value_or(SshHost());
  Message lines;
  for (const SshHost& host : managers) {
    if (host.name == present.name) continue;
    const std::string& user = host.user.empty() ? present.user : host.user;
    lines += Message("\n  export DOCKER_HOST=ssh://{}{}{}", user.empty() ? "" : user + "@",
                     planner::docker::is_ipv6(host.name) ? "[" + host.name + "]" : host.name,
                     present.port.empty() ? "" : ":" + present.port);
  }
  if (lines.empty()) return error;
  return {ExitCode::machine, Message("{}\nTo reach a manager of the spec, {}run one of these:{}", Lines{error.what()},
                                     context.empty() ? "" : "leave out --context, and ", lines)};
}

}  // namespace docker_api
}  // namespace cli
