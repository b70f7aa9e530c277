#include "planner/output/scripts/connection.hpp"

#include "embedded/remote.sh.hpp"
#include "embedded/shared_ssh.sh.hpp"

namespace planner::scripts {

Shell connection_functions() {
  Shell functions = embedded::remote_sh::messages;
  functions += embedded::shared_ssh_sh::functions;
  return functions;
}

}  // namespace planner::scripts
