#include "planner/commands/pipeline/rehearsal_files.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/commands/drills/booted.hpp"
#include "planner/input/stackfile/rehearsable.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::pipeline {
namespace {

constexpr const char* kVariable = "rehearsal";  // for every variable that must have a value

std::string hosts_file(const drills::RehearsedEngines& engines) {
  std::string text;
  for (const drills::RehearsedEngine& engine : engines)
    if (!engine.address_given) text += engine.name + " " + engine.address + "\n";
  return text;
}

void add(std::vector<std::string>& sorted, const std::string& value) {
  const auto place = std::ranges::lower_bound(sorted, value);
  if (place == sorted.end() || *place != value) sorted.insert(place, value);
}

void fill_services(drills::RehearsalPlan& plan, const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  if (cluster.services.empty()) return;
  plan.stack = deployment::emit_stack_yaml(report);
  const stackfile::Stack& stack = report.facts.stack;
  plan.secrets = deployment::expected_objects(stack.secrets, stack.definitions.secrets);
  plan.configs = deployment::expected_objects(stack.configs, stack.definitions.configs);
  for (const std::string& network : deployment::expected_objects(stack.networks, stack.definitions.networks))
    if (std::ranges::find(stack.definitions.networks, network, &yaml::YamlField::key) !=
        stack.definitions.networks.end())
      plan.networks.push_back(network);
  model::Variables variables;
  for (const std::string& name : stackfile::variables_required(plan.stack)) {
    variables[name] = kVariable;
    plan.stack_environment.push_back(fmt::format("{}={}", name, kVariable));
  }
  for (const model::Service& service : cluster.services) {
    add(plan.images, stackfile::image_of(service, variables));
    drills::RehearsedService& own = plan.services.emplace_back(drills::RehearsedService{service.name, {}});
    for (const model::Service& part : stack.services)
      if (part.declared_name() == service.name) own.deployed.push_back(cluster.name + "_" + part.name);
  }
}

}  // namespace

void add_rehearsal_files(drills::RehearsalPlan& plan, const report::Report& report) {
  plan.hosts = hosts_file(plan.engines);
  plan.zones = drills::zones_of(plan.engines);
  plan.bootstrap = scripts::emit_bootstrap_script(report);
  plan.labels = scripts::emit_labels_script(report);
  fill_services(plan, report);
}

}  // namespace planner::pipeline
