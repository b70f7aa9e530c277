#include "cli/applying/surroundings.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "cli/applying/ssh_session.hpp"
#include "cli/docker/dial.hpp"
#include "cli/docker/engine.hpp"

namespace cli {
inline namespace applying {
namespace {

class Connections {
 public:
  Connections(const std::string& context, SshOptions options) : context_(context), options_(std::move(options)) {}

  Engine& engine_of(const std::string& machine) {
    if (machine.empty()) return first_ ? *first_ : first_.emplace(context_);
    if (!other_ || other_name_ != machine)
      other_.emplace(ssh().command_on(machine, {"docker", "system", "dial-stdio"}));
    other_name_ = machine;
    return *other_;
  }

  /// What the spec and the options leave open comes from the context, if that is ssh://USER@HOST.
  void find_ways(planner::model::Network network, std::vector<MachineAddresses> machines,
                 const std::string& connected) {
    if (const std::optional<SshHost> host = ssh_host_of(context_)) {
      if (network.ssh_user.empty()) network.ssh_user = host->user;
      const auto own = std::ranges::find(machines, connected, &MachineAddresses::name);
      if (own != machines.end() && own->public_address.empty() && host->port.empty()) own->public_address = host->name;
    }
    other_.reset();
    ssh_.emplace(network, machines, options_);
  }

  const SshSession& ssh() const { return ssh_.value(); }

 private:
  std::string context_;
  SshOptions options_;
  std::optional<SshSession> ssh_;
  std::optional<Engine> first_, other_;
  std::string other_name_;
};

}  // namespace

Surroundings real_surroundings(const std::string& context, const SshOptions& ssh) {
  const auto all = std::make_shared<Connections>(context, ssh);
  Surroundings around;
  around.ask = [all](const std::string& machine, std::span<const HttpRequest> requests) {
    return all->engine_of(machine).ask(requests);
  };
  around.refuse = [all](const HttpReply& reply) { all->engine_of("").refuse(reply); };
  around.find_ways = std::bind_front(&Connections::find_ways, all);
  around.run = [all](const std::string& machine, const std::vector<std::string>& words, double limit) {
    Command command = all->ssh().command_on(machine, words);
    command.limit = limit;
    return run_program(command);
  };
  around.follow = [all](const std::string& machine, const std::vector<std::string>& words, const TakeLine& take) {
    return follow_program(all->ssh().command_on(machine, words), take);
  };
  around.join = [all](const std::string& machine, const std::string& token, const std::string& manager) {
    return run_program(all->ssh().join_command(machine, token, manager));
  };
  return around;
}

}  // namespace applying
}  // namespace cli
