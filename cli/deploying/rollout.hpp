// Sends the stacks of a deploy one by one, and waits for them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/console/streams.hpp"
#include "cli/deploying/sender.hpp"
#include "cli/deploying/swarm_reader.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/watch.hpp"

namespace cli {
inline namespace deploying {

struct RolloutOptions {
  int timeout = 0;  // seconds without progress
  bool waits = true;
  bool shows_progress = true;
  /// A log may hold the content of an external secret, so only a person gets to see it.
  bool shows_logs = false;
};

struct RolloutFailure {
  std::string headline;
  std::vector<Problem> problems;
  /// These lines follow the problems.
  std::vector<std::string> remarks = {};
};

class Rollout {
 public:
  /// All arguments must outlive this object. `plan.swarm` is the state with which the changes were compared.
  Rollout(Engine& engine, SwarmReader& reader, const planner::deploy::Check& plan, RolloutOptions options,
          Streams& streams);

  /// Returns a refusal for each secret that keeps its name, and whose file has other content.
  std::vector<Problem> compare_secrets();

  /// Sends what differs, and waits until all services run.
  std::optional<RolloutFailure> deploy();

  /// Only waits.
  std::optional<RolloutFailure> wait();

 private:
  using Stacks = std::span<const planner::deploy::StackChanges>;
  using Services = std::vector<const planner::deploy::ServiceChange*>;

  std::optional<Problem> send_objects(const planner::deploy::StackChanges& stack);
  std::optional<Problem> remove_services(const Services& stage);
  std::optional<RolloutFailure> send_stack(const planner::deploy::StackChanges& stack);
  std::optional<Problem> send_service(const planner::deploy::ServiceChange& service);
  std::optional<RolloutFailure> wait_for(Stacks stacks, const Services& services, int longest_watch);
  RolloutFailure failure_of(Stacks stacks, const planner::deploy::Progress& progress);
  void add_logs(Stacks stacks, RolloutFailure& failure);
  void stop_retries(const planner::deploy::Progress& progress, RolloutFailure& failure);
  std::optional<RolloutFailure> finish();
  void show(const std::string& line);

  SwarmReader& reader_;
  const planner::deploy::Check& plan_;
  RolloutOptions options_;
  Streams& streams_;
  Sender sender_;
  planner::deploy::Watch watch_;
  bool is_first_state_fresh_ = true;  // Nothing was sent or awaited since the Swarm was read.
  bool may_change_swarm_ = false;
  std::optional<planner::live::Swarm> latest_;
};

}  // namespace deploying
}  // namespace cli
