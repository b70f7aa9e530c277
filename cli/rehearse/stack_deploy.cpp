#include "cli/rehearse/stack_deploy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "cli/console/error.hpp"
#include "cli/deploying/trial_deploy.hpp"
#include "planner/input/live/read_swarm.hpp"

namespace cli {
inline namespace rehearse {
namespace {

/// A manager that has just joined, or that is busy, refuses with these words for a while.
constexpr std::array kPassingRefusals{"no VNI provided", "out of sequence", "deadline exceeded", "did not answer"};

std::string api_version_of(const RehearsalContext& context) {
  HttpReply reply;
  if (!wait_until(kAnswerOfManager, [&] { return (reply = ask_api(first_manager(context), {"/version"})).ok(); }))
    throw Error(ExitCode::machine, "no manager has named its version: " + reply.failure);
  return planner::live::text_at(planner::live::parse_spec(reply.body), "ApiVersion");
}

/// Each attempt compares anew, so it sends only what is still missing.
std::string send_stack(const RehearsalContext& context, const ConvertedStack& converted) {
  planner::deploy::RequestedStack stack{converted.name};
  planner::deploy::add_recorded(stack, converted.objects);
  std::string problems;
  const bool has_decided = wait_until(kAnswerOfManager, [&] {
    try {
      problems = send_for_trial(docker(context.programs, first_manager(context), {"system", "dial-stdio"}), stack);
    } catch (const Error& unanswered) {
      problems = unanswered.what();
      return false;
    }
    return std::ranges::none_of(kPassingRefusals,
                                [&](const char* words) { return problems.find(words) != std::string::npos; });
  });
  if (!has_decided)
    throw Error(ExitCode::machine, Message("the deploy of {} has failed: {}", stack.name, Lines{problems}));
  return problems.empty() ? "" : fmt::format("The deploy refused the stack {}.\n{}", stack.name, problems);
}

}  // namespace

ConvertedStack convert_stack(const RehearsalContext& context, ClientRun run) {
  run.program = context.programs.docker;
  const Recording recording = record_stacks({&run, 1}, [&] { return api_version_of(context); }).front();
  if (recording.outcome.timed_out)
    throw Error(ExitCode::machine, "the Docker client did not finish converting the stack " + run.stack);
  ConvertedStack stack{run.stack};
  if (!recording.outcome.ok())
    stack.refusal = fmt::format("docker stack deploy refused the stack {}.\n{}", run.stack, recording.outcome.err);
  for (const RecordedRequest& request : recording.requests) stack.objects.push_back({request.kind, request.body});
  const auto name_of = [](const planner::deploy::Recorded& object) {
    return planner::live::text_at(planner::live::parse_spec(object.body), "Name");
  };
  std::ranges::stable_sort(stack.objects, {}, name_of);  // The client's order is random.
  return stack;
}

/// A stack may need a network of another, so one that is refused is tried again after the others.
std::string send_stacks(const RehearsalContext& context, const std::vector<ConvertedStack>& stacks) {
  std::vector<ConvertedStack> left = stacks;
  std::string refusal;
  const auto is_sent = [&](const ConvertedStack& each) {
    std::string words = each.refusal.empty() ? send_stack(context, each) : each.refusal;
    if (!words.empty()) refusal = words;
    return words.empty();
  };
  while (!left.empty())
    if (std::erase_if(left, is_sent) == 0) return refusal;
  return "";
}

std::optional<planner::live::Swarm> read_tasks(const RehearsalContext& context,
                                               const std::vector<planner::drills::EngineIndex>& engines) {
  for (const planner::drills::EngineIndex manager : managers_on(context)) {
    if (!std::ranges::binary_search(engines, manager)) continue;
    const auto list = [&](const char* path) { return ask_api(context.engines[manager], {.path = path, .limit = 10}); };
    const HttpReply tasks = list("/tasks");
    if (!tasks.ok()) continue;
    const HttpReply services = list("/services"), nodes = list("/nodes");
    if (!services.ok() || !nodes.ok()) continue;
    if (auto swarm = planner::live::read_swarm({.nodes = nodes.body, .services = services.body, .tasks = tasks.body}))
      return swarm;
  }
  return std::nullopt;
}

planner::live::Swarm await_tasks(const RehearsalContext& context) {
  std::optional<planner::live::Swarm> swarm;
  if (wait_until(kAnswerOfManager, [&] { return (swarm = read_tasks(context, all_on(context))).has_value(); }))
    return std::move(*swarm);
  throw Error(
      ExitCode::machine,
      fmt::format("no manager has listed the tasks for {:.0f} s, so this machine may be too busy. Docker says: {}",
                  kAnswerOfManager, words_of(ask(context.programs, first_manager(context), {"service", "ls"}))));
}

std::set<std::string> host_names(const RehearsalContext& context,
                                 const std::vector<planner::drills::EngineIndex>& engines) {
  std::set<std::string> names;
  for (const planner::drills::EngineIndex engine : engines) names.insert(context.engines[engine].name);
  return names;
}

}  // namespace rehearse
}  // namespace cli
