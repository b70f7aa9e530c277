#pragma once
// Runs the docker client against one engine's socket.
#include <optional>
#include <string>
#include <vector>

#include "cli/process/process.hpp"
#include "cli/rehearse/engine.hpp"
#include "cli/rehearse/http.hpp"

namespace cli::inline rehearse {

Command docker(const Programs& programs, const Engine& engine, const std::vector<std::string>& arguments,
               double limit = 10, const std::string& input = "");

Outcome ask(const Programs& programs, const Engine& engine, const std::vector<std::string>& arguments,
            double limit = 10);

/// Asks the API of the engine itself, which costs less than a client.
HttpReply ask_api(const Engine& engine, const HttpRequest& request);

/// A line of `docker node ls`.
struct NodeLine {
  std::string name;
  std::string status;        // Ready, Down, Unknown, Disconnected
  std::string availability;  // Active, Pause, Drain
  std::string manager;       // Leader, Reachable, Unreachable; empty for a worker
};

Command node_list(const Programs& programs, const Engine& engine);

std::vector<NodeLine> read_nodes(const std::string& answer);

/// The output of `docker node ls` on this engine. Returns nullopt if the engine does not answer.
std::optional<std::vector<NodeLine>> nodes_at(const Programs& programs, const Engine& engine);

bool in_quorum(const NodeLine& node);

/// The last line of a command's error output, without the client's prefix.
std::string words_of(const Outcome& outcome);

}  // namespace cli::inline rehearse
