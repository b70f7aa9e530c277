// Names files from one folder, wherever the program was started: a code host wants paths from the top of the
// repository, and a baseline must mean the same files everywhere.
#include <map>
#include <system_error>

#include "cli/commands/lint_steps.hpp"

namespace cli {

namespace fs = std::filesystem;

std::string relative_file_name(const fs::path& folder, const std::string& file) {
  std::error_code failed;
  if (!fs::exists(file, failed)) return file;  // standard input, a running Swarm
  const fs::path name = fs::weakly_canonical(file, failed).lexically_relative(folder);
  return name.empty() ? file : name.generic_string();
}

Renamed with_relative_names(const fs::path& folder, const std::vector<planner::text::Finding>& findings,
                    const planner::text::Sources& sources) {
  Renamed renamed{findings, {}};
  std::map<std::string, std::string> names;
  for (const auto& [file, text] : sources) {
    names[file] = relative_file_name(folder, file);
    renamed.sources[names[file]] = text;
  }
  for (planner::text::Finding& finding : renamed.findings)
    if (const auto name = names.find(finding.file); name != names.end()) finding.file = name->second;
  return renamed;
}

}  // namespace cli
