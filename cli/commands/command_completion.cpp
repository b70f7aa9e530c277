// Completion scripts for bash, zsh and fish. They pass on what is typed and ask the program what may follow
// (command_complete.cpp), so they fit every version of it.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "embedded/swarmplan.bash.hpp"
#include "embedded/swarmplan.fish.hpp"
#include "embedded/swarmplan.zsh.hpp"

namespace cli {

ExitCode command(const CompletionArguments& arguments, Streams& streams) {
  std::string_view script = embedded::swarmplan_fish;
  if (arguments.shell == "bash") script = embedded::swarmplan_bash;
  if (arguments.shell == "zsh") script = embedded::swarmplan_zsh;
  print(streams, script, Look::source);
  return ExitCode::done;
}

}  // namespace cli
