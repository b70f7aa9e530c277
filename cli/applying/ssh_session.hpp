// Runs the shell functions with which bootstrap.sh reaches machines and joins them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/applying/surroundings.hpp"
#include "cli/process/child.hpp"

namespace cli {
inline namespace applying {

/// Does what Surroundings::follow describes.
int follow_program(const Command& command, const TakeLine& take);

/// The connections to the machines are shared while this object exists.
class SshSession {
 public:
  /// Throws Error with exit code 3 without bash, and with 2 if the options or the files of addresses are wrong.
  SshSession(const planner::model::Network& network, const std::vector<MachineAddresses>& machines,
             const SshOptions& options);
  ~SshSession();
  SshSession(const SshSession&) = delete;
  SshSession& operator=(const SshSession&) = delete;

  Command command_on(const std::string& machine, const std::vector<std::string>& words) const;
  Command join_command(const std::string& machine, const std::string& token, const std::string& manager) const;

 private:
  struct Way {
    std::string host, address = {}, listen_address = {};
  };

  bool take_answer(const std::vector<MachineAddresses>& machines);
  Way way_to(const std::string& machine) const;

  Child finder_;
  Command call_;
  std::map<std::string, Way> ways_;
};

}  // namespace applying
}  // namespace cli
