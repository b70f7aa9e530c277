// The service hosts of a decentralized plan run Docker Compose, so the files keep their meaning and nearly all of their
// keys. These steps change only what would not work on another machine, or next to a database that is elsewhere.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/rival_keys.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/service_tree.hpp"
#include "planner/input/systems/side_services.hpp"

namespace planner::compose {
namespace {

/// Compose refuses to start a service that depends on one that does not run.
void drop_dependencies(const Conversion& conversion, yaml::YamlValue& service, const model::Cluster& cluster) {
  yaml::YamlValue* needs = yaml::value_in(service, "depends_on");
  if (needs == nullptr || service.find("profiles") != nullptr) return;
  const std::vector<model::LeftOutService>& left_out = conversion.source.left_out;
  const auto is_absent = [&](const std::string& name) {
    return (cluster.database && name.find("_APP_DB_HOST") != std::string::npos) ||
           std::ranges::count(left_out, *docker::read_text(name), &model::LeftOutService::name) > 0;
  };
  std::erase_if(needs->items, [&](const yaml::YamlValue& item) {
    return is_absent(item.text) || is_absent(docker::print_template(open_parts(item)));
  });
  std::erase_if(needs->entries, [&](const yaml::YamlField& entry) { return is_absent(entry.key); });
  if (yaml::is_empty(*needs)) yaml::take(service, "depends_on");
}

void check_short_ports(Conversion& conversion, const yaml::YamlField& service) {
  const yaml::YamlValue* ports = service.value.get("ports");
  if (ports == nullptr) return;
  for (const yaml::YamlValue& port : ports->items)
    if (port.is_scalar() && !docker::holds_variable(port.text) && !docker::has_bare_ipv6(port.text) &&
        !docker::parse_port(port.text))
      conversion.error(port, fmt::format("services.{}.ports", service.key),
                       fmt::format("\"{}\" is not a port: write PUBLISHED:TARGET or TARGET, 1 to 65535", port.text));
}

/// The load balancers and the firewall are planned for the default of a port that is a variable.
void settle_default_ports(Conversion& scratch, yaml::YamlValue& service) {
  if (yaml::YamlValue* ports = yaml::value_in(service, "ports"))
    for (yaml::YamlValue& port : ports->items) {
      scratch.use_default(port, "");
      for (yaml::YamlField& part : port.entries) scratch.use_default(part.value, "");
    }
}

/// Compose keeps some ports from clients, such as those on one address. No load balancer or firewall may open them.
LocalPorts drop_local_ports(Conversion& scratch, yaml::YamlValue& root) {
  LocalPorts dropped;
  note_opened_ports(scratch, root);
  for (const model::ComposeChange& change : scratch.changes) {
    if (change.opened_port.empty()) continue;
    for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries)
      if (change.path == fmt::format("services.{}.ports.host_ip", service.key)) {
        dropped[service.key].emplace_back(change.opened_port, change.where);
        std::erase_if(yaml::value_in(service.value, "ports")->items,
                      [&](const yaml::YamlValue& port) { return port.where == change.where; });
      }
  }
  return dropped;
}

/// Compose does not restart a container by default, so one round of reboots would end the application.
void restart_by_default(yaml::YamlValue& written, std::span<const model::Service> services) {
  std::set<std::string> jobs = systems::jobs_without_restart(services);
  for (const yaml::YamlField& service : written.entries)
    for (const model::Text& name : stackfile::read_awaited(service.value)) jobs.insert(*name);
  for (const model::Service& service : services) {
    yaml::YamlValue& keys = yaml::mapping_in(written, service.name);
    const yaml::YamlValue* deploy = keys.get("deploy");
    if (keys.find("restart") != nullptr || (deploy != nullptr && deploy->find("restart_policy") != nullptr)) continue;
    if (!model::is_run_once(service) && !jobs.contains(service.name))
      yaml::set(keys, "restart", yaml::new_text(stackfile::compose_restart_of(std::nullopt), keys));
  }
}

/// Compose misreads a policy of Swarm that has no condition.
void set_restart(yaml::YamlValue& service) {
  const std::string restart = stackfile::compose_restart_of(stackfile::read_service({"", {}, service}).restart);
  yaml::take(yaml::mapping_in(service, "deploy"), "restart_policy");
  yaml::set(service, "restart", yaml::new_text(restart, service));
}

/// Compose refuses a key such as `cpus` beside a mapping `limits` that lacks the same value.
void gather_resources(yaml::YamlValue& service) {
  yaml::YamlValue* resources = yaml::value_in(yaml::mapping_in(service, "deploy"), "resources");
  if (resources == nullptr) return;
  for (const docker::RivalKey& rival : docker::kRivalKeys) {
    if (!rival.setting.starts_with("deploy.resources.") || rival.key == "cpu_quota") continue;  // It has another unit.
    const std::vector<std::string> path = docker::split_template(rival.setting, '.');
    yaml::YamlValue* amounts = yaml::value_in(*resources, path[2]);
    if (amounts == nullptr || amounts->find(path[3]) != nullptr) continue;
    if (std::optional<yaml::YamlValue> value = yaml::take(service, rival.key))
      yaml::set(*amounts, path[3], std::move(*value));
  }
}

/// Without a Swarm, the labels of the spec are those of the containers.
void move_labels(yaml::YamlValue& service) {
  yaml::YamlValue staying = yaml::take(yaml::mapping_in(service, "deploy"), "labels").value_or(yaml::new_mapping());
  for (const yaml::YamlField& label : std::exchange(staying.entries, {})) {
    yaml::YamlValue& labels = label.value.where.file > 0 ? staying : yaml::mapping_in(service, "labels");
    yaml::set(labels, label.key, label.value);
  }
  yaml::add_if_any(yaml::mapping_in(service, "deploy"), "labels", std::move(staying));
}

}  // namespace

