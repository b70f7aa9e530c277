#include "cli/rehearse/director.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <exception>

#include "cli/console/error.hpp"
#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/drill.hpp"
#include "cli/rehearse/follower.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/placeholder_image.hpp"
#include "cli/rehearse/timed_changes.hpp"
#include "planner/base/text/wording.hpp"

namespace cli::inline rehearse {
namespace {

constexpr const char* kAddressOfClients = "198.19.255.254";  // the last of the range for network tests

std::string version_of(const RehearsalContext& context, const char* side) {
  std::string version =
      ask(context.programs, context.engines.front(), {"version", "--format", fmt::format("{{{{.{}.Version}}}}", side)})
          .out;
  while (!version.empty() && version.back() == '\n') version.pop_back();
  return version;
}

void boot_engines(RehearsalContext& context) {
  const double start = now();
  context.speaker.doing(0, "booting " + planner::text::counted(static_cast<int>(context.engines.size()), "engine"));
  for (Engine& engine : context.engines) boot(engine, context.programs, context.group);
  wait_for_engines(context);
  context.speaker.booted(version_of(context, "Server"), version_of(context, "Client"), now() - start);
}

void form(RehearsalContext& context) {
  const double start = now();
  context.speaker.doing(1, fmt::format("bootstrap.sh joins {} machines to a Swarm", context.engines.size()));
  run_bootstrap(context);
  if (!wait_until_whole(context, 600))
    throw Error(ExitCode::machine, "the Swarm from bootstrap.sh is not complete after ten minutes");
  context.speaker.formed(now() - start);
}

void bring_images(RehearsalContext& context) {
  if (context.plan.images.empty()) return;
  context.speaker.doing(1, fmt::format("importing the placeholder image as {}", fmt::join(context.plan.images, ", ")));
  import_placeholder(context);
}

void lay_all_cables(RehearsalContext& context) {
  CableEnds machines;
  for (const planner::drills::RehearsedEngine& engine : context.plan.engines)
    machines.push_back({engine.address, engine.zone});
  if (context.plan.application) machines.push_back({kAddressOfClients, context.plan.zones.front()});
  const bool poor_links =
      std::ranges::any_of(context.plan.drills, [](const auto& drill) { return drill.link.has_value(); });
  if (!context.plan.distances && !poor_links) return lay_cables(context.programs, machines);
  lay_cables(context.programs, machines, context.plan.zones);
  context.between_zones = join_zones(context.programs, context.plan);
}

}  // namespace

void set_up_machines(RehearsalContext& context) {
  furnish_machines(context.engines);
  furnish_follower();
  lay_all_cables(context);
}

void start_swarm(RehearsalContext& context) {
  boot_engines(context);
  form(context);
  bring_images(context);
}

void direct(const planner::drills::RehearsalPlan& plan, const Programs& programs, const std::string& group, bool keep,
            int messages) {
  const Speaker speaker{messages};
  RehearsalContext context{plan, programs, group, speaker, engines_off(plan)};
  try {
    set_up_machines(context);
    start_swarm(context);
    if (plan.distances) speaker.seen(time_changes(context));
    for (std::size_t i = 0; i < plan.drills.size(); ++i) speaker.seen(run_drill(context, static_cast<int>(i)));
    if (context.between_zones) speaker.seen(context.between_zones->figures());
  } catch (const std::exception& error) {
    speaker.trouble(error.what());
  }
  while (keep) pause();
}

}  // namespace cli::inline rehearse
