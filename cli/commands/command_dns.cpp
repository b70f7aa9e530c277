// dns resolve: prints which load balancers a client gets.
#include <functional>

#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/question_errors.hpp"
#include "cli/files/geoip_database.hpp"
#include "cli/files/input.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "planner/commands/pipeline/resolve_name.hpp"

namespace cli {

ExitCode command(const DnsArguments& arguments, Streams& streams) {
  const std::string file = shown_name(arguments.spec);
  const std::string text = read_text(arguments.spec, streams);
  planner::pipeline::AskedFrom from{arguments.from};
  if (!arguments.database.empty()) {
    require_database_file(arguments.database);
    from.country_of = std::bind_front(country_of_address, arguments.database);
  }
  planner::text::Sources read{{file, text}};
  const planner::pipeline::ResolvedName resolved =
      planner::pipeline::resolve_name(text, file, from, arguments.down, arguments.format, input_files(read));
  if (!resolved.valid) return report_invalid(resolved.findings, read, streams);
  if (!resolved.errors.empty()) return report_wrong_question(resolved.errors, streams);
  if (arguments.format == "text")
    print(streams, resolved.content, Look::report);
  else
    print(streams, resolved.content);
  return exit_code_of_check(resolved.answered);
}

}  // namespace cli
