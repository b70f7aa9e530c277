// Runs the conversion steps in order: converts each file to the long form that deploy reads, merges the files and the
// spec, converts or removes the keys that deploy ignores, and reads each service. All values keep their positions.
// Stack files that are judged as they are written pass the same steps without the rules of Compose.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/moved_service.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"

namespace planner::compose {
namespace {

const model::Service* in_spec(const model::Cluster& cluster, std::string_view name) {
  const auto found = std::ranges::find(cluster.services, name, &model::Service::name);
  return found == cluster.services.end() ? nullptr : &*found;
}

model::LeftOutService names_of(const yaml::YamlField& service) {
  model::LeftOutService names{service.key, {}};
  if (const yaml::YamlValue* name = service.value.get("container_name")) names.aliases.push_back(name->text);
  if (const yaml::YamlValue* networks = service.value.get("networks"))
    for (const yaml::YamlField& network : networks->entries)
      if (const yaml::YamlValue* aliases = network.value.get("aliases"))
        for (const yaml::YamlValue& alias : aliases->items) names.aliases.push_back(alias.text);
  return names;
}

/// Services with a profile run only on request: the spec names them, or COMPOSE_PROFILES has one of their profiles.
/// Service hosts keep the others, with their profiles, for Compose does not start them.
void choose_by_profile(Conversion& conversion, yaml::YamlValue& services, const model::Cluster& cluster) {
  if (std::ranges::none_of(services.entries,
                           [](const yaml::YamlField& each) { return each.value.find("profiles") != nullptr; }))
    return;
  const std::string table = conversion.key_of_files == "stack.compose" ? "" : "stacks." + conversion.stack + ".";
  const Profiles chosen = find_profiles(conversion);
  std::erase_if(services.entries, [&](yaml::YamlField& service) {
    const std::optional<yaml::YamlValue> profiles = yaml::take(service.value, "profiles");
    if (!profiles || profiles->items.empty()) return false;
    const std::string path = fmt::format("services.{}", service.key);
    yaml::YamlValue at = *profiles;
    if (in_spec(cluster, service.key) != nullptr) {
      conversion.rewritten(at, path + ".profiles", "the spec names the service, so it runs");
      return false;
    }
    const bool asked = std::ranges::any_of(
        profiles->items, [&](const yaml::YamlValue& profile) { return is_chosen(chosen, profile.text); });
    if (asked && chosen.given) {
      conversion.rewritten(at, path + ".profiles", "COMPOSE_PROFILES has one of its profiles, so the service runs");
      return false;
    }
    conversion.source.left_out.push_back(names_of(service));
    if (conversion.on_hosts) {
      yaml::set(service.value, "profiles", std::move(at));
      return false;
    }
    std::erase_if(conversion.changes, [&](const auto& change) { return change.path.starts_with(path + "."); });
    conversion.left_out(
        at, path,
        fmt::format(
            "the whole service: it has a profile; add [{}services.{}] to the spec to run it{}", table, service.key,
            asked ? fmt::format(", or --env-file {}, whose COMPOSE_PROFILES has it", chosen.file) : std::string()));
    return true;
  });
  if (services.entries.size() == (conversion.on_hosts ? conversion.source.left_out.size() : 0) &&
      cluster.services.empty())
    conversion.error(services, "services", "every service has a profile, and none is chosen: the stack would be empty",
                     "add [" + table + "services.NAME] to the spec, or give an --env-file with COMPOSE_PROFILES");
}

/// The verdict does not depend on the name of an image that is still to be built, so the service gets a placeholder.
void expect_built_image(Conversion& conversion, yaml::YamlField& service) {
  const std::string image = fmt::format("built-image-{}", conversion.source.unnamed_builds.size() + 1);
  yaml::set(service.value, "image", yaml::new_text("registry.example/" + image, {.where = service.where}));
  yaml::take(service.value, "build");
  conversion.conditions.push_back(
      {"image-missing", "you push the image of {} to a registry, and name it with the key image", {service.key}});
  conversion.source.unnamed_builds.push_back(
      {.rule = "invalid-compose",
       .message = {"services." + service.key,
                   conversion.on_hosts ? "it is built, and has no image: the service hosts build nothing"
                                       : "it is built, and has no image: docker stack deploy builds nothing"},
       .file = conversion.file_of(service.where),
       .where = service.where,
       .place = service.key,
       .help = "push it to a registry that every node reaches, and set image"});
}

void check_images(Conversion& conversion, yaml::YamlValue& services) {
  for (yaml::YamlField& service : services.entries) {
    if (service.value.find("image") != nullptr || service.where.file <= 0) continue;  // check_names reports the spec's
    if (conversion.on_hosts && service.value.find("profiles") != nullptr) continue;   // it does not run
    const bool builds = service.value.find("build") != nullptr;
    const bool is_provided = conversion.is_given && service.value.find("provider") != nullptr;
    if ((builds || is_provided) && !conversion.as_written) {
      expect_built_image(conversion, service);
      continue;
    }
    conversion.error({.where = service.where}, fmt::format("services.{}", service.key),
                     builds ? "it is built, and has no image: docker stack deploy builds nothing" : "it has no image",
                     builds ? "push it to a registry that every node reaches, and set image"
                     : conversion.key_of_files == "stack.compose" && !conversion.as_written && !conversion.is_given
                         ? "set image; if another file has it, name both in [stack] compose"
                         : "set image; if another file has it, name both files");
  }
}

/// Only the files of a converted stack may name other files or services. Returns false after reporting an error.
bool check_references(Conversion& conversion, const yaml::YamlValue& root) {
  const std::size_t before = conversion.errors.size();
  const auto refuse = [&](const yaml::YamlField* key, const std::string& path) {
    if (key == nullptr || yaml::is_empty(key->value)) return;
    if (conversion.as_written)
      conversion.error({.where = key->where}, path, "docker stack deploy refuses a file that has it",
                       "let swarmplan convert the files: name them with compose in the spec, and not with files");
    else
      conversion.error({.where = key->where}, path, "only a service of a Compose file can extend another",
                       "move the service into a Compose file, or write the keys of the other service here");
  };
  refuse(root.find("include"), "include");
  if (const yaml::YamlValue* services = root.get("services"))
    for (const yaml::YamlField& service : services->entries)
      refuse(service.value.find("extends"), fmt::format("services.{}.extends", service.key));
  return conversion.errors.size() == before;
}

std::span<const std::string> shown_files(const Conversion& conversion, const model::StackSource& stack) {
  return std::span(conversion.source.files).subspan(stack.files.front() + 1, stack.files.size());
}

/// Reports services of the spec that no file has and that have no image.
void check_names(Conversion& conversion, const yaml::YamlValue& services, const model::Cluster& cluster,
                 const model::StackSource& stack) {
  std::vector<std::string_view> names;
  for (const yaml::YamlField& service : services.entries) names.emplace_back(service.key);
  for (const model::Service& service : cluster.services) {
    if (service.compose_keys->tree.find("image") != nullptr || services.find(service.name) != nullptr) continue;
    const std::string_view near = text::nearest(service.name, names);
    conversion.errors.push_back(
        {.rule = "unknown-reference",
         .message = fmt::format("services.{}: {} has no such service, and the spec gives it no image", service.name,
                                fmt::join(shown_files(conversion, stack), ", ")),
         .file = conversion.source.files.front(),
         .where = service.where,
         .place = service.name,
         .help = near.empty() ? "name a service of the compose file, or give this one an image"
                              : fmt::format("did you mean {}? Else give it an image", near)});
  }
}

/// Reports services that `report --fix` moved into a file that the spec does not name.
void check_moved_services(Conversion& conversion, const model::Cluster& cluster, const model::StackSource& stack) {
  std::vector<model::GivenStack> files;
  for (const std::string& name : shown_files(conversion, stack))
    files.push_back({name, conversion.texts[files.size()]});
  for (const stackfile::MovedService& moved : stackfile::services_moved_from(files)) {
    if (in_spec(cluster, moved.service) != nullptr) continue;
    conversion.errors.push_back(
        {.rule = "unknown-reference",
         .message = fmt::format("{}: none of these files has the service {}, and a comment in {} says that "
                                "it is now in {}",
                                conversion.key_of_files, moved.service, moved.commented_in, moved.file),
         .file = conversion.source.files.front(),
         .where = cluster.compose[stack.files.front()].where,
         .place = moved.service,
         .help = fmt::format("add that file to {}. If the stack no longer has {}, delete the comment",
                             stack.as_written ? "files" : "compose", moved.service)});
  }
}

/// The settings of a service that the spec does not mention: those of a described service without placement.
model::Service unplaced(const model::Cluster& cluster, const model::StackSource& stack, std::string_view name) {
  model::Service service;
  service.name = name;
  service.where = cluster.compose[stack.files.front()].where;
  service.on_written = stack.as_written || stack.given;
  service.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
  if (service.on_written) return service;
  service.preferences = {model::spread_over("zone", service.where)};
  service.on = model::default_roles(cluster, &stack);
  return service;
}

/// Runs after the spec is applied, because the spec can change the scale.
void tell_preferences(Conversion& conversion, const yaml::YamlValue& tree, const model::Service& service) {
  const yaml::YamlValue* value = &tree;
  for (const std::string_view key : {"deploy", "placement", "preferences"}) {
    const yaml::YamlField* field = value->find(key);
    if (field == nullptr) return;
    value = &field->value;
  }
  if (service.is_global() && !value->items.empty())
    conversion.left_out(
        *value, fmt::format("services.{}.deploy.placement.preferences", service.name),
        "a global service has a task on every node that its constraints allow, so there is nothing to spread");
}

model::Service read_converted(Conversion& conversion, yaml::YamlField entry) {
  if (!conversion.on_hosts) check_service(conversion, entry);
  model::Service service = stackfile::read_service(entry);
  service.name = entry.key;
  service.as_written = conversion.as_written || conversion.is_given;
  service.other_keys = stackfile::other_keys_of(std::move(entry.value));
  for (model::PortMapping& port : service.ports)
    if (const auto address = conversion.port_addresses.find(port.where); address != conversion.port_addresses.end())
      port.may_be_public = docker::is_every_address(address->second);
  for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service))
    conversion.change(
        model::ComposeChange::Kind::rewritten, value.where, fmt::format("services.{}.{}", service.name, value.key),
        value.assumed.empty() ? "is known only at deploy time, and has no default for the analysis"
                              : "is known only at deploy time: the analysis uses its default, " + value.assumed);
  return service;
}

