// snapshot: prints what runs in a Swarm as one file.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/docker/ask_swarm.hpp"
#include "planner/base/text/wording.hpp"

namespace cli {

ExitCode command(const SnapshotArguments& arguments, Streams& streams) {
  const planner::report::Snapshot snapshot = ask_swarm(arguments.context, arguments.environment);
  print(streams, snapshot.text);
  streams.out.flush();
  const auto& [variables, options, passwords] = snapshot.left_out;
  tell(streams, "left out: secrets, contents of configs, join tokens{}{}{}\n",
       variables == 0 ? "" : ", values of " + planner::text::counted(variables, "environment variable"),
       options == 0 ? "" : ", values of " + planner::text::counted(options, "driver option"),
       passwords == 0 ? "" : ", " + planner::text::counted(passwords, "password") + " in commands and labels");
  return ExitCode::done;
}

}  // namespace cli
