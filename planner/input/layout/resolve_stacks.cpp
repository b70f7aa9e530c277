// Resolves the stacks of a spec: that of [services] and [stack] compose, and those of [stacks.NAME].
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/model/stack_order.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/input/layout/resolve.hpp"
#include "planner/input/layout/undecided_dollars.hpp"

namespace planner::layout {
namespace {

void add_env_files(Resolver& resolver, const TextList& files, model::StackSource& stack) {
  stack.states_env_file = true;
  for (const Located<std::string>& file : files.items) {
    resolver.decoder.count_copy(file.where, sizeof(model::ComposeFile) + file.value.size());
    stack.env_files.push_back({path_in(resolver.spec, file), file.where});
  }
}

model::StackSource& add_stack(Resolver& resolver, model::StackSource stack, const Texts& files,
                              const std::optional<TextList>& own_env_files, const std::deque<ServiceSpec>& services) {
  model::Cluster& cluster = resolver.cluster;
  if (files.size() > text::kMostComposeFiles)
    resolver.decoder.refuse(
        files[text::kMostComposeFiles].where,
        fmt::format("the spec names {} compose files, at most {} are read", files.size(), text::kMostComposeFiles),
        "name fewer files, and let one of them include the others");
  for (const Located<std::string>& file : files) {
    stack.files.push_back(cluster.compose.size());
    cluster.compose.push_back({path_in(resolver.spec, file), file.where, cluster.stacks.size()});
  }

  const std::optional<StackSpec>& common = resolver.spec.stack;
  if (common && common->env_file) add_env_files(resolver, *common->env_file, stack);
  if (common && common->name_variable) stack.name_variable = common->name_variable->value;
  if (own_env_files) add_env_files(resolver, *own_env_files, stack);
  if (!common || !common->variables) stack.undecided_dollars = find_undecided_dollars(services, stack.objects);
  if (common) stack.on = cluster.stacks.empty() ? resolve_roles(resolver, common->on, "stack") : cluster.stacks[0].on;
  stack.bases = resolver.spec.bases;
  stack.variables_at_deploy = resolver.spec.stack && resolver.spec.stack->has_variables_at_deploy();
  if (!stack.variables_at_deploy) make_dollars_text(stack.objects);
  return cluster.stacks.emplace_back(std::move(stack));
}

void add_as_configs(Resolver& resolver, const Texts& paths, model::StackSource& stack) {
  if (paths.empty()) return;
  if (stack.as_written || stack.files.empty())
    return resolver.decoder.error("conflicting-keys", paths.front().where,
                                  "as_configs changes the bind mounts of Compose files, and this table has no compose",
                                  "list the files under compose, or remove as_configs");
  if (resolver.cluster.control == model::Control::decentralized)
    return resolver.decoder.error("conflicting-keys", paths.front().where,
                                  "as_configs needs a Swarm, and this plan is decentralized",
                                  "remove as_configs: services.sh copies read-only mounts to each host");
  for (const Located<std::string>& path : paths) stack.as_configs.push_back({path_in(resolver.spec, path), path.where});
}

void check_sources(Decoder& decoder, const NamedStackSpec& spec) {
  if (!spec.files.empty() && !spec.compose.empty())
    decoder.error("conflicting-keys", spec.compose.front().where,
                  fmt::format("stacks.{} has both files and compose", spec.key),
                  "keep files to deploy them as they are written, or compose to let the plan convert them");
  else if (!spec.files.empty() && !spec.services.empty())
    decoder.error(
        "conflicting-keys", spec.services.front().where,
        fmt::format("stacks.{} is deployed as its files are written, so the spec cannot change its services", spec.key),
        "make the change in a stack file, or write compose in place of files");
  else if (!spec.files.empty() && !spec.objects.entries.empty())
    decoder.error("conflicting-keys", spec.objects.entries.front().where,
                  fmt::format("stacks.{} is deployed as its files are written, so the spec cannot change its {}",
                              spec.key, spec.objects.entries.front().key),
                  "make the change in a stack file, or write compose in place of files");
  else if (spec.files.empty() && spec.compose.empty() && spec.services.empty() && !decoder.damaged.contains(spec.where))
    decoder.error("missing-key", spec.where, fmt::format("stacks.{} has no files and no services", spec.key),
                  fmt::format("add a line such as files = \"{}/stack.yml\"", spec.key));
}

void add_named_stack(Resolver& resolver, const NamedStackSpec& spec) {
  check_sources(resolver.decoder, spec);
  model::StackSource& stack = add_stack(resolver,
                                        {.name = spec.key,
                                         .where = spec.where,
                                         .as_written = !spec.files.empty(),
                                         .optional = spec.optional && spec.optional->value,
                                         .after = values_of(spec.after),
                                         .objects = spec.objects},
                                        spec.files.empty() ? spec.compose : spec.files, spec.env_file, spec.services);
  if (spec.name_variable) stack.name_variable = spec.name_variable->value;
  if (resolver.spec.stack && !spec.compose.empty()) add_as_configs(resolver, resolver.spec.stack->as_configs, stack);
  add_as_configs(resolver, spec.as_configs, stack);
  stack.declared = resolve_services(resolver, spec.services, stack);
}

/// Swarm ignores the case of service names, which begin with the name of their stack.
void check_stack_names(Resolver& resolver) {
  std::map<std::string, const model::StackSource*> seen;
  for (const model::StackSource& stack : resolver.cluster.stacks)
    if (const auto [first, fresh] = seen.emplace(text::lower_case(stack.name), &stack); !fresh)
      resolver.decoder.error(
          "duplicate-name", stack.where,
          first->second->of_cluster
              ? fmt::format("stacks.{} has the name of the cluster, and so has the stack of [services] and [stack] "
                            "compose",
                            stack.name)
              : fmt::format("stacks.{} and stacks.{} differ only in case", first->second->name, stack.name),
          "describe each stack in one place, and give each a name of its own");
}

void check_stack_order(Resolver& resolver) {
  std::vector<std::string_view> names;
  for (const model::StackSource& stack : resolver.cluster.stacks) names.emplace_back(stack.name);
  const auto check_names = [&](const std::string& table, const Texts& after) {
    for (const Located<std::string>& name : after) {
      if (std::ranges::count(names, name.value) > 0) continue;
      const std::string_view near = text::nearest(name.value, names);
      resolver.decoder.error("unknown-reference", name.where,
                             fmt::format("{}.after: the spec has no stack {}", table, name.value),
                             near.empty() ? "name a stack of [stacks.NAME]" : fmt::format("did you mean {}?", near));
    }
  };
  if (resolver.spec.stack) check_names("stack", resolver.spec.stack->after);
  for (const NamedStackSpec& spec : resolver.spec.stacks) check_names("stacks." + spec.key, spec.after);
  if (std::optional<text::Finding> cycle = model::deploy_order(resolver.cluster.stacks).cycle)
    resolver.decoder.error(cycle->rule, cycle->where, std::move(cycle->message), std::move(cycle->help));
}

}  // namespace

void resolve_stacks(Resolver& resolver) {
  const Spec& spec = resolver.spec;
  model::Cluster& cluster = resolver.cluster;
  const StackSpec own = spec.stack.value_or(StackSpec());
  cluster.shared = values_of(own.shared);
  if (!own.shared.empty() && own.shared.front().where.file < 0) cluster.shared_of_base = own.shared.size();
  const auto converts = [](const NamedStackSpec& stack) { return !stack.compose.empty(); };
  const Texts as_configs = own.compose.empty() && std::ranges::any_of(spec.stacks, converts) ? Texts() : own.as_configs;
  if (spec.stacks.empty() || !spec.services.empty() || !own.compose.empty() || !as_configs.empty()) {
    add_stack(resolver,
              {.name = cluster.name,
               .where = cluster.where,
               .of_cluster = true,
               .after = values_of(own.after),
               .objects = spec.objects},
              own.compose, {}, spec.services);
    add_as_configs(resolver, as_configs, cluster.stacks.back());
    cluster.services = resolve_services(resolver, spec.services, cluster.stacks.back());
  } else if (!own.after.empty()) {
    resolver.decoder.error("conflicting-keys", own.after.front().where,
                           "stack.after orders the stack of [services] and [stack] compose, and the spec has neither",
                           "move after to the table [stacks.NAME] of the stack that must wait");
  } else if (!spec.objects.entries.empty()) {
    const yaml::YamlField& section = spec.objects.entries.front();
    resolver.decoder.error(
        "conflicting-keys", section.where,
        fmt::format("[{}] belongs to the stack of [services] and [stack] compose, and the spec has neither",
                    section.key),
        fmt::format("write [stacks.NAME.{}] for the stack that uses it", section.key));
  }
  if (spec.stacks.empty()) return check_stack_order(resolver);

  if (cluster.control == model::Control::decentralized)
    return resolver.decoder.error("conflicting-keys", spec.stacks.front().where,
                                  "[stacks] needs a Swarm, and this plan is decentralized: each service host runs one "
                                  "Compose project",
                                  "name the files as compose under [stack], or give the layout managers and workers");
  for (const NamedStackSpec& stack : spec.stacks) add_named_stack(resolver, stack);
  for (model::StackSource& stack : cluster.stacks) stack.prefix = stack.name;
  check_stack_names(resolver);
  check_stack_order(resolver);
}

}  // namespace planner::layout