void settle_for_hosts(Conversion& conversion, yaml::YamlValue& root, const model::Cluster& cluster) {
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) {
    check_short_ports(conversion, service);
    drop_dependencies(conversion, service.value, cluster);
    if (service.value.find("image") != nullptr || service.value.find("profiles") == nullptr)
      yaml::take(service.value, "build");  // The hosts pull their images.
  }
  for (yaml::YamlField& network : yaml::mapping_in(root, "networks").entries)
    if (const yaml::YamlValue* driver = network.value.get("driver"); driver != nullptr && driver->text == "overlay") {
      yaml::take(network.value, "driver");  // The overlay driver needs a Swarm.
      yaml::take(network.value, "driver_opts");
    }
  check_clashes_on_host(conversion, yaml::mapping_in(root, "services"));
  move_host_files(conversion, root);
}

AnalysedProject as_analysed(Conversion& conversion, yaml::YamlValue root) {
  Conversion scratch{.inputs = conversion.inputs, .stack = conversion.stack, .spec_folder = "", .project_folder = ""};
  scratch.source.files = conversion.source.files;
  scratch.scope = conversion.scope;
  std::vector<yaml::YamlField>& services = yaml::mapping_in(root, "services").entries;
  std::erase_if(services, [](const yaml::YamlField& service) { return service.value.find("profiles") != nullptr; });
  for (yaml::YamlField& service : services) settle_default_ports(scratch, service.value);
  lengthen(scratch, root);
  LocalPorts local_ports = drop_local_ports(scratch, root);
  rewrite_services(scratch, root);
  conversion.port_addresses = std::move(scratch.port_addresses);
  return {std::move(root), std::move(local_ports)};
}

void finish_for_hosts(yaml::YamlValue& root, const model::Cluster& cluster, std::span<const model::Service> services) {
  restart_by_default(yaml::mapping_in(root, "services"), services);
  for (const model::Service& service : cluster.services) {
    yaml::YamlValue& keys = yaml::mapping_in(yaml::mapping_in(root, "services"), service.name);
    const model::ComposeKeys& spec = *service.compose_keys;
    if (spec.is_written_as("deploy.restart_policy", "restart") && keys.find("restart") == nullptr) set_restart(keys);
    if (!spec.written.contains("deploy.labels") || spec.is_written_as("deploy.labels", "labels")) move_labels(keys);
    gather_resources(keys);
    if (yaml::is_empty(yaml::mapping_in(keys, "deploy"))) yaml::take(keys, "deploy");
  }
}

}  // namespace planner::compose
