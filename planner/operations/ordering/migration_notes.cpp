// Says what a migration takes for granted, and what it leaves to the user.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/migration/resized.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/spread_labels.hpp"
#include "planner/operations/ordering/migration.hpp"

namespace planner::migration {
namespace {

class Notes {
 public:
  Notes(const Migration& migration, const Side& from, const Side& to)
      : migration_(migration), hosts_(migration.all.hosts), from_(from), to_(to) {}

  void on_layouts() {
    if (std::ranges::none_of(hosts_, [](const Host& host) { return host.from && host.to; }))
      notes.push_back(
          fmt::format("The two layouts have no host name in common, so the steps replace every machine. If they are "
                      "the same machines, list them under `nodes` in {} with their real host names.",
                      to_.file));
    add(names_of(migration_.all.relocated),
        "The two layouts give different zones for {}. The steps only change labels, and count with the "
        "zones of the second layout. If a machine really moves, give it a new host name there.");
    std::map<int, std::vector<std::size_t>> disputed;
    for (const auto& [host, domain] : migration_.all.disputed) disputed[domain].push_back(host);
    for (const auto& [domain, hosts] : disputed)
      notes.push_back(fmt::format(
          "{0} has {1} in {2}, and {3} does not. No step moves a machine, so the steps count it there. To replace it, "
          "give the new machine another host name in {3}. If {0} is wrong, correct it.",
          from_.file, text::enumerate(names_of(hosts)), migration_.all.domains[at(domain)].id, to_.file));
    std::vector<std::size_t> unplaced;
    for (std::size_t host = 0; host < hosts_.size(); ++host)
      if (hosts_[host].place.empty() && (migration_.all.machines[host].before || migration_.all.machines[host].after))
        unplaced.push_back(host);
    add(names_of(unplaced),
        "No label gives the zone of {}, so the steps cannot tell which losses the Swarm survives. Say where the "
        "managers are with --places FILE or --by zone=LABEL.");
    add(names_where([](const Host& host) { return host.scaled; }),
        "The steps leave {} alone: such workers may belong to an autoscaled pool.");
  }

  void on_balancers_outside() {
    const model::Topology &start = from_.cluster.topology, &target = to_.cluster.topology;
    std::vector<std::string> gone;
    for (const model::Node& node : start.nodes)
      if (const model::Pool& pool = start.pools[node.pool];
          !pool.in_swarm && pool.role == model::Role::loadbalancer &&
          std::ranges::count(target.nodes, node.id, &model::Node::id) == 0)
        gone.push_back(node.id);
    add(gone,
        "No step removes {}, because such load balancers are outside the Swarm. Change your DNS records, and wait "
        "until their TTL has passed, before you switch one off.");
  }

  void on_labels() {
    std::set<std::string> derived;
    for (const MigrationStep& step : migration_.steps)
      for (const auto& [key, value] : step.add)
        if (hosts_[step.host].from) derived.insert(key);
    std::vector<std::string> keys = stackfile::derived_spread_labels(to_.cluster.topology, to_.stack);
    for (const std::string& level : model::level_labels(to_.cluster.topology))
      if (level.starts_with("worker-") && std::ranges::count(keys, level) == 0) keys.push_back(level);
    std::erase_if(keys, [&](const std::string& key) { return !derived.contains(key); });
    add(keys,
        "The steps set {} for an even spread. A node in a zone or region that cannot run the tasks gets the value of "
        "the nearest one that can. Otherwise Swarm would assign a share of the tasks to it.");
  }

  void on_managers() {
    const std::vector<std::string> lost = names_of(migration_.stages.back().members.lost);
    add(lost,
        "No role has to change, but the Swarm cannot reach {}. Start each such manager. If one is permanently lost, "
        "run `docker node demote` and `docker node rm` for it. Then run migrate again, on the running Swarm.");
    const auto leader = std::ranges::find_if(migration_.steps, [&](const MigrationStep& step) {
      return step.action == Action::demote && migration_.all.machines[step.host].leader;
    });
    if (leader != migration_.steps.end() &&
        std::any_of(leader + 1, migration_.steps.end(), [&](const MigrationStep& step) {
          return step.action == Action::demote && migration_.all.machines[step.host].before;
        }))
      add({hosts_[leader->host].name},
          "The leader, {}, is not demoted last, because that order is longer or less safe.");
    if (migration_.proved != roles::Proved::fewest_changes)
      notes.push_back(fmt::format("The search reached its limit. There may be an order with fewer {}.",
                                  migration_.proved == roles::Proved::nothing ? "exposed states" : "steps"));
  }

  /// Adds notes on the update settings of the services whose tasks a drain stops.
  void on_updates() {
    std::set<std::string> drained;
    for (const MigrationStep& step : migration_.steps)
      for (const std::string& name : step.outlook.stopped)
        if (step.action == Action::drain && step.outlook.find(stops::HarmKind::data_left, name) == nullptr)
          drained.insert(name);
    std::vector<std::string> limited, unchecked;
    for (const failure::ServiceMoves& service : migration_.moves) {
      const std::string name = stackfile::deployed_name(from_.stack.name, service.name);
      if (!drained.contains(name) || service.waits_for_tasks() ||
          service.requirement != failure::ServiceRequirement::needed)
        continue;
      if (service.updatable && service.few_restarts && service.replicas > 1) limited.push_back(name);
      if (service.starts_first) unchecked.push_back(name);
    }
    add(limited,
        "A drain counts as a restart, and the restart policy of {} limits restarts. --apply can move the tasks by a "
        "forced update instead, but that needs a health check or an update delay. Add one of them first, or pass "
        "--allow update:SERVICE.");
    add(unchecked,
        "With a health check, --apply would move {} without a gap. If the image has one, pass --allow "
        "update:SERVICE.");
  }

