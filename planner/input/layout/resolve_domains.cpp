// Declared failure domains, and the list of all domains and levels.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

bool is_reserved(std::string_view kind) {
  constexpr std::string_view kReserved[] = {"group", "region", "zone", "rack", "node", "domain", "role"};
  return std::find(std::begin(kReserved), std::end(kReserved), kind) != std::end(kReserved);
}

/// A declared domain in progress: first its own references, then those of the domains that it contains.
struct Declared {
  model::FailureDomain domain;
  const Texts* members;
  std::vector<std::pair<std::size_t, text::SourceRange>> inner = {};  // domains that it contains, with positions
  enum class State { fresh, open, done } state = State::fresh;
};

void check_name(Resolver& resolver, const Located<std::string>& name) {
  if (kPlaceName.accepts(name.value)) return;
  resolver.decoder.error("invalid-name", name.where,
                         fmt::format("domains: \"{}\" is not {}", name.value, kPlaceName.words));
}

/// Names that differ only in case most likely mean one domain, so the first one contains the others.
void join_spellings(std::vector<Declared>& declared) {
  std::map<std::string, std::size_t> firsts;
  for (std::size_t i = 0; i < declared.size(); ++i)
    if (const auto [first, is_new] = firsts.emplace(text::lower_case(declared[i].domain.id), i); !is_new)
      declared[first->second].inner.emplace_back(i, declared[i].domain.where);
}

std::vector<Declared> collect(Resolver& resolver) {
  std::vector<Declared> declared;
  for (const TextListEntry& entry : resolver.spec.domains) {
    check_name(resolver, entry.key);
    if (!entry.is_table) {
      declared.push_back({{entry.key.value, "domain", {}, {}, {}, entry.key.where}, &entry.items});
      continue;
    }
    if (is_reserved(entry.key.value))
      resolver.decoder.error("invalid-name", entry.key.where,
                             fmt::format("domains.{0}: a kind of domain may not be called {0}, which is a built-in "
                                         "kind",
                                         entry.key.value));
    for (const TextListEntry& inner : entry.entries) {
      check_name(resolver, inner.key);
      resolver.decoder.count_copy(inner.key.where, 2 * entry.key.value.size());
      declared.push_back(
          {{entry.key.value + "." + inner.key.value, entry.key.value, {}, {}, {}, inner.key.where}, &inner.items});
    }
  }
  std::stable_sort(declared.begin(), declared.end(), [](const Declared& a, const Declared& b) {
    return std::tie(a.domain.level, a.domain.id) < std::tie(b.domain.level, b.domain.id);
  });
  join_spellings(declared);
  return declared;
}

/// Call it before the members are added.
void count_members(Resolver& resolver, const model::FailureDomain& domain, std::size_t members) {
  resolver.members += members;
  if (resolver.members > text::kMostMembers)
    resolver.decoder.refuse(domain.where,
                            fmt::format("with {} the domains have more than {} members: that many are not planned",
                                        text::shortened(domain.id), text::kMostMembers),
                            "a node counts in each domain that holds it: declare fewer or smaller domains");
}

void add_pool(Resolver& resolver, model::FailureDomain& domain, model::PoolIndex index) {
  const model::Pool& pool = resolver.cluster.topology.pools[index];
  count_members(resolver, domain, pool.scaling ? 1 : static_cast<std::size_t>(pool.node_count));
  if (pool.scaling) domain.pools.push_back(index);
  for (const model::NodeIndex node : model::nodes_of(pool)) domain.nodes.push_back(node);
}

void add_place(Resolver& resolver, model::FailureDomain& domain, model::PlaceIndex index,
               std::optional<model::Role> role) {
  const model::Topology& topology = resolver.cluster.topology;
  const model::Place& place = topology.places[index];
  count_members(resolver, domain, 1);
  if (!role) domain.whole_places.push_back(index);
  for (const model::PoolIndex pool : model::pools_of(place))
    if (!role || topology.pools[pool].role == *role) add_pool(resolver, domain, pool);
}

void add_members(Resolver& resolver, Declared& declared) {
  const std::string what = "domains." + declared.domain.id;
  for (const Located<std::string>& member : *declared.members) {
    const std::optional<Reference> reference = find_reference(resolver, member, what);
    if (!reference) continue;
    if (reference->place) add_place(resolver, declared.domain, *reference->place, reference->role);
    if (reference->node) declared.domain.nodes.push_back(*reference->node);
    if (reference->domain) declared.inner.emplace_back(at(reference->domain->value()), member.where);
  }
}

std::string declared_hint(const Resolver& resolver, std::string_view name) {
  std::vector<std::string_view> ids;
  for (const auto& [id, index] : resolver.domains) ids.push_back(id);
  std::ranges::sort(ids);
  const std::string_view near = text::nearest(name, ids);
  return near.empty() ? "declare it under [domains]" : fmt::format("did you mean {}?", near);
}

