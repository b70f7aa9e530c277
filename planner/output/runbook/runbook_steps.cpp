#include "planner/output/runbook/runbook_steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/membership.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"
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

void RunbookSteps::add(const Markdown& title, const Markdown& text, const Shell& commands, RunbookStep step) {
  text_ += Markdown("**{}. {}**{}\n\n", std::string(1, static_cast<char>('a' + steps_.size())), title, text);
  if (!step.only_if.empty()) steps_.back().may_fail = true;
  step.text = (title + text).text();
  steps_.push_back(std::move(step));
  if (!commands.empty()) add_block(commands);
}

void RunbookSteps::add_block(const Shell& commands) {
  text_ += markdown_commands(commands) + "\n";
  for (std::string& line : docker::split_template(commands.text(), '\n'))
    if (!line.empty() && !line.starts_with('#')) steps_.back().commands.push_back(std::move(line));
}

Runbook RunbookSteps::section(std::string_view heading, const Markdown& lead) const {
  return {lead + text_, {{std::string(heading), steps_}}};
}

void add_promotion(RunbookSteps& steps, const model::Cluster& cluster) {
  const Host leader{"LEADER", ""}, host{"HOST", ""};
  std::vector<std::string> quorums;
  for (const model::DataQuorum& quorum : cluster.quorums) quorums.push_back("`" + quorum.id + "`");
  steps.add("Choose a worker to promote.",
            Markdown(" HOST is its address, NAME its host name. The next step stops its containers, so take another "
                     "worker if this one has the last replica of a service or a member of a data quorum{}. If every "
                     "worker has one, wait for new hosts. These list its containers, and the replicas that run:",
                     quorums.empty() ? Markdown() : " (" + markdown_sentence(text::enumerate(quorums)) + ")"),
            on(host, "docker ps") + on(leader, "docker service ls"));
  steps.add("Restart docker there.",
            " Otherwise it may try to join through a failed manager:", on(host, "sudo systemctl restart docker"));
  const bool has_firewall =
      std::ranges::none_of(cluster.topology.nodes, [](const model::Node& node) { return node.address.empty(); });
  steps.add("Promote it.",
            Markdown(" Its port 2377/tcp must be open for the managers, or it hangs and cannot be demoted.{} This "
                     "prints that it is promoted:",
                     has_firewall ? Markdown(" If its firewall blocks that port, run `./firewall.sh NAME` first.")
                                  : Markdown()),
            on(leader, "docker node promote NAME"));
}

void add_take_over_from_disk(RunbookSteps& steps, const model::Cluster& cluster) {
  const Host host{"HOST", ""};
  const bool tunnels = cluster.network.wireguard_port.has_value();
  steps.add("Remove this file, so that Docker does not rejoin with the old certificate.", "",
            on(host, "sudo rm /var/lib/docker/swarm/docker-state.json"));
  steps.add("Start docker.", "", on(host, "sudo systemctl start docker"));
  steps.add("Take over.",
            Markdown("{} This must print `Swarm initialized`:",
                     tunnels ? Markdown(" TUNNEL-IP is the address of this host inside the tunnels.") : Markdown()),
            on(host, take_over_command(tunnels ? "TUNNEL-IP" : "HOST")), {.expected = "Swarm initialized"});
  steps.add("Wait until its certificate is valid.",
            " If docker restarts before, it does not start the manager. This must print `will not expire`:",
            on(host, "sudo openssl x509 -noout -checkend 3600 -in /var/lib/docker/swarm/certificates/swarm-node.crt"),
            {.expected = "will not expire", .waits = true});
  steps.add("Restart docker there.",
            " Until then its engine rejects new tasks:", on(host, "sudo systemctl restart docker"));
  steps.add("Wait until it leads.", " This must print `Leader`:", on(host, "docker node ls"),
            {.expected = "Leader", .waits = true});
}

void add_way_back(RunbookSteps& steps, const model::Cluster& cluster) {
  const bool autolock = cluster.autolock;
  const Host leader{"LEADER", ""}, host{"HOST", ""};
  steps.add("Demote a worker that was promoted.",
            Markdown(" Do this and the next {} steps for one worker at a time:", autolock ? "four" : "two"),
            on(leader, "docker node demote NAME"));
  steps.add("Wait until it is a worker", Markdown(", two minutes at most. It must print `{}`:", docker::kWorker),
            membership_check(host), {.expected = std::string(docker::kWorker), .waits = true});
  steps.add(Markdown("If it prints `{}`", docker::kConfusedWorker),
            ", restart docker there:", on(host, "sudo systemctl restart docker"),
            {.only_if = std::string(docker::kConfusedWorker)});
  if (autolock) {
    steps.add("What does it print now?",
              " The Swarm is autolocked: if docker restarts soon after the demotion, it still asks for the unlock key.",
              membership_check(host));
    steps.add(Markdown("If it prints `{}`", docker::kLocked), ", unlock it:", kUnlockHost,
              {.only_if = std::string(docker::kLocked)});
  }
  steps.add("Join and label the new hosts.",
            " First demote all temporary managers. The script is safe to run again:",
            Shell("./bootstrap.sh{}\n", hosts_option(cluster.topology)));
}

Shell hosts_option(const model::Topology& topology) {
  for (const model::NodeIndex manager : model::managers_of(topology))
    if (topology.nodes[manager].address.empty()) return " --hosts hosts.txt";
  return "";
}

}  // namespace planner::runbook
