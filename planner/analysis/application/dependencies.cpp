// Question: which parts must work for the application to work, and which running parts fail with a stopped one?
// Model: every part is required, unless it is declared optional or is a tool or a job. A tool or a job is required too
// if a required part uses it, also through others. Parts may use each other in a cycle.
// Idea: both questions are searches in the graph of uses, the first along its edges and the second against them.
//
// Example: traefik routes to web and grafana, web uses db, and grafana uses prometheus. traefik, web and db are
// required. If db stops, web runs but cannot work, and traefik is not affected.
//
// Cost: a search is linear in parts and uses. The second question takes one search for each part that stops. Source:
// own.
#include "planner/analysis/application/dependencies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <unordered_map>

#include "planner/analysis/application/outside_parts.hpp"
#include "planner/input/stackfile/own_registries.hpp"

namespace planner::application {
namespace {

using model::Optional;

void sort_without(std::vector<std::size_t>& parts, std::size_t own) {
  std::ranges::sort(parts);
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  std::erase(parts, own);
}

/// A part that is declared optional stops none of its users, so the edges to it are left out.
graph::Graph graph_of_uses(const Application& application, bool reversed) {
  graph::Graph uses{static_cast<int>(application.parts.size()), {}};
  for (int user = 0; user < uses.vertices; ++user)
    for (const std::size_t used : application.parts[at(user)].dependencies.uses) {
      if (application.parts[used].optional == Optional::declared) continue;
      uses.edges.emplace_back(user, static_cast<int>(used));
      if (reversed) std::swap(uses.edges.back().first, uses.edges.back().second);
    }
  return uses;
}

/// `part` is the service, or the quorum that stands for it. A voting quorum ranks as a database, because other parts
/// build on it.
Importance importance_of(const Part& part, const Part& service, const model::ServiceRole& role) {
  if (service.importance == Importance::database || (part.votes() && !role.cache)) return Importance::database;
  if (role.store || role.server) return role.cache ? Importance::cache : Importance::store;
  return service.service.data.may_stay_behind() ? Importance::files : Importance::other;
}

class PartLinker {
 public:
  PartLinker(const model::Cluster& cluster, Application& application)
      : cluster_(cluster), application_(application), parts_(application.parts), roles_(parts_.size(), nullptr) {}

  void link() {
    name_parts();
    add_edges();
    add_registries();
    choose_optional();
    add_entry();
  }

 private:
  void name_parts();
  void add_named(const std::vector<std::string>& names, std::vector<std::size_t>& to) const;
  void add_edges();
  void add_registries();
  Optional asked_for(std::size_t part) const;
  bool moves_with_host_port(std::size_t part) const;
  std::set<std::size_t> proxies_for_other_stacks() const;
  Optional kind_of_application() const;
  void mark_purposes_of_stacks(Optional kind);
  std::vector<int> needed_parts(Optional kind);
  void choose_optional();
  void add_entry();
  const model::Service& service_of(std::size_t part) const {
    return cluster_.services[static_cast<std::size_t>(roles_[part] - cluster_.roles.data())];
  }
  std::size_t standing_for(std::size_t part) const {
    return parts_[part].is_member() ? of_quorum_.at(*parts_[part].quorum) : part;
  }

