// deploy: compares the user's files with the Swarm, sends what differs, and waits until it runs.
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/commands/deploy_input.hpp"
#include "cli/console/colours.hpp"
#include "cli/deploying/rollout.hpp"
#include "cli/docker/other_managers.hpp"
#include "cli/process/interruption.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/needed_paths.hpp"

namespace cli {
namespace {

using planner::deploy::Changes;

planner::deploy::LocalMachine machine_of_operator() {
  using planner::deploy::LocalPath;
  const auto look_at = [](const std::string& path) {
    std::error_code ignored;
    const std::filesystem::file_status status = std::filesystem::status(path, ignored);
    return !exists(status) ? LocalPath::absent : is_directory(status) ? LocalPath::folder : LocalPath::file;
  };
#ifdef __APPLE__
  return {look_at, true};
#else
  return {look_at, false};
#endif
}

/// A CI job may have a terminal, but nobody sits at it.
bool is_watched(const Streams& streams) { return streams.terminal_err && std::getenv("CI") == nullptr; }

class DeployCommand {
 public:
  DeployCommand(const DeployArguments& arguments, DeployInput& input, Streams& streams)
      : arguments_(arguments),
        request_(input.request),
        streams_(streams),
        engine_(arguments.context),
        reader_(engine_) {
    convert_stacks(
        input, [&] { return engine_.api_version(); }, streams);
    swarm_ = reader_.read_all();
    refuse_unknown_allowances();
  }

  ExitCode run() {
    if (!arguments_.quiet) tell(streams_, "Connected to the manager {}.\n", swarm_.manager);
    compare();
    if (!changes_.refusals.empty()) return refuse(changes_.refusals);
    if (arguments_.check) return succeed("checked", "The checks passed. Nothing was changed.");
    if (!is_confirmed())
      return fail("refused", {"nothing was changed",
                              {{"", "The answer was not yes.", "To deploy without this question, add --yes"}}});
    exit_when_interrupted(
        "\nswarmplan: interrupted. Swarm continues the updates that have started. Run the same command again to "
        "finish.\n");
    const planner::deploy::Check plan{request_, swarm_, changes_};
    const RolloutOptions options{.timeout = *arguments_.timeout,
                                 .waits = !arguments_.detach,
                                 .shows_progress = !arguments_.quiet,
                                 .shows_logs = is_watched(streams_) && !is_json()};
    Rollout rollout(engine_, reader_, plan, options, streams_);
    if (const std::vector<Problem> refusals = rollout.compare_secrets(); !refusals.empty()) return refuse(refusals);
    const std::optional<RolloutFailure> failure = arguments_.wait ? rollout.wait() : rollout.deploy();
    tell_notes();
    if (failure) return fail("failed", *failure);
    if (!changes_.unconfirmed.empty()) return fail("failed", {unconfirmed_headline(), changes_.unconfirmed});
    return succeed("deployed", last_line());
  }

 private:
  bool is_json() const { return arguments_.format == "json"; }

  void refuse_unknown_allowances() const {
    const std::vector<std::string> unknown = planner::deploy::unknown_allowances(request_, swarm_);
    if (unknown.empty()) return;
    const std::string name = unknown.front().substr(unknown.front().find(':') + 1);
    const std::string meant = planner::deploy::service_meant(request_, name);
    throw Error(ExitCode::bad_input,
                fmt::format("--allow {}: neither your files nor the Swarm have {}. {}", unknown.front(), name,
                            meant.empty() ? "Correct the name, or remove the option" : "Did you mean " + meant + "?"));
  }

  planner::deploy::Lookups look_up_images() {
    planner::deploy::Lookups lookups = planner::deploy::anonymous_lookups(request_, swarm_);
    reader_.look_up(lookups);
    fetch_logins(planner::deploy::images_for_logins(request_, swarm_, lookups), request_, swarm_.api_version, streams_);
    planner::deploy::Lookups with_logins = planner::deploy::lookups_with_logins(request_, swarm_, lookups);
    reader_.look_up(with_logins);
    lookups.merge(with_logins);
    return lookups;
  }

