// Turns each group of servers into a quorum, by the voting rule of its system.
#include "planner/input/systems/recognise_quorums.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::systems {
namespace {

/// What the settings of all servers of a group say together.
struct Tally {
  std::vector<int> weights;  // of each task whose number is known
  bool open = false;         // the number of tasks depends on the nodes or on a variable
  int stopped = 0;           // services with no replicas
  int listed = 0, expected = 0, at_least = 0;
  std::set<std::string> localities;
};

Tally tally_of(const std::vector<Member>& group) {
  constexpr int kMostTasks = 1000;  // of one service; more are counted like those of a global one
  Tally tally;
  for (const auto& [named, seat] : group) {
    const model::Service& service = *named->service;
    tally.listed = std::max(tally.listed, seat.listed);
    tally.expected = std::max(tally.expected, seat.expected);
    tally.at_least = std::max(tally.at_least, seat.at_least);
    if (seat.weight == 0) continue;
    if (!seat.locality.empty()) tally.localities.insert(seat.locality);
    if (service.is_global() || service.per_zone || service.replicas.how() == model::Given::at_deploy ||
        service.count() > kMostTasks)
      tally.open = true;
    else if (service.count() == 0)
      ++tally.stopped;
    else
      tally.weights.insert(tally.weights.end(), static_cast<std::size_t>(service.count()), seat.weight);
  }
  return tally;
}

/// The fewest members that have more than half of the weight, whichever they are.
int enough_of(std::vector<int> weights) {
  std::ranges::sort(weights);
  const long total = std::accumulate(weights.begin(), weights.end(), 0L);
  int count = 0;
  for (long sum = 0; 2 * sum <= total; ++count) sum += weights[static_cast<std::size_t>(count)];
  return count;
}

/// Sets `needs`, `at_least` and `unseen`. Returns false if there is only one voter.
bool count_votes(const System& system, const Tally& tally, model::DataQuorum& quorum) {
  if (tally.listed == 1 || quorum.services.empty()) return false;
  if (tally.at_least > 0) quorum.at_least = tally.at_least;
  if (tally.open) return true;
  const int tasks = static_cast<int>(tally.weights.size());
  quorum.unseen = std::max({0, tally.listed - tasks - tally.stopped, tally.expected - tasks - tally.stopped});
  const int members = tasks + quorum.unseen;
  if (tally.listed > members) quorum.at_least = tally.listed / 2 + 1;  // a stopped member still counts
  if (members < 2 && tally.listed < 2) return false;
  // Where only some of the members vote, it is not known which: the quorum tolerates as many losses as these do.
  const bool spread = tally.localities.size() >= 3 || std::ranges::any_of(tally.localities, [](const auto& each) {
                        return contains_any(each, {"{{"});
                      });
  const int voters = tally.listed > 0 ? tally.listed : system.most_voters > 0 && !spread ? system.most_voters : members;
  const int needs = voters < members ? members - (voters - 1) / 2 : quorum.unseen == 0 ? enough_of(tally.weights) : 0;
  if (needs > members / 2 + 1) quorum.needs = needs;
  return true;
}

/// The server that shows that the group is a cluster; null if none does. Two services without settings show nothing.
const Member* proof_of(const std::vector<Member>& group) {
  for (const Member& member : group)
    if (!member.seat.sign.empty()) return &member;
  return group.front().seat.plain && group.size() != 2 ? &group.front() : nullptr;
}

std::string evidence_of(const Member& member) {
  const std::string image = image_word(*member.named->service), &sign = member.seat.sign;
  const std::string first = image.empty() || image.starts_with('$') ? "the name " + member.named->service->name
                                                                    : "the image " + text::shortened(image);
  if (sign.empty() || member.seat.by_image) return first;
  return fmt::format("{} and {}{}", first, contains_any(sign, {" "}) ? "" : "its setting ", text::shortened(sign));
}

/// The name of its only service, else what their names have in common, else that of its system.
std::string id_of(const model::DataQuorum& quorum, const Seat& seat, const std::set<std::string>& taken) {
  std::string id = quorum.services.size() == 1 ? quorum.services.front() : stem_of(quorum.services.front());
  const auto shares = [&](const std::string& service) { return service.starts_with(id); };
  if (id.empty() || !std::ranges::all_of(quorum.services, shares))
    id = text::lower_case(split_at(quorum.system, " ").back());
  const auto is_plain = [](char c) { return text::is_ascii_alnum(c) || c == '-' || c == '_'; };
  if (taken.contains(id) && !seat.cluster.empty() && std::ranges::all_of(seat.cluster, is_plain))
    id += "-" + text::shortened(seat.cluster);
  std::string free = id;
  for (std::size_t i = 2; taken.contains(free); i = std::max(i + 1, taken.size() / 2))
    free = fmt::format("{}-{}", id, i);
  return free;
}

/// The servers of each system, in the order of the table.
std::map<const System*, std::vector<Member>> servers_among(std::span<const NamedService> services) {
  std::map<const System*, std::vector<Member>> servers;
  for (const NamedService& named : services)
    if (std::optional<Server> server = server_of(*named.service))
      servers[server->system].push_back({&named, std::move(server->seat)});
  for (auto& [system, members] : servers) {
    std::set<std::string> sure;  // stacks in which some server is known to vote
    for (const Member& member : members)
      if (!member.seat.guessed) sure.insert(member.named->stack);
    std::erase_if(members, [&](const Member& each) { return each.seat.guessed && sure.contains(each.named->stack); });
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
    const bool usable =
        docker::is_service_name(name) && name != "swarm" && name != "entry" && name != "database" && name != "storage";
    const std::string id = usable ? stackfile::deployed_name(each.stack, name) : "quorum-of-" + service.name;
    if (name.empty() || named.contains(service.name) || ids.contains(id)) continue;
    const auto [found, fresh] = known.emplace(id, declared.size());
    model::DataQuorum& quorum = fresh ? declared.emplace_back() : declared[found->second];
    if (fresh) quorum.where = service.where;
    quorum.id = id;
    quorum.services.push_back(service.name);
    const std::string_view needs = service.label(model::kNeedsLabel);
    if (!usable || (!needs.empty() && (number_in(needs) < 1 || !std::ranges::all_of(needs, text::is_digit)))) {
      quorum.assumed = quorum.suspected = true;
      quorum.evidence = fmt::format("the label {} of {} has the unusable value \"{}\"",
                                    usable ? model::kNeedsLabel : model::kQuorumLabel, service.name,
                                    text::shortened(usable ? needs : name));
    }
    if (quorum.suspected || number_in(needs) > quorum.needs.value_or(0))
      quorum.needs = quorum.suspected ? 1 : number_in(needs);
  }
}

}  // namespace

