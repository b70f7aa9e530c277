#pragma once
// Returns all findings in specs, stack files and node dumps.
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace planner::lint {

/// What a file that was found in a folder was taken for, or why it was left alone.
struct FoundFile {
  std::string file;
  std::string words;  // "a stack file: services.web has deploy.placement"
  bool left_alone = false;
};

struct Linted {
  std::vector<text::Finding> findings;  // in the order of the files, then by position
  bool invalid = false;                 // some file could not be read: exit code 2
  std::vector<std::string> looked_at;   // what was judged and what was not, so that silence means something
  std::vector<FoundFile> found;         // unused recipes, then the files of LintInput::found in their order
  std::set<std::string> as_compose;     // compose files that were found, and are judged as such
  int allowed = 0;                      // findings that comments silence
  int minor_hints = 0;                  // that take_minor_hints has removed
};

/// The files of one stack, as --stack gives them.
struct StackFiles {
  std::string stack;
  std::vector<std::string> files;  // later ones win
};

/// A script or a manual of the project gives these files to Docker together.
struct ProjectCommand {
  enum class Kind { deploy, rendered_by_compose, compose_up };

  std::vector<std::string> files;
  Kind kind = Kind::deploy;
  std::string place = {};  // "Makefile:3"
};

struct LintInput {
  /// With exactly one spec, or with one dump and no spec, all stack files are judged on its layout too. With several
  /// specs, each on the only one in its folder or in the nearest folder above. Stack files of this list are one
  /// deployment. Parts of one dump are judged together: see join_dumps.hpp.
  std::vector<std::string> order{};
  /// Stack files that are one deployment, after all others: they are judged as docker merges them.
  std::vector<std::string> merged{};
  /// Further stacks of the same Swarm.
  std::vector<StackFiles> stacks{};
  /// Files of folders, which may be anything. Those of one folder may be one deployment. Compose files that no spec and
  /// no Swarm uses are judged as such: what Swarm would refuse is no mistake in them.
  std::vector<std::string> found{};
  bool practice = false;         // give advice on stack files too
  std::string working_folder{};  // where relative names begin, with a slash at its end; may be empty
  /// What Docker refuses in the way that files are saved. Reported for those that are judged as they are deployed.
  std::vector<text::Finding> as_saved{};
  /// If a file of `order` or `found` is deployed with recipes, this maps its name to itself and those recipes.
  std::map<std::string, std::vector<std::string>> with_recipes{};
  std::vector<std::string> unread{};       // the templates, scripts and ignored files beside those of `found`
  std::vector<ProjectCommand> commands{};  // Those for a Swarm and for production come first.
  /// Returns the stacks that `report` finds in each of the folders. It reads them again, so it is called only if
  /// needed.
  std::function<std::vector<std::vector<StackFiles>>()> stacks_of_folders{};
};

/// The files of a stack in `stacks`, which gets the stack if it is new.
std::vector<std::string>& files_of_stack(std::vector<StackFiles>& stacks, const std::string& stack);

/// Each file that `input` names is in `sources`.
Linted lint(const text::Sources& sources, const LintInput& input, const model::InputFiles& inputs = {});

inline Linted lint(const text::Sources& sources, const std::vector<std::string>& order,
                   const model::InputFiles& inputs = {}, const std::vector<std::string>& merged = {}) {
  return lint(sources, {.order = order, .merged = merged}, inputs);
}

}  // namespace planner::lint
