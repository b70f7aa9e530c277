// Question: which servers of one system are one cluster? Idea: join two servers if one names the other, if both name
// the same address, or if a connection string lists both. Servers whose settings name nobody, because these are in a
// file or were left out of a snapshot, are joined if their names differ only in a number. Servers that give different
// names for their cluster are never joined. Example: a1 and a2 list "a1,a2", b1 and b2 list "b1,b2": two clusters.
// The cost is one look-up for each address.
#include "planner/input/systems/group_servers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/input/systems/known/replica_set_script.hpp"
#include "planner/input/systems/named_hosts.hpp"
#include "planner/input/systems/nested_settings.hpp"

namespace planner::systems {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::size_t kMostInReplicaSet = 50;

std::string with_last_number_as(std::string name, std::string_view other) {
  const std::size_t last = name.find_last_of(kDigits);
  if (last == std::string::npos) return name;
  const std::size_t first = name.find_last_not_of(kDigits, last) + 1;
  return name.replace(first, last + 1 - first, other);
}

/// Returns true for a cluster name that users copy from a manual, such as "rs0".
bool is_name_from_manual(const std::string& cluster) {
  return contains_any(" rs replica replicaset replset dc ", {" " + stem_of(cluster) + " "});
}

std::vector<NamedService> named_of(const std::vector<Member>& servers) {
  std::vector<NamedService> named;
  for (const Member& server : servers) named.push_back(*server.named);
  return named;
}

class ServerGroups {
 public:
  explicit ServerGroups(std::vector<Member> servers)
      : servers_(std::move(servers)), parent_(servers_.size()), names_(named_of(servers_)) {
    std::iota(parent_.begin(), parent_.end(), std::size_t{0});
    for (const Member& server : servers_) clusters_.push_back(server.config.cluster);
  }

  /// Joins each server with those that it names, and with those that name the same address.
  void follow_peers() {
    std::map<std::pair<const std::size_t*, std::string>, std::size_t> followed;
    for (std::size_t i = 0; i < servers_.size(); ++i)
      for (const std::string& address : servers_[i].config.peers) {
        const std::string& stack = servers_[i].named->stack;
        const std::span<const std::size_t> named = names_.resolve(address, stack);
        // All servers may share one alias: it is followed once.
        const auto [first, fresh] = followed.emplace(std::pair(named.data(), servers_[i].config.cluster), i);
        for (const std::size_t other : fresh || named.empty() ? named : std::span<const std::size_t>(&first->second, 1))
          join(i, other);
        if (!named.empty()) placed_.insert(i);
        const bool itself = has_word(address, {"0.0.0.0", "localhost", "127.0.0.1", "{{"});
        const bool everywhere = contains_any(address, {"."}) && !address.starts_with("tasks.");
        if (named.empty() && !itself && (!is_replicated(i) || servers_[i].config.weight == 0))
          join_by_key((everywhere ? "" : stack) + " at " + address, i);
      }
  }

  /// Reads "mongodb://a,b,c/" and the members in "rs.initiate(…)".
  void follow_list(std::string_view text, const std::string& stack, bool script) {
    const bool replica_set = script || has_word(text, {"replicaset="});
    std::optional<std::size_t> first;
    for (const std::string& part : split_at(with_plain_numbers(without_tags(text)), "{}")) {
      ProgramSettings settings;
      settings.settings = settings_within(part);
      for (const std::string& address : addresses_in(part)) {
        if (script && !contains_any(address, {":"}) && address != settings.value({"host"})) continue;
        const std::span<const std::size_t> named = names_.resolve(address, stack);
        for (const std::size_t i : named.first(std::min(named.size(), kMostInReplicaSet))) {
          add_member_settings(settings, servers_[i].config);
          if (first && *first != i) join_listed(*first, i, replica_set);
          if (!first) first = i;
          listed_.insert(i);
          if (script) initiated_.insert(i);
        }
      }
    }
  }

  /// `text` is a script that makes `change` to the replica set of the servers that it names.
  void mark_uncertain(std::string_view text, const std::string& stack, std::string_view change) {
    for (const std::string& address : addresses_in(text))
      for (const std::size_t i : names_.resolve(address, stack))
        servers_[i].config.uncertainty =
            fmt::format("a script sets {}, and swarmplan does not know how that changes what MongoDB survives", change);
  }

