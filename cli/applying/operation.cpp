#include "cli/applying/operation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "cli/console/colours.hpp"
#include "cli/docker/engine.hpp"
#include "planner/operations/deploy/change_list.hpp"
#include "planner/operations/deploy/refusals.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
using apply::Problem;

constexpr int kElectionSeconds = 20;  // A Swarm that nothing moves gets no longer than this to settle.
constexpr double kFirstPause = 0.25, kLongestPause = 1;
constexpr double kSilentSeconds = 10;  // After so long, a wait says what it is for.
constexpr int kMostAttempts = 5;

std::string without_last_newline(std::string text) {
  text.erase(text.find_last_not_of("\r\n") + 1);
  return text;
}

Message refusal_of(const std::string& headline, const std::vector<Problem>& problems) {
  return Message("{}:\n{}", headline, Lines{without_last_newline(planner::deploy::list_of_problems(problems))});
}

}  // namespace

void stop_for(const std::string& headline, const std::vector<Problem>& problems) {
  throw Error(ExitCode::check_failed, refusal_of(headline, problems));
}

std::string words_of(const Outcome& outcome) {
  constexpr std::size_t kLongest = 2000;
  if (outcome.timed_out) return "it has not ended in time";
  std::string said = without_last_newline(outcome.out + outcome.err);
  std::erase(said, '\r');  // ssh ends its own lines with CRLF.
  if (said.empty()) return fmt::format("exit code {}", outcome.code);
  return said.substr(said.size() - std::min(said.size(), kLongest));
}

std::vector<std::string> shell_words(const std::string& machine, const std::string& command) {
  return {"sh", "-c", command, "sh", machine};
}

Operation::Operation(const Surroundings& surroundings, const apply::Terms& user_terms,
                     OperationOptions operation_options, Streams& streams)
    : around(surroundings),
      terms(user_terms),
      options(std::move(operation_options)),
      link(surroundings, user_terms),
      streams_(streams) {}

const planner::live::Node& Operation::node(const std::string& name) const {
  const planner::live::Node* found = present().find_node(name);
  if (found == nullptr) throw Error(ExitCode::check_failed, "the Swarm no longer has the node " + name);
  return *found;
}

void Operation::show(const std::string& line) const { tell(streams_, "{}\n", line); }

/// Only swarm_id shows that a manager of the spec belongs to the Swarm that the user means.
std::unique_ptr<const apply::Evaluation> Operation::begin(bool resumes) {
  has_changed_ = resumes;
  if (!link.look()) {
    if (terms.spec != nullptr && !terms.spec->cluster.swarm_id.empty() && !terms.allows("swarm"))
      link.reach_machines(nullptr);
    if (resumes && !options.is_dry_run)
      look();
    else if (!link.look())
      link.refuse();
  }
  for (const auto& check : {planner::deploy::other_swarm, planner::deploy::unnamed_swarm})
    if (const std::optional<Problem> problem = check(terms.request, present().swarm))
      stop_for("nothing was changed. Fix this first", {*problem});
  show(fmt::format("Connected to the manager {}.", present().swarm.manager));
  std::unique_ptr<const apply::Evaluation> evaluation = evaluate();
  link.reach_machines(evaluation.get());
  return evaluation;
}

std::unique_ptr<const apply::Evaluation> Operation::evaluate(const std::set<std::string>& to_drain) {
  std::unique_ptr<const apply::Evaluation> evaluation = apply::evaluate(present(), terms, to_drain);
  if (!evaluation->is_valid()) stop_for("the Swarm cannot be evaluated", apply::problems_of(evaluation->opened.errors));
  expected.dispensable = apply::dispensable_services(*evaluation);
  return evaluation;
}

/// The time begins again with each task that a rolling update replaces, and is longer by the delay of that update.
std::string Operation::trouble_within(int patience, const std::function<std::string()>& find_trouble) {
  const double start = around.now();
  double last_progress = start;
  int most_replaced = 0;
  bool has_spoken = false;
  for (double pause = kFirstPause;; pause = std::min(2 * pause, kLongestPause)) {
    std::string trouble = find_trouble();
    if (trouble.empty()) return trouble;
    const apply::Pace pace = link.has_answered() ? apply::pace_of(present()) : apply::Pace();
    if (pace.replaced > most_replaced) last_progress = around.now();
    most_replaced = std::max(most_replaced, pace.replaced);
    const int limit = pace.is_moving && !options.is_dry_run ? options.timeout + pace.delay_s : patience;
    if (around.now() >= last_progress + limit) return trouble;
    if (around.now() >= start + kSilentSeconds && !std::exchange(has_spoken, true))
      show("  Waiting: " + trouble.substr(0, trouble.find('\n')));
    around.pause(pause);
  }
}

int Operation::seconds_of(Wait wait) const {
  return wait == Wait::full ? options.timeout : std::min(options.timeout, kElectionSeconds);
}

void Operation::await(const std::string& what, const std::function<std::string()>& find_trouble, Wait wait) {
  if (const std::string trouble = trouble_within(seconds_of(wait), find_trouble); !trouble.empty())
    throw Error(ExitCode::check_failed,
                Message("waited {} seconds for {}: {}", seconds_of(wait), what, Lines{trouble}));
}