  void on_sizes() {
    if (!migration_.resized.empty()) notes.push_back(how_to_resize(migration_.resized, to_.file));
  }

  void on_heartbeat() {
    const double wanted = docker::heartbeat_of(to_.cluster);
    if (changes_heartbeat(from_, to_))
      notes.push_back(fmt::format("{} has a heartbeat of {:g} s, and no step sets it. Run `{}` on a manager first.",
                                  to_.file, wanted, docker::heartbeat_command(wanted)));
  }

  void on_engines() {
    constexpr const docker::EngineFact& fact = docker::engine_fact("promotion-asks-dead-manager");
    const auto affected = [&](const Side& side) {
      return docker::holds_on_any(fact, side.cluster.engines) == docker::Holds::yes;
    };
    if (has(Action::promote) && (affected(from_) || affected(to_)))
      notes.push_back(fmt::format("On the release of Docker Engine that some nodes run, {}. To avoid this, {}.",
                                  fact.what, fact.cure));
  }

  static std::set<std::string> stacks_with_mounts(const Side& side) {
    std::set<std::string> names;
    for (const model::Service& service : side.cluster.services)
      if (!service.volumes.empty())
        names.emplace(side.stack.name.empty() ? service.label(model::kStackLabel) : side.stack.name);
    names.erase("");
    return names;
  }

  void on_stack_names() {
    const std::set<std::string> before = stacks_with_mounts(from_), after = stacks_with_mounts(to_);
    std::vector<std::string> gone, added;
    std::ranges::set_difference(before, after, std::back_inserter(gone));
    std::ranges::set_difference(after, before, std::back_inserter(added));
    if (gone.empty() || added.empty() || to_.dump != nullptr) return;
    notes.push_back(
        fmt::format("{} has the stack {} in place of {}. Under a new name, a stack starts with empty volumes. {}",
                    to_.file, text::enumerate(added), text::enumerate(gone),
                    to_.stack.name.empty() || gone.size() > 1
                        ? "To keep the data, keep the name."
                        : fmt::format("To keep the data, write name = \"{}\" under [cluster].", gone.front())));
  }

  void on_services(bool known) {
    on_stack_names();
    if (has(Action::join) && to_.dump == nullptr)
      notes.emplace_back(
          "Before the first step, new machines need Docker Engine and must reach the other nodes. If you use "
          "firewall.sh or wireguard.sh, add the new machines to a copy of the old spec, and run these scripts from its "
          "plan. After the last step, run those of the new plan.");
    if (has(Action::promote))
      notes.emplace_back("All nodes must reach the TCP port 2377 of a worker before it is promoted.");
    if (!known && (has(Action::drain) || has(Action::demote) || has(Action::promote)))
      notes.emplace_back(
          "Neither layout lists services, so these steps do not consider them. --apply checks those that run.");
    if (!to_.cluster.services.empty() && known && to_.dump == nullptr && !migration_.steps.empty())
      notes.push_back(
          fmt::format("The steps change nodes only, and Swarm moves no task to a new node by itself. Afterwards deploy "
                      "the stack of `swarmplan plan {}`, and run `swarmplan rebalance --live`.",
                      text::shell_word(to_.file)));
  }

  std::vector<std::string> notes;

 private:
  bool has(Action action) const { return std::ranges::count(migration_.steps, action, &MigrationStep::action) > 0; }

  std::vector<std::string> names_of(const std::vector<std::size_t>& hosts) const {
    std::vector<std::string> names;
    for (const std::size_t host : hosts) names.push_back(hosts_[host].name);
    return names;
  }

  std::vector<std::string> names_where(bool (*is)(const Host&)) const {
    std::vector<std::string> names;
    for (const Host& host : hosts_)
      if (is(host)) names.push_back(host.name);
    return names;
  }

  /// `sentence` has {} for the names. Adds nothing without names.
  void add(const std::vector<std::string>& names, std::string_view sentence) {
    if (!names.empty()) notes.push_back(fmt::format(fmt::runtime(sentence), text::enumerate(names)));
  }

  const Migration& migration_;
  const std::vector<Host>& hosts_;
  const Side& from_;
  const Side& to_;
};

}  // namespace

bool changes_heartbeat(const Side& from, const Side& to) {
  return to.cluster.network.dispatcher_heartbeat &&
         docker::heartbeat_of(to.cluster) != docker::heartbeat_of(from.cluster);
}

std::vector<std::string> notes_on(const Migration& migration, const Side& from, const Side& to, bool services) {
  Notes notes(migration, from, to);
  if (!migration.why_drained.empty()) notes.notes.push_back(migration.why_drained);
  notes.on_layouts();
  notes.on_balancers_outside();
  notes.on_labels();
  notes.on_managers();
  notes.on_updates();
  notes.on_sizes();
  notes.on_heartbeat();
  notes.on_engines();
  notes.on_services(services);
  return std::move(notes.notes);
}

}  // namespace planner::migration
