#pragma once
// Reads the YAML files of a repository that may be stacks, and groups by their names those that no command names.
#include <set>
#include <string>
#include <vector>

#include "planner/commands/lint/find_stacks.hpp"
#include "planner/commands/lint/incomplete_files.hpp"
#include "planner/commands/lint/parts_of_stack.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {

/// These are keys of FoundStacks::skipped.
inline constexpr const char* kTemplates = "templates; render them, and list the result";
inline constexpr const char* kTrials = "not used: named like a test, an example or another environment";

using PublishedPorts = std::set<std::pair<int, std::string>>;

bool have_common_service(const std::set<std::string>& one, const std::set<std::string>& other);

struct StackCandidate {
  std::string path, subject;
  std::set<std::string> services = {}, without_image = {};
  PublishedPorts ports = {};  // No other stack can publish them.
  bool for_swarm = true;      // It has something that only a Swarm reads.
  bool fits_swarm = false;    // It has nothing that only Compose reads.
  bool has_restart = false;   // Only Compose reads that key, but many stack files have it too.
  std::vector<std::string> recipes = {};
  Definitions definitions = {};

  bool is_whole() const { return without_image.empty() && !stackfile::name_has_word(path, " override "); }
  bool extends_name_of(const StackCandidate& base) const {
    const std::string stem = stackfile::stem_of(base.path), own = stackfile::stem_of(path);
    return own.starts_with(stem + ".") || own.starts_with(stem + "-") || own.starts_with(stem + "_");
  }
  bool shares_service(const StackCandidate& other) const { return have_common_service(services, other.services); }
};

using Variants = std::vector<const StackCandidate*>;

/// The recipes follow the files whose comments name them.
std::vector<std::string> paths_of(const Variants& files);

bool has_port_among(const Variants& files, const PublishedPorts& taken);

bool is_in_examples(const std::string& path);
bool is_named_for_trials(const std::string& path);

StackCandidate read_candidate(const std::string& path, const std::string& text);

/// Leaves out examples, files for trials, templates and jobs, and adds those to `found.skipped`.
std::vector<StackCandidate> read_candidates(const text::Sources& sources, const IncompleteFiles& incomplete,
                                            FoundStacks& found);

/// The first file of each group has the shortest name among those that are whole, if any is.
std::vector<Variants> group_variants(std::vector<StackCandidate>& candidates);

/// Returns the base, unless exactly one other file of the group is for a Swarm. That one replaces it or adds to it.
Variants deployed_of(const Variants& group);

}  // namespace planner::lint
