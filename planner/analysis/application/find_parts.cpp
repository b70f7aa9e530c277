// Makes a part of each data quorum and each service, and puts all parts in order.
#include "planner/analysis/application/find_parts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>

#include "planner/analysis/application/asked_node.hpp"
#include "planner/analysis/application/conditions.hpp"
#include "planner/analysis/application/dependencies.hpp"
#include "planner/analysis/application/idle_managers.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/outside_parts.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/analysis/application/part_hazards.hpp"
#include "planner/analysis/application/store_parts.hpp"
#include "planner/analysis/application/task_groups.hpp"
#include "planner/analysis/capacity/overlay_networks.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::application {
namespace {

class PartFinder {
 public:
  PartFinder(const model::Cluster& cluster, const stackfile::Stack& stack, Placed placed, Application& application)
      : cluster_(cluster),
        stack_(stack),
        application_(application),
        tasks_(cluster, stack, placed == Placed::as_seen, application),
        places_(stack),
        servers_(cluster.topology),
        hazards_(hazards_by_service(cluster)) {
    for (std::size_t i = 0; i < stack.services.size(); ++i) deployed_[stack.services[i].declared_name()].push_back(i);
    for (std::size_t i = 0; i < cluster.roles.size(); ++i)
      if (cluster.roles[i].sealed != model::Sealed::no)
        sealed_[cluster.services[i].declared_name()] = cluster.roles[i].sealed;
    for (const model::ServiceRole& role : cluster.roles)
      if (role.optional != model::Optional::off) used_.insert(role.uses.begin(), role.uses.end());

    if (stackfile::EligibleNodes* nodes = tasks_.nodes()) addresses_ = capacity::address_risks(cluster, stack, *nodes);
  }

  void add_quorum(std::size_t index);
  void add_service(const model::Service& declared);

 private:
  bool on_hosts() const { return cluster_.control == model::Control::decentralized; }
  bool stays_with_data(SetIndex hosts, stackfile::DataReach reach) const;
  model::Sealed sealed(const model::Service& service) const {
    const auto found = sealed_.find(service.declared_name());
    return found == sealed_.end() ? model::Sealed::no : found->second;
  }
  RestartBlocker restart_blocker_of(const model::Service& service, const stackfile::KeptData& data,
                                    const Tasks& tasks) const;
  stackfile::KeptData data_of(const model::Service& service, const Part& part);
  const std::vector<model::Hazard>& hazards_of(const std::string& service) const;
  std::vector<HostIndex> servers_of(const stackfile::KeptData& data);
  void add_uncertainties(const model::Service& service, const stackfile::KeptData& data, const Tasks& tasks,
                         Part& part) const;

  void add_tasks(const model::Service& service, Tasks tasks, bool votes, Part& part);
  void add_scaled_to_zero(const model::Service& declared);
  void add_voting_services(const model::DataQuorum& quorum, Part& part);
  void add_outside_members(const model::DataQuorum& quorum, Part& part);
  bool waits_for_node(std::size_t service);
  bool has_service_with_node();
  void finish(Part part, std::string_view members);

  const model::Cluster& cluster_;
  const stackfile::Stack& stack_;
  Application& application_;
  TaskGroups tasks_;
  stackfile::DataPlaces places_;
  stackfile::StorageServers servers_;
  HazardsByService hazards_;
  bool has_idle_managers_ = has_idle_managers(cluster_);
  std::map<const model::Service*, capacity::AddressRisk> addresses_;
  // The string keys below are the declared names of services.
  std::unordered_map<std::string_view, std::vector<std::size_t>> deployed_;  // The indices refer to Stack::services.
  std::unordered_map<std::string_view, std::size_t> quorum_of_, suspected_;
  std::unordered_map<std::string_view, model::Sealed> sealed_;
  std::set<std::string_view> used_;  // Other services use these services.
  // Caches the data of a quorum member until the member's own part takes it.
  std::unordered_map<const model::Service*, stackfile::KeptData> member_data_;