std::vector<model::Service> services_of(Conversion& conversion, const yaml::YamlValue& services,
                                        const model::Cluster& cluster, const model::StackSource& stack) {
  std::vector<model::Service> result;
  result.reserve(services.entries.size());
  for (const yaml::YamlField& entry : services.entries) {
    const model::Service* spec = in_spec(cluster, entry.key);
    model::Service placed = spec != nullptr ? *spec : unplaced(cluster, stack, entry.key);
    if (cluster.control == model::Control::centralized && !placed.on_written && places_itself(entry.value, placed))
      placed.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
    result.push_back(with_own_keys(read_converted(conversion, entry), placed));
    tell_preferences(conversion, entry.value, result.back());
  }
  return result;
}

/// Checks the services of the files before the spec adds to them. Returns false if services are missing.
bool check_services_of_files(Conversion& conversion, yaml::YamlValue& root, const model::Cluster& cluster,
                             const model::StackSource& stack) {
  if (stack.files.empty()) return true;
  if (!check_references(conversion, root)) return false;
  yaml::YamlValue& services = yaml::mapping_in(root, "services");
  const bool may_have_only_objects =
      (stack.as_written || stack.given) && (!stack.prefix.empty() || cluster.stacks.size() > 1);
  if (services.entries.empty() && !may_have_only_objects) {
    conversion.error(root, "services", "it has no services",
                     conversion.as_written || stack.given ? "add services"
                                                          : "add services, or remove the file from [stack] compose");
    return false;
  }
  std::erase_if(services.entries, [](const yaml::YamlField& service) { return !service.value.is_mapping(); });
  check_names(conversion, services, cluster, stack);
  if (!stack.given) check_moved_services(conversion, cluster, stack);
  return true;
}

