#pragma once
// Steps of a runbook: what to know, and then commands, each for one host.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/membership.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/runbook/step_text.hpp"
#include "planner/rules/facts.hpp"

namespace planner::runbook {

/// Prints 0 on a manager whose key is not locked.
inline constexpr char kCountLockedKeys[] = "sudo grep -c ENCRYPTED /var/lib/docker/swarm/certificates/swarm-node.key";

/// Forces a new cluster; see docker::force_command.
Shell take_over_command(std::string_view address);

/// The steps of one section, with the letters a, b, c and so on.
class RunbookSteps {
 public:
  /// Adds a part of a template: a paragraph, and then at most one block of commands. `step` tells a rehearsal what the
  /// paragraph tells a person. Every step gets `{letter}` and the values below.
  template <class Part, class... Values>
  void add(Part part, RunbookStep step, const Values&... values) {
    const auto fill = [&]<class Text>(Text, Part piece) {
      return fill_in<Text>(piece, values..., "letter"_is(letter_at(steps_.size())),
                           "membership"_is(docker::kMembershipFormat), "working_manager"_is(docker::kWorkingManager),
                           "counted_manager"_is(docker::kCountedManager),
                           "count_locked_keys"_is(Shell(kCountLockedKeys)));
    };
    add_filled(part.text, fill(Markdown(), words_of_step(part)), fill(Shell(), commands_of_step(part)),
               std::move(step));
  }
  template <class Part, class... Names, class... Values>
  void add(Part part, const NamedValue<Names, Values>&... values) {
    add(part, RunbookStep(), values...);
  }
  /// One more block for the last step.
  void add_block(const Shell& commands);

  int count() const { return static_cast<int>(steps_.size()); }
  /// Returns the letter of the step that was added from `part`.
  std::string letter_of(MarkdownPart<Placeholder<"letter">> part) const;
  const Markdown& text() const { return text_; }
  /// Returns a section for rehearsals to follow: `lead`, which begins with the heading, and then the steps.
  Runbook section(std::string_view heading, const Markdown& lead) const;

 private:
  static std::string letter_at(std::size_t index);
  void add_filled(std::string_view part, const Markdown& words, const Shell& commands, RunbookStep step);

  Markdown text_;
  std::vector<RunbookStep> steps_;
  std::vector<std::string_view> parts_;
};

/// The numbers of the steps after the loss of the quorum. Steps refer to later ones, so all are numbered first.
struct StepNumbers {
  int start_managers = 0, last_resort = 0;
  int fix_manager = 0, replace_dead = 0, check_services = 0, new_hosts = 0;  // These follow a takeover.
  int uncounted = 0, rebalance = 0;
};

StepNumbers number_steps(bool with_takeover);

/// Tells a rehearsal to repeat the command of a step until it prints `output`.
inline RunbookStep wait_for(std::string_view output) { return {.expected = std::string(output), .waits = true}; }

/// Tells a rehearsal that a step is only for hosts whose last command printed `output`.
inline RunbookStep only_after(std::string_view output) { return {.only_if = std::string(output)}; }

/// The steps that restart docker on the host that has taken over, and wait until it leads.
void add_restart_of_leader(RunbookSteps& steps, const std::string& host);

/// The steps that choose the worker HOST, restart docker there, and promote it.
void add_promotion(RunbookSteps& steps, const model::Cluster& cluster);

/// The steps by which HOST, where docker is stopped, takes over with the state on its disk. Its certificate may have
/// expired.
void add_take_over_from_disk(RunbookSteps& steps, const model::Cluster& cluster);

/// The steps after the dead hosts were replaced: promoted workers are workers again, and the new hosts join.
void add_way_back(RunbookSteps& steps, const model::Cluster& cluster);

/// " --hosts hosts.txt" if bootstrap.sh needs addresses that the spec lacks; else empty.
Shell hosts_option(const model::Topology& topology);

/// The steps after a takeover: more managers, the services, and new hosts.
Runbook after_takeover(const rules::Facts& facts, const report::Outlook& outlook, const StepNumbers& numbers);

/// Whether a survivor can force a new cluster after at least one loss. On an autolocked Swarm none can.
bool can_take_over(const report::Outlook& outlook);

Runbook lost_for_good(const report::Outlook& outlook, const StepNumbers& numbers);

/// The steps that replace an autolocked Swarm by a new one.
RunbookSteps new_swarm_steps(const model::Topology& topology, const StepNumbers& numbers);

Runbook uncounted_managers(const model::Cluster& cluster, const StepNumbers& numbers);

/// How to back up the state of the Swarm, and how to restore it.
Markdown state_backup(const model::Cluster& cluster, const quorum::Quorum& quorum);

}  // namespace planner::runbook