  // These flags describe the part that is being built.
  bool may_grow_ = false;
  bool seen_ = false;  // The input shows where the tasks are.
};

/// Returns true if every node that may run the service reaches its data.
bool PartFinder::stays_with_data(SetIndex set, stackfile::DataReach reach) const {
  if (reach <= stackfile::DataReach::unknown) return true;
  const std::vector<HostIndex>& hosts = application_.sets[set];
  const model::Level level = reach == stackfile::DataReach::zone ? model::Level::zone : model::Level::region;
  const auto place = [&](HostIndex host) {
    return model::ancestor(cluster_.topology, application_.hosts[host].place, level);
  };
  return reach != stackfile::DataReach::node && !hosts.empty() && place(hosts.front()) &&
         std::ranges::all_of(hosts, [&](HostIndex host) { return place(host) == place(hosts.front()); });
}

RestartBlocker PartFinder::restart_blocker_of(const model::Service& service, const stackfile::KeptData& data,
                                              const Tasks& tasks) const {
  if (on_hosts()) return RestartBlocker::no_swarm;
  if (service.is_global()) return RestartBlocker::global;
  if (!stays_with_data(tasks.eligible, data.reach)) return RestartBlocker::data;
  if (sealed(service) == model::Sealed::yes) return RestartBlocker::sealed;
  if (!tasks.unseen_labels.empty()) return RestartBlocker::label;
  if (service.restart_condition() == "none") return RestartBlocker::no_restart;
  return tasks.used_up ? RestartBlocker::used_up : RestartBlocker::none;
}

stackfile::KeptData PartFinder::data_of(const model::Service& service, const Part& part) {
  if (part.kind == PartKind::quorum) return member_data_[&service] = places_.of(service);
  auto known = member_data_.extract(&service);
  return known ? std::move(known.mapped()) : places_.of(service);
}

const std::vector<model::Hazard>& PartFinder::hazards_of(const std::string& service) const {
  static const std::vector<model::Hazard> kNone;
  const auto found = hazards_.find(service);
  return found == hazards_.end() ? kNone : found->second;
}

std::vector<HostIndex> PartFinder::servers_of(const stackfile::KeptData& data) {
  std::vector<HostIndex> hosts;
  for (const std::string& server : data.servers)
    if (const std::optional<model::NodeIndex> node = servers_.node_named(server)) hosts.push_back(host_of(*node));
  std::ranges::sort(hosts);
  return hosts;
}

void PartFinder::add_uncertainties(const model::Service& service, const stackfile::KeptData& data, const Tasks& tasks,
                                   Part& part) const {
  const std::string undecided =
      fmt::format("it is unknown which nodes meet the constraint {} of {}", tasks.unknown, service.declared_name());
  if (const auto risk = addresses_.find(&service); risk != addresses_.end()) {
    part.uncertainties.if_restarted = {
        Cause::addresses, fmt::format("the network {} may have no address left for a new task", risk->second.network)};
    if (risk->second.now && !tasks.seen) part.uncertainties.always = part.uncertainties.if_restarted;
  }
  if (sealed(service) == model::Sealed::maybe)
    part.uncertainties.if_restarted = {Cause::settings,
                                       "a new task stays sealed unless its configuration file has a seal block"};
  if (!data.uncertainty.empty())
    part.uncertainties.if_restarted = {service.listed ? Cause::placement : Cause::storage, data.uncertainty};
  if (service.placement_unknown && !service.listed)
    part.uncertainties.if_restarted = {Cause::placement, "the input does not show which nodes may run the tasks"};
  if (service.listed && part.kind == PartKind::service) part.uncertainties.if_lost = part.uncertainties.if_restarted;
  if (!tasks.unknown.empty()) part.uncertainties.if_restarted = {Cause::placement, undecided};
  const bool placed = tasks.seen && application_.parts.front().checked();  // The managers must be known too.
  if (placed || (tasks.unknown.empty() && !service.placement_unknown)) return;
  part.basis.coverage = Coverage::unknown;
  part.basis.not_checked = part.uncertainties.if_restarted->why;
}

/// On another node a member is the same voter only with its own name and its data: one replica, on shared storage.
void PartFinder::add_tasks(const model::Service& service, Tasks tasks, bool votes, Part& part) {
  stackfile::KeptData data = data_of(service, part);
  const model::Hazard* hazard = worst_hazard(hazards_of(service.declared_name()));
  const bool forgets = hazard != nullptr && hazard->harm == model::Harm::comeback;
  if (forgets && !data.may_stay_behind())
    data = {.reach = stackfile::DataReach::node, .what = hazard->why, .exclusive_volume = data.exclusive_volume};
  const RestartBlocker blocker = restart_blocker_of(service, data, tasks);
  const bool keeps_its_vote = service.count() == 1 && data.reach != stackfile::DataReach::none && !service.listed;
  if (blocker == RestartBlocker::none && (!votes || keeps_its_vote)) tasks.group.restarts_on = tasks.eligible;
  tasks.group.servers = servers_of(data);
  if (data.reach != stackfile::DataReach::none) tasks.group.reach = data.reach;
  add_exclusive_volume(data.exclusive_volume, tasks);
  add_uncertainties(service, data, tasks, part);
  if (hazard != nullptr) apply_hazard(*hazard, tasks.seen && tasks.wanted > 0, tasks.group, part);
  may_grow_ = may_grow_ || tasks.may_grow;
  seen_ = tasks.seen;
  if (part.kind == PartKind::service) {
    part.service.restart_blocker = blocker;
    part.service.restarts_empty = part.service.restarts_empty || forgets;
    add_data(cluster_, application_, service, std::move(data), tasks, part);
  }
  part.members.total = model::bounded(std::int64_t{part.members.total} + tasks.wanted);
  part.members.up = model::bounded(std::int64_t{part.members.up} + tasks.group.count);
  if (tasks.group.count > 0) part.members.groups.push_back(std::move(tasks.group));
}

void PartFinder::finish(Part part, std::string_view members) {
  if (part.members.up == 0 && part.checked()) {
    const bool later = may_grow_ && !seen_;
    part.basis.coverage = later                                       ? Coverage::unknown
                          : part.members.total == 0 && !part.required ? Coverage::absent
                                                                      : Coverage::idle;
    part.basis.not_checked = later ? "it may run only on an autoscaled pool that may have no machine"
                             : seen_ && part.members.total > 0 ? fmt::format("none of its {} is running", members)
                             : part.kind == PartKind::service  ? "no node may run it"
                                                               : "no node may run its members";
    if (part.hindered()) part.basis.not_checked = part.basis.hazard->why;
  }
  if (!part.checked()) part.members.groups.clear();
  may_grow_ = seen_ = false;
  application_.parts.push_back(std::move(part));
}

/// Returns true, and adds a member's labels to `before`, unless they are empty or are a subset or superset of an
/// earlier member's labels. In that case one node may satisfy both members.
bool is_apart(const std::set<std::string>& labels, std::vector<std::set<std::string>>& before) {
  const bool apart = !labels.empty() && std::ranges::none_of(before, [&](const std::set<std::string>& other) {
    return std::ranges::includes(labels, other) || std::ranges::includes(other, labels);
  });
  if (apart) before.push_back(labels);
  return apart;
}

/// Services that take the same port on the same nodes never share one, so they are one group. So are services that ask
/// for different labels which the input does not show.
void PartFinder::add_voting_services(const model::DataQuorum& quorum, Part& part) {
  const bool votes = quorum.counts_members();
  std::vector<std::set<std::string>> labels;
  std::map<std::tuple<SetIndex, std::string, std::vector<HostIndex>>, std::size_t> by_port;
  for (const std::string& name : quorum.services)
    for (const std::size_t number : deployed_[name]) {
      const model::Service& service = stack_.services[number];
      Tasks tasks = tasks_.of(number, votes);
      std::string port = host_port_of(service);
      if (port.empty() && is_apart(tasks.unseen_labels, labels) &&
          part.members.up + tasks.group.count <= std::ssize(application_.sets[tasks.eligible]))
        port = "label";
      const bool runs =
          tasks.group.count > 0 && !prevents_tasks(worst_hazard(hazards_of(service.declared_name())), tasks.seen);
      if (runs && (votes || port == "label") && !port.empty() && !service.is_global() &&
          tasks.group.branches.size() == 1) {
        const std::tuple alike(tasks.eligible, port, servers_of(places_.of(service)));
        if (const auto [found, fresh] = by_port.emplace(alike, part.members.groups.size()); !fresh) {
          Group& group = part.members.groups[found->second];
          const int more =
              std::min(tasks.group.count, static_cast<int>(application_.sets[tasks.eligible].size()) - group.count);
          group.services.push_back(name);
          group.branches.front().most = group.count += more;
          group.restarts_on.reset();
          group.free_capacity.reset();  // The tasks that were counted as competitors are members of this group.
          part.members.up += more;
          tasks.group.count = 0;
        }
      }
      add_tasks(service, std::move(tasks), votes, part);
    }
}

/// A member that is somewhere in a region may be in any of its zones.
void PartFinder::add_outside_members(const model::DataQuorum& quorum, Part& part) {
  std::vector<HostIndex> fixed;
  for (const model::OutsideMember& member : quorum.members) {
    std::vector<HostIndex> hosts;
    if (member.node) hosts.push_back(host_of(*member.node));
    if (member.place)
      for (const model::PlaceIndex zone : zones_in(cluster_.topology, *member.place))
        hosts.push_back(add_host(zone, true, application_));
    if (hosts.size() == 1) {
      fixed.push_back(hosts.front());
      continue;
    }
    ++part.members.total;
    ++part.members.up;
    part.members.groups.push_back({{}, 1, {}, {{application_.sets.push_back(std::move(hosts)), 1, 0, 1}}});
  }
  add_fixed(application_, std::move(fixed), part);
}

Uncertainty uncertainty_of(const model::DataQuorum& suspected) {
  return {Cause::cluster, suspected.evidence +
                              ", so they may be a cluster, and swarmplan does not know how many of them "
                              "must stay up"};
}

void PartFinder::add_quorum(std::size_t index) {
  const model::DataQuorum& quorum = cluster_.quorums[index];
  if (quorum.suspected && quorum.services.size() == 1) {  // The service itself is the part.
    const std::string& service = quorum.services.front();
    suspected_.emplace(deployed_.contains(service) ? service : quorum.id, index);  // A part in a zone has another name.
    return;
  }
  Part part = new_part(quorum.id, PartKind::quorum);
  part.quorum = index;
  part.basis.assumed = quorum.assumed;
  part.members.needs_all = quorum.needs_all;
  if (quorum.suspected) part.uncertainties.suspected = index;
  if (quorum.suspected) part.uncertainties.if_lost = uncertainty_of(quorum);
  if (!quorum.uncertainty.empty()) part.uncertainties.if_lost = {Cause::settings, quorum.uncertainty};
  add_voting_services(quorum, part);
  add_outside_members(quorum, part);
  part.members.unseen = part.members.up > 0 ? quorum.unseen : 0;
  part.members.total = model::bounded(std::int64_t{part.members.total} + part.members.unseen);
  part.members.up = model::bounded(std::int64_t{part.members.up} + part.members.unseen);
  if (part.members.unseen > 0)
    part.basis.note = fmt::format("the location of {} is unknown", text::counted(part.members.unseen, "member"));
  if (part.members.unseen > 0)
    part.basis.conditions.push_back(
        {"unseen-members",
         fmt::format("the {} of {{}} that the input lacks {} up, on other machines",
                     text::counted(part.members.unseen, "member"), part.members.unseen == 1 ? "is" : "are"),
         {part.id},
         {},
         static_cast<double>(part.members.unseen)});
  if (quorum.relies_on_assumption)
    part.basis.conditions.push_back({"cluster-settings", quorum.assumption + ", in the cluster {}", {part.id}});
  part.members.needs = quorum.needed_of(part.members.total);
  if (quorum.may_be_spared)
    part.members.needs_at_best = std::min(part.members.needs, quorum.needs.value_or(part.members.total / 2 + 1));
  for (const std::string& name : quorum.services) quorum_of_.emplace(name, index);
  finish(std::move(part), "members");
}

void PartFinder::add_scaled_to_zero(const model::Service& declared) {
  const std::size_t number = at(&declared - cluster_.services.data());
  const model::Optional optional = cluster_.roles.empty() ? model::Optional::no : cluster_.roles[number].optional;
  if (optional >= model::Optional::off || quorum_of_.contains(declared.name)) return;
  if (optional != model::Optional::no && !used_.contains(declared.name)) return;
  const std::string_view declaration =
      cluster_.prefers_labels() ? "the label swarmplan.optional=true" : "`optional = true`";
  // A table of tasks counts as replicas only those that have a node.
  const std::string fix =
      declared.listed ? "give it a node that meets its constraints and reservations" : "give it replicas";
  Part part = unchecked(new_part(declared.declared_name(), PartKind::service), Coverage::idle,
                        declared.listed ? "none of its tasks has a node" : "it has 0 replicas");
  part.basis.hazard = {
      .service = declared.name,
      .harm = model::Harm::start,
      .kind = text::Bearing::Kind::certain,
      .why = part.basis.not_checked,
      .fix = fmt::format("{}, or say with {} that the application works without it", fix, declaration)};
  application_.parts.push_back(std::move(part));
}

/// A node that meets the constraints and is drained or down is a fault, and so is a constraint that no node can meet.
bool PartFinder::waits_for_node(std::size_t number) {
  const model::Service& service = stack_.services[number];
  const auto may_be_met = [](const model::Text& each) {
    return each->starts_with("node.") || each->starts_with("engine.labels.");
  };
  return tasks_.nodes()->of(service).runs.empty() && std::ranges::all_of(service.constraints, may_be_met) &&
         service.label(model::kOptionalLabel).empty();
}

bool PartFinder::has_service_with_node() {
  return std::ranges::any_of(stack_.services,
                             [&](const model::Service& each) { return !tasks_.nodes()->of(each).runs.empty(); });
}

void PartFinder::add_service(const model::Service& declared) {
  if (declared.placeholder || model::is_run_once(declared)) return;
  const std::string& name = declared.declared_name();
  const std::vector<std::size_t>& deployed = deployed_[name];
  // The first service of those that are one in several zones stands for all of them.
  if (!declared.part_of.empty() && stack_.services[deployed.front()].name != declared.name) return;
  const auto has_no_replicas = [&](std::size_t number) { return stack_.services[number].count() == 0; };
  if (!on_hosts() && !declared.is_global() && std::ranges::all_of(deployed, has_no_replicas))
    return add_scaled_to_zero(declared);
  Part part = new_part(name, PartKind::service);
  if (const auto found = quorum_of_.find(declared.name); found != quorum_of_.end()) part.quorum = found->second;
  const bool votes = part.is_member() && cluster_.quorums[*part.quorum].counts_members();
  for (const std::size_t number : deployed) add_tasks(stack_.services[number], tasks_.of(number, votes), false, part);
  if (const auto found = suspected_.find(name); found != suspected_.end() && part.members.total > 1) {
    part.uncertainties.suspected = found->second;
    part.uncertainties.if_lost = uncertainty_of(cluster_.quorums[found->second]);
  }
  // Service hosts stand for their services, unless one of those may fail while its host is up.
  const bool fails_by_itself = part.uncertainties.suspected || prevents_tasks(worst_hazard(hazards_of(name)), seen_);
  part.required = !part.is_member() && (!on_hosts() || fails_by_itself);
  // A service that is seen not to run has no guarantee, so it needs no conditions.
  if (part.members.up > 0 || !seen_ || part.is_member()) add_conditions(hazards_of(name), part);
  add_attempts_in_window(declared, part);
  if (!on_hosts()) add_local_image(declared, part);
  if (!on_hosts()) add_asked_node(cluster_, declared, application_, part);
  if (!part.service.pinned && !declared.is_global() && has_unresolved_waits(declared))
    part.basis.conditions.push_back(
        {"restart-variables",
         "the variables in the restart delay and the health check times of {} are at most Docker's defaults",
         {part.id}});
  // A global service for another platform, such as an agent for Windows, waits for such nodes.
  const auto names_platform = [](const model::Text& each) { return each->starts_with("node.platform."); };
  if (part.members.total == 0 && std::ranges::any_of(declared.constraints, names_platform)) part.required = false;
  part.service.on_workers = has_idle_managers_ && declared.constraints.empty() && declared.arch.empty() &&
                            (declared.as_written || !declared.on_written) && !declared.per_zone;
  part.service.agent =
      !on_hosts() && !cluster_.roles.empty() && cluster_.roles[at(&declared - cluster_.services.data())].agent;
  if (part.required && part.service.agent && part.members.total == 0 && part.checked() &&
      waits_for_node(deployed.front()) && has_service_with_node())
    wait_for_node(part);
  finish(std::move(part), "tasks");
}

}  // namespace

