// fmt: prints, checks or rewrites a spec in canonical TOML.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/write_files.hpp"
#include "planner/commands/pipeline/spec_language.hpp"

namespace cli {

ExitCode command(const FmtArguments& arguments, Streams& streams) {
  const std::string file = shown_name(arguments.spec);
  if (arguments.write && !arguments.check && arguments.spec != "-") undo_interrupted_write(arguments.spec, streams);
  const Input input = open_input(arguments.spec, streams.in);
  const std::string& text = input.text;
  const planner::pipeline::Formatted formatted = planner::pipeline::format(text, file);
  if (!formatted.findings.empty()) return report_invalid(formatted.findings, {{file, text}}, streams);
  const std::string canonical = planner::intake::with_line_ends(formatted.text, input.form);
  const bool unchanged = canonical == text && planner::intake::why_not_rewritable(input.form).empty();
  if (arguments.check) {
    if (unchanged) return ExitCode::done;
    tell(streams, "{}: not in canonical form; fix it with swarmplan fmt --write {}\n", file, arguments.spec);
    tell_notes(arguments.spec, input.form, streams);
    return ExitCode::check_failed;
  }
  if (!arguments.write || arguments.spec == "-") {
    tell_notes(arguments.spec, input.form, streams);
    print(streams, formatted.text, Look::source);
  } else if (!unchanged) {
    require_rewritable(arguments.spec, input);  // Its text may be canonical apart from what was skipped.
    write_changed_files(std::vector<ChangedFile>{{arguments.spec, input, canonical}});
  }
  return ExitCode::done;
}

}  // namespace cli
