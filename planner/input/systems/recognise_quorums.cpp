// Turns each group of servers into a quorum, by the voting rule of its system.
#include "planner/input/systems/recognise_quorums.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/systems/count_members.hpp"
#include "planner/input/systems/first_primaries.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/recipe_pauses.hpp"
#include "planner/input/systems/traps.hpp"
#include "planner/input/systems/unjoined_servers.hpp"
#include "planner/input/systems/unread_settings.hpp"
#include "planner/input/systems/unusable_labels.hpp"

namespace planner::systems {
namespace {

/// Returns the server that shows that the group is a cluster, or null. Two services without settings show nothing.
const Member* proof_of(const std::vector<Member>& group) {
  for (const Member& member : group)
    if (!member.config.sign.empty()) return &member;
  return group.front().config.plain && group.size() != 2 ? &group.front() : nullptr;
}

std::string evidence_of(const Member& member) {
  const std::string image = program_name(*member.named->service), &sign = member.config.sign;
  const std::string first = image.empty() || image.starts_with('$') ? "the name " + member.named->service->name
                                                                    : "the image " + text::shortened(image);
  if (sign.empty() || member.config.by_image) return first;
  return fmt::format("{} and {}{}", first, contains_any(sign, {" "}) ? "" : "its setting ", text::shortened(sign));
}

/// Returns the name of the quorum's only service, or else the common stem of its services, or else the name of its
/// system.
std::string natural_id(const model::DataQuorum& quorum) {
  if (quorum.services.size() == 1) return quorum.services.front();
  // A prefix of both the first and the last name is a prefix of all names.
  const auto [first, last] = std::ranges::minmax(quorum.services);
  std::set<std::string> shared;
  for (const std::string& service : quorum.services)
    if (std::string stem = stem_of(service); !stem.empty() && first.starts_with(stem) && last.starts_with(stem))
      shared.insert(std::move(stem));
  if (!shared.empty()) return *shared.rbegin();
  return text::lower_case(quorum.system.starts_with("Redis C") ? "redis-cluster"
                          : quorum.system.starts_with("MySQL") ? "mysql"
                                                               : split_at(quorum.system, " ").back());
}

/// Returns `id`, or a longer id if that one is taken.
std::string free_id(std::string id, const std::vector<Member>& group, std::string_view suffix,
                    const std::set<std::string>& taken) {
  if (taken.contains(id) && !suffix.empty()) id += fmt::format("-{}", suffix);
  std::string cluster;  // All servers that name the cluster agree on the name.
  for (const Member& member : group) cluster = std::max(cluster, member.config.cluster);
  const auto is_plain = [](char c) { return text::is_ascii_alnum(c) || c == '-' || c == '_'; };
  if (taken.contains(id) && !cluster.empty() && std::ranges::all_of(cluster, is_plain))
    id += "-" + text::shortened(cluster);
  std::string free = id;
  for (std::size_t i = 2; taken.contains(free); i = std::max(i + 1, taken.size() / 2))
    free = fmt::format("{}-{}", id, i);
  return free;
}

/// Of two clusters that would have the same id the first gets it, so the order must not be that of the file.
std::vector<std::vector<Member>> sorted_by_name(std::vector<std::vector<Member>> groups) {
  const auto name_of = [](const Member& member) { return std::string_view(member.named->service->name); };
  std::multimap<std::string_view, std::vector<Member>> by_name;
  for (std::vector<Member>& group : groups) {
    const std::string_view least = name_of(*std::ranges::min_element(group, {}, name_of));
    by_name.emplace(least, std::move(group));
  }
  groups.clear();
  for (auto& [name, group] : by_name) groups.push_back(std::move(group));
  return groups;
}

/// Returns the servers of each system, in the order of known_systems().
std::map<const System*, std::vector<Member>> servers_among(std::span<const NamedService> services) {
  std::map<const System*, std::vector<Member>> servers;
  for (const NamedService& named : services)
    if (std::optional<Server> server = server_of(*named.service))
      servers[server->system].push_back({&named, std::move(server->config)});
  for (auto& [system, members] : servers) {
    std::set<std::string> sure;  // In these stacks, some server is known to vote.
    for (const Member& member : members)
      if (!member.config.guessed && member.config.weight > 0) sure.insert(member.named->stack);
    for (Member& member : members)
      if (member.config.guessed && sure.contains(member.named->stack)) member.config.weight = 0;
  }
  return servers;
}

/// Gives the declared quorums of these servers their system. Returns false if there is none.
bool is_declared(const std::vector<Member>& group, const System& system,
                 const std::multimap<std::string_view, model::DataQuorum*>& declared) {
  bool found = false;
  for (const Member& member : group)
    for (auto [at, end] = declared.equal_range(member.named->service->declared_name()); at != end; ++at) {
      at->second->system = system.name;
      add_replication(system, group, *at->second);
      if (member.config.beside_server) at->second->has_primary = true;
      found = true;
    }
  return found;
}

/// The labels swarmplan.quorum and swarmplan.needs declare a quorum, unless the spec names one of its services.
void add_labelled(std::span<const NamedService> services, std::vector<model::DataQuorum>& declared) {
  std::set<std::string> named, ids;
  for (const model::DataQuorum& quorum : declared) {
    named.insert(quorum.services.begin(), quorum.services.end());
    ids.insert(quorum.id);
  }
  std::map<std::string, std::size_t> known;
  for (const NamedService& each : services) {
    const model::Service& service = *each.service;
    const std::string name(service.label(model::kQuorumLabel));
    const std::string id = stackfile::deployed_name(each.stack, name);
    if (!is_quorum_name(name) || named.contains(service.name) || ids.contains(id)) continue;
    const auto [found, fresh] = known.emplace(id, declared.size());
    model::DataQuorum& quorum = fresh ? declared.emplace_back() : declared[found->second];
    if (fresh) quorum.where = service.where;
    quorum.id = id;
    quorum.services.push_back(service.name);
    const std::string_view needs = service.label(model::kNeedsLabel);
    if (!needs.empty() && !is_member_count(needs)) {
      quorum.assumed = quorum.suspected = true;
      quorum.evidence = fmt::format("the label {} of {} has the unusable value \"{}\"", model::kNeedsLabel,
                                    service.name, text::shortened(needs));
    }
    if (quorum.suspected || number_in(needs) > quorum.needs.value_or(0))
      quorum.needs = quorum.suspected ? 1 : number_in(needs);
  }
}

/// Makes the quorums of one cluster after another, in the order of known_systems().
class Recogniser {
 public:
  Recogniser(std::span<const NamedService> services, std::set<std::string> ids)
      : services_(services), names_(services), ids_(std::move(ids)) {
    for (const NamedService& named : services) service_names_.insert(named.service->name);
  }

