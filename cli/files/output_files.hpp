#pragma once
// Writes artifacts to disk, all or none, and describes what changed. Never overwrites a file that swarmplan did not
// write.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/console/message.hpp"
#include "planner/base/model/artifact.hpp"
#include "planner/base/text/terminal_text.hpp"

namespace cli {

/// A file of the plan that the folder lacks or holds with other content.
struct Difference {
  std::string path;                   // relative to the folder
  std::optional<std::string> before;  // none: there was no readable file
  bool was_secret = false;            // its owner alone could read it, though others may read the manifest
  bool has_crlf = false;              // `compare_artifacts` has taken that out of `before`
};

struct Written {
  std::vector<Difference> changed;
  std::vector<std::string> unchanged;  // files that already had this content
  std::vector<std::string> removed;    // files of an earlier run that this plan no longer has
  std::vector<std::string> kept;       // the same, but edited since: not removed
  bool recovered = false;              // an earlier run was interrupted, and its changes were undone first
};

/// Returns what `write_artifacts` would do, apart from line ends and permissions that harm nothing in a clone. Writes
/// nothing and refuses nothing.
Written compare_artifacts(const std::string& directory, std::span<const planner::model::Artifact> artifacts);

/// Writes every artifact into `directory` and creates it if necessary. Overwrites files that were edited, or that
/// swarmplan did not write, only with `force`; a manifest of hashes in the folder identifies them. The manifest also
/// records `spec`, a path relative to `directory`: the plan of another spec, moved away or not, is overwritten only
/// with `force`. Throws Error with exit code 3 and then leaves the folder unchanged.
Written write_artifacts(const std::string& directory, std::span<const planner::model::Artifact> artifacts, bool force,
                        const std::string& spec = "");

/// The files in the folder that `write_artifacts` wrote and nobody has edited since, relative to it.
std::vector<std::string> files_of_plan(const std::string& directory);

/// The other files that it wrote, which are edited or gone. Returns nullopt without a manifest of this release.
std::optional<std::vector<std::string>> edited_files_of_plan(const std::string& directory);

/// The texts of the plan in the folder by their paths in it, whether they were edited or not.
std::map<std::string, std::string> read_plan(const std::string& directory);

/// A line that says so if another release wrote the plan in the folder; otherwise empty.
Message other_release_words(const std::string& directory);

/// One line: what was written, and which file to read next. `is_change`: it differs from an earlier plan of a Swarm.
Message written_words(const Written& written, const std::string& directory, bool is_change = false);

/// Returns true if an earlier script exists, and the new one differs in more than its comments and its fixed text.
bool changes_plan_of(const std::string& script, const Written& written,
                     std::span<const planner::model::Artifact> artifacts);

/// Names the changed scripts that configure the machines, because a deploy does not run them.
Message changed_script_words(const Written& written, std::span<const planner::model::Artifact> artifacts,
                             const std::string& directory);

/// A note for each written file that has passwords.
Message password_words(const Written& written, std::span<const planner::model::Artifact> artifacts,
                       const std::string& directory);

/// A line for each file that the plan no longer has.
Message dropped_words(const Written& written, const std::string& directory);

/// What would be written or removed, a line per file; empty if the folder is up to date.
Message outdated_words(const Written& differences, std::span<const planner::model::Artifact> artifacts,
                       const std::string& directory);

/// The changes to files that existed before, as `diff -u` prints them. New files are left out, and pictures and
/// reports are only named.
planner::text::Terminal diff_of(const Written& written, std::span<const planner::model::Artifact> artifacts,
                                const std::string& directory);

}  // namespace cli
