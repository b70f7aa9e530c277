// Makes the bodies of the requests that carry out a change, and reads their answers.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

/// Maps the secrets and configs to their IDs.
using ObjectIds = std::map<ObjectKey, std::string>;

/// Returns the spec that creates or updates the service.
std::string body_of_service(const ServiceChange& change, const ObjectIds& ids);

/// Returns the spec that creates the object, or that changes its labels.
std::string body_of_object(const Object& requested);

/// Returns the running secret with the requested content. Swarm accepts that as an update only if nothing differs.
std::string body_of_secret_probe(const ObjectChange& secret);

/// Returns the refusal for a secret or config that has other content under its old name.
Problem other_content(const RequestedStack& stack, const Object& object);

/// Reads the ID from the answer to a request that creates something.
std::string id_in_answer(const std::string& answer);

/// What a service is after an update that may have failed.
struct Reread {
  enum class State : std::uint8_t { as_compared, as_sent, changed };
  State state = State::changed;
  std::int64_t version = 0;
};

/// `answer` has the service as Swarm holds it now.
Reread reread_service(const ServiceChange& change, const std::string& answer, const NetworkNames& networks);

/// Returns true if the answer has a task that runs.
bool has_running_state(const std::string& answer);

/// Reads the version from the answer that has a secret or config.
std::int64_t version_in_answer(const std::string& answer);

}  // namespace planner::deploy
