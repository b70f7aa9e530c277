#pragma once
// Turns a spec into a cluster: replaces names by indices, fills in defaults, reports mistakes. One file for each part.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/reference_names.hpp"
#include "planner/input/layout/decode.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// `domains = ["hetzner"]` on a place or pool: the same as listing it in that domain.
struct Membership {
  Located<std::string> domain;
  std::optional<model::PlaceIndex> place;
  std::optional<model::PoolIndex> pool;
};

/// A name that is wrong wherever it is written.
struct WrongName {
  std::size_t finding = 0;  // its error, as an index in the decoder's findings
  std::set<int> other_lines = {};

  explicit WrongName(std::size_t index) : finding(index) {}
};

/// Facts about the roles, before any node exists.
struct RolesUsed {
  std::optional<text::SourceRange> manager, worker, service;  // first of each, without edges
  bool any = false;
};

struct Resolver {
  const Spec& spec;
  Decoder& decoder;
  model::Cluster cluster;
  RolesUsed roles;
  std::vector<Membership> memberships;
  std::map<std::tuple<model::PlaceIndex, model::Role, std::string>, int>
      next_index;                                                  // for {index}, by place, role and pattern
  std::int64_t nodes = 0;                                          // total, including autoscaled pools
  std::unordered_map<std::string_view, model::PlaceIndex> places;  // by id, once all places exist
  std::unordered_map<std::string_view, model::NodeIndex> hosts;
  std::unordered_map<std::string_view, model::DomainIndex> domains;  // only declared ones
  std::optional<model::ReferenceNames> names = {};  // of places and domains; made when a reference is not a whole name
  std::map<std::string, WrongName, std::less<>> wrong_names = {};
  int failed_references = 0;
  std::vector<Located<std::string>> labels_like_levels = {};  // ordinary labels, unless the layout has that level
  int managers = 0;
  std::size_t members = 0;  // of all declared domains
};

/// Attributes that a place inherits from those around it.
struct Inherited {
  TextMap labels;  // the innermost place wins
  std::string engine;
  bool edge = false;
};

void resolve_control(Resolver& resolver);
void check_defaults(Resolver& resolver);
void resolve_places(Resolver& resolver);
void resolve_pools(Resolver& resolver, const PlaceSpec& spec, model::PlaceIndex place, const Inherited& inherited);
void resolve_names(Resolver& resolver);  // checks that ids are unique; fills the look-ups
void check_addresses_once(Resolver& resolver);
void resolve_homes(Resolver& resolver);
void resolve_domains(Resolver& resolver);
void resolve_goals(Resolver& resolver);
void resolve_availability(Resolver& resolver);
void resolve_links(Resolver& resolver);
void resolve_latency(Resolver& resolver);
void resolve_network(Resolver& resolver);
void resolve_login(Resolver& resolver);
void resolve_stacks(Resolver& resolver);
std::vector<model::Role> resolve_roles(Resolver& resolver, const Texts& on, std::string_view table);
std::vector<model::Service> resolve_services(Resolver& resolver, const std::deque<ServiceSpec>& tables,
                                             const model::StackSource& stack);
void resolve_quorums(Resolver& resolver);
void resolve_data_plane(Resolver& resolver);
void resolve_dns(Resolver& resolver);
void resolve_residency(Resolver& resolver);
void note_written(Resolver& resolver);

/// Reports a duplicate name, with both lines.
void report_duplicate(Resolver& resolver, const std::string& id, text::SourceRange first, text::SourceRange second,
                      const std::string& hint = {});

std::optional<model::Role> role_named(std::string_view name);

text::SourceRange where_of(const model::Topology& topology, model::NodeIndex node);

/// Reports a level that this layout lacks, with the nearest one, and returns false.
bool known_level(Resolver& resolver, const Located<std::string>& level, std::string_view what);

/// A place or declared domain, by its id or an end of the id that no other has; a complete host name; or PLACE:ROLE.
struct Reference {
  std::optional<model::PlaceIndex> place;
  std::optional<model::Role> role;  // with place: only its nodes with that role
  std::optional<model::NodeIndex> node;
  std::optional<model::DomainIndex> domain;
};

/// Reports an invalid reference and returns nullopt. `what` is the key that contains it ("domains.provider.hetzner").
std::optional<Reference> find_reference(Resolver& resolver, const Located<std::string>& text, std::string_view what);

/// Reports a name that is wrong, once however often it is written.
void report_wrong_name(Resolver& resolver, const Located<std::string>& name, std::string message,
                       std::string help = {});

/// Adds to the error of each wrong name on which other lines the name is.
void list_other_lines(Resolver& resolver);

/// The names that a reference may shorten.
const model::ReferenceNames& reference_names(Resolver& resolver);

/// Resolves a place; reports anything else.
std::optional<model::PlaceIndex> find_place(Resolver& resolver, const Located<std::string>& text,
                                            std::string_view what);

/// "FR" is one country, "europe" all of a continent. Reports anything else.
std::vector<std::string> find_countries(Resolver& resolver, const Located<std::string>& text, std::string_view what);

/// Reports user labels that Swarm cannot use or that swarmplan sets itself.
void check_labels(Resolver& resolver, const TextMap& labels);
void resolve_node_labels(Resolver& resolver);  // of [cluster]; it changes the numbers of the pools
void check_level_labels(Resolver& resolver);   // once all places exist

/// Sorts labels; for a duplicate key the last entry wins.
model::Labels merge_labels(const TextMap& labels);

}  // namespace planner::layout
