#include "planner/output/scripts/connection.hpp"

#include "embedded/remote.sh.hpp"
#include "embedded/shared_ssh.sh.hpp"
#include "embedded/swarm_id.sh.hpp"

namespace planner::scripts {

Shell connection_functions() {
  Shell functions = embedded::remote_sh::messages;
  functions += embedded::shared_ssh_sh::functions;
  return functions;
}

Shell swarm_id_functions() { return embedded::swarm_id_sh::functions; }

}  // namespace planner::scripts