void Operation::await_swarm(const std::string& what, const std::function<std::string()>& find_trouble, Wait wait) {
  const auto look_and_find = [&] { return link.look() ? find_trouble() : link.failure(); };
  await(what, look_and_find, wait);
}

void Operation::look() {
  await_swarm("the Swarm", [] { return ""; });
}

/// Swarm needs a moment to act on a change, so the first result after one counts once it is seen twice.
void Operation::settle(const std::function<Problems()>& find_more) {
  Problems problems;
  const auto find_trouble = [&]() -> std::string {
    problems = link.look() ? apply::find_unsettled(present(), terms, expected) : Problems{{"", link.failure()}};
    if (problems.empty() && find_more) problems = find_more();
    return problems.empty() ? "" : problems.front().message;
  };
  const int patience = seconds_of(has_changed_ && !options.is_dry_run ? Wait::full : Wait::brief);
  if (trouble_within(patience, find_trouble).empty() && std::exchange(is_change_unseen_, false)) {
    around.pause(kLongestPause);
    trouble_within(patience, find_trouble);
  }
  refuse("the Swarm is not ready for the next step", std::move(problems));
}

void Operation::refuse(const std::string& headline, Problems problems) {
  problems = apply::not_allowed(std::move(problems), terms);
  if (problems.empty()) return;
  if (!options.is_dry_run) stop_for(headline, problems);
  has_refused_ = true;
  tell(streams_, "{}\n", Lines{refusal_of("  It would stop, because " + headline, problems).text()});
}

apply::Outlook Operation::outlook_of(const apply::Action& action) {
  const std::unique_ptr<const apply::Evaluation> evaluation =
      evaluate(action.drains() ? action.nodes : std::set<std::string>());
  return apply::find_outlook(present(), *evaluation, terms, action);
}

apply::Outlook Operation::approve(const apply::Action& action, const std::function<Problems()>& find_more) {
  std::vector<apply::Member> tested;
  for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
    settle(find_more);
    apply::Outlook outlook = outlook_of(action);
    refuse("this step is not safe now", outlook.risks);
    if (outlook.others == tested) return outlook;
    await_members(outlook.others);
    tested = std::move(outlook.others);
  }
  throw Error(ExitCode::check_failed, "the members of a replicated store keep changing: see docker service ps");
}

void Operation::change(const std::string& what, const std::function<std::optional<HttpRequest>()>& next_request,
                       const Approval& approve) {
  HttpReply reply;
  for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
    if (attempt > 0) around.pause(kLongestPause);
    if (attempt > 0 || !approve) look();
    if (approve && next_request()) approve();
    const std::optional<HttpRequest> request = next_request();
    if (!request) return;
    has_changed_ = is_change_unseen_ = true;
    reply = link.send(*request);
    if (reply.ok()) return;
  }
  throw Error(ExitCode::check_failed, fmt::format("could not {}: {}", what, message_of(reply)));
}

void Operation::change_node(const std::string& node_id, const apply::NodeChange& node_change, const Approval& approve) {
  const auto next_request = [&]() -> std::optional<HttpRequest> {
    const std::string path = fmt::format("/nodes/{}/update?version={}", url_encoded(node_id), node(node_id).version);
    const std::optional<std::string> spec = apply::changed_node(present(), node_id, node_change);
    return spec ? std::optional(HttpRequest{path, "POST", *spec}) : std::nullopt;
  };
  change("update the node " + link.machine_of(node_id), next_request, approve);
}

void Operation::await_checks(const std::string& node_id) {
  const std::string machine = link.machine_of(node_id);
  await("the command of --ready to succeed on " + machine, [&]() -> std::string {
    for (const std::string& check : options.ready_commands)
      if (const Outcome outcome = around.run(machine, shell_words(machine, check), options.timeout); !outcome.ok())
        return words_of(outcome);
    return "";
  });
}

std::string Operation::fault_of(const apply::Member& member) const {
  std::vector<std::string> words{"docker", "exec", member.container};
  std::ranges::copy(member.test->command, std::back_inserter(words));
  const Outcome outcome = around.run(link.machine_of(member.node), words, options.timeout);
  if (!outcome.ok()) return words_of(outcome);
  return member.test->find_fault == nullptr ? "" : member.test->find_fault(outcome.out);
}

/// A task that has ended meanwhile is left to the next look at the Swarm.
void Operation::await_members(const std::vector<apply::Member>& members) {
  std::set<std::string> checked;
  for (const apply::Member& member : members) {
    if (terms.has_test && checked.insert(member.node).second) await_checks(member.node);
    if (member.test == nullptr) continue;
    await(fmt::format("{} to catch up (to go on without it, pass --allow unchecked:{})", member.service, member.store),
          [&]() -> std::string {
            const std::string fault = fault_of(member);
            if (fault.empty() || (link.look() && !apply::is_up(present(), member))) return "";
            return fmt::format("{} has not caught up: {}", member.service, fault);
          });
  }
}

}  // namespace applying
}  // namespace cli
