// How the members of a replicated store find and know each other.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/recognise_quorums.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"

namespace planner::rules::member_announces_ingress {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const model::Service& service = *member.named->service;
    const model::PortMapping* port = systems::port_that_may_be_announced(system, service);
    if (port == nullptr || !members.has(service)) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} publishes a port through the routing mesh, so each task also has an "
                                 "address in the ingress network",
                                 service.name),
                     fmt::format("{} may announce that one, and its peers cannot reach it there", system.name)},
         .where = port->where,
         .place = service.name,
         .help =
             fmt::format("publish the port with mode: host or not at all, or let its setting {} name the address in "
                         "the network of the cluster",
                         system.announce.substr(0, system.announce.find(' ')))});
  }
  return findings;
}

}  // namespace planner::rules::member_announces_ingress

namespace planner::rules::member_founds_cluster {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    if (member.config.founds.empty() || !members.has(*member.named->service)) continue;
    const model::Service& service = *member.named->service;
    const std::string setting = text::shortened(member.config.founds);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = text::service_that(
             service.name,
             {fmt::format("founds a new cluster at each start, because of {}", setting),
              "after a restart it refuses to start or is a second cluster, and never joins the others again"}),
         .where = service.where,
         .place = service.name,
         .help = fmt::format("once the cluster runs, remove {}, give it the addresses of the other members, and deploy "
                             "again",
                             setting),
         .bearing = {text::Bearing::Kind::certain, fmt::format("{} founds a new cluster at each start", setting)}});
  }
  return findings;
}

}  // namespace planner::rules::member_founds_cluster

namespace planner::rules::member_identity_changes {
namespace {

bool is_named_by_slot(const systems::NamedService& named) {
  const auto has_slot = [](std::string_view text) { return text.find(".Task.Slot") != std::string_view::npos; };
  return has_slot(named.hostname) ||
         std::ranges::any_of(named.service->env, [&](const model::Pair& each) { return has_slot(*each.value); });
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const model::Service& service = *member.named->service;
    const std::string source = systems::changing_identity(system, member);
    if (service.is_global() && member.config.listed > 0 && is_named_by_slot(*member.named) && members.has(service))
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = text::service_that(service.name,
                                         {"is global and names its members with {{.Task.Slot}}",
                                          fmt::format("a global task has no slot, so Swarm puts the id of its node "
                                                      "there, and {} does not find it in its list of members",
                                                      system.name)}),
           .where = service.where,
           .place = service.name,
           .help = "use replicas with max_replicas_per_node: 1, or name the members with {{.Node.Hostname}}"});
    if (source.empty() || (service.volumes.empty() && !members.has(service))) continue;
    const std::string name = service.is_global()   ? "\"{{.Node.Hostname}}\""
                             : service.count() > 1 ? fmt::format("\"{}-{{{{.Task.Slot}}}}\"", service.name)
                                                   : service.name;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = text::service_that(
             service.name,
             {fmt::format("runs {}, which knows a member and its data by {}, and that changes with each task",
                          system.name, source),
              "after a restart it is another member, and the cluster waits for the old one"}),
         .where = service.where,
         .place = service.name,
         .help = fmt::format("give each member a name that stays: set {} to {}",
                             source == "its host name" ? "hostname" : source, name),
         .bearing = {text::Bearing::Kind::certain,
                     fmt::format("{} knows its data by {}, which changes with each task", system.name, source)}});
  }
  return findings;
}

}  // namespace planner::rules::member_identity_changes

namespace planner::rules::rabbitmq_name_changes {
namespace {

bool keeps_broker_data(const model::Mount& mount) {
  constexpr std::string_view kData = "/var/lib/rabbitmq/mnesia/";
  const std::string target = *mount.target + (mount.target->ends_with('/') ? "" : "/");
  return mount.type != "tmpfs" && !model::is_blank(mount.source) && target.starts_with("/var/lib/rabbitmq/") &&
         kData.starts_with(target);
}

bool changes_with_task(std::string_view name) { return systems::has_word(name, {".task.id", ".task.name"}); }

/// Also returns true if the input cannot tell, because the name may be in a file, in a variable or in a script.
bool has_fixed_name(const ServiceInFile& in) {
  const systems::ProgramSettings& settings = systems::settings_of(in.service);
  if (const systems::Setting* name = settings.find({"nodename", "node_name"}))
    if (name->value.empty() || systems::contains_any(name->value, {"@", "$"})) return !changes_with_task(name->value);
  if (in.written.value.get("env_file") != nullptr || systems::has_word(settings.files, {"rabbitmq-env"})) return true;
  const std::string hostname = systems::with_hostname(in.service, in.written.value).hostname;
  return !hostname.empty() && !changes_with_task(hostname);
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const auto data = std::ranges::find_if(service.volumes, keeps_broker_data);
  if (data == service.volumes.end()) return {};
  const std::optional<systems::Server>& server = systems::server_of(service);
  if (!server || server->system->name != "RabbitMQ" || has_fixed_name(in)) return {};
  const std::string hostname = service.is_global()   ? "\"{{.Node.Hostname}}\""
                               : service.count() > 1 ? "\"rabbitmq-{{.Task.Slot}}\""
                                                     : "\"" + service.name + "\"";
  const bool is_disposable = stackfile::stated_reach(service) == stackfile::DataReach::none;
  return {
      {.severity = is_disposable ? text::Severity::warning : text::Severity::error,
       .message = text::service_that(
           service.name,
           {"runs RabbitMQ, which stores its data under its host name, and each new task gets another host name",
            "after an update or a restart it starts without its queues, messages and users"}),
       .where = data->where,
       .help = "if the broker already has data, export its definitions and empty its queues first. Then " +
               line_to_write(in.stack, service, {"", "hostname: " + hostname, "hostname = " + hostname}),
       .bearing =
           {text::Bearing::Kind::certain,
            "RabbitMQ keeps its queues, messages and users under its host name, and each new task gets another one"},
       .has_lines = true,
       .settings = {{"", service.name, "", text::HarmfulSetting::When::restarted}}}};
}

}  // namespace planner::rules::rabbitmq_name_changes

// Reports Redis replicas that reach their primary through its virtual IP, so that Sentinel learns a wrong address for
// them.
namespace planner::rules::sentinel_behind_virtual_ip {
namespace {

bool is_sentinel(const model::Service& service) {
  const std::optional<systems::Server>& server = systems::server_of(service);
  return server && server->system->name == "Redis Sentinel";
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (std::ranges::none_of(stack.services, is_sentinel)) return {};
  const std::vector<systems::NamedService> services = named_services(stack);
  const systems::ServiceNames names(services);
  std::vector<text::Finding> findings;
  for (const systems::NamedService& named : services) {
    const model::Service& service = *named.service;
    const model::Service* primary = systems::primary_behind_virtual_ip(named, services, names);
    if (primary == nullptr) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("services.{} reaches its primary through the virtual IP of {}, so the primary reports "
                                 "it to Sentinel with the address of Swarm's load balancer",
                                 service.name, primary->name),
                     "Sentinel cannot reach this replica and never promotes it"},
         .where = service.command.empty() ? service.where : service.command.front().where,
         .place = service.name,
         .help = fmt::format("set deploy.endpoint_mode: dnsrr on {}, or start each replica with "
                             "--replica-announce-ip and the address of its own container",
                             primary->name)});
  }
  return findings;
}

}  // namespace planner::rules::sentinel_behind_virtual_ip
