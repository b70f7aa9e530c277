#pragma once
// This file runs the clients that test the user's application in a rehearsal, which boots a Swarm on this machine and
// causes failures (drills) in it. The probe sends the HTTP request of --probe, the writer stores increasing numbers
// with the command of --write, and the reader lists the stored numbers with the command of --read. The clients run on a
// simulated machine of their own, which no drill touches.
//
// `context` holds the test Swarm's configuration and its Docker engines, one for each node. An EngineIndex selects one
// of those engines.
#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/commands/drills/request_log.hpp"

namespace cli {
inline namespace rehearse {

using RequestLog = std::vector<planner::drills::LoggedRequest>;

/// ReadNumbers holds the result of looking for written numbers in the output of --read.
struct ReadNumbers {
  /// `missing` lists the numbers that --read did not print. Nullopt means that --read never succeeded.
  std::optional<std::set<std::int64_t>> missing = {};
  /// `failure` says why --read failed, if it never succeeded.
  std::string failure = {};
  /// `printed` holds an excerpt of the output, if --read succeeded.
  std::string printed = {};
};

/// Returns the index of the clients' simulated machine, which comes after the machines of the Docker engines. `plan` is
/// the configuration in `context.plan`.
planner::drills::MachineIndex machine_of_clients(const planner::drills::RehearsalPlan& plan);

class ApplicationClients {
 public:
  /// `context` must outlive this object.
  explicit ApplicationClients(const RehearsalContext& context);
  ~ApplicationClients();
  ApplicationClients(const ApplicationClients&) = delete;
  ApplicationClients& operator=(const ApplicationClients&) = delete;

  /// Restarts the probe and the writer with empty logs. Both send their requests to `engines`.
  void start(const std::vector<planner::drills::EngineIndex>& engines);
  void stop();

  /// Returns the log of the probe since the last `start`.
  RequestLog requests() const;
  /// Returns the log of the writer since the last `start`.
  RequestLog writes() const;

  /// Returns true if the probe and the writer have had answers and no failure for the last 6 seconds. A client that the
  /// user has not asked for counts as steady.
  bool are_steady() const;

  /// Runs --read a few times, or until one run prints all `numbers`. Returns the run that lacked the fewest.
  ReadNumbers find_missing(const std::set<std::int64_t>& numbers) const;

 private:
  const RehearsalContext& context_;
  const planner::drills::RehearsedApplication& application_;
  /// The clients send their requests to these node addresses.
  std::vector<std::string> entries_;
  std::vector<pid_t> running_;
  /// The counter is in memory shared with the writer processes, so that no number is used twice.
  std::int64_t* last_number_;
};

}  // namespace rehearse
}  // namespace cli