  const model::Cluster& cluster_;
  Application& application_;
  std::vector<Part>& parts_;
  std::vector<const model::ServiceRole*> roles_;  // Each part has an entry, which is null unless it is a service.
  std::unordered_map<std::string_view, std::size_t> services_, others_;
  std::map<std::size_t, std::size_t> of_quorum_;  // Maps an index in Cluster::quorums to the quorum's part.
};

void PartLinker::name_parts() {
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    (parts_[i].kind == PartKind::service ? services_ : others_).emplace(parts_[i].id, i);
    if (parts_[i].kind == PartKind::quorum) of_quorum_.emplace(*parts_[i].quorum, i);
  }
  for (std::size_t i = 0; i < cluster_.roles.size(); ++i)
    if (const auto part = services_.find(cluster_.services[i].declared_name()); part != services_.end())
      roles_[part->second] = &cluster_.roles[i];
}

/// Jobs of Swarm and optional services without replicas are not parts.
void PartLinker::add_named(const std::vector<std::string>& names, std::vector<std::size_t>& to) const {
  for (const std::string& name : names)
    if (const auto service = services_.find(name); service != services_.end())
      to.push_back(standing_for(service->second));
    else if (const auto other = others_.find(name); other != others_.end())
      to.push_back(other->second);
}

void PartLinker::add_edges() {
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (roles_[i] == nullptr) continue;
    for (const std::string& name : roles_[i]->replicas)
      if (const auto replica = services_.find(name); replica != services_.end()) {
        parts_[i].dependencies.replicas.push_back(replica->second);
        parts_[replica->second].dependencies.primary = i;
      }
    for (const std::size_t part : {i, standing_for(i)}) {
      add_named(roles_[i]->uses, parts_[part].dependencies.uses);
      add_named(roles_[i]->routes, parts_[part].dependencies.routes);
      add_named(roles_[i]->behind, parts_[part].dependencies.behind);
      for (const std::string& stack : roles_[i]->unread_stacks)
        add_named({unread_part(stack).id}, parts_[part].dependencies.uses);
      parts_[part].stack = roles_[i]->stack;
      for (const std::string& name : roles_[i]->bound_to)
        if (const auto member = services_.find(name); member != services_.end())
          parts_[part].dependencies.uses.push_back(member->second);
      parts_[part].service.store = parts_[part].service.store || roles_[i]->store;
      parts_[part].importance = importance_of(parts_[part], parts_[i], *roles_[i]);
      if (!roles_[i]->uncertainty.empty())
        parts_[part].uncertainties.always = {Cause::settings, roles_[i]->uncertainty};
    }
  }
  for (const auto& [quorum, part] : of_quorum_)
    add_named(cluster_.quorums[quorum].uses, parts_[part].dependencies.uses);
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    sort_without(parts_[i].dependencies.uses, standing_for(i));
    sort_without(parts_[i].dependencies.routes, standing_for(i));
  }
}

/// A running task does not use its registry. The rule image-from-own-swarm makes it a condition of each restart.
void PartLinker::add_registries() {
  const stackfile::OwnRegistries registries(cluster_.services);
  for (const model::Service& service : cluster_.services) {
    const std::optional<stackfile::OwnRegistry> registry = registries.of(service);
    if (!registry || registry->service == nullptr || registry->guessed) continue;
    if (const auto part = services_.find(registry->service->name); part != services_.end())
      add_named({service.name}, parts_[part->second].dependencies.supplies);
  }
  for (std::size_t i = 0; i < parts_.size(); ++i) sort_without(parts_[i].dependencies.supplies, i);
}

/// A quorum is optional if all its members are.
Optional PartLinker::asked_for(std::size_t part) const {
  if (parts_[part].kind != PartKind::quorum) return roles_[part] == nullptr ? Optional::no : roles_[part]->optional;
  const model::DataQuorum& quorum = cluster_.quorums[*parts_[part].quorum];
  Optional all = quorum.services.empty() || !quorum.members.empty() ? Optional::no : Optional::declared;
  for (const std::string& name : quorum.services)
    if (const auto member = services_.find(name); member != services_.end())
      all = std::min(all, asked_for(member->second));
  return all;
}

/// Returns the proxies that are in front of a service of another stack, or share a network with one.
std::set<std::size_t> PartLinker::proxies_for_other_stacks() const {
  std::set<std::size_t> proxies;
  std::map<std::string_view, std::set<std::string_view>> stacks_on_network;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (roles_[i] == nullptr) continue;
    for (const model::Attachment& network : service_of(i).networks)
      if (network.name != "none") stacks_on_network[*network.name].insert(parts_[i].stack);
    for (const std::size_t front : parts_[i].dependencies.behind)
      if (parts_[front].stack != parts_[i].stack) proxies.insert(front);
  }
  const auto is_shared = [&](const model::Attachment& network) { return stacks_on_network[*network.name].size() > 1; };
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (roles_[i] != nullptr && roles_[i]->proxy && std::ranges::any_of(service_of(i).networks, is_shared))
      proxies.insert(i);
  return proxies;
}

