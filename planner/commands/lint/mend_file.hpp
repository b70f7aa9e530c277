#pragma once
// `lint --fix`: changes a stack file so that findings disappear.
#include <span>
#include <string>
#include <string_view>

#include "planner/base/text/finding.hpp"

namespace planner::lint {

struct MendOptions {
  bool unsafe = false;  // make changes too that are a guess, or depend on other files and programs
  bool merged = false;  // other files are deployed with this one
  std::string today{};  // as in model::InputFiles
};

struct Mended {
  std::string text;  // equal to the old one if nothing could be mended
  int unsafe = 0;    // findings that only `unsafe` mends
};

/// Makes one change for each of these findings in the file, as far as their rules have one, and keeps those after which
/// the finding is gone, no error has come, and comments silence as much as before. Some changes wait for others:
/// repeat it with the new findings.
Mended mend_file(std::string_view text, std::string_view file, std::span<const text::Finding> findings,
                 const MendOptions& options);

}  // namespace planner::lint
