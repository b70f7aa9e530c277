// drift: prints how a running Swarm differs from its spec, and what mends it.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/layout_text.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"

namespace cli {

ExitCode command(const DriftArguments& arguments, Streams& streams) {
  const std::string spec = shown_name(arguments.spec);
  const std::string text = read_text(arguments.spec, streams);
  const LayoutText swarm = read_layout(arguments.dump, arguments.swarm, streams);
  planner::text::Sources read;
  const planner::pipeline::DriftAnswer answer = planner::pipeline::find_drift(
      {spec, text}, {swarm.name, swarm.text}, arguments.format, input_files(read, {}, {}, bounds_of(arguments.root)),
      streams.columns_out.value_or(planner::text::kPageWidth), arguments.swarm.context);
  read[spec] = text;
  read[swarm.name] = swarm.text;
  if (!answer.findings.empty()) return report_invalid(answer.findings, read, streams);
  if (arguments.format == "json")
    print(streams, answer.content);
  else
    print(streams, answer.content, Look::report);
  return exit_code_of_check(!answer.differs);
}

}  // namespace cli