/// Returns `tool` if only tools and proxies keep running, `job` if nothing does, and otherwise `no`.
Optional PartLinker::kind_of_application() const {
  Optional kind = Optional::job;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    const Part& part = parts_[i];
    if (!part.required || (part.kind != PartKind::service && part.kind != PartKind::quorum)) continue;
    const bool is_proxy = part.optional == Optional::no && roles_[i] != nullptr && roles_[i]->proxy;
    kind = std::min(kind, is_proxy ? Optional::tool : part.optional);
  }
  return kind;
}

/// Where tools are all that a stack runs behind its own proxies, they are its purpose.
void PartLinker::mark_purposes_of_stacks(Optional kind) {
  const auto runs = [&](std::size_t part) { return roles_[part] != nullptr && parts_[standing_for(part)].required; };
  const std::set<std::size_t> shared_proxies = proxies_for_other_stacks();
  std::set<std::string_view> with_own;
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (runs(i) && roles_[i]->optional == Optional::no && (!roles_[i]->proxy || shared_proxies.contains(i)))
      with_own.insert(parts_[i].stack);
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (!runs(i)) continue;
    const Optional own = roles_[i]->optional;
    parts_[i].serves_stack = own <= kind || (own == Optional::tool && !with_own.contains(parts_[i].stack));
  }
}

/// Makes the parts of the stacks that the verdict does not cover optional, and returns what the others are there for.
/// A stack of tools counts if the user gives its files or asks for it, and not if it merely runs beside an application.
std::vector<int> PartLinker::needed_parts(Optional kind) {
  const std::string& only = cluster_.only_stack;
  std::set<std::string_view> optional, listed;
  for (const model::StackSource& stack : cluster_.stacks) (stack.optional ? optional : listed).insert(stack.prefix);
  std::set<int> needed;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    Part& part = parts_[i];
    const bool of_stack =
        part.kind == PartKind::service || (part.quorum && !cluster_.quorums[*part.quorum].services.empty());
    const bool covered = !of_stack || (only.empty() ? !optional.contains(part.stack) : part.stack == only);
    const bool is_asked_for = part.serves_stack && (!only.empty() || listed.contains(part.stack));
    if (covered && (is_asked_for || (part.required && part.optional <= kind)))
      needed.insert(static_cast<int>(standing_for(i)));
    if (!covered && part.optional != Optional::declared) part.optional = Optional::stack;
  }
  return {needed.begin(), needed.end()};
}

void PartLinker::choose_optional() {
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (parts_[i].required) parts_[i].optional = asked_for(i);
  graph::Graph uses = graph_of_uses(application_, false);
  const Optional kind = kind_of_application();
  mark_purposes_of_stacks(kind);
  const std::vector<int> needed = needed_parts(kind);
  for (const int part : needed)
    for (const std::size_t front : parts_[at(part)].dependencies.behind)
      if (parts_[front].optional != Optional::declared) uses.edges.emplace_back(part, static_cast<int>(front));
  const std::vector<int> user = graph::DirectedGraph(uses).search_from(needed);
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (user[i] >= 0) parts_[i].optional = Optional::no;
    if (user[i] >= 0 && parts_[i].is_member()) parts_[i].required = true;  // A client knows no other member.
    if (parts_[i].optional != Optional::no) parts_[i].required = false;
    parts_[i].optional = parts_[standing_for(i)].optional;  // Quorums come before services.
  }
}

/// A port in host mode is open only on the nodes that run a task.
bool PartLinker::moves_with_host_port(std::size_t part) const {
  const model::Service& service = service_of(part);
  return !service.is_global() && !parts_[part].service.pinned &&
         std::ranges::any_of(service.ports, &model::PortMapping::is_host);
}

