#include "planner/output/runbook/runbook_steps.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

#include "embedded/shared_steps.md.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::runbook {
namespace {

namespace shared_steps_md = embedded::shared_steps_md;

void add_checks_of_demoted_worker(RunbookSteps& steps, bool autolock) {
  steps.add(shared_steps_md::wait_for_worker, wait_for(docker::kWorker), "worker"_is(docker::kWorker));
  steps.add(shared_steps_md::restart_confused_worker, only_after(docker::kConfusedWorker),
            "confused_worker"_is(docker::kConfusedWorker));
  if (!autolock) return;
  steps.add(shared_steps_md::check_lock);
  steps.add(shared_steps_md::unlock_worker, only_after(docker::kLocked), "locked"_is(docker::kLocked));
}

}  // namespace

Shell take_over_command(std::string_view address) { return Shell::join(docker::force_words(address), " "); }

std::string RunbookSteps::letter_at(std::size_t index) { return {static_cast<char>('a' + index)}; }

std::string RunbookSteps::letter_of(MarkdownPart<Placeholder<"letter">> part) const {
  const auto found = std::ranges::find(parts_, part.text);
  assert(found != parts_.end());
  return letter_at(static_cast<std::size_t>(found - parts_.begin()));
}

void RunbookSteps::add_filled(std::string_view part, const Markdown& words, const Shell& commands, RunbookStep step) {
  text_ += words + "\n\n";
  if (!step.only_if.empty()) steps_.back().may_fail = true;
  step.text = words.text();
  steps_.push_back(std::move(step));
  parts_.push_back(part);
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
  std::vector<std::string> quorums;
  for (const model::DataQuorum& quorum : cluster.quorums) quorums.push_back("`" + quorum.id + "`");
  steps.add(shared_steps_md::choose_worker,
            "quorums"_is(quorums.empty() ? Markdown() : " (" + markdown_sentence(text::enumerate(quorums)) + ")"));
  steps.add(shared_steps_md::restart_worker);
  const bool has_firewall =
      std::ranges::none_of(cluster.topology.nodes, [](const model::Node& node) { return node.address.empty(); });
  steps.add(shared_steps_md::promote, "firewall"_is(has_firewall ? shared_steps_md::open_firewall : Markdown()));
}

void add_restart_of_leader(RunbookSteps& steps, const std::string& host) {
  steps.add(shared_steps_md::restart_leader, "host"_is(host));
  steps.add(shared_steps_md::wait_for_leader, wait_for("Leader"), "host"_is(host));
}

void add_take_over_from_disk(RunbookSteps& steps, const model::Cluster& cluster) {
  const bool tunnels = cluster.network.wireguard_port.has_value();
  steps.add(shared_steps_md::forget_swarm);
  steps.add(shared_steps_md::start_docker);
  steps.add(shared_steps_md::take_over_from_disk, {.expected = "Swarm initialized"},
            "address"_is(tunnels ? shared_steps_md::tunnel_address : Markdown()),
            "take_over"_is(take_over_command(tunnels ? "TUNNEL-IP" : "HOST")));
  steps.add(shared_steps_md::wait_for_certificate, wait_for("will not expire"));
  add_restart_of_leader(steps, "HOST");
}

void add_way_back(RunbookSteps& steps, const model::Cluster& cluster) {
  RunbookSteps checks;  // The step before the checks says how many there are.
  add_checks_of_demoted_worker(checks, cluster.autolock);
  steps.add(shared_steps_md::demote, "count"_is(text::number_word(checks.count())));
  add_checks_of_demoted_worker(steps, cluster.autolock);
  steps.add(shared_steps_md::join_new_hosts, "hosts_option"_is(hosts_option(cluster.topology)));
}

Shell hosts_option(const model::Topology& topology) {
  for (const model::NodeIndex manager : model::managers_of(topology))
    if (topology.nodes[manager].address.empty()) return " --hosts hosts.txt";
  return "";
}

}  // namespace planner::runbook
