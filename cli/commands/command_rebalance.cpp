// rebalance: prints the updates that spread the tasks of a running Swarm evenly again.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/layout_text.hpp"
#include "planner/commands/pipeline/rebalance_swarm.hpp"

namespace cli {

ExitCode command(const RebalanceArguments& arguments, Streams& streams) {
  const auto [file, text] = read_layout(arguments.dump, arguments.swarm, streams);
  planner::text::Sources read;
  const planner::pipeline::RebalanceAnswer answer =
      planner::pipeline::rebalance(text, file, arguments.format, 
                                   input_files(read, {}, arguments.places, bounds_of(arguments.root)),
                                   streams.columns_out.value_or(planner::text::kPageWidth));
  if (!answer.findings.empty()) return report_invalid(answer.findings, {{file, text}}, streams);
  print(streams, answer.content, arguments.format == "sh" ? Look::source : Look::report);
  return ExitCode::done;
}

}  // namespace cli
