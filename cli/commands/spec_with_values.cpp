#include "cli/commands/spec_with_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "cli/commands/commands.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "planner/rules/services/local_data.hpp"

namespace cli {

std::optional<SpecWithValues> spec_with_values(const std::string& text, const std::string& file,
                                               const planner::model::InputFiles& inputs,
                                               const planner::model::Variables& shell,
                                               std::vector<planner::text::Finding>& errors) {
  planner::pipeline::Assessed assessed = planner::pipeline::assess_for_values(text, file, inputs);
  if (!assessed.report) {
    errors = std::move(assessed.errors);
    return std::nullopt;
  }
  if (assessed.report->facts.cluster.control != planner::model::Control::centralized)
    throw Error(ExitCode::bad_input,
                fmt::format("{}: the layout has no Swarm; services.sh of its plan starts the services", file));
  std::vector<planner::pipeline::FilledStack> stacks =
      planner::pipeline::filled_stacks(assessed, inputs.read, shell, planner::pipeline::Reader::deploy);
  std::vector<planner::pipeline::StoppingFinding> stops = planner::pipeline::stopping_findings(*assessed.report);
  planner::application::DataNeeds needs = planner::rules::data_needs_of(assessed.report->facts);
  return SpecWithValues{std::move(*assessed.report), std::move(stacks), std::move(stops), std::move(needs)};
}

SpecWithValues read_spec_with_values(const std::string& spec, const std::vector<std::string>& env_files,
                                     Streams& streams) {
  const std::string file = shown_name(spec), text = read_text(spec, streams);
  planner::text::Sources read;
  std::vector<planner::text::Finding> errors;
  if (auto values = spec_with_values(text, file, input_files(read, {env_files, true}), shell_variables(), errors))
    return std::move(*values);
  read[file] = text;
  throw Error(report_invalid(errors, read, streams), "Nothing was deployed.");
}

SpecWithValues read_files_with_values(const std::vector<std::string>& files, const std::string& name,
                                      const std::vector<std::string>& env_files, Streams& streams) {
  planner::text::Sources read;
  planner::model::InputFiles inputs = input_files(read, {env_files, true});
  for (const std::string& file : files) {
    // A pipe can be read only once, so Docker gets its text as standard input.
    const std::string text = read_text(file, streams);
    std::error_code ignored;
    inputs.stacks.push_back(
        {file != "/dev/stdin" && std::filesystem::is_regular_file(file, ignored) ? file : "-", text});
  }
  if (std::ranges::count(inputs.stacks, "-", &planner::model::GivenStack::name) > 1)
    throw Error(ExitCode::bad_input, "only one file of -c can be standard input or a pipe; save the others as files");
  SpecWithValues values{{}, {planner::pipeline::filled_files(name, inputs, shell_variables())}};
  values.report.facts.cluster.today = inputs.today;
  values.needs = planner::pipeline::data_needs_of_files(inputs);
  return values;
}

}  // namespace cli