  bool is_confirmed() {
    const std::string question = planner::deploy::question_before(changes_);
    const bool is_asked = !arguments_.yes && !arguments_.detach && streams_.terminal_in && is_watched(streams_);
    if (question.empty() || !is_asked) return true;
    if (is_json() || !streams_.columns_out) tell(streams_, "{}", Lines{planner::deploy::list_of_changes(changes_)});
    tell(streams_, "{}", question);
    streams_.err.flush();
    std::string answer;
    if (!std::getline(streams_.in, answer)) tell(streams_, "\n");
    return planner::text::same_word(answer, "y") || planner::text::same_word(answer, "yes");
  }

  const char* unconfirmed_headline() const {
    const auto is_of_image = [](const Problem& problem) { return problem.allow.empty(); };
    return std::ranges::all_of(changes_.unconfirmed, is_of_image)
               ? "the services run, but not all images are confirmed"
               : "all changes are deployed, but not every service runs";
  }

  void compare() {
    if (arguments_.wait) {
      changes_ = planner::deploy::plan_wait(request_, swarm_);
      return;
    }
    const bool is_other_swarm = planner::deploy::other_swarm(request_, swarm_).has_value();
    changes_ =
        planner::deploy::plan_deploy(request_, swarm_, is_other_swarm ? planner::deploy::Lookups() : look_up_images());
    if (!is_json()) print(streams_, planner::deploy::list_of_changes(changes_));
    if (arguments_.check) name_what_is_unchecked();
    streams_.out.flush();
    tell_notes();
  }

  void name_what_is_unchecked() {
    for (const planner::deploy::StackChanges& stack : changes_.stacks) {
      if (!is_json()) print(streams_, planner::deploy::needed_paths(stack, request_, swarm_, machine_of_operator()));
      for (const planner::deploy::ObjectChange& object : stack.objects)
        if (object.is_uncompared) changes_.notes.push_back(planner::deploy::uncompared_words(object));
    }
    for (const Problem& problem : changes_.unconfirmed) changes_.notes.push_back(problem.message);
  }

  void tell_notes() {
    for (const std::string& note : std::exchange(changes_.notes, {})) tell(streams_, "note: {}\n", note);
  }

  const char* last_line() const {
    const auto has_service_down = [](const planner::deploy::StackChanges& stack) {
      return std::ranges::any_of(stack.services, &planner::deploy::ServiceChange::is_left_down);
    };
    if (arguments_.detach) return "Sent. With --wait, the same command waits until the services are running.";
    return std::ranges::any_of(changes_.stacks, has_service_down)
               ? "Deployed. All services with enough available nodes are running."
               : "Deployed. All services are running.";
  }

  ExitCode succeed(std::string_view result, std::string_view line) {
    print(streams_, is_json() ? planner::deploy::json_of_deploy(result, changes_, changes_.unconfirmed)
                              : fmt::format("{}\n", line));
    return ExitCode::done;
  }

  ExitCode refuse(const std::vector<Problem>& refusals) {
    return fail("refused", {"nothing was changed. Fix this first", refusals});
  }

  ExitCode fail(std::string_view result, const RolloutFailure& failure) {
    tell(streams_, "swarmplan: {}:\n{}", failure.headline, Lines{planner::deploy::list_of_problems(failure.problems)});
    for (const std::string& remark : failure.remarks) tell(streams_, "{}\n", remark);
    if (is_json()) print(streams_, planner::deploy::json_of_deploy(result, changes_, failure.problems));
    return ExitCode::check_failed;
  }

  const DeployArguments& arguments_;
  planner::deploy::Request& request_;
  Streams& streams_;
  Engine engine_;
  SwarmReader reader_;
  planner::live::Swarm swarm_;
  Changes changes_;
};

}  // namespace

ExitCode command(const DeployArguments& arguments, Streams& streams) {
  DeployInput input = read_deploy_input(arguments, streams);
  try {
    return DeployCommand(arguments, input, streams).run();
  } catch (const Error& error) {
    throw with_other_managers(error, input.managers, arguments.context);
  }
}

}  // namespace cli
