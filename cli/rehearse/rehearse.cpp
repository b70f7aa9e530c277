#include "cli/rehearse/rehearse.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "cli/console/error.hpp"
#include "cli/rehearse/director.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/messages.hpp"
#include "cli/rehearse/programs.hpp"
#include "cli/rehearse/stage.hpp"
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
  if (rehearsed.interrupted == 0 && rehearsed.seen.drills.size() < plan.drills.size() && rehearsed.seen.trouble.empty())
    rehearsed.seen.trouble = "the rehearsal ended early";
  return rehearsed;
}

}  // namespace

ExitCode run_and_report(const planner::pipeline::PlannedRehearsal& planned, const RehearseOptions& options,
                        const std::string& format, Streams& streams) {
  const Rehearsed rehearsed = rehearse(planned, options, streams);
  const std::string text = planner::pipeline::print_rehearsal(planned.plan, rehearsed.seen, format,
                                                              streams.columns_out.value_or(planner::text::kPageWidth));
  return conclude({rehearsed.interrupted, rehearsed.seen.trouble,
                   planner::pipeline::wrong_predictions(planned.plan, rehearsed.seen) == 0},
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
