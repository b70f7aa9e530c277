#include "planner/output/scripts/ssh_session.hpp"

#include "embedded/join.sh.hpp"
#include "embedded/remote.sh.hpp"
#include "embedded/ssh_session.sh.hpp"
#include "planner/output/scripts/machine_lines.hpp"

namespace planner::scripts {

Shell find_ways_script(const model::Network& network) {
  return embedded::ssh_session_sh::start + ssh_settings(network) + remote_functions("swarmplan") +
         embedded::ssh_session_sh::ways;
}

Shell remote_call_script(const std::vector<std::string>& ssh_options) {
  Shell script = embedded::ssh_session_sh::start;
  script += "self=swarmplan\n";
  script += embedded::remote_sh::messages;
  script += embedded::remote_sh::functions;
  script += Shell("ssh_options=({})\n", Shell::join(ssh_options, " "));
  return script + embedded::join_sh::functions + embedded::ssh_session_sh::call;
}

}  // namespace planner::scripts
