#pragma once
// Writes the spec of `init` for a folder. It has the owner's stacks as they are deployed, or else a Compose file with
// the choices that make it work on a Swarm, or else a sample.
#include <optional>
#include <string>
#include <vector>

#include "planner/commands/init/compose_host.hpp"
#include "planner/commands/lint/find_stacks.hpp"
#include "planner/commands/pipeline/assess.hpp"

namespace planner::init {

/// All paths begin in the folder of the spec.
struct Project {
  std::string folder_name;
  lint::FoundStacks found;
  std::vector<std::string> compose_files;  // The folder's Compose file comes first, and its recipes follow.
  std::string override_file;               // Compose would add this file by itself.
  model::InputFiles inputs;
  const pipeline::Opened* swarm = nullptr;  // the running Swarm, with --live
  std::optional<ComposeHost> host = {};     // of --from
};

/// The spec could have these files instead.
struct Alternative {
  std::vector<std::string> files;
  std::string stack;  // It is the one that they would replace if the spec has several, and otherwise empty.
};

struct FirstSpec {
  std::string text;
  std::string content;             // The words follow "wrote cluster.toml": "with 2 stacks: shop and wiki".
  lint::FoundStacks left_out;      // It has the skipped files and the notes on deploy lines.
  std::vector<std::string> notes;  // These sentences name the choices and the guesses.
  std::vector<Alternative> alternatives = {};
};

FirstSpec first_spec(Project project);

}  // namespace planner::init
