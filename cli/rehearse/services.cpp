#include "cli/rehearse/services.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/docker.hpp"

namespace cli::inline rehearse {
namespace {

constexpr const char* kStackFile = "/run/rehearsal/stack.yml";
constexpr double kRest = 400;     // seconds for a stack to start or to be removed
constexpr double kListing = 120;  // seconds for an engine to list its containers, or they would not count
constexpr double kRefusal = 60;   // for a manager that has just joined: "no VNI provided" (28.5.2)
constexpr double kMend = 900;     // seconds for one service: an update replaces task by task
constexpr int kTasksShown = 6;
constexpr int kQuiet = 3;  // consecutive polls that must find the same state

/// Lists the tasks that should run, one line each, from any manager that answers.
std::optional<std::vector<std::string>> tasks_wanted(const RehearsalContext& context) {
  for (const planner::drills::EngineIndex manager : managers_on(context)) {
    const Outcome outcome =
        ask(context.programs, context.engines[manager],
            {"stack", "ps", "--no-trunc", "--filter", "desired-state=running", "--filter", "desired-state=ready",
             "--format", "{{.ID}} {{.CurrentState}} {{.Node}}", context.plan.name});
    if (!outcome.ok()) continue;
    std::vector<std::string> lines;
    std::istringstream text(outcome.out);
    for (std::string line; std::getline(text, line);) lines.push_back(line);
    std::ranges::sort(lines);
    return lines;
  }
  return std::nullopt;
}

/// "ID Running 5 seconds ago NODE" → "ID Running NODE".
std::string without_age(const std::string& line) {
  std::istringstream words(line);
  std::string id, state, last;
  words >> id >> state;
  for (std::string word; words >> word;) last = word;
  return id + " " + state + " " + last;
}

bool runs(const std::string& line) { return line.find(" Running ") != std::string::npos; }

bool rests(const std::string& line) { return runs(line) || line.find(" Pending ") != std::string::npos; }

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

bool wait_until_at_rest(RehearsalContext& context, double limit,
                        const std::vector<planner::drills::EngineIndex>& engines) {
  std::vector<std::string> last;
  int same = 0;
  return wait_until(limit, [&] {
    restart_exited(context);
    const auto lines = tasks_wanted(context);
    if (!lines || !std::ranges::all_of(*lines, rests)) {
      same = 0;
      return false;
    }
    std::vector<std::string> now_seen;
    for (const std::string& line : *lines) now_seen.push_back(without_age(line));
    same = now_seen == last ? same + 1 : 0;
    last = std::move(now_seen);
    if (same < kQuiet) return false;
    const auto running = static_cast<std::size_t>(std::ranges::count_if(last, runs));
    return count_tasks(context, engines).ids.size() == running;  // no old task is still stopping
  });
}

std::string unsettled(const RehearsalContext& context, std::string_view event) {
  std::string words = fmt::format("the services did not settle after {}", event);
  if (managers_on(context).empty()) return words;
  std::istringstream lines(ask(context.programs, first_manager(context),
                               {"stack", "ps", "--no-trunc", "--format",
                                "{{.Name}} on {{.Node}}: {{.CurrentState}} {{.Error}}", context.plan.name})
                               .out);
  int shown = 0;
  for (std::string line; shown < kTasksShown && std::getline(lines, line);) {
    if (runs(line) || line.find(" Shutdown ") != std::string::npos) continue;
    words += "; " + line.substr(0, line.find_last_not_of(' ') + 1);
    ++shown;
  }
  return words;
}

bool deploy_stack(RehearsalContext& context) {
  create_objects(context);
  std::ofstream(kStackFile) << context.plan.stack;
  Command deploy = docker(context.programs, first_manager(context),
                          {"stack", "deploy", "--resolve-image", "never", "-c", "-", context.plan.name}, 120);
  deploy.input_file = kStackFile;
  deploy.directory = std::filesystem::path(context.plan.file).parent_path().string();  // its relative paths start here
  deploy.environment.insert(deploy.environment.end(), context.plan.stack_environment.begin(),
                            context.plan.stack_environment.end());
  Outcome outcome;
  wait_until(kRefusal, [&] {
    outcome = run_program(deploy);
    return outcome.ok();
  });
  if (!outcome.ok())
    throw Error(ExitCode::machine,
                Message("docker stack deploy refused stack.yml: {}{}", Lines{outcome.out}, Lines{outcome.err}));
  return wait_until_at_rest(context, kRest, all_on(context));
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
  return wait_until_at_rest(context, kRest, all_on(context)) ? "" : unsettled(context, "the force-updates");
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
