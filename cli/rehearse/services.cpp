#include "cli/rehearse/services.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/stack_deploy.hpp"

namespace cli::inline rehearse {
namespace {

constexpr double kRest = 400;     // seconds for a stack to start or to be removed
constexpr double kListing = 120;  // seconds for an engine to list its containers, or they would not count
constexpr double kMend = 900;     // seconds for one service: an update replaces task by task
constexpr std::size_t kProblemsShown = 6;

void create_objects(const RehearsalContext& context) {
  const Engine& manager = first_manager(context);
  for (const auto& [kind, names] :
       {std::pair{"secret", &context.plan.secrets}, std::pair{"config", &context.plan.configs}})
    for (const std::string& name : *names)
      run_program(
          docker(context.programs, manager, {kind, "create", name, "-"}, 20, "rehearsal\n"));  // may exist already
  for (const std::string& name : context.plan.networks)
    run_program(
        docker(context.programs, manager, {"network", "create", "--driver", "overlay", "--attachable", name}, 20));
}

}  // namespace

std::string await_rest(RehearsalContext& context, double limit,
                       const std::vector<planner::drills::EngineIndex>& engines, std::string_view event) {
  planner::deploy::SteadyWatch watch(static_cast<int>(limit), planner::deploy::kShortWatch);
  planner::deploy::Progress progress;
  const bool rests = wait_until(limit, [&] {
    restart_exited(context);
    const std::optional<planner::live::Swarm> swarm = read_tasks(context, all_on(context));
    if (!swarm) return false;
    std::set<std::string> services;
    std::size_t running = 0;
    for (const planner::live::RunningService& service : swarm->services) {
      services.insert(service.name);
      for (const planner::live::Task& task : service.tasks) running += task.is_live() && task.is_running() ? 1U : 0U;
    }
    progress = watch.judge(*swarm, services, host_names(context, engines), now());
    return progress.open == 0 && count_tasks(context, engines).ids.size() == running;  // No old task is still stopping.
  });
  if (rests) return "";
  std::string words = fmt::format("the services did not settle after {}", event);
  for (std::size_t i = 0; i < std::min(progress.problems.size(), kProblemsShown); ++i)
    words += "; " + progress.problems[i].message;
  return words;
}

std::string deploy_stack(RehearsalContext& context) {
  create_objects(context);
  ClientRun run{.stack = context.plan.name,
                .files = {"-"},
                .input = context.plan.stack,
                .directory = std::filesystem::path(context.plan.file).parent_path().string(),  // for its relative paths
                .environment = context.programs.environment};
  run.environment.insert(run.environment.end(), context.plan.stack_environment.begin(),
                         context.plan.stack_environment.end());
  if (const std::string refusal = send_stacks(context, {convert_stack(context, run)}); !refusal.empty())
    throw Error(ExitCode::machine, Message("{}", Lines{refusal}));
  return await_rest(context, kRest, all_on(context), "the deploy");
}

TaskCount count_tasks(RehearsalContext& context, const std::vector<planner::drills::EngineIndex>& engines) {
  const planner::drills::RehearsalPlan& plan = context.plan;
  TaskCount count{std::vector<std::vector<int>>(plan.services.size(), std::vector<int>(plan.zones.size(), 0)), {}};
  std::vector<Command> questions;
  for (const planner::drills::EngineIndex engine : engines)
    questions.push_back(docker(context.programs, context.at(engine),
                               {"ps", "--no-trunc", "--filter", "label=com.docker.swarm.service.name", "--format",
                                R"({{.ID}} {{.Label "com.docker.swarm.service.name"}})"},
                               kListing));
  const std::vector<Outcome> answers = run_all(questions);
  for (std::size_t i = 0; i < engines.size(); ++i) {
    const std::string& zone = plan.engines[engines[i]].zone;
    const auto column = static_cast<std::size_t>(std::ranges::find(plan.zones, zone) - plan.zones.begin());
    std::istringstream lines(answers[i].out);
    for (std::string id, service; lines >> id >> service;) {
      const auto row = std::ranges::find_if(plan.services, [&](const planner::drills::RehearsedService& each) {
        return std::ranges::find(each.deployed, service) != each.deployed.end();
      });
      if (row == plan.services.end()) continue;
      ++count.zones[static_cast<std::size_t>(row - plan.services.begin())][column];
      count.ids.insert(id);
    }
  }
  return count;
}

std::string mend(RehearsalContext& context, const std::vector<std::string>& commands) {
  for (const std::string& command : commands) {
    std::istringstream words(command.substr(std::string_view("docker ").size()));
    const std::vector<std::string> printed{std::istream_iterator<std::string>(words), {}};
    std::vector<std::string> arguments{"service", "update", "--update-delay", "0s", "--update-monitor", "1s"};
    arguments.insert(arguments.end(), printed.begin() + 2, printed.end());
    if (std::string refusal; !through_a_manager(context, arguments, kMend, refusal))
      return fmt::format("{} did not end: {}", command, refusal);
  }
  return await_rest(context, kRest, all_on(context), "the force-updates");
}

std::string remove_stack(RehearsalContext& context) {
  std::string words;
  if (!through_a_manager(context, {"stack", "rm", context.plan.name}, kRest, words))
    return fmt::format("docker stack rm failed: {}", words);
  const std::vector<planner::drills::EngineIndex> all = all_on(context);
  const bool ended = wait_until(kRest, [&] { return count_tasks(context, all).ids.empty(); });
  const bool gone = wait_until(kRest, [&] {
    const Outcome networks =
        ask(context.programs, first_manager(context),
            {"network", "ls", "-q", "--filter", "label=com.docker.stack.namespace=" + context.plan.name});
    return networks.ok() && networks.out.empty();
  });
  if (!ended) return "containers remain after the stack was removed";
  return gone ? "" : "networks remain after the stack was removed";
}

}  // namespace cli::inline rehearse
