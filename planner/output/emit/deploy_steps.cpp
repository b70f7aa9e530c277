// Writes the steps of NEXT.md that start the services.
#include <algorithm>
#include <set>

#include "embedded/deploy.md.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/input/stackfile/own_registries.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/output/emit/next_steps.hpp"
#include "planner/output/runbook/quorum_lost.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::emit {
namespace {

namespace deploy_md = embedded::deploy_md;

Markdown as_code(const std::vector<std::string>& names) {
  std::vector<Markdown> codes;
  for (const std::string& name : names) codes.push_back(markdown_code(name));
  return Markdown::join(codes, ", ", " and ");
}

Markdown variables_before_command(bool app_image) {
  return app_image ? fill_in(deploy_md::app_image) + " " : Markdown();
}

void add_deploy_command(Guide& guide, const model::Cluster& cluster, bool app_image) {
  std::set<std::string> files;
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.input)
      for (const model::EnvSource& file : stack.input->env_files) files.insert(text::visible_text(file.path));
  const Markdown env_files =
      files.empty() ? Markdown()
                    : fill_in(deploy_md::env_files, "files"_is(text::enumerate({files.begin(), files.end()})));
  guide.add_step(deploy_md::deploy, "stacks"_is(cluster.stacks.size() > 1 ? "stacks" : "stack"),
                 "variables"_is(variables_before_command(app_image)), "env_files"_is(env_files),
                 "swarm_id"_is(cluster.swarm_id.empty() ? deploy_md::swarm_id : Markdown()));
}

/// Returns the variables of stack.yml that have neither a default nor a value from the spec.
std::vector<std::string> unset_variables(const rules::Facts& facts) {
  const model::StackInput& input = deployment::input_of(facts.cluster);
  std::vector<std::string> unset = docker::variables_without_default(yaml::print_yaml(facts.stack.tree));
  for (const model::InlineObject& object : input.outside.inline_objects)
    for (const std::string& name : docker::evaluate(object.content->parts, object.content->scope->known).unset)
      if (std::ranges::count(unset, name) == 0) unset.push_back(name);
  std::erase_if(unset, [&](const std::string& each) {
    return input.scope->known.contains(each) || input.unresolved.contains(each);
  });
  if (needs_app_image(facts.cluster)) std::erase(unset, "APP_IMAGE");  // The command already sets it.
  return unset;
}

void add_exports(Guide& guide, const model::DotEnv& env, std::vector<std::string> unset) {
  std::erase_if(unset, [&](const std::string& name) { return std::ranges::find(env.names, name) != env.names.end(); });
  if (!env.names.empty())
    guide.add(deploy_md::export_dot_env, "variables"_is(as_code(env.names)),
              "them"_is(env.names.size() == 1 ? "it" : "them"), "file"_is(markdown_code(env.file)));
  if (!unset.empty())
    guide.add(deploy_md::export_unset, "variables"_is(as_code(unset)), "them"_is(unset.size() == 1 ? "it" : "them"));
}

void add_logins(Guide& guide, const stackfile::Stack& stack) {
  std::set<std::string> certain, possible;
  bool expires = false;
  for (const model::Service& service : stack.services) {
    const std::optional<docker::ImageName> image = stackfile::image_name_of(service);
    if (!image || !docker::may_ask_for_login(image->registry)) continue;
    const std::string written = docker::written_text(service.image);
    (docker::asks_for_login(image->registry) ? certain : possible)
        .insert(service.image ? image->registry : written.substr(0, written.find('/')));
    expires = expires || docker::has_short_login(image->registry);
  }
  if (!certain.empty())
    guide.add(deploy_md::login, "registries"_is(as_code({certain.begin(), certain.end()})),
              "expiry"_is(expires ? deploy_md::login_expires : Markdown()));
  if (!possible.empty())
    guide.add(deploy_md::possible_login, "registries"_is(as_code({possible.begin(), possible.end()})),
              "option"_is(certain.empty() ? deploy_md::login_option : Markdown()));
}

