#include "cli/rehearse/network_rehearsal.hpp"

#include "cli/console/error.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/network_director.hpp"
#include "cli/rehearse/programs.hpp"
#include "cli/rehearse/stage.hpp"
#include "planner/commands/pipeline/rehearse_network.hpp"

namespace cli::inline rehearse {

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
