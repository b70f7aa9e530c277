// simulate: prints what is left of the quorum, nodes and goals after a failure.
#include <filesystem>
#include <system_error>

#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/question_errors.hpp"
#include "cli/files/judged_input.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/rules/rule.hpp"

namespace cli {

ExitCode command(const SimulateArguments& arguments, Streams& streams) {
  std::error_code failed;
  for (const std::string& part : arguments.swarm.parts)
    if (part != "-" && part.find('/') == std::string::npos && !part.ends_with(".json") && !part.ends_with(".txt") &&
        !part.ends_with(".yml") && !part.ends_with(".yaml") &&
        !std::filesystem::exists(part, failed))
      throw Error(ExitCode::bad_input, Message("{0}: there is no such file; did you mean --fail {0}?", part));
  const JudgedInput input = read_judged_input(arguments.spec, arguments.swarm, arguments.root, streams);
  const auto& [file, text] = input.layout;
  planner::text::Sources read;
  const planner::pipeline::WhatIfAnswer answer = planner::pipeline::simulate(
      text, file, {arguments.fail, arguments.drain, arguments.cut, arguments.max, arguments.seeds}, arguments.format,
      input.files(read, arguments.variables, arguments.places, arguments.root),
      streams.columns_out.value_or(planner::text::kPageWidth));
  if (!answer.valid) {
    const ExitCode code = report_invalid(answer.findings, read, streams);
    return !answer.findings.empty() &&
                   planner::rules::id_of(answer.findings.front()) == planner::rules::RuleId::quorum_lost
               ? ExitCode::check_failed
               : code;
  }
  if (!answer.errors.empty()) return report_wrong_question(answer.errors, streams);
  if (arguments.format == "text")
    print(streams, answer.content, Look::report);
  else
    print(streams, answer.content);
  return exit_code_of_check(answer.holds);
}

}  // namespace cli
