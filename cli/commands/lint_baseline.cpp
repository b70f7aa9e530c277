// lint --baseline and --write-baseline: the file of known findings.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <utility>

#include "cli/commands/commands.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/write_files.hpp"
#include "planner/base/text/wording.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

fs::path folder_of(const std::string& file) {
  std::error_code failed;
  return fs::weakly_canonical(fs::absolute(file, failed).parent_path(), failed);
}

}  // namespace

void write_baseline(const std::string& file, const std::vector<planner::text::Finding>& findings, const LintRun& run,
                    Streams& streams) {
  if (!run.complete) {
    std::vector<planner::text::Finding> errors;
    std::ranges::remove_copy_if(findings, std::back_inserter(errors), planner::lint::may_be_known);
    if (!errors.empty()) report_invalid(errors, run.sources, streams);
    return tell(streams, "{}: not written, because not every file could be judged\n", file);
  }
  undo_interrupted_output({&file, 1}, streams);
  std::error_code failed;
  if (fs::is_regular_file(file, failed) &&
      planner::lint::wrong_line(open_input(file, streams.in).text) != 0)
    throw Error(
        ExitCode::bad_input,
        fmt::format("{}: is not a baseline and was not changed; --write-baseline needs the name of a new file", file));
  const Renamed renamed = with_relative_names(folder_of(file), findings, run.sources);
  const std::string text = planner::lint::print_baseline(renamed.findings, renamed.sources);
  write_file({.path = file, .content = text, .replace = true}, streams);
  const auto known = std::ranges::count(text, '\n') - 1;
  tell(streams, "wrote {}: {}\n", file, planner::text::counted(static_cast<int>(known), "known finding"));
}

planner::lint::Compared apply_baseline(const std::string& file, const LintRun& run,
                                       std::vector<planner::text::Finding>& findings, Streams& streams) {
  if (file.empty()) return {};
  const std::string baseline = open_input(file, streams.in).text;
  if (const int line = planner::lint::wrong_line(baseline); line != 0) {
    require_kind(file, baseline, planner::intake::Wanted::baseline, "--baseline");
    throw Error(ExitCode::bad_input,
                fmt::format("{}:{}: is not a line of a baseline: rule, file, subject, separated by tabs", file, line));
  }
  const fs::path from = folder_of(file);
  std::vector<std::string> folders;
  for (const std::string& folder : run.folders) {
    const std::string name = relative_file_name(from, folder);
    folders.push_back(name == "." ? "" : name + "/");
  }
  const Renamed renamed = with_relative_names(from, findings, run.sources);
  planner::lint::Compared compared =
      planner::lint::compare_with_baseline(renamed.findings, renamed.sources, baseline, folders);
  std::vector<planner::text::Finding> fresh;
  for (const std::size_t index : compared.fresh) fresh.push_back(std::move(findings[index]));
  findings = std::move(fresh);
  if (!run.complete) compared.mended.clear();
  return compared;
}

bool apply_baseline_and_report(const LintArguments& arguments, const LintRun& run, const LintSettings& settings,
                     std::vector<planner::text::Finding>& findings, Streams& streams) {
  const std::string& file = arguments.baseline;
  planner::lint::Compared compared = apply_baseline(file, run, findings, streams);
  std::erase_if(compared.mended, [&](const std::string& line) {  // a rule that is off finds nothing
    const std::size_t rule = line.find('\t'), end = line.find('\t', rule + 1);
    const fs::path judged = folder_of(file) / line.substr(rule + 1, end - rule - 1);
    return !planner::lint::applies(settings.choices, line.substr(0, rule), judged.string());
  });
  if (compared.known > 0 && !arguments.quiet)
    tell(streams, "{}: {} not listed again\n", file, planner::text::counted(compared.known, "known finding"));
  if (!arguments.strict_baseline || compared.mended.empty()) return true;
  for (std::string& line : compared.mended) {
    std::ranges::replace(line, '\t', ' ');
    tell(streams, "{}: fixed: {}\n", file, line);
  }
  tell(streams, "{}: lists findings that are fixed; write it again with --write-baseline {}\n", file, file);
  return false;
}

}  // namespace cli