NamedService with_hostname(const model::Service& service, const yaml::YamlValue& keys, std::string stack) {
  return {&service, plain_text(docker::read_text(keys.get("hostname"))), std::move(stack)};
}

std::vector<model::DataQuorum> recognise_quorums(std::span<const NamedService> services,
                                                 std::vector<model::DataQuorum> declared) {
  add_labelled(services, declared);
  std::multimap<std::string_view, model::DataQuorum*> by_service;
  std::set<std::string> ids;
  for (model::DataQuorum& quorum : declared) {
    ids.insert(quorum.id);
    for (const std::string& service : quorum.services) by_service.emplace(service, &quorum);
  }
  std::map<const NamedService*, model::DataQuorum> assumed;  // by the first service
  for (auto& [system, servers] : servers_among(services))
    for (const std::vector<Member>& group : group_servers(std::move(servers), services)) {
      const Member* shown = proof_of(group);
      if (is_declared(group, *system, by_service) || shown == nullptr) continue;
      model::DataQuorum quorum;
      for (const auto& [named, seat] : group) {
        if (seat.weight == 0 || (!named->service->is_global() && named->service->count() == 0)) continue;
        if (quorum.services.empty()) quorum.where = named->service->where;
        quorum.services.push_back(named->service->name);
      }
      if (!count_votes(*system, tally_of(group), quorum)) continue;
      quorum.system = system->name;
      quorum.assumed = true;
      quorum.evidence = evidence_of(*shown);
      quorum.id = *ids.insert(id_of(quorum, shown->seat, ids)).first;
      assumed.emplace(group.front().named, std::move(quorum));
    }
  for (auto& [first, quorum] : assumed) declared.push_back(std::move(quorum));
  return declared;
}

}  // namespace planner::systems
