#include "cli/rehearse/scripts.hpp"

#include <fmt/format.h>

#include <fstream>

#include "cli/process/process.hpp"

namespace cli::inline rehearse {
namespace {

Command script(const RehearsalContext& context, const std::string& name, const std::string& text,
               const std::string& variable) {
  std::ofstream(fmt::format("{}/{}", kHome, name)) << text;
  Command command{{context.programs.bash, name}, context.programs.environment};
  command.environment.push_back(variable);
  command.directory = kHome;
  command.limit = 120 + 15 * static_cast<double>(context.engines.size());
  return command;
}

}  // namespace

void run_bootstrap(RehearsalContext& context) {
  Command bootstrap = script(context, "bootstrap.sh", context.plan.bootstrap, "SWARMPLAN_ON=" + on_program());
  std::ofstream(std::string(kHome) + "/hosts.txt") << context.plan.hosts;
  if (!context.plan.hosts.empty()) bootstrap.argv.insert(bootstrap.argv.end(), {"--hosts", "hosts.txt"});
  expect_success(run_program(bootstrap), "bootstrap.sh");
}

std::string run_labels(RehearsalContext& context) {
  const Outcome outcome = run_program(script(context, "labels.sh", context.plan.labels,
                                             "DOCKER_HOST=" + socket_of(context.at(managers_on(context).front()))));
  expect_success(outcome, "labels.sh");
  return outcome.out;
}

}  // namespace cli::inline rehearse
