// The client passes only bytes. If it cannot connect, it ends and has the cause on its standard error. If the engine
// stops, it ends with 0 and says nothing.
#include "cli/docker/engine.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cassert>
#include <sstream>

#include "cli/docker/dial.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/output/runbook/no_leader.hpp"

namespace cli {
inline namespace docker_api {
namespace {

struct KnownCause {
  const char* said;  // The client or the engine says this.
  const char* meaning;
};

constexpr const char* kNoEngine =
    "no Docker Engine answers: start it, or name another one with --context or DOCKER_HOST";

constexpr std::array kCausesOfNoConnection{
    KnownCause{"connect: permission denied",
               "this user has no access to the Docker Engine: use sudo, or join the group docker"},
    KnownCause{"connect: no such file or directory", kNoEngine},
    KnownCause{"connect: connection refused", kNoEngine},
};

HttpRequest ping() { return {"/_ping"}; }

bool may_repeat(std::span<const HttpRequest> requests) {
  return std::ranges::all_of(requests,
                             [](const HttpRequest& request) { return request.method == "GET" && !request.take_body; });
}

/// The errors of ssh may have several lines.
std::string as_one_line(const std::string& text) {
  std::string joined;
  std::istringstream words(text);
  for (std::string word; words >> word;) joined += (joined.empty() ? "" : " ") + word;
  return joined;
}

}  // namespace

Engine::Engine(const std::string& context) : Engine(dial_command(context)) {}

Engine::Engine(Command dial_stdio) : dial_stdio_(std::move(dial_stdio)) { dial(); }

/// The ping goes out at once, because an engine closes a connection that stays unused.
void Engine::dial() {
  connection_.emplace(dial_stdio_, ChildOptions{.without_terminal = true});
  connection_->send(bytes_of(ping()));
  awaits_ping_ = true;
}

/// Waits for the next reply, and gives up the connection if there is none.
HttpReply Engine::receive(const HttpRequest& request) {
  const double end = now() + request.limit;
  ReplyReader reader(request);
  Outcome& client = connection_->outcome();
  std::optional<HttpReply> reply = reader.read(client.out);
  while (!reply) {
    std::vector<pollfd> pipes;
    connection_->watch(pipes);
    wait_for_news(std::move(pipes));
    const bool ended = connection_->look_after();
    reply = reader.read(client.out);
    if (!reply && ended) {
      reply = reader.read_end();
      if (reply->status == 0 && client.code != 0 && !client.err.empty()) reply->failure = as_one_line(client.err);
    }
    if (!reply && now() >= end)
      reply = {.failure = fmt::format("no answer within {} seconds", request.limit), .timed_out = true};
  }
  if (reply->status == 0) connection_.reset();
  return std::move(*reply);
}

/// Makes sure that there is a connection on which the engine has answered. Otherwise returns the failure.
std::optional<HttpReply> Engine::connect() {
  if (connection_ && !awaits_ping_ && connection_->look_after()) connection_.reset();
  if (!connection_) dial();
  if (!std::exchange(awaits_ping_, false)) return std::nullopt;

  const HttpReply reply = receive(ping());
  const std::string version = header_value(reply.headers, "Api-Version");
  if (!version.empty()) {
    if (api_version_.empty()) api_version_ = version;
    return std::nullopt;
  }
  connection_.reset();
  const std::string cause = reply.status == 0
                                ? reply.failure
                                : fmt::format("the server answers with status {} and without a version of the API: {}",
                                              reply.status, message_of(reply));
  return HttpReply{.failure = cause, .refused = true, .timed_out = reply.timed_out};
}

const std::string& Engine::api_version() {
  if (api_version_.empty())
    if (const std::optional<HttpReply> failure = connect()) refuse(*failure);
  return api_version_;
}

/// Removes the requests that were answered. Returns the failure if some are left.
std::optional<HttpReply> Engine::exchange(std::span<const HttpRequest>& requests,
                                          const std::function<void(HttpReply)>& take) {
  if (std::optional<HttpReply> failure = connect()) return failure;
  std::string bytes;
  for (HttpRequest request : requests) {
    assert(!request.status_only);
    request.path = "/v" + api_version_ + request.path;
    bytes += bytes_of(request);
  }
  connection_->send(bytes);
  for (; !requests.empty(); requests = requests.subspan(1)) {
    HttpReply reply = receive(requests.front());
    if (reply.status == 0) return reply;
    take(std::move(reply));
  }
  return std::nullopt;
}

void Engine::ask_each(std::span<const HttpRequest> requests, const std::function<void(HttpReply)>& take) {
  if (requests.empty()) return;
  std::optional<HttpReply> failure;
  try {
    failure = exchange(requests, take);
    // A connection may have broken while it was idle, which shows only when it is used.
    if (failure && !failure->refused && !failure->timed_out && may_repeat(requests)) failure = exchange(requests, take);
  } catch (...) {
    connection_.reset();  // Later requests must not get the replies that are still on their way.
    throw;
  }
  for (std::size_t left = requests.size(); left > 0; --left) take(*failure);
}

std::vector<HttpReply> Engine::ask(std::span<const HttpRequest> requests) {
  std::vector<HttpReply> replies;
  ask_each(requests, [&](HttpReply reply) { replies.push_back(std::move(reply)); });
  return replies;
}

HttpReply Engine::ask(const HttpRequest& request) { return std::move(ask(std::span(&request, 1)).front()); }

/// Throws if the message means that the Swarm has no leader. The engine still describes itself then.
void Engine::refuse_without_leader(const std::string& message) {
  const std::string error = "Error response from daemon: " + message + "\n";
  const planner::live::DumpReading alone = planner::live::read_dump(error, "swarm");
  if (!alone.dump || !alone.dump->no_leader) return;
  const HttpReply info = ask({"/info"});
  std::string said = error + "\n" + info.body;
  planner::live::DumpReading reading = planner::live::read_dump(said, "swarm");
  if (!info.ok() || !reading.dump) {
    said = error;
    reading = alone;
  }
  if (!planner::live::lacks_leader(*reading.dump))
    throw Error(ExitCode::machine, "the Swarm had no leader, and has one now: run this again");
  const std::string steps = planner::runbook::no_leader_steps(reading.dump->no_leader, planner::text::kPageWidth);
  throw QuorumLost(Message("the Swarm has lost its quorum\n\n{}", Lines{steps}), std::move(said));
}

void Engine::refuse(const HttpReply& reply) {
  const std::string message = message_of(reply);
  const auto says = [&](const char* words) { return message.find(words) != std::string::npos; };
  if (reply.refused) {
    for (const KnownCause& cause : kCausesOfNoConnection)
      if (says(cause.said)) throw Error(ExitCode::machine, cause.meaning);
    throw Error(ExitCode::machine, "cannot connect to the Docker Engine: " + message);
  }
  if (reply.timed_out)
    throw Error(ExitCode::machine, message +
                                       "; check that the engine of this context is reachable. If it is, the Swarm may "
                                       "have no leader: swarmplan explain quorum-lost");
  if (reply.status == 0) throw Error(ExitCode::machine, "the connection to the Docker Engine was lost: " + message);
  refuse_without_leader(message);
  if (says("not a swarm manager"))
    throw Error(ExitCode::machine, "this engine is not a manager of a Swarm: name one with --context or DOCKER_HOST");
  throw Error(ExitCode::machine, fmt::format("the Docker Engine answers with status {}: {}", reply.status, message));
}

std::string message_of(const HttpReply& reply) {
  if (reply.status == 0) return reply.failure;
  std::string message;
  const auto take = [&](planner::live::JsonValue&& error) { message = error["message"].text; };
  planner::live::read_json(reply.body, take);
  constexpr std::size_t kLongestOtherText = 300;  // A proxy may answer with a whole page.
  return message.empty() ? as_one_line(reply.body.substr(0, kLongestOtherText)) : message;
}

}  // namespace docker_api
}  // namespace cli
