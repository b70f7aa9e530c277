// explain: a rule by name, or the list of rules.
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "planner/pipeline/explain.hpp"

namespace cli {

ExitCode command(const ExplainArguments& arguments, Streams& streams) {
  const planner::pipeline::Explained explained =
      planner::pipeline::explain_by_name(arguments.rule, arguments.format, streams.columns_out);
  if (!explained.known)
    tell(streams, "swarmplan: {}\nswarmplan explain lists them\n", explained.text);
  else if (arguments.format == "markdown")
    print(streams, explained.text);
  else
    print(streams, explained.text, Look::headings);
  return explained.known ? ExitCode::done : ExitCode::bad_input;
}

}  // namespace cli
