// Runs the conversion steps in order: converts each file to the long form that deploy reads, merges the files, converts
// or removes the keys that deploy ignores, reads each service, and applies the spec's own table for it. All values keep
// their positions. Stack files that are judged as they are written pass the same steps without the rules of Compose.
#include "planner/input/compose/read_compose.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "planner/base/text/nearest.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/moved_service.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"

namespace planner::compose {
namespace {

std::optional<yaml::YamlValue> read_files(Conversion& conversion, const model::Cluster& cluster) {
  std::optional<yaml::YamlValue> whole;
  for (std::size_t i = 0; i < cluster.compose.size(); ++i) {
    std::optional<yaml::YamlValue> root = read_long_form(conversion, cluster, i);
    if (!root) continue;
    if (!whole) whole = yaml::new_mapping(*root);
    merge_compose(*whole, std::move(*root));
  }
  return conversion.errors.empty() ? std::move(whole) : std::nullopt;
}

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
    conversion.left_out(
        at, path,
        fmt::format(
            "the whole service: it has a profile; add [services.{}] to the spec to run it{}", service.key,
            asked ? fmt::format(", or --env-file {}, whose COMPOSE_PROFILES has it", chosen.file) : std::string()));
    return true;
  });
  if (services.entries.size() == (conversion.on_hosts ? conversion.source.left_out.size() : 0) && cluster.services.empty())
    conversion.error(services, "services", "every service has a profile, and none is chosen: the stack would be empty",
                     "add [services.NAME] to the spec, or give an --env-file with COMPOSE_PROFILES");
}

void check_images(Conversion& conversion, const yaml::YamlValue& services, const model::Cluster& cluster) {
  for (const yaml::YamlField& service : services.entries) {
    const model::Service* spec = in_spec(cluster, service.key);
    if (service.value.find("image") != nullptr || (spec != nullptr && !spec->image->empty())) continue;
    if (service.value.find("extends") != nullptr) continue;  // `extends` is reported, and may add an image
    if (conversion.on_hosts && service.value.find("profiles") != nullptr) continue;  // it does not run
    const bool builds = service.value.find("build") != nullptr;
    yaml::YamlValue at = service.value;
    at.where = service.where;
    conversion.error(at, fmt::format("services.{}", service.key),
                     !builds               ? "it has no image"
                     : conversion.on_hosts ? "it is built, and has no image: the service hosts build nothing"
                                           : "it is built, and has no image: docker stack deploy builds nothing",
                     builds                  ? "push it to a registry that every node reaches, and set image"
                     : conversion.as_written ? "set image; if another file has it, name both files"
                                             : "set image; if another file has it, name both in [stack] compose");
  }
}

/// Reports services of the spec that no file has and that have no image.
void check_names(Conversion& conversion, const yaml::YamlValue& services, const model::Cluster& cluster,
                 std::string_view spec) {
  std::vector<std::string_view> names;
  for (const yaml::YamlField& service : services.entries) names.emplace_back(service.key);
  for (const model::Service& service : cluster.services) {
    if (!service.image->empty() || services.find(service.name) != nullptr) continue;
    const std::string_view near = text::nearest(service.name, names);
    conversion.errors.push_back(
        {.rule = "unknown-reference",
         .message = fmt::format("services.{}: {} has no such service, and the spec gives it no image", service.name,
                                fmt::join(conversion.source.files.begin() + 1, conversion.source.files.end(), ", ")),
         .file = std::string(spec),
         .where = service.where,
         .place = service.name,
         .help = near.empty() ? "name a service of the compose file, or give this one an image"
                              : fmt::format("did you mean {}? Else give it an image", near)});
  }
}

/// Reports services that `report --fix` moved into a file that the spec does not name.
void check_moved_services(Conversion& conversion, const model::Cluster& cluster, std::string_view spec) {
  std::vector<model::GivenStack> files;
  for (const std::string& name : std::span(conversion.source.files).subspan(1, cluster.compose.size()))
    files.push_back({name, conversion.read(name).text.value_or("")});
  for (const stackfile::MovedService& moved : stackfile::services_moved_from(files)) {
    if (in_spec(cluster, moved.service) != nullptr) continue;
    conversion.errors.push_back(
        {.rule = "unknown-reference",
         .message = fmt::format("stack.compose: none of these files has the service {}, and a comment in {} says that "
                                "it is now in {}",
                                moved.service, moved.commented_in, moved.file),
         .file = std::string(spec),
         .where = cluster.compose.front().where,
         .place = moved.service,
         .help = fmt::format("add that file to compose. If the stack no longer has {}, delete the comment",
                             moved.service)});
  }
}

/// The settings of a service that the spec does not mention: those of a described service without placement.
model::Service unplaced(const model::Cluster& cluster, const model::Topology& topology, std::string_view name) {
  model::Service service;
  service.name = name;
  service.where = cluster.compose.front().where;
  service.on_written = cluster.as_written.has_value();
  service.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
  if (cluster.as_written) return service;
  service.preferences = {model::spread_over("zone", service.where)};
  const bool workers = std::ranges::any_of(
      topology.pools, [](const model::Pool& pool) { return pool.role == model::Role::worker && pool.in_swarm; });
  service.on = {cluster.control == model::Control::decentralized ? model::Role::service
                : workers                                        ? model::Role::worker
                                                                 : model::Role::manager};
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
  service.other_keys = stackfile::other_keys_of(std::move(entry.value));
  for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service))
    conversion.change(
        model::ComposeChange::Kind::rewritten, value.where, fmt::format("services.{}.{}", service.name, value.key),
        value.assumed.empty() ? "is known only at deploy time, and has no default for the analysis"
                              : "is known only at deploy time: the analysis uses its default, " + value.assumed);
  return service;
}

