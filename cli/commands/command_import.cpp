// import: prints a running Swarm as a spec.
#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/layout_text.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"

namespace cli {

ExitCode command(const ImportArguments& arguments, Streams& streams) {
  const auto [file, text] = read_layout(arguments.dump, arguments.swarm, streams);
  planner::text::Sources read;
  const planner::pipeline::Imported imported =
      planner::pipeline::import_swarm(text, file, input_files(read, {}, arguments.places, bounds_of(arguments.root)));
  if (!imported.findings.empty()) return report_invalid(imported.findings, {{file, text}}, streams);
  print(streams, imported.spec, Look::source);
  if (imported.to_mend.empty()) return ExitCode::done;
  streams.out.flush();
  tell(streams,
       "swarmplan: this Swarm has values that a spec does not allow; change them in the spec before you use it\n");
  report_invalid(imported.to_mend, {{std::string(planner::pipeline::kImportedSpec), imported.spec}}, streams);
  return ExitCode::done;
}

}  // namespace cli
