// diagram: prints a picture of the layout, also after a failure.
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/console/question_errors.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/files/write_files.hpp"
#include "planner/commands/pipeline/draw_diagram.hpp"

namespace cli {
namespace {

std::string diagram_format(const DiagramArguments& arguments) {
  if (!arguments.format.empty()) return arguments.format;
  if (arguments.out.ends_with(".svg")) return "svg";
  return arguments.out.ends_with(".dot") || arguments.out.ends_with(".gv") ? "dot" : "mermaid";
}

}  // namespace

ExitCode command(const DiagramArguments& arguments, Streams& streams) {
  std::vector<std::string> named = arguments.swarm.parts;
  named.push_back(arguments.spec);
  for (const FileOfStack& each : files_of_stacks(arguments.swarm)) named.push_back(each.file);
  for (const std::string& each : named)
    if (std::error_code ignored; std::filesystem::equivalent(each, arguments.out, ignored))
      throw Error(ExitCode::bad_input, shown_name(each) + ": -o names the input itself. Nothing was written");
  const std::string format = diagram_format(arguments);
  const JudgedInput input = read_judged_input(arguments.spec, arguments.swarm, arguments.root, streams);
  const auto& [file, text] = input.layout;
  planner::text::Sources read;
  const planner::pipeline::DrawnDiagram drawn = planner::pipeline::draw_diagram(
      text, file, arguments.fail, format, input.files(read, arguments.variables, arguments.places, arguments.root));
  if (!drawn.valid) return report_invalid(drawn.findings, read, streams);
  if (!drawn.errors.empty()) return report_wrong_question(drawn.errors, streams);
  if (!arguments.out.empty() && arguments.out != "-")
    write_file({.path = arguments.out, .content = drawn.content, .replace = true}, streams);
  else if (format == "svg")
    print(streams, drawn.content);
  else
    print(streams, drawn.content, Look::source);
  return ExitCode::done;
}

}  // namespace cli
