#pragma once
// How the files of a plan differ from those in its folder, in words and as a diff.
#include <span>
#include <string>

#include "cli/console/message.hpp"
#include "cli/output_files.hpp"
#include "planner/base/model/artifact.hpp"
#include "planner/base/text/terminal_text.hpp"

namespace cli {

/// What was written, a line per file that changed, and which file to read next.
Message written_words(const Written& written, std::span<const planner::model::Artifact> artifacts,
                      const std::string& directory);

/// What would be written or removed, a line per file; empty if the folder is up to date.
Message outdated_words(const Written& differences, std::span<const planner::model::Artifact> artifacts,
                       const std::string& directory);

/// The changes to files that existed before, as `diff -u` prints them. New files are left out.
planner::text::Terminal diff_of(const Written& written, std::span<const planner::model::Artifact> artifacts,
                                const std::string& directory);

}  // namespace cli
