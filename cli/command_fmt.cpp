// fmt: prints, checks or rewrites a spec in canonical TOML.
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/input.hpp"
#include "cli/one_file.hpp"
#include "planner/commands/pipeline/spec_language.hpp"

namespace cli {

ExitCode command(const FmtArguments& arguments, Streams& streams) {
  const std::string file = shown_name(arguments.spec);
  if (arguments.write && !arguments.check && arguments.spec != "-") undo_interrupted_write(arguments.spec);
  const std::string text = read_input(arguments.spec, streams.in, planner::text::kLargestInput);
  const planner::pipeline::Formatted formatted = planner::pipeline::format(text, file);
  if (!formatted.findings.empty()) return report_invalid(formatted.findings, {{file, text}}, streams);
  if (arguments.check) {
    if (formatted.text == text) return ExitCode::done;
    tell(streams, "{}: not in canonical form; fix it with swarmplan fmt --write {}\n", file, arguments.spec);
    return ExitCode::check_failed;
  }
  if (!arguments.write || arguments.spec == "-")
    print(streams, formatted.text, Look::source);
  else if (formatted.text != text)
    rewrite_file(arguments.spec, text, formatted.text);
  return ExitCode::done;
}

}  // namespace cli