  /// With `by_name`, the name of a cluster is all that its servers know of each other.
  void join_siblings(bool by_name) {
    std::map<std::string, std::vector<std::size_t>> namesakes;  // The key has the stack and the cluster name.
    for (std::size_t i = 0; i < servers_.size(); ++i) {
      const Member& server = servers_[i];
      if (placed_.contains(i) || server.config.listed == 1 || server.config.sign.empty()) continue;
      if (server.config.by_file && met_.contains(i)) continue;
      if (by_name && !server.config.cluster.empty()) join_by_key(server.named->stack + " named", i);
      if (is_replicated(i) && server.config.cluster.empty() && !server.config.by_file) continue;
      const std::string cluster = server.named->stack + " " + server.config.cluster;
      // Sentinels that watch different hosts, or etcd members that list different ones, are not siblings.
      if (!server.config.peers.empty() && (met_.contains(i) || is_replicated(i))) continue;
      join_by_key(cluster + " like " + stem_of(short_name(*server.named)), i);
      if (!server.config.cluster.empty()) namesakes[cluster].push_back(i);
    }
    for (const auto& [cluster, servers] : namesakes) join_namesakes(servers);
  }

  /// A server that a script of its own starts shows no settings. It belongs to its siblings if they are one cluster.
  void adopt_siblings() {
    std::map<std::string, std::set<std::size_t>> clusters;  // The key has the stack and the stem of the servers' names.
    const auto key = [&](std::size_t i) {
      return servers_[i].named->stack + " " + stem_of(short_name(*servers_[i].named));
    };
    for (std::size_t i = 0; i < servers_.size(); ++i)
      if (const MemberConfig& config = servers_[i].config; !config.sign.empty() && config.listed == 0)
        clusters[key(i)].insert(root(i));
    for (std::size_t i = 0; i < servers_.size(); ++i) {
      const std::string name = short_name(*servers_[i].named);
      if (!servers_[i].config.sign.empty() || met_.contains(i) || !is_scripted(i) || stem_of(name) == name) continue;
      if (const std::set<std::size_t>& found = clusters[key(i)]; found.size() == 1) join(*found.begin(), i);
    }
  }

  /// Joins siblings that have no settings at all.
  void join_plain() {
    const std::set<std::size_t> joined = met_;
    for (std::size_t i = 0; i < servers_.size(); ++i)
      if (const auto& [named, config] = servers_[i];
          config.plain && config.sign.empty() && !joined.contains(i) && !is_replicated(i))
        join_by_key(named->stack + " plain " + stem_of(short_name(*named)), i);
  }

  std::vector<std::vector<Member>> take() {
    std::vector<std::vector<Member>> groups(servers_.size());
    for (std::size_t i = 0; i < servers_.size(); ++i) groups[root(i)].push_back(std::move(servers_[i]));
    std::erase_if(groups, [](const std::vector<Member>& group) { return group.empty(); });
    return groups;
  }

 private:
  bool is_replicated(std::size_t i) const {
    const model::Service& service = *servers_[i].named->service;
    return !service.is_global() && service.count() > 1;
  }

  /// Servers that give their cluster the same name are one, unless they are several clusters already. But two servers
  /// are more often two development instances, and one beside a complete rs0 is more often a database of its own.
  void join_namesakes(const std::vector<std::size_t>& servers) {
    std::vector<std::size_t> strays;
    std::map<std::size_t, std::int64_t> clusters;  // Maps the root of each cluster to its number of tasks.
    for (const std::size_t i : servers) {
      if (initiated_.contains(i) && met_.contains(i)) return;
      if (met_.contains(i) || is_replicated(i))
        clusters[root(i)] += servers_[i].named->service->count();
      else if (!listed_.contains(i))
        strays.push_back(i);
    }
    if (clusters.size() > 1 || (clusters.empty() && strays.size() < 3)) return;
    const bool complete = !clusters.empty() && clusters.begin()->second % 2 == 1;
    // An arbiter still joins the cluster, because it never runs alone.
    if (complete && is_name_from_manual(servers_[servers.front()].config.cluster))
      std::erase_if(strays, [&](std::size_t i) { return servers_[i].config.holds_data; });
    for (const std::size_t i : strays) join(clusters.empty() ? strays.front() : clusters.begin()->first, i);
  }

  bool is_scripted(std::size_t i) const {
    const ProgramSettings& settings = settings_of(*servers_[i].named->service);
    return has_word(settings.text + settings.files, {".sh", ".conf", ".config", ".json", ".hcl"});
  }

  /// The list shows a replica set even if the settings of its members are in files.
  void join_listed(std::size_t one, std::size_t other, bool replica_set) {
    join(one, other);
    if (servers_[one].config.sign.empty() && replica_set)
      servers_[one].config.sign = "a list of the members of its replica set";
  }

  std::size_t root(std::size_t i) {
    while (parent_[i] != i) i = parent_[i] = parent_[parent_[i]];
    return i;
  }

