// schema: prints a JSON Schema or a reference page.
#include "cli/arguments/manual_page.hpp"
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "planner/commands/pipeline/spec_language.hpp"

namespace cli {

ExitCode command(const SchemaArguments& arguments, Streams& streams) {
  print(streams,
        (arguments.what == "man" ? manual_page(describe_program()) : planner::pipeline::schema(arguments.what)));
  return ExitCode::done;
}

}  // namespace cli
