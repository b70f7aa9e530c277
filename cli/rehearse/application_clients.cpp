#include "cli/rehearse/application_clients.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <functional>
#include <map>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/client_command.hpp"
#include "cli/rehearse/https.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/sandbox.hpp"
#include "planner/commands/drills/client_pace.hpp"

namespace cli {
inline namespace rehearse {
namespace {

using planner::drills::LoggedRequest;

constexpr const char* kRequestLog = "/run/rehearsal/requests";
constexpr const char* kWriteLog = "/run/rehearsal/writes";

// The times are in seconds.
constexpr double kBetweenLooks = 0.02;
constexpr double kLongestRequest = 5;
constexpr double kLongestWrite = 10;
constexpr double kLongestRead = 30;
constexpr double kAllReads = 60;
constexpr int kMostReads = 3;  // Successful reads are repeated, because a replica may lag for a moment.
/// The probe sends this many requests to a node before it moves on. Each node picks the tasks round-robin, so with only
/// one request each, all nodes might pick the lost task.
constexpr std::size_t kRequestsOfTurn = 3;

/// Appends the line with a single write(), so that the lines of several processes do not mix.
[[noreturn]] void log_and_end(const char* log, LoggedRequest request) {
  request.end = now();
  const std::string line = planner::drills::log_line(request);
  const bool logged = write(open(log, O_WRONLY | O_APPEND | O_CLOEXEC), line.data(), line.size()) > 0;
  _exit(logged && request.answered ? EXIT_SUCCESS : EXIT_FAILURE);
}

RequestLog read_log(const char* log) {
  std::ostringstream text;
  text << std::ifstream(log).rdbuf();
  return planner::drills::read_request_log(text.str());
}

/// If the port is open only on nodes with a task, a refused request is retried on the next node, as a load balancer
/// would do.
[[noreturn]] void send_request(const planner::drills::Probe& probe, const std::vector<std::string>& entries,
                               std::size_t turn) {
  const auto send = probe.is_https ? https_to_address : http_to_address;
  LoggedRequest request{.start = now(), .entry = "-", .failure = "no node is left"};
  for (std::size_t tried = 0; tried < entries.size(); ++tried) {
    request.entry = entries[(turn + tried) % entries.size()];
    const HttpReply reply = send(request.entry, probe.port,
                                 {.path = probe.path,
                                  .host = probe.host.empty() ? request.entry : probe.host,
                                  .limit = kLongestRequest,
                                  .status_only = true});
    request.answered = reply.ok();
    request.number = reply.status;
    request.failure = reply.status == 0 ? reply.failure : reply.ok() ? "" : fmt::format("status {}", reply.status);
    if (!reply.refused || probe.on_mesh) break;
  }
  log_and_end(kRequestLog, request);
}

/// `start` forks the process of a request, which exits with 0 if it is answered.
[[noreturn]] void keep_sending(double limit, const std::function<pid_t()>& start,
                               const std::function<void(pid_t, bool answered)>& ended) {
  planner::drills::ClientPace pace(limit);
  for (;; pause_for(kBetweenLooks)) {
    int status = 0;
    for (pid_t request = 0; (request = waitpid(-1, &status, WNOHANG)) > 0;) {
      pace.ended(request, status == 0, now());
      ended(request, status == 0);
    }
    if (!pace.is_due(now())) continue;
    if (const pid_t request = start(); request > 0) pace.sent(request, now());
  }
}

[[noreturn]] void run_probe_client(const planner::drills::Probe& probe, const std::vector<std::string>& entries) {
  std::size_t sent = 0;
  const auto start = [&] {
    const pid_t request = fork();
    if (request == 0) send_request(probe, entries, sent / kRequestsOfTurn);
    ++sent;
    return request;
  };
  keep_sending(kLongestRequest, start, [](pid_t, bool) {});
}

[[noreturn]] void send_write(const std::string& line, const std::string& entry, std::int64_t number) {
  Command command = users_command(with_number(line), entry, kLongestWrite);
  command.argv.push_back(std::to_string(number));
  const double start = now();
  const Outcome outcome = run_program(command);
  log_and_end(kWriteLog,
              {start, 0, outcome.ok(), number, entry, outcome.ok() ? "" : failure_of(outcome, kLongestWrite)});
}

/// The writer stays with one node until a write fails there.
[[noreturn]] void run_writer_client(const std::string& line, const std::vector<std::string>& entries,
                                    std::int64_t& number) {
  std::map<pid_t, std::size_t> turn_of;
  std::size_t turn = 0;
  const auto start = [&] {
    const std::int64_t own = ++number;
    const pid_t request = fork();
    if (request == 0) send_write(line, entries.empty() ? "0.0.0.0" : entries[turn % entries.size()], own);
    turn_of[request] = turn;
    return request;
  };
  keep_sending(kLongestWrite, start, [&](pid_t request, bool answered) {
    const auto ended = turn_of.extract(request);
    if (ended && !answered && ended.mapped() == turn) ++turn;
  });
}

/// Forks a client as the init process of a PID namespace, so that all its children end with it.
pid_t start_client(const std::string& network, const std::function<void()>& work) {
  const pid_t client = fork_into(CLONE_NEWPID | CLONE_NEWNS);
  if (client < 0) throw Error(ExitCode::machine, fmt::format("a client cannot be started: {}", std::strerror(errno)));
  if (client > 0) return client;
  const InNetwork inside(network);
  if (inside.entered() && mount("proc", "/proc", "proc", 0, nullptr) == 0) work();
  _exit(EXIT_FAILURE);
}

}  // namespace

planner::drills::MachineIndex machine_of_clients(const planner::drills::RehearsalPlan& plan) {
  return machine_of(plan.engines.next());
}

ApplicationClients::ApplicationClients(const RehearsalContext& context)
    : context_(context),
      application_(*context.plan.application),
      last_number_(static_cast<std::int64_t*>(
          mmap(nullptr, sizeof(std::int64_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0))) {
  if (last_number_ == MAP_FAILED) throw Error(ExitCode::machine, "there is no memory for the clients");
}

ApplicationClients::~ApplicationClients() {
  stop();
  munmap(last_number_, sizeof(std::int64_t));
}

void ApplicationClients::start(const std::vector<planner::drills::EngineIndex>& engines) {
  stop();
  const RequestLog before = writes();
  entries_.clear();
  for (const planner::drills::EngineIndex engine : engines) entries_.push_back(context_.engines[engine].address);
  // The writer continues on the node where it last succeeded.
  const auto last = std::find_if(before.rbegin(), before.rend(), std::mem_fn(&LoggedRequest::answered));
  if (const auto same = last == before.rend() ? entries_.end() : std::ranges::find(entries_, last->entry);
      same != entries_.end())
    std::rotate(entries_.begin(), same, entries_.end());
  for (const char* log : {kRequestLog, kWriteLog}) std::ofstream{log};
  const std::string network = network_file(machine_of_clients(context_.plan));
  if (application_.probe)
    running_.push_back(start_client(network, [&] { run_probe_client(*application_.probe, entries_); }));
  if (!application_.write.empty())
    running_.push_back(start_client(network, [&] { run_writer_client(application_.write, entries_, *last_number_); }));
}

void ApplicationClients::stop() {
  for (const pid_t client : running_) {
    kill(client, SIGKILL);
    while (waitpid(client, nullptr, 0) < 0 && errno == EINTR) continue;
  }
  running_.clear();
}

RequestLog ApplicationClients::requests() const { return read_log(kRequestLog); }

RequestLog ApplicationClients::writes() const { return read_log(kWriteLog); }

bool ApplicationClients::are_steady() const {
  return (!application_.probe || planner::drills::is_steady(requests(), now())) &&
         (application_.write.empty() || planner::drills::is_steady(writes(), now()));
}

ReadNumbers ApplicationClients::find_missing(const std::set<std::int64_t>& numbers) const {
  const InNetwork inside(network_file(machine_of_clients(context_.plan)));
  if (!inside.entered() || entries_.empty()) return {.failure = "no node is left"};
  // A pipe exits with 0 even if its first command has failed. Empty output therefore counts as a failure after a
  // successful write, because even a store that has lost its data would have that write.
  const RequestLog written = writes();
  const bool has_just_written = !written.empty() && written.back().answered;
  ReadNumbers best;
  int succeeded = 0;
  std::size_t turn = 0;
  wait_until(kAllReads, [&] {
    const Outcome outcome =
        run_program(users_command(application_.read, entries_[turn++ % entries_.size()], kLongestRead));
    const std::set<std::int64_t> printed = planner::drills::numbers_in(outcome.out);
    if (!outcome.ok() || (printed.empty() && has_just_written)) {
      if (succeeded == 0) best.failure = (outcome.ok() ? "no number, " : "") + failure_of(outcome, kLongestRead);
      return succeeded == 0 && turn >= kMostReads * entries_.size();
    }
    std::set<std::int64_t> missing = numbers;
    for (const std::int64_t number : printed) missing.erase(number);
    if (!best.missing || missing.size() < best.missing->size())
      best = {.missing = std::move(missing), .printed = excerpt_of(outcome.out + "\n" + outcome.err)};
    return ++succeeded >= std::max<int>(kMostReads, static_cast<int>(entries_.size())) || best.missing->empty();
  });
  return best;
}

}  // namespace rehearse
}  // namespace cli