void add_changes_to_compose_files(Guide& guide, const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.compose.empty()) return;
  guide.add(deploy_md::changes, "file"_is(cluster.compose.front().name),
            "others"_is(cluster.compose.size() > 1 ? deploy_md::other_files : Markdown()),
            "changes"_is(deployment::changes_in_short(cluster, facts.stack)),
            "explain"_is(command_on_spec(facts, "stack", " --explain")));
}

bool is_unknown_server(const model::Service& service) {
  return !service.ports.empty() && !service.as_written && catalogue::product_of(service) == nullptr;
}

void add_variables_of_hosts(Guide& guide, const rules::Facts& facts) {
  const model::DotEnv& env = facts.cluster.dot_env;
  const yaml::YamlValue tree = deployment::compose_tree(facts);
  if (!env.names.empty())
    guide.add(deploy_md::copy_dot_env, "file"_is(markdown_code(env.file)), "variables"_is(as_code(env.names)));
  const std::vector<std::string> unset = docker::variables_without_default(yaml::print_yaml(tree));
  if (!unset.empty()) guide.add(deploy_md::set_unset, "variables"_is(as_code(unset)));
  std::set<std::string> profiles;
  for (const yaml::YamlField& service : tree.get("services")->entries)
    if (const yaml::YamlValue* own = service.value.get("profiles")) profiles.insert(own->items.front().text);
  if (!profiles.empty()) guide.add(deploy_md::profiles, "profiles"_is(as_code({profiles.begin(), profiles.end()})));
}

}  // namespace

bool needs_app_image(const model::Cluster& cluster) {
  return std::ranges::any_of(cluster.services, [](const model::Service& service) {
    return service.placeholder && service.image.has_variable();
  });
}

void add_deploy_step(Guide& guide, const rules::Facts& facts) {
  if (facts.cluster.lists_stacks()) {
    add_deploy_command(guide, facts.cluster, false);
    add_logins(guide, facts.stack);
    return;
  }
  const bool app_image = needs_app_image(facts.cluster);
  add_deploy_command(guide, facts.cluster, app_image);
  for (const stackfile::UnpublishedPorts& each : facts.stack.unpublished)
    guide.add(deploy_md::unpublished_ports, "ports"_is(Markdown::join(each.ports, ", ")), "service"_is(each.service),
              "are"_is(each.ports.size() == 1 ? "is" : "are"));
  add_exports(guide, facts.cluster.dot_env, unset_variables(facts));
  add_logins(guide, facts.stack);
  add_changes_to_compose_files(guide, facts);
  if (app_image) guide.add(deploy_md::no_services);
}

void add_verify_step(Guide& guide, const rules::Facts& facts) {
  const int count = facts.quorum->managers;
  const Markdown managers =
      count == 1 ? deploy_md::one_manager : fill_in(deploy_md::several_managers, "count"_is(count));
  const Shell commands = "docker node ls\n" + runbook::list_services(facts.stack) + "\n";
  guide.add_step(deploy_md::verify, "managers"_is(managers), "commands"_is(markdown_commands(commands, 1)));
  if (!facts.cluster.compose.empty() && std::ranges::any_of(facts.cluster.services, is_unknown_server))
    guide.add(deploy_md::listening);
}

void add_edge_services_step(Guide& guide, const model::Cluster& cluster) {
  if (deployment::missing_edge_yaml(cluster).empty()) guide.add_step(deploy_md::edge_services);
}

void add_compose_up_step(Guide& guide, const rules::Facts& facts) {
  const bool app_image = needs_app_image(facts.cluster);
  if (scripts::missing_services_script(facts.cluster).empty())
    guide.add_step(deploy_md::compose_by_script,
                   "commands"_is(app_image ? deploy_md::script_with_app_image : deploy_md::script));
  else
    guide.add_step(deploy_md::compose_by_hand, "variables"_is(variables_before_command(app_image)));
  if (!std::ranges::all_of(facts.cluster.services, &model::Service::placeholder)) add_variables_of_hosts(guide, facts);
}

}  // namespace planner::emit
