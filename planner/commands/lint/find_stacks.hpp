#pragma once
// Finds the stacks of a repository among its YAML files, for `init` and `report FOLDER`.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/lint/compose_start.hpp"
#include "planner/commands/lint/lint.hpp"

namespace planner::lint {

/// Maps the name of each stack to the keys of its services.
using ServicesByStack = std::map<std::string, std::set<std::string>>;

/// Only a spec can apply the rules of Compose. So only a search for a spec takes the files that `docker compose config`
/// renders for a deploy.
struct SpecSearch {
  /// A file that has the services of a running stack is for a Swarm, whatever else it shows.
  ServicesByStack running = {};
  /// If the user has named files, the result has only their stack, or no stack if they are a plain Compose application.
  std::vector<std::string> chosen = {};
  bool runs_on_compose = false;  // Then `docker compose up` counts, whatever the files and the other commands show.
};

/// These files could be deployed together.
struct FileChoice {
  std::vector<std::string> files;
  std::string rival;  // It is the first file of the stack that they would replace, or else empty.
};

/// All paths begin in the top folder.
struct Repository {
  std::string name;  // of the top folder
  text::Sources yaml_files;
  text::Sources scripts;            // These files may have a line with `docker stack deploy` or `docker compose`.
  std::vector<std::string> unread;  // This list and `read` are those of IncompleteFiles.
  model::FileLookup read;
  std::optional<SpecSearch> for_spec = {};
};

struct FoundStacks {
  std::vector<StackFiles> stacks;  // They are sorted by name. A name is a guess, unless `named_by` has it.
  /// Maps each reason, such as "jobs that run once", to the files with services that belong to no stack because of it.
  std::map<std::string, std::vector<std::string>> skipped;
  ServicesByStack services;
  /// These map the name of a stack to the line that shows its files, or its name, such as "Makefile:3".
  std::map<std::string, std::string> deployed_by, named_by;
  std::map<std::string, std::string> name_variables;  // The files of a stack get its name from this variable.
  std::vector<std::string> notes;    // These sentences name the lines that disagree, or that could not be read.
  std::vector<FileChoice> choices;   // They have the files of the lines that lost, or the parts of one stack.
  std::set<std::string> by_compose;  // `docker compose config` renders these files for a deploy.
  bool has_skipped_services = false;
  ComposeStart compose;  // Only a search for a spec sets it, and only if Compose runs the project.
  /// The text of this line does not show its files. Those that it has here look like the parts of one stack.
  std::optional<DeployLine> line_of_parts;
};

FoundStacks find_stacks(const Repository& repository);

/// Returns the lists of files in the commands from which find_stacks chooses, each list once.
std::vector<ProjectCommand> find_commands(const Repository& repository);

}  // namespace planner::lint
