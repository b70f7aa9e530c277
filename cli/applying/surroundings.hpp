// All that --apply does outside the program: it asks managers, runs commands on machines, and lets time pass.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "cli/docker/http.hpp"
#include "cli/process/process.hpp"
#include "planner/base/model/cluster.hpp"

namespace cli {
inline namespace applying {

/// Either address may be empty.
struct MachineAddresses {
  std::string name, address, public_address;
};

/// The exit code of ssh if it cannot connect, or loses its connection.
inline constexpr int kNoConnection = 255;

using TakeLine = std::function<void(const std::string&)>;

struct Surroundings {
  /// Sends requests to the engine of a machine, as Engine::ask does. An empty name means that of the Docker context.
  std::function<std::vector<HttpReply>(const std::string& machine, std::span<const HttpRequest>)> ask;
  /// Throws Error with exit code 3 that explains this reply of the context's engine.
  std::function<void(const HttpReply&)> refuse;
  /// Comes before any other use of a machine's name. `connected` names the machine of the context, or is empty. Throws
  /// Error with exit code 2 if the options for SSH are wrong.
  std::function<void(const planner::model::Network&, std::vector<MachineAddresses>, const std::string& connected)>
      find_ways;
  /// Runs a command on a machine, for at most `limit` seconds.
  std::function<Outcome(const std::string& machine, const std::vector<std::string>& words, double limit)> run;
  /// Runs a command without a time limit, hands over each line of its output as it comes, and returns its exit code.
  std::function<int(const std::string& machine, const std::vector<std::string>& words, const TakeLine&)> follow;
  /// Lets a machine join as a drained worker, through the manager at "ADDRESS:PORT".
  std::function<Outcome(const std::string& machine, const std::string& token, const std::string& manager)> join;
  std::function<double()> now = process::now;
  std::function<void(double seconds)> pause = pause_for;
};

struct SshOptions {
  std::vector<std::string> addresses;  // files
  std::string jump, user;
  bool is_private = false, trusts_new_hosts = false;
};

/// Reaches the engine of the Docker context, and the machines through the shell functions that bootstrap.sh has.
Surroundings real_surroundings(const std::string& context, const SshOptions& ssh);

}  // namespace applying
}  // namespace cli
