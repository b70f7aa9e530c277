// Finds all reasons to refuse a deploy before anything changes. docs/scripts.md lists them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

/// Compares the request with a test Swarm, and refuses only what Docker could not create. A rehearsal is there to show
/// what a risky stack does.
Changes plan_trial(const Request& request, const Swarm& swarm);

/// Compares the request with the Swarm, and adds the refusals that the user has not allowed.
Changes plan_deploy(const Request& request, const Swarm& swarm, const Lookups& lookups);

/// Returns what --wait expects of each service. It has no action, and only the refusals that make the wait pointless.
Changes plan_wait(const Request& request, const Swarm& swarm);

/// Returns the refusal if the spec names another Swarm.
std::optional<Problem> other_swarm(const Request& request, const Swarm& swarm);

/// Returns the refusal if the spec names no Swarm. It applies only to a command that changes what runs.
std::optional<Problem> unnamed_swarm(const Request& request, const Swarm& swarm);

/// Returns the values of --allow, and the whole names of those that leave out one of the stacks. Only one service may
/// lose its data in that way, so a name that fits several of the problems gets a note.
std::set<std::string> meant_allowances(const std::set<std::string>& allowed, const std::vector<Problem>& problems,
                                       const std::set<std::string>& stacks, std::vector<std::string>& notes);

/// Returns true if the network, secret or config exists with other settings or content, which Docker cannot change.
bool differs_from_existing(const ObjectChange& object);

/// Returns a sentence if a label that pins the service is on another node than the spec says.
std::string moved_pin_words(const SpecFacts& spec, const Swarm& swarm, const model::Service& service);

/// Returns the note for a secret that only a deploy can compare.
std::string uncompared_words(const ObjectChange& secret);

/// What each check gets. It adds refusals and notes to `changes`.
struct Check {
  const Request& request;
  const Swarm& swarm;
  Changes& changes;

  void refuse(Problem problem) const { changes.refusals.push_back(std::move(problem)); }
  void note(std::string sentence) const { changes.notes.push_back(std::move(sentence)); }
};

/// Maps the name of each service to its spec.
using Specs = std::map<std::string, const ServiceSpec*>;

Specs running_specs(const Swarm& swarm);

/// Returns the services that run after the deploy, including those that it does not touch.
Specs specs_after(const Check& check);

/// Checks what the services await, if this deploy leaves that out: the stacks of `after`, and the jobs of their own.
void check_awaited(const Check& check);

/// Checks that the networks, secrets, configs and labels exist that the services need.
void check_needs(const Check& check);

/// Checks that the nodes can take the new tasks. It comes after check_needs, whose refusals for a label say more.
void check_room(const Check& check);

/// Checks for changes that Docker would refuse halfway, ignore, or never finish.
void check_conflicts(const Check& check);

/// Checks that the networks, secrets and configs are as requested, if they exist or an earlier stack creates them.
/// Docker cannot change them.
void check_existing_objects(const Check& check);

/// Checks the doubts of the stacks. It comes after the checks of the data, whose refusals say more.
void check_doubts(const Check& check);

/// Checks that no service begins to call others without encryption between public addresses.
void check_overlays(const Check& check);

/// Checks that no service begins to write to the files of another, in any stack.
void check_writers(const Check& check);

/// Checks that no running service loses its data.
void check_data(const Check& check);

/// Checks the data of services and stacks that do not run yet under their names.
void check_new_services(const Check& check);

}  // namespace planner::deploy
