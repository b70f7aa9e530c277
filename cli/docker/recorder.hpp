#pragma once
// Has the Docker client convert stacks into the objects of the Engine API. `docker stack deploy` runs against a private
// socket that pretends to be an empty Swarm and records what the client creates. It never reaches a real engine.
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "cli/process/process.hpp"

namespace cli {
inline namespace docker_api {

struct ClientRun {
  std::string stack;
  /// These are the paths for -c, as they are; commas and quotes are escaped here. "-" reads `input`.
  std::vector<std::string> files;
  /// It may have any size, and never reaches the disk.
  std::string input = {};
  /// The client's working directory, or empty for ours.
  std::string directory = {};
  /// The complete environment, as "KEY=value". DOCKER_TLS_VERIFY is left out, because no option overrides it.
  std::vector<std::string> environment = {};
  /// The client then asks its credential helper once for each service.
  bool with_logins = false;
  /// This client converts the stack. If it is empty, the one in PATH does.
  std::string program = {};
};

struct RecordedRequest {
  std::string kind;   // "network", "secret", "config" or "service"
  std::string body;   // In a service, the IDs of secrets and configs are their names.
  std::string login;  // The header X-Registry-Auth. Without a login, it is empty or encodes an empty object.
};

struct Recording {
  /// The client's exit code, and its warnings and errors.
  Outcome outcome;
  /// The client creates the objects of one kind in a random order.
  std::vector<RecordedRequest> requests;
  /// The version that the client has used, such as "1.41".
  std::string api_version;
  bool has_connected = false;
};

/// Converts several stacks at once, and returns a Recording for each. Calls `engine_api_version` only when a client
/// asks for the version, and lets its exceptions pass. Throws Error with exit code 3 if there is no client or no
/// socket.
std::vector<Recording> record_stacks(std::span<const ClientRun> runs,
                                     const std::function<std::string()>& engine_api_version);

/// Returns a run that makes the client send its login for the registry of the image. It has the operator's own
/// environment, because the variables of a stack could make a credential helper log in as somebody else.
ClientRun run_for_login(const std::string& image);

}  // namespace docker_api
}  // namespace cli
