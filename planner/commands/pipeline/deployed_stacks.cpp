#include "planner/commands/pipeline/deployed_stacks.hpp"

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/model/stack_order.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::pipeline {
namespace {

/// The file has the values of the env files already, unless one was absent or the spec itself has variables.
scripts::DeployedStack planned_stack(const report::Report& report, const model::StackSource& source,
                                     std::vector<model::Artifact>& artifacts) {
  const std::string file = deployment::planned_file_of(source);
  artifacts.push_back({file, deployment::emit_stack_yaml(report), false, has_passwords(report.facts.cluster)});
  scripts::DeployedStack stack{
      source.name, false, {file}, {artifacts.back().content}, {}, stackfile::read_stack(report.facts.stack.tree, file)};
  if ((source.input && source.input->lacks_env_file) || docker::holds_variable(stack.texts.front()))
    for (const model::ComposeFile& each : source.env_files) stack.env_files.push_back(each.name);
  if (source.input && source.input->variables)
    for (const std::string& text : source.input->texts)
      for (const docker::VariableUse& use : docker::variables_of(text).found)
        if (source.input->variables->contains(use.name)) stack.fixed_variables.emplace(use.name);
  return stack;
}

/// A service may crash until what it uses is there. So its stack comes later, unless that makes a cycle.
std::vector<model::StackSource> after_used_stacks(const model::Cluster& cluster) {
  std::map<std::string, std::string> stack_of;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    stack_of[cluster.services[i].declared_name()] = cluster.roles[i].stack;
  std::map<std::string, std::set<std::string>> used;
  for (const model::ServiceRole& role : cluster.roles)
    for (const std::string& name : role.uses)
      if (stack_of.contains(name) && stack_of.at(name) != role.stack && !role.proxy)
        used[role.stack].insert(stack_of.at(name));
  std::vector<model::StackSource> stacks = cluster.stacks;
  for (model::StackSource& stack : stacks)
    stack.after.insert(stack.after.end(), used[stack.name].begin(), used[stack.name].end());
  return model::deploy_order(stacks).cycle ? cluster.stacks : stacks;
}

scripts::DeployedStack own_stack(const model::Cluster& cluster, const model::StackSource& source) {
  scripts::DeployedStack stack{source.name, true, {}, source.input->texts, {}, {}};
  text::Sources sources;
  for (const std::size_t file : source.files) {
    sources[cluster.compose[file].name] = stack.texts[stack.files.size()];
    stack.files.push_back(cluster.compose[file].name);
  }
  for (const model::ComposeFile& each : source.env_files) stack.env_files.push_back(each.name);
  stack.content = merge_stacks(sources, stack.files, std::nullopt).stack.value();
  return stack;
}

}  // namespace

bool has_passwords(const model::Cluster& cluster) {
  for (const model::Service& service : cluster.services)
    for (const auto& [name, value] : service.env)
      if (docker::holds_password(*name, docker::written_text(value))) return true;
  return cluster.has_env_values || !cluster.env_passwords.empty();
}

std::vector<scripts::DeployedStack> deployed_stacks(const report::Report& report,
                                                    std::vector<model::Artifact>& artifacts) {
  const model::Cluster& cluster = report.facts.cluster;
  std::vector<scripts::DeployedStack> stacks;
  if (cluster.stacks.empty())
    stacks.push_back(planned_stack(report, {.name = cluster.name, .of_cluster = true}, artifacts));
  const std::vector<model::StackSource> sources = after_used_stacks(cluster);
  for (const model::StackSource* source : model::deploy_order(sources).stacks)
    if (source->as_written)
      stacks.push_back(own_stack(cluster, *source));
    else if (source->content)
      stacks.push_back(planned_stack(deployment::report_on_stack(report, *source), *source, artifacts));
    else
      stacks.push_back(planned_stack(report, *source, artifacts));
  return stacks;
}

}  // namespace planner::pipeline
