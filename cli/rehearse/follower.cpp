#include "cli/rehearse/follower.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "cli/process/process.hpp"
#include "cli/rehearse/docker.hpp"
#include "embedded/fake_ssh.sh.hpp"
#include "embedded/fake_sudo.sh.hpp"
#include "embedded/fake_systemctl.sh.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/text/ascii.hpp"

namespace cli::inline rehearse {
namespace {

namespace fs = std::filesystem;

// Seconds.
constexpr double kOneCommand = 180;
constexpr double kHanging = 20;      // a command that does not return
constexpr double kLongWait = 300;    // a step that waits
constexpr double kTwoMinutes = 120;  // a step that waits, if something cures what did not come

Command script(const RehearsalContext& context, const std::string& name, const std::string& text,
               const std::string& variable) {
  std::ofstream(fmt::format("{}/{}", kHome, name)) << text;
  Command command{{context.programs.bash, name}, context.programs.environment};
  command.environment.push_back(variable);
  command.directory = kHome;
  command.limit = 120 + 15 * static_cast<double>(context.engines.size());
  return command;
}

void write_program(const fs::path& file, const char* text) {
  std::ofstream(file) << text;
  fs::permissions(file, fs::perms::owner_all);
}

std::string without_end(const std::string& text) { return text.substr(0, text.find_last_not_of(" \n") + 1); }

Command shell_line(const RehearsalContext& context, const std::string& line) {
  Command command{{context.programs.bash, "-c", line}, context.programs.environment};
  for (std::string& variable : command.environment)
    if (variable.starts_with("PATH=")) variable.insert(5, std::string(kHome) + "/bin:");
  command.limit = kOneCommand;
  if (!context.unlock_key.empty()) command.input = context.unlock_key + "\n";
  return command;
}

/// Replaces the whole word `name` by `value`, a host name, an address or a token.
std::string with_value(std::string line, const std::string& name, const std::string& value) {
  const auto is_part = [](char c) { return planner::text::is_ascii_alnum(c) || c == '-' || c == '_'; };
  for (std::size_t at = line.find(name); at != std::string::npos; at = line.find(name, at)) {
    const std::size_t end = at + name.size();
    const bool whole = (at == 0 || !is_part(line[at - 1])) && (end == line.size() || !is_part(line[end]));
    if (whole) line.replace(at, name.size(), value);
    at += whole ? value.size() : name.size();
  }
  return line;
}

/// The command once for each value of its placeholders.
std::vector<std::string> filled_in(const std::string& command,
                                   const std::map<std::string, std::vector<std::string>>& values) {
  std::vector<std::string> lines{command};
  for (const auto& [name, all] : values) {
    if (with_value(command, name, "") == command) continue;
    std::vector<std::string> more;
    for (const std::string& line : lines)
      for (const std::string& value : all) more.push_back(with_value(line, name, value));
    lines = std::move(more);
  }
  return lines;
}

/// "ssh 10.0.0.1 docker info", "ssh -t 10.0.0.1 docker swarm unlock" → "ssh 10.0.0.1"
std::string host_of(const std::string& line) {
  if (line.starts_with("ssh -t ")) return host_of("ssh " + line.substr(7));
  return line.substr(0, line.find(' ', line.find(' ') + 1));
}

void restart_where_asked(RehearsalContext& context) {
  for (Engine& engine : context.engines) {
    if (!fs::remove(fmt::format("{}/{}/restart", kHome, engine.number.value()))) continue;
    shut_down(engine);
    boot(engine, context.programs, context.group);
    wait_for_engines(context);
  }
}

bool is_older(const std::string& running, const std::string& release) {
  const auto own = planner::docker::parse_releases(running), other = planner::docker::parse_releases(release);
  return own && other && own->from < other->from;
}

/// `docker swarm join-token` prints a sentence, and then the command.
std::string command_in(const std::string& output) {
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);)
    if (const std::size_t start = line.find("docker swarm join "); start != std::string::npos)
      return line.substr(start);
  return "false";
}

