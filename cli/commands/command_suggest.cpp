// This file implements the command `suggest`, which prints the best layout of the managers and of each data quorum, or
// writes that layout into the spec.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/files/write_files.hpp"
#include "planner/commands/pipeline/suggest.hpp"

namespace cli {

ExitCode command(const SuggestArguments& arguments, Streams& streams) {
  std::optional<Input> before;
  if (arguments.write) {
    if (arguments.spec == "-" || arguments.swarm.asked() || !arguments.swarm.parts.empty() ||
        !arguments.swarm.stacks.empty())
      throw Error(ExitCode::bad_input,
                  "--write needs a spec in a file, and no other file; --format toml prints the suggested spec");
    undo_interrupted_write(arguments.spec, streams);
    before = open_input(arguments.spec, streams.in);
  }
  const JudgedInput input = read_judged_input(arguments.spec, arguments.swarm, arguments.root, streams);
  const auto& [file, text] = input.layout;
  if (before && !input.stacks.empty())
    throw Error(ExitCode::bad_input, "--write changes a spec, and " + file + " is a stack file");
  planner::text::Sources read;
  const planner::pipeline::Suggested suggested = planner::pipeline::suggest(
      before ? before->text : text, file, input.files(read, arguments.variables, arguments.places, arguments.root),
      {arguments.format, arguments.write, arguments.new_site, streams.columns_out.value_or(planner::text::kPageWidth)});
  if (!suggested.errors.empty()) return report_invalid(suggested.errors, read, streams);
  const bool changed = before && suggested.spec != before->text;
  if (changed)
    write_changed_files(std::vector<ChangedFile>{
        {arguments.spec, before, planner::intake::with_line_ends(suggested.spec, before->form)}});
  if (arguments.format == "json")
    print(streams, suggested.content);
  else
    print(streams, suggested.content, arguments.format == "text" ? Look::report : Look::source);
  streams.out.flush();
  for (const std::string& note : suggested.notes) tell(streams, "note: {}\n", note);
  if (before && !changed && suggested.needs_new_site)
    tell(streams, "{} was not changed, because the advice needs a new site; name it with --new-site REGION.ZONE\n",
         file);
  else if (before)
    tell(streams, "{} {}\n", changed ? "wrote" : "no manager needs to move in", file);
  return ExitCode::done;
}

}  // namespace cli
