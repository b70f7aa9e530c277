#include "cli/rehearse/down_events.hpp"

#include <fmt/format.h>

#include <set>
#include <sstream>
#include <string>

#include "cli/rehearse/docker.hpp"

namespace cli {
inline namespace rehearse {
namespace {

std::string unix_time(std::chrono::system_clock::time_point moment) {
  return fmt::format("{:.3f}", std::chrono::duration<double>(moment.time_since_epoch()).count());
}

}  // namespace

std::vector<planner::drills::EngineIndex> marked_down_since(RehearsalContext& context,
                                                            const std::vector<planner::drills::EngineIndex>& witnesses,
                                                            std::chrono::system_clock::time_point since) {
  const std::vector<std::string> question{
      "events", "--since=" + unix_time(since), "--until=" + unix_time(std::chrono::system_clock::now()),
      "--filter=type=node", R"(--format={{index .Actor.Attributes "state.new"}} {{.Actor.Attributes.name}})"};
  std::vector<Command> commands;
  commands.reserve(witnesses.size());
  for (const planner::drills::EngineIndex manager : witnesses)
    commands.push_back(docker(context.programs, context.at(manager), question));
  std::set<std::string> events;
  for (const Outcome& answer : run_all(commands)) {
    std::istringstream lines(answer.out);
    for (std::string line; std::getline(lines, line);) events.insert(line);
  }
  std::vector<planner::drills::EngineIndex> down;
  for (const Engine& engine : context.engines)
    if (events.contains("down " + engine.name)) down.push_back(engine.number);
  return down;
}

}  // namespace rehearse
}  // namespace cli