void convert_for_hosts(Conversion& conversion, yaml::YamlValue root, const model::Cluster& cluster,
                       const model::StackSource& stack, model::StackContent& content) {
  settle_for_hosts(conversion, root, cluster);
  auto [analysed, local_ports] = as_analysed(conversion, root);
  check_defined(conversion, analysed);
  content.services = services_of(conversion, yaml::mapping_in(analysed, "services"), cluster, stack);
  for (model::Service& service : content.services) service.local_ports = std::move(local_ports[service.name]);
  finish_for_hosts(root, cluster, content.services);
  content.objects.volumes = yaml::mapping_in(analysed, "volumes").entries;
  content.tree = model::ComposeTree(std::move(root));
}

void convert(Conversion& conversion, yaml::YamlValue root, const model::Cluster& cluster,
             const model::StackSource& stack, model::StackContent& content) {
  if (!check_services_of_files(conversion, root, cluster, stack) || !merge_spec(conversion, root, cluster, stack) ||
      !check_references(conversion, root))
    return;
  yaml::YamlValue& services = yaml::mapping_in(root, "services");
  if (!conversion.as_written) choose_by_profile(conversion, services, cluster);
  check_images(conversion, services);
  if (!conversion.as_written) {
    read_env_files(conversion, root);
    read_label_files(conversion, root);
    fill_bare_names(conversion, root);
  }
  if (conversion.is_full()) return;
  if (!conversion.as_written && !stack.files.empty() && !stack.states_env_file)
    content.dot_env = find_dot_env(conversion, root);
  if (conversion.on_hosts) return convert_for_hosts(conversion, std::move(root), cluster, stack, content);
  std::map<std::string, std::vector<std::string>> depends_on;  // the next steps remove these keys
  std::map<std::string, std::vector<model::Text>> awaited;
  std::map<std::string, bool> built;
  for (const yaml::YamlField& service : services.entries) {
    depends_on.emplace(service.key, stackfile::read_depends_on(service.value));
    awaited.emplace(service.key, stackfile::read_awaited(service.value));
    built.emplace(service.key, !conversion.as_written && service.value.find("build") != nullptr);
  }
  rewrite_services(conversion, root);
  if (!conversion.as_written) take_inline_objects(conversion, root);
  drop_ignored_keys(conversion, root);
  if (!conversion.as_written) check_defined(conversion, root);
  if (!conversion.as_written) note_opened_ports(conversion, root);
  if (!conversion.as_written) open_networks_of_orchestrator(conversion, root);
  if (!conversion.as_written) protect_configs_with_passwords(conversion, root);
  mount_as_configs(conversion, root, stack.as_configs);
  content.tree = model::ComposeTree(root);
  rewrite_objects(conversion, root, content.objects);
  content.services = services_of(conversion, yaml::mapping_in(root, "services"), cluster, stack);
  for (model::Service& service : content.services) {
    service.depends_on = std::move(depends_on[service.name]);
    service.awaited = std::move(awaited[service.name]);
    service.built = built[service.name];
  }
}

}  // namespace

