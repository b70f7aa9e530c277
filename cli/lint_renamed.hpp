#pragma once
// Names files from one folder, wherever the program was started: a code host wants paths from the top of the
// repository, and a baseline must mean the same files everywhere.
#include <filesystem>
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

struct Renamed {
  std::vector<planner::text::Finding> findings;
  planner::text::Sources sources;
};

std::string name_from(const std::filesystem::path& folder, const std::string& file);

Renamed rename_from(const std::filesystem::path& folder, const std::vector<planner::text::Finding>& findings,
                    const planner::text::Sources& sources);

}  // namespace cli