Outcome run_line(RehearsalContext& context, const std::string& line, bool hangs) {
  if (line.starts_with("./bootstrap.sh")) {
    run_bootstrap(context);
    return {};
  }
  Command command = shell_line(context, line);
  if (hangs) command.limit = kHanging;
  Outcome outcome = run_program(command);
  if (hangs && outcome.timed_out) return {};
  restart_where_asked(context);
  return outcome;
}

/// The node reported its state at that moment: the same command works the next time.
bool came_between(const Outcome& outcome) { return outcome.err.find("out of sequence") != std::string::npos; }

/// `docker swarm join` gives up after 20 seconds, the engine does not.
bool goes_on(const Outcome& outcome) { return outcome.err.find("continue in the background") != std::string::npos; }

bool take_line(Follower& follower, const planner::runbook::RunbookStep& step, const std::string& line) {
  Outcome outcome;
  const auto is_right = [&] {
    do {
      outcome = run_line(follower.context, line, step.hangs);
    } while (came_between(outcome));
    if (step.expected.empty()) return outcome.ok() || goes_on(outcome);
    return outcome.out.find(step.expected) != std::string::npos;
  };
  const bool right = step.waits ? wait_until(step.may_fail ? kTwoMinutes : kLongWait, is_right) : is_right();
  follower.printed[host_of(line)] = without_end(outcome.out);
  if (!step.fills.empty()) follower.values[step.fills] = {without_end(outcome.out)};
  if (right && step.hands_over)
    return take_line(follower, {}, filled_in("ssh HOST " + command_in(outcome.out), follower.values).front());
  if (!right && !step.may_fail)
    follower.trouble = fmt::format("{}: {}", line, outcome.err.empty() ? without_end(outcome.out) : words_of(outcome));
  return right || step.may_fail;
}

}  // namespace

void run_bootstrap(RehearsalContext& context) {
  Command bootstrap = script(context, "bootstrap.sh", context.plan.bootstrap, "SWARMPLAN_ON=" + on_program());
  std::ofstream(std::string(kHome) + "/hosts.txt") << context.plan.hosts;
  if (!context.plan.hosts.empty()) bootstrap.argv.insert(bootstrap.argv.end(), {"--hosts", "hosts.txt"});
  expect_success(run_program(bootstrap), "bootstrap.sh");
}

std::vector<planner::runbook::RunbookStep> steps_of(const RehearsalContext& context, std::string_view heading) {
  const auto section = context.plan.runbook_steps.find(std::string(heading));
  if (section == context.plan.runbook_steps.end()) return {};
  return section->second;
}

bool Follower::follow(std::span<const planner::runbook::RunbookStep> steps) {
  for (const planner::runbook::RunbookStep& step : steps) {
    if (!step.only_before.empty()) {
      const Outcome version = ask(context.programs, context.at(managers_on(context).front()),
                                  {"version", "--format", "{{.Server.Version}}"});
      if (!is_older(version.out, step.only_before)) continue;
    }
    if (step.late) wait_until(kTwoMinutes, [] { return false; });
    std::vector<std::string> lines;  // chosen before any of them prints something else
    for (const std::string& command : step.commands)
      for (std::string& line : filled_in(command, values))
        if (step.only_if.empty() || printed[host_of(line)] == step.only_if) lines.push_back(std::move(line));
    if (!step.only_if.empty() && !lines.empty()) cures += static_cast<int>(lines.size() / step.commands.size());
    for (const std::string& line : lines)
      if (!take_line(*this, step, line)) return false;
  }
  return true;
}

void furnish_follower() {
  const fs::path programs = fs::path(kHome) / "bin";
  fs::create_directories(programs);
  fs::create_directories("/var/lib/docker");
  write_program(programs / "ssh", embedded::fake_ssh_sh);
  write_program(programs / "sudo", embedded::fake_sudo_sh);
  write_program(programs / "systemctl", embedded::fake_systemctl_sh);
}

}  // namespace cli::inline rehearse
