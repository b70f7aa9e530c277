// lint --format: which formats are printed, and where to.
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/write_files.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/lint/findings.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;
using planner::text::Terminal;

/// The top of the repository: as the CI server names it, or the next folder above with .git; else the working folder.
fs::path repository_folder() {
  std::error_code failed;
  for (const char* name : {"GITHUB_WORKSPACE", "CI_PROJECT_DIR"})
    if (const char* folder = std::getenv(name); folder != nullptr && fs::is_directory(folder, failed))
      return fs::weakly_canonical(folder, failed);
  const fs::path here = fs::weakly_canonical(".", failed);
  for (fs::path at = here; at.has_relative_path(); at = at.parent_path())
    if (fs::exists(at / ".git", failed)) return at;
  return here;
}

Terminal as_text(const planner::lint::Linted& linted, const planner::text::Sources& sources, bool colour,
                 std::optional<int> columns, bool quiet) {
  Terminal text =
      planner::lint::findings_as_text(linted.findings, sources, colour, !quiet, columns, linted.allowed);
  if (quiet) return text;
  if (linted.minor_hints > 0)
    text += Terminal("--verbose lists {}.\n", planner::text::counted(linted.minor_hints, "minor finding"));
  for (const std::string& line : linted.looked_at) text += Terminal("{}\n", line);
  if (!linted.as_compose.empty())
    text += Terminal(
        "{} without anything for Swarm: judged as docker compose reads them. To judge one as a stack, name it.\n",
        planner::text::counted(static_cast<int>(linted.as_compose.size()), "compose file"));
  return text;
}

}  // namespace

std::vector<FormatAndFile> outputs_of(const LintArguments& arguments) {
  std::vector<FormatAndFile> outputs;
  std::set<std::string> files;
  std::error_code failed;
  for (const std::string& each : arguments.formats) {
    const std::size_t end = std::min(each.find('='), each.size());
    FormatAndFile output{each.substr(0, end), each.substr(std::min(end + 1, each.size()))};
    if (output.file == "-") output.file.clear();
    if (!files.insert(output.file.empty() ? "" : fs::weakly_canonical(output.file, failed).string()).second)
      throw Error(ExitCode::bad_input, output.file.empty()
                                           ? "--format: only one format goes to standard output; write the others into "
                                             "files: --format sarif=FILE"
                                           : fmt::format("--format: {} would hold two formats", output.file));
    refuse_link_out(output.file, arguments.root);
    outputs.push_back(std::move(output));
  }
  return outputs;
}

void refuse_overwriting_inputs(const std::vector<FormatAndFile>& outputs, const std::set<std::string>& inputs) {
  std::error_code failed;
  for (const FormatAndFile& output : outputs) {
    if (!fs::is_regular_file(output.file, failed)) continue;
    for (const std::string& input : inputs)
      if (fs::equivalent(input, output.file, failed))
        throw Error(ExitCode::bad_input,
                    fmt::format("--format: {} is a file that lint reads, and was not changed", output.file));
  }
}

void print_findings(const std::vector<FormatAndFile>& outputs, const planner::lint::Linted& linted,
                    const planner::lint::Linted& for_readers, const planner::text::Sources& sources, bool quiet,
                    Streams& streams) {
  std::optional<Renamed> renamed;
  for (const auto& [format, file] : outputs) {
    if (format == "text" && file.empty()) {
      print_with_links(streams, as_text(for_readers, sources, streams.colour_out, streams.columns_out, quiet));
      continue;
    }
    std::string text;
    if (format == "text") {
      text = as_text(for_readers, sources, false, std::nullopt, quiet).text();
    } else if (format == "markdown") {
      text = planner::lint::findings_for(format, for_readers.findings, sources, SWARMPLAN_VERSION, linted.allowed);
    } else if (format == "json") {
      text = planner::lint::findings_for(format, linted.findings, sources, SWARMPLAN_VERSION, linted.allowed);
    } else {
      if (!renamed) renamed = with_relative_names(repository_folder(), linted.findings, sources);
      text = planner::lint::findings_for(format, renamed->findings, renamed->sources, SWARMPLAN_VERSION);
    }
    if (file.empty())
      print(streams, text);
    else
      write_file({.path = file, .content = text, .replace = true}, streams);
    if (const std::string less = planner::lint::left_out_by(format, linted.findings); !less.empty() && !quiet)
      tell(streams, "swarmplan: {}; the output has all\n", less);
  }
}

}  // namespace cli