std::string_view name_of(PartKind kind) {
  constexpr std::string_view kNames[] = {"swarm", "entry", "quorum", "service", "database", "storage"};
  return kNames[static_cast<std::size_t>(kind)];
}

Application find_parts(const model::Cluster& cluster, const stackfile::Stack& stack, Placed placed) {
  Application application;
  constexpr std::size_t kOtherParts = 5;
  application.parts.reserve(cluster.quorums.size() + cluster.services.size() + kOtherParts);
  add_machines(cluster.topology, application);
  if (cluster.control == model::Control::centralized) application.parts.push_back(swarm_part(cluster, application));
  if (!cluster.has_layout()) application.parts.front().required = false;  // The managers are only assumed.
  application.parts.push_back(entry_part(cluster, find_balancer_reach(cluster, stack), application));
  PartFinder finder(cluster, stack, placed, application);
  for (std::size_t quorum = 0; quorum < cluster.quorums.size(); ++quorum) finder.add_quorum(quorum);
  if (cluster.control == model::Control::decentralized)
    application.parts.push_back(hosts_part(cluster.topology, application));
  for (const model::Service& service : cluster.services) finder.add_service(service);
  for (const model::StackSource& source : cluster.stacks)
    if (source.error) application.parts.push_back(unread_part(source.prefix));
  application.parts.push_back(database_part(cluster, application));
  application.parts.push_back(storage_part(cluster, stack, application));
  index_domains(cluster, application);
  link_parts(cluster, application);
  for (Part& part : application.parts) need_separate_data(cluster, application, part);
  flag_empty_primaries(cluster, application);
  add_label_conditions(cluster, application);
  return application;
}

}  // namespace planner::application
