#include "cli/rehearse/rehearse.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <numeric>

#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/rehearse/archives.hpp"
#include "cli/rehearse/client_command.hpp"
#include "cli/rehearse/director.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/https.hpp"
#include "cli/rehearse/messages.hpp"
#include "cli/rehearse/programs.hpp"
#include "cli/rehearse/stage.hpp"
#include "planner/commands/drills/drill_survival.hpp"
#include "planner/commands/pipeline/rehearse_network.hpp"

namespace cli::inline rehearse {
namespace {

/// Seconds that each part took on two cores, to estimate the remaining time.
std::vector<double> expected_parts(const planner::drills::RehearsalPlan& plan) {
  const auto engines = static_cast<double>(plan.engines.size());
  std::vector<double> parts{3 + engines / 4, 5 + 2 * engines};
  const double stack = plan.stack.empty() ? 0 : 30;  // deployed, settled three times, removed
  for (const planner::drills::Drill& drill : plan.drills)
    parts.push_back(stack + (drill.kept ? 60 : 75) + (drill.for_good ? 180 : 0) +
                    40 * static_cast<double>(drill.mend.size()));
  return parts;
}

std::vector<double> expected_parts_of_application(const planner::drills::RehearsalPlan& plan, std::int64_t images) {
  constexpr double kBytesPerSecond = 60e6, kDeploy = 25, kDrill = 80;
  constexpr std::size_t kUsualDrills = 3;
  const planner::drills::RehearsedApplication& application = *plan.application;
  const auto engines = static_cast<double>(plan.engines.size());
  std::vector<double> parts{6 + engines / 4 + static_cast<double>(images) / kBytesPerSecond, 5 + 2 * engines + kDeploy};
  const std::size_t drills = application.chooses_drills
                                 ? std::min({plan.drills.size(), application.services.size(), kUsualDrills})
                                 : plan.drills.size();
  parts.resize(parts.size() + drills, kDrill);
  return parts;
}

struct Rehearsed {
  planner::drills::RehearsalSeen seen;
  int interrupted = 0;  // the signal that interrupted the rehearsal
};

Rehearsed rehearse(const planner::pipeline::PlannedRehearsal& planned, const RehearseOptions& options,
                   Streams& streams) {
  const planner::drills::RehearsalPlan& plan = planned.plan;
  Programs programs = find_programs(options.engine, !plan.stack.empty() && options.image_tar.empty());
  if (!options.image_tar.empty()) programs.image_tar = std::filesystem::absolute(options.image_tar).string();
  if (!options.image_tar.empty() && !std::filesystem::is_regular_file(options.image_tar))
    throw Error(ExitCode::machine, fmt::format("--image-tar {}: there is no such file", options.image_tar));
  if (const std::string reason = too_large(plan.engines.size(), memory_available(), planned.smaller); !reason.empty())
    throw Error(ExitCode::machine, reason);
  Rehearsed rehearsed;
  rehearsed.interrupted =
      perform({plan.engines.size(), expected_parts(plan),
               [&](const std::string& group, int messages) { direct(plan, programs, group, options.keep, messages); },
               [&](const std::string& line) { return hear(line, rehearsed.seen); }},
              streams);
  return rehearsed;
}

std::vector<std::string> inputs_of(const planner::drills::RehearsedApplication& application,
                                   const RehearseOptions& options) {
  std::vector<std::string> inputs = options.images;
  inputs.insert(inputs.end(), {".", program_of(application.write), program_of(application.read)});
  inputs.insert(inputs.end(), application.copied.begin(), application.copied.end());
  for (const planner::drills::Deployment& deployment : application.deployments) inputs.push_back(deployment.folder);
  for (const planner::drills::ExternalObject& object : application.externals) inputs.push_back(object.file);
  return inputs;
}

void check_inputs(const planner::drills::RehearsedApplication& application, Streams& streams) {
  for (const planner::drills::ExternalObject& object : application.externals)
    if (std::error_code failed; !object.file.empty() && !std::filesystem::is_regular_file(object.file, failed))
      throw Error(ExitCode::bad_input,
                  fmt::format("--{} {}: there is no file {}", object.kind, object.name, object.file));
  if (!application.write.empty()) {
    check_command("--write", with_number(application.write));
    check_command("--read", application.read);
  }
  if (application.probe && application.probe->is_https) find_curl();
  for (const std::string& path : application.copied)
    if (std::error_code failed; !std::filesystem::exists(path, failed))
      tell(streams, "swarmplan: {} does not exist, so it starts empty on each node\n", path);
}

/// What the user can fix without being root is checked first.
Rehearsed rehearse_application(const planner::pipeline::PlannedRehearsal& planned, const RehearseOptions& options,
                               Streams& streams) {
  const planner::drills::RehearsalPlan& plan = planned.plan;
  const planner::drills::RehearsedApplication& application = *plan.application;
  check_inputs(application, streams);
  const std::int64_t images = check_archives(options.images, application.images, streams);
  const Programs programs = find_programs(options.engine, false, true);
  const std::int64_t on_disk = disk_needed(images, plan.engines.size(), application.copied);
  const Disk disk(on_disk);
  const std::int64_t available = memory_available() - (disk.is_in_memory() ? on_disk : 0);
  if (const std::string reason = too_large(plan.engines.size(), available, planned.smaller, application.memory);
      !reason.empty())
    throw Error(ExitCode::machine, reason);
  Rehearsed rehearsed;
  const auto work = [&](const std::string& group, int messages) {
    direct_application(plan, programs, group, {disk, options.images}, options.keep, messages);
  };
  const auto listen = [&](const std::string& line) { return hear(line, rehearsed.seen); };
  const std::vector<double> expected = expected_parts_of_application(plan, images);
  if (!streams.terminal_err)  // a terminal shows the time that is left
    tell(streams, "This takes about {} minutes.\n", std::lround(std::reduce(expected.begin(), expected.end()) / 60));
  rehearsed.interrupted =
      perform({plan.engines.size() + 1, expected, work, listen, inputs_of(application, options)}, streams);
  return rehearsed;
}

}  // namespace

ExitCode run_and_report(const planner::pipeline::PlannedRehearsal& planned, const RehearseOptions& options,
                        const std::string& format, Streams& streams) {
  Rehearsed rehearsed =
      planned.plan.application ? rehearse_application(planned, options, streams) : rehearse(planned, options, streams);
  planner::drills::RehearsalSeen& seen = rehearsed.seen;
  const planner::drills::RehearsalPlan plan = planner::pipeline::plan_as_run(planned.plan, seen);
  const bool is_complete = seen.drills.size() == plan.drills.size() && (!plan.application || seen.started);
  if (rehearsed.interrupted == 0 && !is_complete && seen.trouble.empty() && seen.never_up.empty())
    seen.trouble = "the rehearsal ended early";
  const std::string text =
      planner::pipeline::print_rehearsal(plan, seen, format, streams.columns_out.value_or(planner::text::kPageWidth));
  if (!seen.never_up.empty() && format != "text")
    tell(streams, "swarmplan: a drill could not begin: {}\n", Lines{seen.never_up});
  const bool as_predicted = seen.never_up.empty() && planner::pipeline::wrong_predictions(plan, seen) == 0;
  return conclude({rehearsed.interrupted, seen.trouble, as_predicted, planner::drills::has_inconclusive_drill(plan, seen)},
                  format, text, streams);
}

ExitCode run_network_and_report(const planner::drills::NetworkPlan& plan, const std::string& engine,
                                const std::string& format, Streams& streams) {
  const std::size_t engines = plan.swarm.engines.size();
  Programs programs = find_network_programs(!plan.wireguard.empty(), plan.dns.has_value());
  if (engines > 0) programs = find_programs(engine, true);
  if (const std::string reason = too_large(engines, memory_available(), {}); !reason.empty())
    throw Error(ExitCode::machine, reason);
  planner::drills::NetworkSeen seen;
  std::vector<double> expected{plan.wireguard.empty() ? 1 : 2 + 2 * static_cast<double>(plan.machines.size()),
                               10 + 3 * static_cast<double>(engines)};
  expected.resize(expected.size() + plan.drills.size(), engines == 0 ? 25 : 60);
  const int interrupted =
      perform({plan.machines.size(), expected,
               [&](const std::string& group, int messages) { direct_network(plan, programs, group, messages); },
               [&](const std::string& line) { return hear(line, seen); }},
              streams);
  if (interrupted == 0 && seen.drills.size() < plan.drills.size() && seen.trouble.empty())
    seen.trouble = "the rehearsal ended early";
  const std::string text = planner::pipeline::print_network_rehearsal(
      plan, seen, format, streams.columns_out.value_or(planner::text::kPageWidth));
  return conclude({interrupted, seen.trouble, planner::drills::count_differing(plan, seen) == 0}, format, text,
                  streams);
}

}  // namespace cli::inline rehearse
