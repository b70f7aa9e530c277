#pragma once
// Speaks to the API of a Docker Engine over one connection, which `docker system dial-stdio` makes. So every context
// works as it does for the client: a socket, TLS or ssh. As with the client, ssh cannot ask questions on the terminal.
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/docker/http.hpp"
#include "cli/process/child.hpp"

namespace cli {
inline namespace docker_api {

/// The manager that was asked has no leader. The message has the steps that bring it back.
struct QuorumLost : Error {
  std::string said;  // Docker's error and `docker info`, which `report` reads like a dump

  QuorumLost(const Message& message, std::string text) : Error(ExitCode::machine, message), said(std::move(text)) {}
};

/// Use an Engine in one thread only: on Linux, the client ends with the thread that has started it.
class Engine {
 public:
  /// Starts to connect, and does not wait, so that an ssh login overlaps with other work. An empty `context` means the
  /// client's current one. Throws Error with exit code 3 if docker is not in PATH.
  explicit Engine(const std::string& context);
  /// The standard input and output of this command are the connection.
  explicit Engine(Command dial_stdio);

  /// Waits for the engine, and returns its newest version of the API, such as "1.41". All requests use that version.
  /// Throws Error with exit code 3 and the cause if the engine cannot be reached.
  const std::string& api_version();

  /// Sends all requests at once, and returns their replies. The engine handles them one after another, and each limit
  /// begins with the previous reply. Paths have no version: "/nodes".
  ///
  /// After a lost connection or a timeout, the remaining replies have the status 0, and the next call connects again.
  /// The engine may have carried out such a request, unless the reply says `refused`. Only GET is ever repeated.
  std::vector<HttpReply> ask(std::span<const HttpRequest> requests);
  HttpReply ask(const HttpRequest& request);

  /// Does the same, but hands over each reply as it arrives. `take` must not use this Engine.
  void ask_each(std::span<const HttpRequest> requests, const std::function<void(HttpReply)>& take);

  /// Throws Error with exit code 3 that says what a failed reply means, or QuorumLost.
  [[noreturn]] void refuse(const HttpReply& reply);

 private:
  void dial();
  HttpReply receive(const HttpRequest& request);
  std::optional<HttpReply> connect();
  std::optional<HttpReply> exchange(std::span<const HttpRequest>& requests, const std::function<void(HttpReply)>& take);
  void refuse_without_leader(const std::string& message);

  Command dial_stdio_;
  std::optional<Child> connection_;
  bool awaits_ping_ = false;
  std::string api_version_;
};

/// Returns the engine's own message in a failed reply, or the reason why there was no reply.
std::string message_of(const HttpReply& reply);

}  // namespace docker_api
}  // namespace cli