std::vector<model::Service> services_of(Conversion& conversion, const yaml::YamlValue& services,
                                        const model::Cluster& cluster) {
  std::vector<model::Service> result;
  result.reserve(services.entries.size());
  for (const yaml::YamlField& entry : services.entries) {
    const model::Service* spec = in_spec(cluster, entry.key);
    model::Service placed = spec != nullptr ? *spec : unplaced(cluster, cluster.topology, entry.key);
    if (cluster.control == model::Control::centralized && !placed.on_written && places_itself(entry.value))
      placed.on = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
    result.push_back(with_spec(read_converted(conversion, entry), placed));
    tell_preferences(conversion, entry.value, result.back());
  }
  for (const model::Service& service : cluster.services)
    if (std::ranges::find(result, service.name, &model::Service::name) == result.end()) result.push_back(service);
  return result;
}

void convert_for_hosts(Conversion& conversion, yaml::YamlValue root, model::Cluster& cluster) {
  settle_for_hosts(conversion, root, cluster);
  yaml::YamlValue analysed = as_analysed(conversion, root);
  check_defined(conversion, analysed);
  std::vector<model::Service> result = services_of(conversion, yaml::mapping_in(analysed, "services"), cluster);
  add_spec_for_hosts(conversion, root, cluster);
  cluster.compose_source = conversion.source;
  if (!conversion.errors.empty()) return;
  cluster.services = std::move(result);
  cluster.objects.volumes = yaml::mapping_in(analysed, "volumes").entries;
  cluster.compose_source.tree = model::ComposeTree(std::move(root));
}

void convert(Conversion& conversion, yaml::YamlValue root, model::Cluster& cluster, std::string_view spec) {
  yaml::YamlValue& services = yaml::mapping_in(root, "services");
  if (services.entries.empty())
    return conversion.error(root, "services", "it has no services",
                            conversion.as_written ? "add services"
                                                  : "add services, or remove the file from [stack] compose");
  std::erase_if(services.entries, [](const yaml::YamlField& service) { return !service.value.is_mapping(); });
  check_names(conversion, services, cluster, spec);
  if (!conversion.as_written) check_moved_services(conversion, cluster, spec);
  if (!conversion.as_written) choose_by_profile(conversion, services, cluster);
  check_images(conversion, services, cluster);
  read_env_files(conversion, root);
  if (conversion.is_full()) return;
  cluster.dot_env = find_dot_env(conversion, root);
  cluster.env_passwords = std::move(conversion.env_passwords);
  cluster.has_env_values = conversion.has_env_values;
  if (conversion.on_hosts) return convert_for_hosts(conversion, std::move(root), cluster);
  std::map<std::string, std::vector<std::string>> depends_on;  // the next steps remove these keys
  for (const yaml::YamlField& service : services.entries)
    depends_on.emplace(service.key, stackfile::read_depends_on(service.value));
  rewrite_services(conversion, root);
  drop_ignored_keys(conversion, root);
  if (!conversion.as_written) check_defined(conversion, root);  // read_stacks does it for each stack
  model::ComposeObjects objects;
  cluster.compose_source = conversion.source;
  cluster.compose_source.tree = model::ComposeTree(root);
  rewrite_objects(conversion, root, objects);
  std::vector<model::Service> result = services_of(conversion, yaml::mapping_in(root, "services"), cluster);
  if (!conversion.errors.empty()) return;
  for (model::Service& service : result) service.depends_on = std::move(depends_on[service.name]);
  cluster.services = std::move(result);
  cluster.objects = std::move(objects);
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
    if (!name.empty() && name.find('$') == std::string::npos && !defined(section, name))
      conversion.error(at, fmt::format("services.{}.{}", service, section),
                       fmt::format("{} is not defined: {} refuses the file", name, conversion.reader()),
                       fmt::format("add it to {} at the top level", section));
  };
  for (const yaml::YamlField& service : services->value.entries) {
    if (const yaml::YamlField* networks = service.value.find("networks"))
      for (const yaml::YamlField& network : networks->value.entries)
        if (network.key != "default") check("networks", network.key, networks->value, service.key);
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

std::vector<text::Finding> read_compose(model::Cluster& cluster, std::string_view spec,
                                        const model::InputFiles& inputs) {
  Conversion conversion{.inputs = inputs,
                        .stack = cluster.as_written ? cluster.as_written->stack : cluster.name,
                        .spec_folder = folder_of(spec),
                        .project_folder = folder_of(cluster.compose.front().name),
                        .on_hosts = cluster.control == model::Control::decentralized,
                        .as_written = cluster.as_written.has_value()};
  conversion.source.files.emplace_back(spec);
  conversion.source.allowances.resize(cluster.compose.size() + 1);
  for (const model::ComposeFile& file : cluster.compose)
    conversion.source.files.push_back(text::path_from(conversion.spec_folder, file.name));
  if (std::optional<yaml::YamlValue> root =
          conversion.as_written ? read_stacks(conversion, cluster) : read_files(conversion, cluster))
    convert(conversion, std::move(*root), cluster, spec);
  if (!conversion.errors.empty()) cluster.services.clear();
  cluster.compose_source.empty_variables.assign(conversion.empty_variables.begin(), conversion.empty_variables.end());
  std::ranges::stable_sort(conversion.changes, {},
                           [](const model::ComposeChange& change) { return std::tie(change.file, change.where.line); });
  cluster.changes = std::move(conversion.changes);
  return std::move(conversion.errors);
}

}  // namespace planner::compose
