#pragma once
// lint --fix and --diff: changes stack files until no finding with a safe cure is left.
#include <functional>
#include <string>
#include <vector>

#include "cli/console/exit_code.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/mend_file.hpp"

namespace cli {

struct Fix {
  std::string file;
  std::string before;  // its text when it was read
  std::string text;    // the new one
  int findings = 0;    // fewer than before
};

struct Fixes {
  std::vector<Fix> files;
  int unsafe = 0;  // findings that only --unsafe mends
};

/// Judges all files with these texts.
using Judge = std::function<planner::lint::Linted(const planner::text::Sources& sources)>;

/// `linted`: the findings in `sources`. `options.merged` holds for all files; otherwise it is found out for each.
Fixes find_fixes(const planner::text::Sources& sources, planner::lint::Linted linted,
                 const planner::lint::MendOptions& options, const Judge& judge);

/// Throws Error with exit code 3 if a file cannot be written.
void write_fixes(const Fixes& fixes, bool quiet, Streams& streams);

/// Prints a diff of each file, which `patch -p0` takes unless it goes to a terminal. Returns 1 if there is one.
ExitCode print_fixes(const Fixes& fixes, const planner::text::Sources& sources, Streams& streams);

}  // namespace cli