  void add(const System& system, std::vector<Member> group, const std::vector<model::DataQuorum>& declared);
  std::multimap<const NamedService*, model::DataQuorum> take() { return std::move(assumed_); }

 private:
  struct RecognisedCluster {
    std::string id;
    std::vector<Member> group;
  };

  std::vector<std::string> used_by(const System& system, const std::vector<Member>& group) const;
  bool watches(const std::vector<Member>& sentinels, const std::vector<Member>& servers) const;
  int created_copies(const System& system, const std::string& stack);
  std::string new_id(const model::DataQuorum& quorum, const std::vector<Member>& group, std::string_view suffix);

  std::span<const NamedService> services_;
  ServiceNames names_;
  std::set<std::string> ids_;
  std::set<std::string_view> service_names_;
  std::set<std::string> watched_;  // These groups of Sentinels already have servers to watch.
  /// The keys of this map and the next are the system and the stack.
  std::map<std::pair<std::string_view, std::string>, std::vector<RecognisedCluster>> clusters_;
  std::map<std::pair<std::string_view, std::string>, int> created_copies_;
  std::multimap<const NamedService*, model::DataQuorum> assumed_;  // The key is the first service of the cluster.
};

/// Sentinels whose settings name no service of the stack may watch any.
bool Recogniser::watches(const std::vector<Member>& sentinels, const std::vector<Member>& servers) const {
  bool names_any = false;
  for (const Member& sentinel : sentinels)
    for (const std::string& host : sentinel.config.peers)
      for (const std::size_t watched : names_.resolve(host, sentinel.named->stack)) {
        if (std::ranges::count(servers, &services_[watched], &Member::named) > 0) return true;
        names_any = true;
      }
  return !names_any;
}

/// Returns the id of the cluster through which the group elects its primary, if there is exactly one candidate. With
/// several candidates it returns none, and the hosts in the group's settings name the right one.
std::vector<std::string> Recogniser::used_by(const System& system, const std::vector<Member>& group) const {
  std::vector<std::string> ids;
  for (const std::string& name : split_at(system.uses, ","))
    if (const auto found = clusters_.find({name, group.front().named->stack}); found != clusters_.end())
      for (const RecognisedCluster& cluster : found->second)
        if (!system.promoted_by_uses || watches(cluster.group, group)) ids.push_back(cluster.id);
  return ids.size() == 1 ? ids : std::vector<std::string>();
}

/// Returns the number of copies in the command that creates the cluster, which is often in another service. Returns 0
/// if no command shows the number.
int Recogniser::created_copies(const System& system, const std::string& stack) {
  const auto [found, fresh] = created_copies_.try_emplace({system.name, stack}, 0);
  for (const NamedService& named : fresh ? services_ : std::span<const NamedService>()) {
    const int copies = named.stack == stack ? system.copies.created(settings_of(*named.service)) : 0;
    if (copies > 0 && (found->second == 0 || copies < found->second)) found->second = copies;
  }
  return found->second;
}

/// A cluster may have the name of one of its servers, but not that of another service, such as the proxy before it.
std::string Recogniser::new_id(const model::DataQuorum& quorum, const std::vector<Member>& group,
                               std::string_view suffix) {
  std::string id = natural_id(quorum);
  const auto has_id = [&](const Member& member) { return member.named->service->name == id; };
  while (service_names_.contains(id) && std::ranges::none_of(group, has_id)) id += "-cluster";
  return *ids_.insert(free_id(std::move(id), group, suffix, ids_)).first;
}

void Recogniser::add(const System& system, std::vector<Member> group, const std::vector<model::DataQuorum>& declared) {
  const Member* shown = proof_of(group);
  if (shown == nullptr) return;
  const std::vector<std::string> used = used_by(system, group);
  const bool sentinels = std::ranges::count(declared, system.uses, &model::DataQuorum::system) > 0;
  if (system.promoted_by_uses && used.empty() && !sentinels) return;  // Nothing promotes a replica.
  if (system.copies.created != nullptr)
    group.front().config.copies = created_copies(system, group.front().named->stack);
  std::vector<ClusterQuorum> counted = count_members(system, group);
  if (counted.empty()) return;
  std::string uncertainty = why_it_may_not_form(system, group, services_, names_);
  if (system.promoted_by_uses && !used.empty() && !watched_.insert(used.front()).second && uncertainty.empty())
    uncertainty = fmt::format("the input does not show whether {} watches it too", used.front());
  if (uncertainty.empty()) uncertainty = setting_not_understood(system, group);
  const bool votes = std::ranges::any_of(group, [](const Member& each) { return each.config.weight > 0; });
  if (model::DataQuorum& first = counted.front().quorum;
      used.empty() && !system.uses.empty() && !system.promoted_by_uses && (first.has_primary || !votes))
    first.assumption += fmt::format("{}the {} that it uses stays up", first.assumption.empty() ? "" : ", and ",
                                    text::join(split_at(system.uses, ","), " or "));
  for (auto& [quorum, suffix] : counted) {
    quorum.system = system.name;
    quorum.assumed = true;
    add_replication(system, group, quorum);
    quorum.evidence = evidence_of(*shown);
    quorum.id = new_id(quorum, group, &quorum == &counted[0].quorum ? std::string() : suffix);
    quorum.uses = used;
    if (quorum.uncertainty.empty()) quorum.uncertainty = uncertainty;
  }
  for (std::size_t i = 0; counted.size() > 1 && i < counted.size(); ++i)
    counted[i].quorum.uses.push_back(counted[(i + 1) % counted.size()].quorum.id);
  std::set<std::string_view> members;
  for (const ClusterQuorum& each : counted) members.insert(each.quorum.services.begin(), each.quorum.services.end());
  for (const Member& member : group)
    // In a system with partial copies, a server outside all quorums still passes requests on.
    if (!members.contains(member.named->service->name) && system.copies.of.empty())
      counted.front().quorum.bystanders.push_back(member.named->service->name);
  const NamedService* first = group.front().named;
  clusters_[{system.name, first->stack}].push_back({counted.front().quorum.id, std::move(group)});
  for (ClusterQuorum& each : counted) assumed_.emplace(first, std::move(each.quorum));
}

}  // namespace

NamedService with_hostname(const model::Service& service, const yaml::YamlValue& keys, std::string stack) {
  if (stack.empty()) stack = service.stack;
  return {&service,
          plain_text(docker::read_text(keys.get("hostname"))),
          std::move(stack),
          stackfile::read_pairs(keys.get("labels")),
          false,
          keys.get("env_file") != nullptr};
}

void mark_host_networks(std::span<NamedService> services, std::span<const yaml::YamlField> networks) {
  std::set<std::string_view> of_host{"host"};
  for (const yaml::YamlField& entry : networks) {
    const stackfile::StackObject network = stackfile::read_object(entry);
    if (network.external && (network.name.is_given() ? *network.name : entry.key) == "host")
      of_host.insert(entry.key);
    else
      of_host.erase(entry.key);
  }
  const auto is_of_host = [&](const model::Attachment& joined) { return of_host.contains(*joined.name); };
  for (NamedService& named : services) named.on_host_network = std::ranges::any_of(named.service->networks, is_of_host);
}

std::vector<model::DataQuorum> recognise_quorums(std::span<const NamedService> services,
                                                 std::vector<model::DataQuorum> declared) {
  add_labelled(services, declared);
  std::multimap<std::string_view, model::DataQuorum*> by_service;
  std::set<std::string> ids{"swarm", "entry"};
  for (model::DataQuorum& quorum : declared) {
    ids.insert(quorum.id);
    for (const std::string& service : quorum.services) by_service.emplace(service, &quorum);
  }
  Recogniser recogniser(services, std::move(ids));
  for (auto& [system, servers] : servers_among(services))
    for (std::vector<Member>& group :
         sorted_by_name(group_servers(std::move(servers), services, system->voting == Voting::primary)))
      if (!is_declared(group, *system, by_service)) recogniser.add(*system, std::move(group), declared);
  for (auto& [first, quorum] : recogniser.take()) declared.push_back(std::move(quorum));
  mark_unjoined(services, declared);
  mark_first_primaries(services, declared);
  mark_recipes(services, declared);
  return declared;
}

}  // namespace planner::systems
