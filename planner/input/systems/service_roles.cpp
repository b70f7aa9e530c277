// The user's declarations override the roles that the settings suggest. A service stays required even if no dependency
// on it is found, unless it is a known tool.
#include "planner/input/systems/service_roles.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/plain_replicas.hpp"
#include "planner/input/systems/side_services.hpp"
#include "planner/input/systems/store_hosts.hpp"
#include "planner/input/systems/unusable_labels.hpp"

namespace planner::systems {
namespace {

constexpr std::size_t kMostNamesSuggested = 100;  // Each suggestion compares a name with all services.
constexpr std::size_t kMostWithOneName = 50;      // At most this many services that share an alias are followed.

const model::Pair* label_named(const model::Service& service, std::string_view key) {
  const auto found = std::ranges::find_if(service.labels, [&](const model::Pair& each) { return each.name == key; });
  return found == service.labels.end() ? nullptr : &*found;
}

/// Returns the last component of the image name, or "caddy-docker-proxy" for a custom build of Caddy with that module.
std::string proxy_program(const model::Service& service) {
  const std::string image = program_name(service);
  return contains_any(image, {"caddy"}) && settings_of(service).runs({"docker-proxy"}) ? "caddy-docker-proxy" : image;
}

class RoleFinder {
 public:
  RoleFinder(std::span<const NamedService> services, std::span<const model::DataQuorum> quorums)
      : services_(services), names_(services), store_hosts_(services, names_) {
    for (const model::DataQuorum& quorum : quorums) {
      quorums_.insert(quorum.id);
      bystanders_.insert(quorum.bystanders.begin(), quorum.bystanders.end());
      for (const std::string& name : quorum.suspected ? std::vector<std::string>() : quorum.services)
        members_.emplace(name, &quorum);
      if (!quorum.assumed) declared_.insert(quorum.services.begin(), quorum.services.end());
    }
    for (const NamedService& named : services) roles_.of.push_back(role_of(named));
    mark_side_services(services, roles_.of);
    for (const auto& [replica, primary] : find_plain_replicas(services, names_)) {
      roles_.of[primary].replicas.push_back(services[replica].service->declared_name());
      mark_bystander(replica);
    }
    for (std::size_t i = 0; i < services.size(); ++i)
      if (bystanders_.contains(services[i].service->name)) mark_bystander(i);
  }

  Roles find(Uses uses) {
    const auto may_be_off = [](const NamedService& named) { return named.service->count() == 0; };
    const bool infers = uses == Uses::inferred || std::ranges::any_of(services_, may_be_off);
    for (std::size_t i = 0; i < services_.size(); ++i) {
      const model::Service& service = *services_[i].service;
      if (const model::Pair* label = label_named(service, model::kOptionalLabel))
        roles_.of[i].optional = plain_text(label->value) == "true" ? model::Optional::declared : model::Optional::no;
      check_labels(i);
      if (service.uses)
        follow_uses(i, *service.uses, "uses", roles_.in_spec);
      else if (const model::Pair* label = label_named(service, model::kUsesLabel))
        follow_uses(i, names_in(*label), fmt::format("deploy.labels.{}", model::kUsesLabel), roles_.in_label);
      else if (infers && !service.placeholder)
        infer_uses(i);
      if (roles_.of[i].proxy) add_routes(i);
    }
    mark_turned_off();
    mark_agents(services_, roles_.of);
    return std::move(roles_);
  }

 private:
  model::ServiceRole role_of(const NamedService& named) const;
  void mark_bystander(std::size_t service);
  void mark_turned_off();
  static std::vector<model::Text> names_in(const model::Pair& label);
  void check_labels(std::size_t service);
  void follow_uses(std::size_t user, const std::vector<model::Text>& names, std::string_view key,
                   std::vector<text::Finding>& errors);
  std::string nearest_name(std::string_view name, const std::string& stack);
  void infer_uses(std::size_t user);
  void add_bound_members(std::size_t user, const std::set<std::size_t>& named);
  void add_routes(std::size_t proxy);
  void add_use(std::size_t user, std::size_t used);

