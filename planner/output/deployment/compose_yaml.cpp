// compose.yml: the whole stack on one service host of a decentralized plan, for `docker compose up -d`. edge.yml: the
// same for one service host of an edge, with the services that run there. Neither has a `deploy` section, which is for
// Swarm.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "planner/base/docker/entry_lists.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/service_tree.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/written_stack.hpp"
#include "planner/output/report/story/yaml_head.hpp"

namespace planner::deployment {
namespace {

/// Compose accepts only lower case, and requires a letter or digit first, which the spec's grammar guarantees.
std::string project_name(std::string_view name) { return text::lower_case(name); }

bool runs_here(const model::Service& each) {
  const std::vector<model::Role>& on = each.on;
  return std::find(on.begin(), on.end(), model::Role::service) != on.end();
}

yaml::YamlValue bridge_map(const stackfile::Stack& stack) {
  std::vector<std::string> names = stack.networks;
  if (stack.mtu && std::find(names.begin(), names.end(), "default") == names.end())
    names.insert(names.begin(), "default");
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names) {
    yaml::YamlValue& network = yaml::add(map, name, yaml::new_mapping());
    if (stack.mtu)
      yaml::add(yaml::add(network, "driver_opts", yaml::new_mapping()), "com.docker.network.driver.mtu",
                yaml::new_text(fmt::format("{}", *stack.mtu)));
  }
  return map;
}

yaml::YamlValue file_map(const std::vector<std::string>& names, std::string_view folder) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const std::string& name : names)
    yaml::add(yaml::add(map, name, yaml::new_mapping()), "file", yaml::new_text(fmt::format("./{}/{}", folder, name)));
  return map;
}

/// services.sh stops if the values of its shell and of the env files give another line than the plan has.
std::string line_of_ports(const std::vector<model::Service>& services) {
  std::set<std::pair<std::string, int>> ports;
  for (const model::Service& service : services)
    for (const model::PortMapping& port : service.ports)
      if (port.is_fixed()) ports.emplace(*port.protocol, *port.published);
  std::vector<std::string> ranges;
  for (const auto& [protocol, first] : ports) {
    if (ports.contains({protocol, first - 1})) continue;
    int last = first;
    while (ports.contains({protocol, last + 1})) ++last;
    ranges.push_back(fmt::format("{}{}/{}", first, last > first ? fmt::format("-{}", last) : "", protocol));
  }
  return fmt::format("Public ports: {}", ranges.empty() ? "none" : fmt::to_string(fmt::join(ranges, ", ")));
}

std::vector<std::string> head(const rules::Facts& facts) {
  std::vector<std::string> lines = report::head_lines(facts);
  lines.push_back(line_of_ports(facts.cluster.services));
  if (!facts.cluster.compose.empty()) {
    lines.push_back(fmt::format("Taken from {}. Every service host runs all of it by itself: docker compose up -d.",
                                facts.cluster.compose.front().name));
    if (!facts.cluster.compose_source.copied.empty())
      lines.emplace_back("services.sh copies what the services read from the folder of the spec into ./files.");
    return lines;
  }
  lines.emplace_back(
      "For one service host: docker compose up -d. Every service host runs the whole stack by itself, so");
  lines.emplace_back("replicas, per_zone and global all come to one container of each service on each host.");
  for (const model::Service& each : facts.stack.services)
    if (!runs_here(each)) lines.push_back(fmt::format("Left out: {}, which does not run on service hosts.", each.name));
  if (!facts.stack.secrets.empty() || !facts.stack.configs.empty())
    lines.emplace_back("Put the files of secrets and configs into the folders secrets and configs first.");
  return lines;
}

yaml::YamlValue tree_of(const stackfile::Stack& stack, bool (*runs)(const model::Service&)) {
  yaml::YamlValue document = yaml::new_mapping();
  yaml::add(document, "name", yaml::new_text(project_name(stack.name)));
  yaml::YamlValue services = yaml::new_mapping();
  for (const model::Service& each : stack.services)
    if (runs(each)) yaml::add(services, each.name, stackfile::container_tree(each), stackfile::placeholder_lines(each));
  yaml::add(document, "services", std::move(services));
  yaml::add_if_any(document, "networks", bridge_map(stack));
  yaml::YamlValue volumes = yaml::new_mapping();
  for (const std::string& name : stack.volumes) yaml::add(volumes, name, yaml::new_mapping());
  yaml::add_if_any(document, "volumes", std::move(volumes));
  yaml::add_if_any(document, "secrets", file_map(stack.secrets, "secrets"));
  yaml::add_if_any(document, "configs", file_map(stack.configs, "configs"));
  return document;
}

/// A service of the compose files, with the variables for [storage] and [database]. Its environment becomes a list,
/// because Compose replaces variables in list items but not in the keys of a map.
yaml::YamlValue with_environment(const model::Cluster& cluster, const yaml::YamlField& entry) {
  yaml::YamlValue keys = entry.value;
  model::Service service = stackfile::read_service(entry);
  docker::make_list_of_entries(yaml::mapping_in(keys, "environment"), docker::BareEntry::null);
  if (stackfile::reads_appwrite_database(service) || stackfile::is_executor(service)) {
    stackfile::add_appwrite_environment(cluster, service);
    if (!service.env.empty()) yaml::set(keys, "environment", *stackfile::container_tree(service).get("environment"));
  }
  if (yaml::is_empty(*keys.get("environment"))) yaml::take(keys, "environment");
  stackfile::list_variable_names(keys);
  return keys;
}

