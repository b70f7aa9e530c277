// The steps of which `labels`, `migrate` and `maintain` are made with --apply. A step that cannot be taken throws Error
// with exit code 1.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/applying/swarm_link.hpp"
#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"
#include "planner/operations/apply/action_outlook.hpp"
#include "planner/operations/apply/settled.hpp"

namespace cli {
inline namespace applying {

struct OperationOptions {
  int timeout = 0;  // seconds without progress
  bool is_dry_run = false;
  std::vector<std::string> ready_commands = {};  // the commands of --ready
};

[[noreturn]] void stop_for(const std::string& headline, const std::vector<planner::apply::Problem>& problems);

/// Returns what a command has printed, or how it has ended.
std::string words_of(const Outcome& outcome);

/// Returns the words that run a command of the user with sh, which gets the machine's name as $1.
std::vector<std::string> shell_words(const std::string& machine, const std::string& command);

class Operation {
 public:
  using Problems = std::vector<planner::apply::Problem>;
  using Approval = std::function<void()>;
  /// A brief wait is about as long as an election.
  enum class Wait : std::uint8_t { brief, full };

  /// All arguments must outlive this object.
  Operation(const Surroundings& surroundings, const planner::apply::Terms& user_terms,
            OperationOptions operation_options, Streams& streams);

  const Surroundings& around;
  const planner::apply::Terms& terms;
  const OperationOptions options;
  SwarmLink link;
  planner::apply::Expectation expected;

  /// These references are valid until the next look. `node` takes an ID or a host name, which the Swarm must have.
  const planner::apply::Present& present() const { return link.present(); }
  const planner::live::Node& node(const std::string& name) const;

  /// Reads the Swarm for the first time, makes sure that it is the one of the spec, and finds the ways to its machines.
  /// With `resumes`, it may be in the middle of a step, so a manager may take a while to answer.
  std::unique_ptr<const planner::apply::Evaluation> begin(bool resumes);
  std::unique_ptr<const planner::apply::Evaluation> evaluate(const std::set<std::string>& to_drain = {});

  void show(const std::string& line) const;

  /// Waits until `find_trouble` returns an empty string.
  void await(const std::string& what, const std::function<std::string()>& find_trouble, Wait wait = Wait::full);
  /// Does the same, and reads the Swarm before each call.
  void await_swarm(const std::string& what, const std::function<std::string()>& find_trouble, Wait wait = Wait::full);
  void look();

  /// Waits until the Swarm is as `expected` says, and `find_more` has no problem.
  void settle(const std::function<Problems()>& find_more = {});

  /// Stops for the problems that the user has not allowed. A dry run only prints them.
  void refuse(const std::string& headline, Problems problems);
  bool has_refused() const { return has_refused_; }

  /// Judges the action on the Swarm as it was last read.
  planner::apply::Outlook outlook_of(const planner::apply::Action& action);
  /// Returns only if the action is safe for the Swarm as it was last read, which is after all tests of members.
  planner::apply::Outlook approve(const planner::apply::Action& action,
                                  const std::function<Problems()>& find_more = {});

  /// Reads the Swarm, and sends the request that `next_request` returns after `approve`. Tries again if that fails,
  /// because a node or a service may change at that moment. `next_request` returns nullopt once the change is made.
  void change(const std::string& what, const std::function<std::optional<HttpRequest>()>& next_request,
              const Approval& approve = {});
  void change_node(const std::string& node_id, const planner::apply::NodeChange& change, const Approval& approve = {});

  void await_checks(const std::string& node_id);
  void await_members(const std::vector<planner::apply::Member>& members);

 private:
  int seconds_of(Wait wait) const;
  std::string trouble_within(int patience, const std::function<std::string()>& find_trouble);
  std::string fault_of(const planner::apply::Member& member) const;

  Streams& streams_;
  bool has_changed_ = false, has_refused_ = false;
  bool is_change_unseen_ = false;  // The Swarm has not settled since the last change.
};

}  // namespace applying
}  // namespace cli
