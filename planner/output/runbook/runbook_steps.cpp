#include "planner/output/runbook/runbook_steps.hpp"

#include <fmt/format.h>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/membership.hpp"
#include "planner/output/languages/languages.hpp"

namespace planner::runbook {

Shell on(const Host& host, const Shell& command) {
  const std::string& way = host.outside.empty() ? host.address : host.outside;
  return Shell("ssh {} {}\n", Shell::of(way.empty() ? host.name : way), command);
}

Shell membership_check(const Host& host) {
  return on(host, Shell("docker info --format {}", docker::kMembershipFormat));
}

Shell take_over_command(std::string_view address) { return Shell::join(docker::force_words(address), " "); }

void RunbookSteps::add(const Markdown& title, const Markdown& text, const Shell& commands) {
  text_ += Markdown("**{}. {}**{}\n\n", std::string(1, letter_++), title, text);
  if (!commands.empty()) add_block(commands);
}

void RunbookSteps::add_block(const Shell& commands) { text_ += markdown_commands(commands) + "\n"; }

void add_way_back(RunbookSteps& steps, const model::Cluster& cluster) {
  const bool autolock = cluster.autolock;
  const Host leader{"LEADER", ""}, host{"HOST", ""};
  steps.add("Demote a worker that was promoted.",
            Markdown(" Do this and the next {} steps for one worker after another:", autolock ? "four" : "two"),
            on(leader, "docker node demote NAME"));
  steps.add("Wait until it is a worker", Markdown(", two minutes at most. It must print `{}`:", docker::kWorker),
            membership_check(host));
  steps.add(Markdown("If it prints `{}`", docker::kConfusedWorker),
            ", restart docker there:", on(host, "sudo systemctl restart docker"));
  if (autolock) {
    steps.add("What does it print now?",
              " The Swarm is autolocked: if docker restarts soon after the demotion, it still asks for the unlock key.",
              membership_check(host));
    steps.add(Markdown("If it prints `{}`", docker::kLocked), ", unlock it:", kUnlockHost);
  }
  steps.add("Join and label the new hosts.",
            " This refuses while a node is a manager that the plan calls a worker, and may be run again:",
            Shell("./bootstrap.sh{}\n", hosts_option(cluster.topology)));
}

Shell hosts_option(const model::Topology& topology) {
  for (const model::NodeIndex manager : model::managers_of(topology))
    if (topology.nodes[manager].address.empty()) return " --hosts hosts.txt";
  return "";
}

}  // namespace planner::runbook