  std::span<const NamedService> services_;
  ServiceNames names_;
  StoreHosts store_hosts_;
  std::set<std::string> quorums_, bystanders_;
  std::set<std::string> declared_;  // These services are members of declared quorums.
  std::map<std::string, const model::DataQuorum*> members_;
  /// Maps each proxy program to the services that it routes to.
  std::map<std::string, std::vector<std::size_t>> routed_;
  std::size_t suggested_ = 0;
  Roles roles_;
};

model::ServiceRole RoleFinder::role_of(const NamedService& named) const {
  const model::Service& service = *named.service;
  const auto is_host = [](const model::Attachment& network) { return network.name == "host"; };
  model::ServiceRole role;
  if (service.placeholder) return role;
  role.proxy = catalogue::is_proxy(service) || proxy_program(service) != program_name(service);
  role.published = !service.ports.empty() || catalogue::has_role(service, catalogue::Role::tunnel) ||
                   (role.proxy && std::ranges::any_of(service.networks, is_host));
  role.store = members_.contains(service.name) || is_store(service);
  role.sealed = sealed_of(service);
  role.cache = role.store &&
               (catalogue::has_role(service, catalogue::Role::cache) ||
                contains_any(program_name(service), {"redis", "valkey"}) || contains_any(short_name(named), {"cache"}));
  role.routed = asks_for_requests(service, "traefik") || asks_for_requests(service, "caddy-docker-proxy") ||
                asks_for_requests(service, "nginx-proxy");
  role.server = server_of(service).has_value();
  return role;
}

/// Marks a server as optional because its cluster or its primary works without it. The server is still required if a
/// required service uses it.
void RoleFinder::mark_bystander(std::size_t service) {
  model::ServiceRole& role = roles_.of[service];
  if (!role.published && role.optional == model::Optional::no) role.optional = model::Optional::tool;
}

/// A table of tasks counts as replicas only those that have a node, so it cannot show that a service is turned off.
void RoleFinder::mark_turned_off() {
  const auto has_no_replicas = [](const model::Service& service) {
    return !service.is_global() && service.count() == 0 && !service.listed;
  };
  std::set<std::string_view> used;
  for (std::size_t i = 0; i < services_.size(); ++i) {
    if (has_no_replicas(*services_[i].service)) continue;
    used.insert(services_[i].service->declared_name());  // A service in several zones runs while one of them does.
    used.insert(roles_.of[i].uses.begin(), roles_.of[i].uses.end());
    used.insert(roles_.of[i].routes.begin(), roles_.of[i].routes.end());
  }
  for (std::size_t i = 0; i < services_.size(); ++i) {
    const model::Service& service = *services_[i].service;
    model::ServiceRole& role = roles_.of[i];
    if (has_no_replicas(service) && role.optional == model::Optional::no && !role.published && !role.routed &&
        role.uncertainty.empty() && !used.contains(service.declared_name()) && !members_.contains(service.name) &&
        label_named(service, model::kOptionalLabel) == nullptr)
      role.optional = model::Optional::off;
  }
}

std::vector<model::Text> RoleFinder::names_in(const model::Pair& label) {
  std::vector<model::Text> names;
  std::string list = label.value.has_variable() ? plain_text(label.value) : *label.value;
  for (std::string& name : split_at(list, ", \t\n\"'[]")) names.emplace_back(std::move(name), label.name.where);
  return names;
}

void RoleFinder::check_labels(std::size_t service) {
  const NamedService& named = services_[service];
  model::ServiceRole& role = roles_.of[service];
  for (UnusableLabel& label : unusable_labels(named, declared_.contains(named.service->name))) {
    if (!label.finding.message.empty()) roles_.in_label.push_back(std::move(label.finding));
    if (label.uncertainty.empty()) continue;
    role.uncertainty = std::move(label.uncertainty);
    if (role.optional != model::Optional::declared) role.optional = model::Optional::no;
  }
}

std::string RoleFinder::nearest_name(std::string_view name, const std::string& stack) {
  if (++suggested_ > kMostNamesSuggested) return "";
  std::vector<std::string> known{"database", "storage"};
  known.insert(known.begin(), quorums_.begin(), quorums_.end());
  for (const NamedService& named : services_)
    known.push_back(named.stack.empty() ? named.service->name : short_name(named));
  const std::vector<std::string_view> views(known.begin(), known.end());
  const std::string nearest(text::meant_word(name, views));
  // A short name that several other stacks have does not choose a service.
  const auto service = std::ranges::find(services_, nearest, short_name);
  return service != services_.end() && names_.named(nearest, stack).empty() ? service->service->name : nearest;
}

void RoleFinder::follow_uses(std::size_t user, const std::vector<model::Text>& names, std::string_view key,
                             std::vector<text::Finding>& errors) {
  const NamedService& named = services_[user];
  model::ServiceRole& role = roles_.of[user];
  for (const model::Text& name : names) {
    const std::span<const std::size_t> found = names_.named(text::lower_case(*name), named.stack);
    const std::string in_stack = named.stack + "_" + *name;
    for (const std::size_t used : found) add_use(user, used);
    if (!found.empty()) continue;
    if (quorums_.contains(*name) || quorums_.contains(in_stack) || name == "database" || name == "storage") {
      role.uses.push_back(quorums_.contains(in_stack) ? in_stack : *name);
      continue;
    }
    role.uncertainty =
        fmt::format("it is declared to use {}, which is not a service or a quorum", text::shortened(*name));
    if (name->starts_with('$')) continue;
    const std::string near = nearest_name(*name, named.stack);
    errors.push_back(
        {.message = fmt::format("services.{}.{}: there is no service or quorum {}{}", named.service->name, key,
                                text::shortened(*name), near.empty() ? "" : fmt::format("; did you mean {}?", near)),
         .where = name.where,
         .place = named.service->name,
         .help = "name services or quorums of this input, or database or storage for those outside it"});
  }
}

/// A job in `depends_on` has ended before its user starts. A proxy names the services behind it, and tools.
void RoleFinder::infer_uses(std::size_t user) {
  const NamedService& named = services_[user];
  std::set<std::size_t> used, routed, hosts;
  const bool front = roles_.of[user].proxy && roles_.of[user].published;
  for (const std::string& name : named.service->depends_on)
    for (const std::size_t other : names_.named(text::lower_case(name), named.stack))
      if (roles_.of[other].optional != model::Optional::job)
        (front && !roles_.of[other].store ? routed : used).insert(other);
  std::set<const std::size_t*> followed;  // Many services may share an alias.
  for (const HostWord& word :
       is_store(*named.service) ? store_hosts_.of(named) : host_words_of(settings_of(*named.service))) {
    const std::span<const std::size_t> found = names_.resolve(word.name, named.stack);
    if (found.empty() || (!word.certain && !roles_.of[found.front()].store) || !followed.insert(found.data()).second)
      continue;
    for (const std::size_t other : found.first(std::min(found.size(), kMostWithOneName))) {
      (front && roles_.of[other].optional == model::Optional::tool ? routed : used).insert(other);
      hosts.insert(other);
    }
  }
  for (const std::size_t other : used)  // A member lists all its peers, including those that it does not need.
    if (!members_.contains(named.service->name) || !bystanders_.contains(services_[other].service->name))
      add_use(user, other);
  add_bound_members(user, hosts);
  for (const std::size_t other : routed) roles_.of[user].routes.push_back(services_[other].service->declared_name());
}

void RoleFinder::add_use(std::size_t user, std::size_t used) {
  roles_.of[user].uses.push_back(services_[used].service->declared_name());
}

/// A client that names one member stops with it, unless it learns the others from that member or from Sentinels.
void RoleFinder::add_bound_members(std::size_t user, const std::set<std::size_t>& named) {
  // MySQL Router reads the members from the cluster.
  if (program_name(*services_[user].service) == "mysql-router") return;
  std::map<const model::DataQuorum*, std::vector<const model::Service*>> known;
  for (const std::size_t other : named)
    if (const auto member = members_.find(services_[other].service->name); member != members_.end())
      known[member->second].push_back(services_[other].service);
  const auto own = members_.find(services_[user].service->name);
  const auto asks_sentinels = [&](const System& system) {
    return system.promoted_by_uses &&
           std::ranges::any_of(known, [&](const auto& each) { return each.first->system == system.uses; });
  };
  for (const auto& [quorum, members] : known) {
    const System* system = find_system(quorum->system);
    if (system == nullptr || system->clients_learn || members.size() > 1 || quorum->services.size() < 2 ||
        members.front()->count() > 1 || asks_sentinels(*system) ||
        (own != members_.end() && (own->second == quorum || !system->binds_other_stores)))
      continue;
    roles_.of[user].bound_to.push_back(members.front()->declared_name());
  }
}

void RoleFinder::add_routes(std::size_t proxy) {
  const auto [found, fresh] = routed_.try_emplace(proxy_program(*services_[proxy].service));
  for (std::size_t i = 0; fresh && i < services_.size(); ++i)
    if (asks_for_requests(*services_[i].service, found->first) ||
        asks_for_requests({.labels = services_[i].container_labels}, found->first))
      found->second.push_back(i);
  for (const std::size_t other : found->second)
    roles_.of[proxy].routes.push_back(services_[other].service->declared_name());
}

}  // namespace

Roles find_roles(std::span<const NamedService> services, std::span<const model::DataQuorum> quorums, Uses uses) {
  return RoleFinder(services, quorums).find(uses);
}

}  // namespace planner::systems