void add_memberships(Resolver& resolver, std::vector<Declared>& declared) {
  for (const Membership& membership : resolver.memberships) {
    const std::string& name = membership.domain.value;
    auto found = resolver.domains.find(name);
    if (found == resolver.domains.end()) found = resolver.domains.find(reference_names(resolver).full_name(name));
    if (found == resolver.domains.end()) {
      report_wrong_name(resolver, membership.domain,
                        fmt::format("domains: {} is not declared; {}", name, declared_hint(resolver, name)));
      continue;
    }
    model::FailureDomain& domain = declared[at(found->second.value())].domain;
    if (membership.place) add_place(resolver, domain, *membership.place, std::nullopt);
    if (membership.pool) add_pool(resolver, domain, *membership.pool);
  }
}

template <class T>
void make_set(std::vector<T>& list) {
  std::sort(list.begin(), list.end());
  list.erase(std::unique(list.begin(), list.end()), list.end());
}

template <class T>
void append(std::vector<T>& to, const std::vector<T>& from) {
  to.insert(to.end(), from.begin(), from.end());
}

/// Adds the members of the contained domains to each domain. Finishes inner domains first. Uses an explicit stack,
/// since chains may be long.
void unite(Resolver& resolver, std::vector<Declared>& declared, std::size_t root) {
  std::vector<std::pair<std::size_t, std::size_t>> path{{root, 0}};  // domain, number of `inner` entries done
  while (!path.empty()) {
    auto& [index, next] = path.back();
    Declared& here = declared[index];
    here.state = Declared::State::open;
    if (next == here.inner.size()) {
      for (const auto& [inner, where] : here.inner) {
        if (declared[inner].state != Declared::State::done) continue;
        const model::FailureDomain& part = declared[inner].domain;
        count_members(resolver, here.domain, part.nodes.size() + part.pools.size() + part.whole_places.size());
        append(here.domain.nodes, part.nodes);
        append(here.domain.pools, part.pools);
        append(here.domain.whole_places, part.whole_places);
      }
      make_set(here.domain.nodes);
      make_set(here.domain.pools);
      make_set(here.domain.whole_places);
      here.state = Declared::State::done;
      path.pop_back();
      continue;
    }
    const auto [inner, where] = here.inner[next++];
    if (declared[inner].state == Declared::State::open)
      resolver.decoder.error("unknown-reference", where,
                             fmt::format("domains.{}: names itself in a circle", here.domain.id));
    if (declared[inner].state == Declared::State::fresh) path.emplace_back(inner, 0);
  }
}

void list_levels(model::Topology& topology) {
  for (model::Level level : {model::Level::group, model::Level::region, model::Level::zone, model::Level::rack})
    if (model::count_places(topology, level) > 0) topology.levels.emplace_back(model::name_of(level));
  for (const model::FailureDomain& domain : topology.domains)
    if (!domain.place && (topology.levels.empty() || topology.levels.back() != domain.level))
      topology.levels.push_back(domain.level);
  topology.levels.emplace_back("node");
}

}  // namespace

void resolve_domains(Resolver& resolver) {
  model::Topology& topology = resolver.cluster.topology;
  for (const model::PlaceIndex i : topology.places.indices()) {
    const model::Place& place = topology.places[i];
    topology.domains.push_back({place.id, std::string(model::name_of(place.level)), i, {}, {}, place.where});
  }
  std::vector<Declared> declared = collect(resolver);
  for (std::size_t i = 0; i < declared.size(); ++i) {
    const model::FailureDomain& domain = declared[i].domain;
    const auto [first, fresh] = resolver.domains.emplace(domain.id, model::DomainIndex(i));
    if (!fresh || resolver.places.contains(domain.id) || resolver.hosts.contains(domain.id))
      resolver.decoder.error(
          "duplicate-name", domain.where,
          fmt::format("{} is used twice: every name of a node, location or domain is used once", domain.id));
  }
  resolver.names.reset();
  add_memberships(resolver, declared);
  for (Declared& entry : declared) {
    add_members(resolver, entry);
  }
  for (std::size_t i = 0; i < declared.size(); ++i)
    if (declared[i].state == Declared::State::fresh) unite(resolver, declared, i);
  for (Declared& entry : declared) topology.domains.push_back(std::move(entry.domain));
  resolver.names.reset();
  resolver.domains.clear();  // its keys refer to strings that were moved
  for (const model::DomainIndex i : topology.domains.indices())
    if (!topology.domains[i].place) resolver.domains.emplace(topology.domains[i].id, i);
  list_levels(topology);
}

}  // namespace planner::layout