  void join(std::size_t one, std::size_t other) {
    const std::size_t a = std::min(root(one), root(other)), b = std::max(root(one), root(other));
    if (!clusters_[a].empty() && !clusters_[b].empty() && clusters_[a] != clusters_[b]) return;
    if (clusters_[a].empty()) clusters_[a] = clusters_[b];
    parent_[b] = a;
    if (one != other) met_.insert({one, other});
  }

  /// Joins all servers that come with the same key.
  void join_by_key(const std::string& key, std::size_t i) {
    join(first_with_.emplace(servers_[i].config.cluster + " " + key, i).first->second, i);
  }

  std::vector<Member> servers_;
  std::vector<std::size_t> parent_;    // The groups form a union-find forest, whose roots are their first servers.
  std::vector<std::string> clusters_;  // Each root has the name of its cluster here.
  ServiceNames names_;
  std::map<std::string, std::size_t> first_with_;
  std::set<std::size_t> placed_;     // The settings of these servers name a server.
  std::set<std::size_t> listed_;     // A connection string names these servers.
  std::set<std::size_t> initiated_;  // A script names these servers as members.
  std::set<std::size_t> met_;        // These servers were joined with another.
};

/// Returns the texts of a service that may list the members of a replica set, or change them.
std::vector<std::string> texts_on_replica_sets(const model::Service& service) {
  std::vector<std::string> texts(1);  // The command comes first, then the health check and each variable.
  for (const auto* words : {&service.entrypoint, &service.command})
    for (const model::Text& word : *words) texts.front() += plain_text(word) + " ";
  if (service.healthcheck)
    for (const model::Text& word : service.healthcheck->test) texts.push_back(plain_text(word));
  for (const model::Pair& variable : service.env) texts.push_back(plain_text(variable.value));
  std::erase_if(texts, [](const std::string& text) {
    return !contains_any(text, {"rs.initiate", "rs.add", "mongodb://"}) && change_not_read(text).empty();
  });
  return texts;
}

void follow_lists(ServerGroups& groups, const NamedService& named) {
  for (const std::string& text : named.service->fact<texts_on_replica_sets>()) {
    if (const std::string_view change = change_not_read(text); !change.empty())
      groups.mark_uncertain(text, named.stack, change);
    for (std::string_view rest = after(text, "rs.addarb("); !rest.empty(); rest = after(rest, "rs.addarb("))
      groups.follow_list(std::string(rest.substr(0, rest.find(')'))) + " arbiteronly:true", named.stack, false);
    if (has_word(text, {"rs.initiate", "rs.add", "rs.addarb"})) {
      // A script may set up several replica sets.
      for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
        end = std::min(text.find("rs.initiate", begin + 1), text.size());
        if (begin > 0 || !has_word(text, {"rs.initiate({", "rs.initiate( {"}))
          groups.follow_list(text.substr(begin, end - begin), named.stack, true);
      }
      continue;
    }
    for (const std::string& word : split_at(text, " \n"))
      if (has_word(word, {"mongodb://"})) groups.follow_list(word, named.stack, false);
  }
}

}  // namespace

std::vector<std::vector<Member>> group_servers(std::vector<Member> servers, std::span<const NamedService> all,
                                               bool by_name) {
  const bool several = servers.size() > 1;
  ServerGroups groups(std::move(servers));
  groups.follow_peers();
  if (several)
    for (const NamedService& named : all) follow_lists(groups, named);
  groups.join_siblings(by_name);
  groups.adopt_siblings();
  groups.join_plain();
  return groups.take();
}

std::string short_name(const NamedService& named) {
  const std::string& name = named.service->name;
  const bool prefixed = !named.stack.empty() && name.starts_with(named.stack + "_");
  return text::lower_case(prefixed ? name.substr(named.stack.size() + 1) : name);
}

std::string stem_of(std::string_view name) {
  constexpr std::string_view kRoles[] = {"primary", "secondary", "arbiter", "master",   "slave",
                                         "replica", "seed",      "leader",  "follower", "standby",
                                         "one",     "two",       "three",   "four",     "five"};
  std::string rest(name);
  const bool lettered = rest.size() > 2 && !text::is_digit(rest.back()) &&
                        contains_any("-_0123456789", {std::string_view(rest).substr(rest.size() - 2, 1)});
  rest = lettered ? rest.substr(0, rest.size() - 1) : with_last_number_as(rest, "");
  std::string stem;
  for (const std::string& word : split_at(rest, "-"))
    if (std::ranges::find(kRoles, word) == std::ranges::end(kRoles)) stem += (stem.empty() ? "" : "-") + word;
  for (const std::string_view role : kRoles)
    if (stem.ends_with("_" + std::string(role))) stem.erase(stem.size() - role.size());
  return stem.substr(0, stem.find_last_not_of("-_.") + 1);
}

}  // namespace planner::systems
