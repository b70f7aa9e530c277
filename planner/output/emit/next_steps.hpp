#pragma once
// The steps of NEXT.md, which says what to do with the files of a plan. Each function chooses parts of a template in
// templates/, and adds nothing if the plan does not need its step.
#include <span>
#include <string_view>

#include "planner/output/emit/guide.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// Returns a command of swarmplan on the spec, as code. `option` begins with a space.
Markdown command_on_spec(const rules::Facts& facts, std::string_view command, const Shell& option = {});

/// Whether stack.yml or compose.yml runs the image in APP_IMAGE, because the spec has no services.
bool needs_app_image(const model::Cluster& cluster);

// machines.md
void add_machines_step(Guide& guide, const rules::Facts& facts);
void add_swarm_steps(Guide& guide, const model::Cluster& cluster);

// data.md
void add_secrets_step(Guide& guide, const rules::Facts& facts);
/// Adds the step that creates the database and the bucket of the spec.
void add_data_step(Guide& guide, const model::Cluster& cluster);
void add_pins_step(Guide& guide, const rules::Facts& facts);
/// Adds the lines that publish the ports without which nobody reaches the application.
void add_ports_step(Guide& guide, std::span<const text::Finding> findings);
/// Adds what no script creates, such as the paths of bind mounts, and the conditions under which the report holds.
void add_preparation_step(Guide& guide, const rules::Facts& facts);
/// Adds the step that takes the data away from a running Compose project.
void add_compose_down_step(Guide& guide, const rules::Facts& facts);

// deploy.md
void add_deploy_step(Guide& guide, const rules::Facts& facts);
void add_verify_step(Guide& guide, const rules::Facts& facts);
void add_edge_services_step(Guide& guide, const model::Cluster& cluster);
/// Adds the step that starts compose.yml on hosts without a Swarm.
void add_compose_up_step(Guide& guide, const rules::Facts& facts);

// load_balancers.md
void add_load_balancer_step(Guide& guide, const model::Cluster& cluster);
/// Adds the step for a plan that has no files for DNS.
void add_unplanned_dns_step(Guide& guide);

}  // namespace planner::emit
