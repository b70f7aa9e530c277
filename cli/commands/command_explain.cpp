// explain: a rule by name, or the list of rules.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "planner/commands/lint/explain.hpp"

namespace cli {

ExitCode command(const ExplainArguments& arguments, Streams& streams) {
  const planner::lint::Explained explained =
      planner::lint::explain_by_name(arguments.rule, arguments.format, streams.columns_out);
  if (!explained.known)
    tell(streams, "swarmplan: {}\nswarmplan explain lists them\n", explained.text);
  else if (arguments.format == "markdown")
    print(streams, explained.text);
  else
    print(streams, explained.text, Look::headings);
  return explained.known ? ExitCode::done : ExitCode::bad_input;
}

}  // namespace cli
