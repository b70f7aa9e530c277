// Generates NEXT.md, which says what to do with the files of a plan. This file has the order of the steps.
#include <algorithm>
#include <span>

#include "embedded/next.md.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/dns/dns_files.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/scripts/firewall_flows.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::emit {
namespace {

namespace next_md = embedded::next_md;

void add_errors(Guide& guide, const report::Report& report) {
  constexpr std::size_t kMostListed = 8;
  std::vector<text::Finding> errors = report.findings;
  std::erase_if(errors, [](const text::Finding& each) { return each.severity != text::Severity::error; });
  if (errors.empty()) return;
  guide.add(next_md::errors, "errors"_is(text::counted(static_cast<int>(errors.size()), "error")),
            "them"_is(errors.size() == 1 ? "it" : "them"), "lint"_is(command_on_spec(report.facts, "lint")));
  for (const text::Finding& error : std::span(errors).first(std::min(errors.size(), kMostListed)))
    guide.add(next_md::error, "message"_is(markdown_sentence(error.message)), "rule"_is(markdown_code(error.rule)));
  if (errors.size() > kMostListed) guide.add(next_md::more_errors, "count"_is(errors.size() - kMostListed));
  guide.text += "\n";
}

/// The owner of stack files, or of a Swarm with an ID, most likely has one that runs.
bool seems_to_run(const model::Cluster& cluster) {
  const bool has_own_files =
      !cluster.stacks.empty() && std::ranges::all_of(cluster.stacks, &model::StackSource::as_written);
  return has_own_files || !cluster.swarm_id.empty();
}

/// These steps are a list of their own, before that for a new Swarm.
Markdown steps_for_running_swarm(const rules::Facts& facts) {
  Guide guide;
  guide.add_step(next_md::check_swarm);
  add_pins_step(guide, facts);
  guide.add_step(next_md::deploy);
  guide.add_step(next_md::drift, "drift"_is(command_on_spec(facts, "drift", " --live")));
  return guide.text;
}

void add_firewall(Guide& guide, const model::Cluster& cluster) {
  if (scripts::unknown_addresses(cluster).empty()) guide.add(next_md::firewall);
}

void add_centralized_plan(Guide& guide, const report::Report& report) {
  const rules::Facts& facts = report.facts;
  const model::Cluster& cluster = facts.cluster;
  const bool runs = seems_to_run(cluster);
  if (runs)
    guide.text += steps_for_running_swarm(facts);
  else
    guide.add(next_md::new_swarm, "running_swarm"_is(heading_of(next_md::running_swarm)));
  add_machines_step(guide, facts);
  add_swarm_steps(guide, cluster);
  add_secrets_step(guide, facts);
  add_data_step(guide, cluster);
  if (!runs) add_pins_step(guide, facts);
  add_ports_step(guide, report.findings);
  add_preparation_step(guide, facts);
  if (!runs) add_compose_down_step(guide, facts);
  add_deploy_step(guide, facts);
  add_verify_step(guide, facts);
  add_edge_services_step(guide, cluster);
  add_load_balancer_step(guide, cluster);
  if (!cluster.dns && model::count_roles(cluster.topology).loadbalancer > 1) add_unplanned_dns_step(guide);
  guide.text += dns::dns_section(facts);
  add_firewall(guide, cluster);
  guide.add(next_md::running_swarm, "migrate"_is(command_on_spec(facts, "migrate", " --apply")),
            "deploy"_is(command_on_spec(facts, "deploy")), "drift"_is(command_on_spec(facts, "drift", " --live")));
  guide.add(next_md::end);
}

void add_decentralized_plan(Guide& guide, const rules::Facts& facts) {
  guide.add(next_md::without_swarm);
  add_machines_step(guide, facts);
  add_data_step(guide, facts.cluster);
  add_compose_up_step(guide, facts);
  add_load_balancer_step(guide, facts.cluster);
  const Markdown dns = dns::dns_section(facts);
  if (dns.empty() && model::count_roles(facts.cluster.topology).loadbalancer > 0) add_unplanned_dns_step(guide);
  guide.text += dns;
  add_firewall(guide, facts.cluster);
  guide.add(next_md::end_without_swarm);
}

}  // namespace

Markdown command_on_spec(const rules::Facts& facts, std::string_view command, const Shell& option) {
  return markdown_code(Shell("swarmplan {} {}{}", command, deployment::spec_name(facts), option));
}

Markdown emit_next_markdown(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  Guide guide;
  guide.add(next_md::title, "cluster"_is(facts.cluster.name));
  add_errors(guide, report);
  if (facts.cluster.control == model::Control::decentralized)
    add_decentralized_plan(guide, facts);
  else if (facts.quorum)
    add_centralized_plan(guide, report);
  else
    guide.add(next_md::no_manager);
  return guide.text;
}

}  // namespace planner::emit