/// Puts the services and definitions of the compose files in the place of those in `document`. A service with a profile
/// stays in the file if `with_profiles`: Compose starts it only on request.
void take_compose_files(yaml::YamlValue& document, const model::Cluster& cluster, bool with_profiles) {
  const yaml::YamlValue& root = cluster.compose_source.tree.root();
  if (cluster.control != model::Control::decentralized || root.get("services") == nullptr) return;
  yaml::YamlValue& services = yaml::mapping_in(document, "services");
  for (const yaml::YamlField& entry : root.get("services")->entries)
    if (services.find(entry.key) != nullptr || (with_profiles && entry.value.find("profiles") != nullptr))
      yaml::set(services, entry.key, with_environment(cluster, entry));
  for (yaml::YamlField& service : services.entries)
    if (yaml::YamlValue* needs = yaml::value_in(service.value, "depends_on")) {
      std::erase_if(needs->entries, [&](const yaml::YamlField& each) { return services.find(each.key) == nullptr; });
      std::erase_if(needs->items, [&](const yaml::YamlValue& each) {
        return !docker::holds_variable(each.text) && services.find(each.text) == nullptr;
      });
    }
  for (const yaml::YamlField& section : root.entries)
    for (const yaml::YamlField& each : section.value.entries) {
      if (section.key == "services") continue;
      yaml::YamlValue& objects = yaml::mapping_in(document, section.key);
      const yaml::YamlValue* ours = section.key == "networks" ? objects.get(each.key) : nullptr;
      const bool has_mtu =
          ours != nullptr && each.value.find("external") == nullptr && each.value.find("driver") == nullptr;
      yaml::YamlValue definition = has_mtu ? *ours : yaml::new_mapping();
      if (each.value.is_mapping()) stackfile::join(definition, each.value);
      stackfile::list_variable_names(yaml::set(objects, each.key, std::move(definition)));
    }
}

/// The services with `edge = true`, under the names of the spec, and what they use.
stackfile::Stack at_edges(const stackfile::Stack& stack) {
  stackfile::Stack here;
  here.name = stack.name;
  here.mtu = stack.mtu;
  const auto add = [](std::vector<std::string>& names, const std::string& name) {
    if (!name.empty() && std::ranges::find(names, name) == names.end()) names.push_back(name);
  };
  for (const model::Service& service : stack.services) {
    // A service that is split into zones is one service here.
    if (!service.edge ||
        std::ranges::find(here.services, service.declared_name(), &model::Service::name) != here.services.end())
      continue;
    here.services.push_back(service);
    here.services.back().name = service.declared_name();
    here.services.back().part_of.clear();
    for (const model::Attachment& network : service.networks) add(here.networks, *network.name);
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume") add(here.volumes, *mount.source);
    for (const model::FileGrant& secret : service.secrets) add(here.secrets, *secret.source);
    for (const model::FileGrant& config : service.configs) add(here.configs, *config.source);
  }
  return here;
}

Yaml written_file(const report::Report& report, HostFile file) {
  WrittenStack written = written_for_hosts(report.facts.cluster, std::move(file.tree));
  if (written.has_variables)  // services.sh looks for this line.
    file.head.emplace_back(
        "services.sh takes the values of the variables to the hosts. Each host's .env may add others.");
  return comment_block(file.head) + yaml_document(written.tree);
}

}  // namespace

yaml::YamlValue compose_tree(const rules::Facts& facts) {
  yaml::YamlValue document = tree_of(facts.stack, runs_here);
  take_compose_files(document, facts.cluster, true);
  return document;
}

HostFile open_compose_file(const report::Report& report) { return {head(report.facts), compose_tree(report.facts)}; }

Yaml emit_compose_yaml(const report::Report& report) { return written_file(report, open_compose_file(report)); }

std::string missing_edge_yaml(const model::Cluster& cluster) {
  if (std::ranges::none_of(cluster.services, &model::Service::edge)) return "no service has edge = true";
  const bool any = std::ranges::any_of(cluster.topology.pools, [&](const model::Pool& pool) {
    return pool.role == model::Role::service && cluster.topology.places[pool.place].edge;
  });
  return any ? "" : "no edge has a service host";
}

HostFile open_edge_file(const report::Report& report) {
  const stackfile::Stack stack = at_edges(report.facts.stack);
  std::vector<std::string> lines = report::head_lines(report.facts);
  lines.push_back(line_of_ports(stack.services));
  lines.emplace_back(
      "For one service host of an edge: docker compose -f edge.yml up -d, which services.sh does on each.");
  if (!stack.secrets.empty() || !stack.configs.empty())
    lines.emplace_back("Put the files of secrets and configs into the folders secrets and configs first.");
  yaml::YamlValue document = tree_of(stack, [](const model::Service&) { return true; });
  take_compose_files(document, report.facts.cluster, false);
  return {std::move(lines), std::move(document)};
}

Yaml emit_edge_yaml(const report::Report& report) { return written_file(report, open_edge_file(report)); }

}  // namespace planner::deployment
