#pragma once
// Finds the command whose standard input and output are a connection to the engine of a Docker context.
#include <optional>
#include <string>
#include <vector>

#include "cli/process/process.hpp"

namespace cli {
inline namespace docker_api {

bool has_docker();

/// Returns the path of the Docker client. Throws Error with exit code 3 if it is not in PATH.
std::string find_docker();

/// The user and the port may be empty.
struct SshHost {
  std::string user = {}, name = {}, port = {};
};

/// Returns nullopt unless the client reaches the engine of the context as "ssh://user@name:22".
std::optional<SshHost> ssh_host_of(const std::string& context);

/// Returns the arguments with which the client would run ssh for a host such as "ssh://user@name:22". Returns nullopt
/// for any other form, which is left to the client.
std::optional<std::vector<std::string>> ssh_arguments(const std::string& host);

/// An empty `context` means the client's current one. Throws Error with exit code 3 if docker is not in PATH.
Command dial_command(const std::string& context);

}  // namespace docker_api
}  // namespace cli
