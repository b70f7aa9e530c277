#include "planner/output/deployment/open_stack.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/model/derived_cluster.hpp"

namespace planner::deployment {
namespace {

/// The plan adds to a service what it has decided on the values.
void take_decisions(const model::Service& judged, model::Service& open) {
  open.preferences = judged.preferences;
  std::string image = docker::written_text(open.image);
  open.image = judged.image;
  open.image.written = std::move(image);
}

/// Placeholders come from no conversion.
bool has_open_services(const model::StackInput& input) { return input.open && !input.open->services.empty(); }

}  // namespace

const model::StackInput& input_of(const model::Cluster& cluster, std::string_view service) {
  static const model::StackInput none;
  const model::StackSource* found = cluster.stacks.empty() ? nullptr : &cluster.stacks.front();
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.content && service.starts_with(stack.prefix + "_") &&
        std::ranges::count(stack.content->services, service.substr(stack.prefix.size() + 1), &model::Service::name) > 0)
      found = &stack;
  return found == nullptr || !found->input ? none : *found->input;
}

const model::Variables& values_of(const model::StackInput& input) {
  static const model::Variables none;
  return input.variables ? *input.variables : none;
}

model::Cluster cluster_with_variables(const rules::Facts& facts) {
  const model::StackInput& input = input_of(facts.cluster);
  model::Cluster cluster = facts.cluster;
  if (!has_open_services(input)) return cluster;
  model::set_content(*input.open, cluster);
  std::map<std::string_view, const model::Service*> judged;
  for (const model::Service& service : facts.cluster.services) judged.emplace(service.name, &service);
  for (model::Service& service : cluster.services) take_decisions(*judged.at(service.name), service);
  return cluster;
}

stackfile::Stack stack_with_variables(const rules::Facts& facts) {
  if (!has_open_services(input_of(facts.cluster))) return facts.stack;
  return stackfile::make_stack(cluster_with_variables(facts));
}

docker::Template parts_in(std::string_view text) {
  return docker::parse_template(text, docker::WordEnd::matching_brace).value_or(docker::Template());
}

std::string escaped_for_swarm(const StackSetting& setting, const std::string& filled) {
  if (setting.is_command_line) return docker::escape_comments(setting.value->text, filled);
  return setting.is_in_environment() ? docker::escape_braces(filled) : filled;
}

}  // namespace planner::deployment