/// Stores and registries often publish a port for their administrators, so they count only if nothing else has one.
void PartLinker::add_entry() {
  std::vector<std::size_t> proxies, servers, stores;
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (roles_[i] != nullptr && (roles_[i]->published || roles_[i]->routed) && parts_[standing_for(i)].required)
      (roles_[i]->proxy && roles_[i]->published                    ? proxies
       : roles_[i]->store || stackfile::is_registry(service_of(i)) ? stores
                                                                   : servers)
          .push_back(standing_for(i));
  const std::size_t index = others_.at("entry");
  Part& entry = parts_[index];
  entry.dependencies.includes = !proxies.empty() ? proxies : !servers.empty() ? servers : stores;
  sort_without(entry.dependencies.includes, index);
  entry.dependencies.uses = entry.dependencies.includes;
  std::map<std::size_t, std::vector<std::size_t>> published;  // Lists for each quorum the members that publish ports.
  for (std::size_t i = 0; i < parts_.size(); ++i)
    if (roles_[i] != nullptr && roles_[i]->published && parts_[i].is_member()) published[standing_for(i)].push_back(i);
  for (const auto& [quorum, members] : published)
    if (const Part& only = parts_[members.front()]; members.size() == 1 && only.members.total == 1 &&
                                                    parts_[quorum].members.total > 1 &&
                                                    std::ranges::binary_search(entry.dependencies.includes, quorum))
      parts_[quorum].basis.conditions.push_back(
          {"port-of-one-member", "no client needs the port that only {} publishes", {only.id}});
  if (entry.dependencies.includes.empty() || entry.basis.coverage != Coverage::absent) return;
  for (const std::size_t each : entry.dependencies.includes)
    if (Part& part = parts_[each]; roles_[each] != nullptr && moves_with_host_port(each))
      part.basis.conditions.push_back(
          {"host-port-moves",
           "clients can reach {} at a new address, because a port in host mode moves with its task",
           {part.id}});
  entry.basis.coverage = Coverage::checked;
  entry.basis.not_checked.clear();
  entry.required = true;
  entry.members.needs = 0;
  entry.basis.note = "your DNS or load balancer skips dead nodes";
}

}  // namespace

void link_parts(const model::Cluster& cluster, Application& application) {
  if (!cluster.roles.empty()) PartLinker(cluster, application).link();
}

Users::Users(const Application& application) : application_(application), used_by_(graph_of_uses(application, true)) {}

Users::Of Users::of(const Part& part) const {
  const int used = static_cast<int>(&part - application_.parts.data());
  const std::vector<int> through = used_by_.search_from(std::span(&used, 1));
  Of users;
  for (std::size_t i = 0; i < through.size(); ++i)
    if (const Part& user = application_.parts[i];
        through[i] >= 0 && &user != &part && !user.is_member() && user.kind != PartKind::entry)
      (through[i] == used ? users.direct : users.further).push_back(&user);
  return users;
}

std::vector<std::vector<const Part*>> Users::blocked_by(std::span<const Outcome> outcomes) const {
  const std::vector<Part>& parts = application_.parts;
  std::vector<std::vector<const Part*>> blocked(parts.size());
  for (int used = 0; used < std::ssize(parts); ++used) {
    if (!outcomes[at(used)].stops()) continue;
    const std::vector<int> through = used_by_.search_from(std::span(&used, 1));
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const bool own_quorum = parts[i].is_member() && parts[i].quorum == parts[at(used)].quorum;
      if (i != at(used) && (through[i] >= 0 || (own_quorum && parts[at(used)].kind == PartKind::quorum)))
        blocked[i].push_back(&parts[at(used)]);
    }
  }
  return blocked;
}

std::vector<int> count_users(const Application& application) {
  std::vector<int> users(application.parts.size(), 0);
  for (const Part& part : application.parts)
    for (const std::size_t used : part.dependencies.uses)
      users[used] += part.required && part.kind != PartKind::entry ? 1 : 0;
  return users;
}

}  // namespace planner::application
