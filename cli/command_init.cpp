// init: writes a spec to start from. It never overwrites a file.
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/one_file.hpp"
#include "planner/commands/pipeline/spec_language.hpp"

namespace cli {

ExitCode command(const InitArguments& arguments, Streams& streams) {
  if (arguments.path == "-") {
    print(streams, planner::pipeline::starter(), Look::source);
    return ExitCode::done;
  }
  write_file(arguments.path, std::string(planner::pipeline::starter()), false, false);
  tell(streams, "wrote {}: three zones of one region. Edit it, then: swarmplan plan {}\n", arguments.path,
       arguments.path);
  return ExitCode::done;
}

}  // namespace cli
