// rehearse: boots the layout as real engines on this machine, causes failures, and compares with the prediction.
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/console/error.hpp"
#include "cli/console/question_errors.hpp"
#include "cli/files/judged_input.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/rehearse.hpp"
#include "planner/commands/pipeline/rehearse.hpp"
#include "planner/commands/pipeline/rehearse_network.hpp"

namespace cli {
namespace {

constexpr int kUsualWait = 60;  // seconds

/// Nullopt if nothing asks for the user's own application.
std::optional<planner::pipeline::ApplicationQuestion> application_asked(const RehearseArguments& arguments,
                                                                        const JudgedInput& input) {
  std::error_code failed;
  const planner::pipeline::ApplicationQuestion asked{arguments.probe,
                                                     arguments.write,
                                                     arguments.read,
                                                     arguments.update,
                                                     arguments.secrets,
                                                     arguments.configs,
                                                     static_cast<double>(arguments.wait.value_or(kUsualWait)),
                                                     std::filesystem::current_path(failed)};
  if (input.stacks.empty() && arguments.images.empty() && asked.probe.empty() && asked.write.empty() &&
      asked.read.empty() && asked.update.empty() && asked.secrets.empty() && asked.configs.empty() && !arguments.wait)
    return std::nullopt;
  if (asked.write.empty() != asked.read.empty())
    throw Error(ExitCode::bad_input,
                "--write and --read belong together: one stores numbers, and the other prints them");
  if (arguments.network || !arguments.image_tar.empty())
    throw Error(ExitCode::bad_input, Message("{} runs placeholders, and not your own application: remove it, or give "
                                             "only a spec, without --images and the options that belong to it",
                                             arguments.network ? "--network" : "--image-tar"));
  return asked;
}

}  // namespace

ExitCode command(const RehearseArguments& arguments, Streams& streams) {
  const JudgedInput input = read_judged_input(arguments.spec, arguments.swarm, arguments.root, streams);
  const auto& [file, text] = input.layout;
  planner::text::Sources read;
  const planner::model::InputFiles inputs = input.files(read, arguments.variables, arguments.places, arguments.root);
  planner::pipeline::RehearsalQuestion question{arguments.fail,    arguments.stop,  arguments.drain, arguments.cut,
                                                arguments.all,     arguments.scale, this_machine(),  arguments.distance,
                                                arguments.one_way, arguments.slow,  arguments.lossy, arguments.flap};
  question.application = application_asked(arguments, input);
  if (arguments.network && arguments.distance)
    throw Error(ExitCode::bad_input, "--network has no distance: remove --distance, or rehearse the Swarm alone");
  if (arguments.network) {
    if (!arguments.image_tar.empty() || arguments.keep)
      throw Error(ExitCode::bad_input,
                  "--network runs its own web servers, and ends with the drills: remove --image-tar and --keep");
    const auto planned = planner::pipeline::plan_network_rehearsal(text, file, question, inputs);
    if (!planned.valid) return report_invalid(planned.findings, read, streams);
    if (!planned.errors.empty()) return report_wrong_question(planned.errors, streams);
    return run_network_and_report(planned.plan, arguments.engine, arguments.format, streams);
  }
  const planner::pipeline::PlannedRehearsal planned = planner::pipeline::plan_rehearsal(text, file, question, inputs);
  if (!planned.valid) return report_invalid(planned.findings, read, streams);
  if (!planned.errors.empty()) return report_wrong_question(planned.errors, streams);

  return run_and_report(planned, {arguments.engine, arguments.image_tar, arguments.keep, arguments.images},
                        arguments.format, streams);
}

}  // namespace cli