void check_defined(Conversion& conversion, const yaml::YamlValue& root) {
  const yaml::YamlField* services = root.find("services");
  if (services == nullptr) return;
  const auto defined = [&](std::string_view section, const std::string& name) {
    const yaml::YamlField* found = root.find(section);
    return found != nullptr && found->value.find(name) != nullptr;
  };
  const auto check = [&](std::string_view section, const std::string& name, const yaml::YamlValue& at,
                         const std::string& service) {
    // The spec need not declare what its services name.
    if (at.where.file <= 0 && !name.empty() && !docker::holds_variable(name) && !docker::is_object_name(name) &&
        !defined(section, name))
      conversion.error(yaml::new_text(name, at), fmt::format("services.{}.{}", service, section),
                       fmt::format("Docker refuses the name \"{}\"", docker::literal_of(name)),
                       "use 1 to 64 of A-Z a-z 0-9 - _ ., with a letter or digit first and last");
    if (at.where.file > 0 && !name.empty() && name.find('$') == std::string::npos && !defined(section, name))
      conversion.error(at, fmt::format("services.{}.{}", service, section),
                       fmt::format("{} is not defined: {} refuses the file", name, conversion.reader()),
                       fmt::format("add it to {} at the top level", section));
  };
  for (const yaml::YamlField& service : services->value.entries) {
    if (const yaml::YamlField* networks = service.value.find("networks"))
      for (const yaml::YamlField& network : networks->value.entries)
        if (network.key != "default") check("networks", network.key, {.where = network.where}, service.key);
    for (const std::string_view section : {"volumes", "secrets", "configs"})
      if (const yaml::YamlField* list = service.value.find(section))
        for (const yaml::YamlValue& item : list->value.items) {
          const yaml::YamlField* type = item.find("type");
          const yaml::YamlField* source = item.find("source");
          if (source != nullptr && (type == nullptr || type->value.text == "volume"))
            check(section, source->value.text, item, service.key);
        }
  }
}

model::StackContent convert_stack(Conversion& conversion, const model::Cluster& cluster,
                                  const model::StackSource& stack) {
  model::StackContent content;
  if (stack.files.empty())
    convert(conversion, yaml::new_mapping({.where = stack.where}), cluster, stack, content);
  else if (std::optional<yaml::YamlValue> root = stack.as_written ? read_as_written(conversion, cluster, stack)
                                                                  : read_project(conversion, cluster, stack))
    convert(conversion, std::move(*root), cluster, stack, content);
  keep_fixed_variables(conversion, content.tree);
  std::ranges::stable_sort(conversion.changes, {},
                           [](const model::ComposeChange& change) { return std::tie(change.file, change.where.line); });
  std::set<std::tuple<text::SourceRange, std::string, std::string>> known;  // A file may be included twice.
  for (model::ComposeChange& change : conversion.changes)
    if (conversion.followed.empty() || known.emplace(change.where, change.path, change.explanation).second)
      content.changes.push_back(std::move(change));
  content.left_out = std::exchange(conversion.source.left_out, {});
  return content;
}

}  // namespace planner::compose
