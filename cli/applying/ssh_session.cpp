#include "cli/applying/ssh_session.hpp"

#include <sstream>
#include <utility>

#include "cli/console/error.hpp"
#include "planner/output/scripts/ssh_session.hpp"

namespace cli {
inline namespace applying {
namespace {

constexpr const char* kScriptName = "swarmplan";

Command bash_with(const planner::Shell& script) {
  const std::string bash = find_program(own_variable("PATH"), "bash");
  if (bash.empty()) throw Error(ExitCode::machine, "bash is not in PATH; --apply needs it to reach the machines");
  return {{bash, "-c", script.text(), kScriptName}, own_environment()};
}

Command finder_command(const planner::model::Network& network, const std::vector<MachineAddresses>& machines,
                       const SshOptions& options) {
  Command command = bash_with(planner::scripts::find_ways_script(network));
  std::vector<std::string>& words = command.argv;
  for (const MachineAddresses& machine : machines)
    words.insert(words.end(), {machine.name, machine.address, machine.public_address});
  words.emplace_back("--");
  for (const std::string& file : options.addresses) words.insert(words.end(), {"--hosts", file});
  if (!options.jump.empty()) words.insert(words.end(), {"--jump", options.jump});
  if (!options.user.empty()) words.insert(words.end(), {"--user", options.user});
  if (options.is_private) words.emplace_back("--private");
  if (options.trusts_new_hosts) words.emplace_back("--trust-new-hosts");
  return command;
}

/// Returns true if the program has ended.
bool listen_to(Child& child) {
  std::vector<pollfd> pipes;
  child.watch(pipes);
  wait_for_news(std::move(pipes));
  return child.look_after();
}

}  // namespace

int follow_program(const Command& command, const TakeLine& take) {
  Child child(command);
  child.end_input();
  for (bool has_ended = false; !has_ended;) {
    has_ended = listen_to(child);
    for (std::string* text : {&child.outcome().out, &child.outcome().err}) {
      const std::size_t complete = has_ended ? text->size() : text->rfind('\n') + 1;
      std::istringstream lines(text->substr(0, complete));
      for (std::string line; std::getline(lines, line);) take(line);
      text->erase(0, complete);
    }
  }
  return child.outcome().code;
}

SshSession::SshSession(const planner::model::Network& network, const std::vector<MachineAddresses>& machines,
                       const SshOptions& options)
    : finder_(finder_command(network, machines, options), {.outlives_us = true, .without_terminal = true}) {
  while (!take_answer(machines)) {
    if (!listen_to(finder_)) continue;
    std::string said = finder_.outcome().err;
    if (const std::string prefix = std::string(kScriptName) + ": "; said.starts_with(prefix))
      said.erase(0, prefix.size());
    if (said.ends_with('\n')) said.pop_back();
    throw Error(ExitCode::bad_input, Message("{}", Lines{said}));
  }
}

SshSession::~SshSession() {
  constexpr double kLongestClose = 10;
  finder_.end_input();
  for (const double end = now() + kLongestClose; now() < end;)
    if (listen_to(finder_)) break;
}

/// Returns false if the answer is not complete yet.
bool SshSession::take_answer(const std::vector<MachineAddresses>& machines) {
  std::istringstream fields(finder_.outcome().out);
  const auto next = [&] {
    std::string field;
    std::getline(fields, field, '\0');
    return field;
  };
  const std::string path = next(), count = next();
  if (!fields.good()) return false;
  std::vector<std::string> ssh_options(std::stoul(count));
  for (std::string& option : ssh_options) option = next();
  for (const MachineAddresses& machine : machines) ways_[machine.name] = {next(), next(), next()};
  if (!fields.good()) return false;
  call_ = bash_with(planner::scripts::remote_call_script(ssh_options));
  std::erase_if(call_.environment, [](const std::string& entry) { return entry.starts_with("PATH="); });
  call_.environment.push_back("PATH=" + path);
  return true;
}

SshSession::Way SshSession::way_to(const std::string& machine) const {
  const auto found = ways_.find(machine);
  return found == ways_.end() ? Way{machine} : found->second;
}

Command SshSession::command_on(const std::string& machine, const std::vector<std::string>& words) const {
  Command command = call_;
  command.argv.insert(command.argv.end(), {"on", way_to(machine).host});
  command.argv.insert(command.argv.end(), words.begin(), words.end());
  return command;
}

Command SshSession::join_command(const std::string& machine, const std::string& token,
                                 const std::string& manager) const {
  const Way way = way_to(machine);
  Command command = call_;
  command.argv.insert(command.argv.end(), {"join_machine", way.host, way.address, way.listen_address, manager});
  command.input = token + "\n";
  return command;
}

}  // namespace applying
}  // namespace cli
