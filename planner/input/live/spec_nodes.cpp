#include "planner/input/live/spec_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <optional>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/place_names.hpp"

namespace planner::live {
namespace {

constexpr std::int64_t kMebibyte = std::int64_t{1} << 20;
constexpr model::Role kRoles[] = {model::Role::manager, model::Role::loadbalancer, model::Role::worker};
constexpr std::size_t kAddressesOnLine = 6;

std::string_view key_of(model::Role role) {
  return role == model::Role::manager ? "managers" : role == model::Role::worker ? "workers" : "loadbalancer";
}

/// "28.5.1" of "28.5.1-rc.1", as a spec has it.
std::string version_of(const std::string& engine) {
  std::string version = engine.substr(0, engine.find_first_not_of("0123456789."));
  return layout::is_version(version) ? version : "";
}

bool is_sayable(const std::pair<std::string, std::string>& label) {
  return is_sayable_key(label.first) && docker::is_label_value(label.second);
}

model::Labels without(const model::Labels& labels, const model::Labels& known) {
  model::Labels rest;
  std::ranges::set_difference(labels, known, std::back_inserter(rest));
  return rest;
}

model::Labels common(const model::Labels& a, const model::Labels& b) {
  model::Labels both;
  std::ranges::set_intersection(a, b, std::back_inserter(both));
  return both;
}

/// A host name that counts: "fsn1-wrk-" 12 "".
struct Counted {
  std::string before, after;
  int number = 0;
};

std::optional<Counted> read_number(const std::string& name) {
  const std::size_t end = name.find_last_of("0123456789") + 1;
  if (end == 0) return std::nullopt;
  const std::size_t last = name.find_last_not_of("0123456789", end - 1);
  const std::size_t begin = last == std::string::npos ? 0 : last + 1;
  Counted counted{name.substr(0, begin), name.substr(end), 0};
  const auto [stop, error] = std::from_chars(name.data() + begin, name.data() + end, counted.number);
  if (error != std::errc() || name[begin] == '0') return std::nullopt;
  return counted;
}

/// Breaks a long list into lines.
Toml list_of(const std::vector<std::string>& values) {
  const bool broken = values.size() > kAddressesOnLine;
  Toml list = "[";
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (broken && i % kAddressesOnLine == 0) list += "\n";
    list += Toml("{}, ", values[i]);
  }
  if (broken) list += "\n";
  return list + "]";
}

/// The shortest form: a count, a table, or a list of tables. The first entry of each pool is its count.
Toml pools_value(const std::vector<Entries>& pools) {
  if (pools.size() == 1) return pools[0].size() == 1 ? pools[0][0].second : inline_table(pools[0]);
  Toml list = "[\n";
  for (const Entries& pool : pools) list += inline_table(pool) + ",\n";
  return list + "]";
}

/// What a spec assumes where it says nothing.
Toml usual_availability(model::Role role, bool workers) {
  return Toml::of(role == model::Role::manager && workers ? "drain" : "active");
}

/// "[us.west.az-1]"; a rack is in the table `racks` of its zone.
Toml header_of(std::string_view id, bool in_racks) {
  Toml header = "\n[";
  for (std::size_t dot = 0; (dot = id.find('.')) != std::string_view::npos; id.remove_prefix(dot + 1))
    header += toml_text::toml_key(id.substr(0, dot)) + ".";
  if (in_racks) header += "racks.";
  return header + toml_text::toml_key(id) + "]\n";
}

}  // namespace

Toml lines_of(const Entries& entries) {
  Toml lines;
  for (const auto& [key, value] : entries) lines += Toml("{} = {}\n", toml_text::toml_key(key), value);
  return lines;
}

Toml inline_table(const Entries& entries) {
  std::vector<Toml> pairs;
  for (const auto& [key, value] : entries) pairs.push_back(Toml("{} = {}", toml_text::toml_key(key), value));
  return "{ " + Toml::join(pairs, ", ") + " }";
}

Toml inline_labels(const model::Labels& labels) {
  Entries entries;
  for (const auto& [key, value] : labels) entries.emplace_back(key, Toml::of(value));
  return inline_table(entries);
}

bool is_sayable_key(std::string_view key) {
  return !key.empty() && docker::is_label_key("node.labels." + std::string(key));
}

std::string size_text(std::int64_t bytes) {
  constexpr std::string_view units[] = {"b", "KiB", "MiB", "GiB", "TiB"};
  std::size_t unit = 0;
  for (; bytes != 0 && bytes % 1024 == 0 && unit + 1 < std::size(units); ++unit) bytes /= 1024;
  return fmt::format("{}{}", bytes, units[unit]);
}

NodeWriter::NodeWriter(const model::Topology& running, std::set<std::string, std::less<>> place_keys)
    : running_(running), place_keys_(std::move(place_keys)) {
  std::set<std::string_view> seen;
  for (const model::Node& node : running.nodes)
    if (!seen.insert(node.address).second) shared_addresses_.insert(node.address);
  std::optional<docker::Release> lowest;
  for (const model::Pool& pool : running.pools) {
    const std::string version = version_of(pool.engine);
    const std::optional<docker::Releases> releases = docker::parse_releases(version);
    if (!releases) {
      engine_.clear();
      break;
    }
    if (lowest && *lowest <= releases->from) continue;
    lowest = releases->from;
    engine_ = version;
  }
  find_defaults();
}

/// All that a node's pool says but its labels.
Entries NodeWriter::facts_of(const model::Pool& pool) const {
  Entries facts;
  if (pool.cpus && *pool.cpus > 0) facts.emplace_back("cpus", Toml("{}", *pool.cpus));
  if (pool.memory && *pool.memory >= kMebibyte)
    facts.emplace_back("memory", Toml::of(size_text(*pool.memory / kMebibyte * kMebibyte)));
  if (layout::kArchitecture.accepts(pool.arch)) facts.emplace_back("arch", Toml::of(pool.arch));
  if (pool.os == "windows") facts.emplace_back("os", Toml::of(pool.os));
  if (!pool.generic.empty()) {
    Entries kinds;
    for (const auto& [kind, amount] : pool.generic) kinds.emplace_back(kind, Toml("{}", amount));
    facts.emplace_back("generic", inline_table(kinds));
  }
  facts.emplace_back("availability", Toml::of(model::name_of(pool.availability)));
  if (const std::string version = version_of(pool.engine); !version.empty())
    facts.emplace_back("engine", Toml::of(version));
  return facts;
}

model::Labels NodeWriter::labels_of(const model::Pool& pool) const {
  model::Labels labels = pool.labels;
  std::erase_if(labels, [](const auto& label) { return !is_sayable(label); });
  return labels;
}

/// A value is a default if every node of the role has some value, and most have this one.
void NodeWriter::find_defaults() {
  std::map<model::Role, std::map<std::string_view, std::map<Toml, int>>> counts;
  bool workers = false;
  for (const model::Pool& pool : running_.pools) {
    workers = workers || pool.role == model::Role::worker;
    Defaults& defaults = defaults_[pool.role];
    model::Labels labels = labels_of(pool);
    std::erase_if(labels, [&](const auto& label) { return place_keys_.contains(label.first); });
    defaults.labels = defaults.nodes == 0 ? labels : common(defaults.labels, labels);
    defaults.nodes += pool.count;
    for (const auto& [key, value] : facts_of(pool)) counts[pool.role][key][value] += pool.count;
  }
  for (auto& [role, defaults] : defaults_) {
    if (defaults.nodes < 2) defaults.labels.clear();
    defaults.values["availability"] = usual_availability(role, workers);
    if (!engine_.empty()) defaults.values["engine"] = Toml::of(engine_);
    for (const auto& [key, values] : counts[role]) {
      int all = 0;
      for (const auto& [value, count] : values) all += count;
      const auto most = std::ranges::max_element(values, {}, [](const auto& entry) { return entry.second; });
      if (all == defaults.nodes && all > 1) defaults.values[key] = most->first;
    }
  }
}

Toml NodeWriter::defaults() const {
  Toml text;
  const bool workers = defaults_.contains(model::Role::worker);
  for (const auto& [role, defaults] : defaults_) {
    Entries entries;
    for (const std::string_view key : {"cpus", "memory", "arch", "os", "generic", "availability", "engine"}) {
      const auto found = defaults.values.find(key);
      if (found == defaults.values.end()) continue;
      const Toml without_saying = key == "availability" ? usual_availability(role, workers) : Toml();
      if (found->second != without_saying && !(key == "engine" && found->second == Toml::of(engine_)))
        entries.emplace_back(key, found->second);
    }
    if (!defaults.labels.empty()) entries.emplace_back("labels", inline_labels(defaults.labels));
    if (!entries.empty()) text += lines_of({{key_of(role), inline_table(entries)}});
  }
  return text.empty() ? text : "[defaults]\n" + text;
}

/// The labels of places that all nodes in this one have.
model::Labels NodeWriter::common_labels(const SpecPlace& place) const {
  std::optional<model::Labels> shared;
  const auto add = [&](const model::Labels& labels) { shared = shared ? common(*shared, labels) : labels; };
  std::optional<model::PoolIndex> before;
  for (const model::NodeIndex node : place.nodes) {
    const model::PoolIndex pool = running_.nodes[node].pool;
    if (pool == before) continue;
    before = pool;
    model::Labels labels = labels_of(running_.pools[pool]);
    std::erase_if(labels, [&](const auto& label) { return !place_keys_.contains(label.first); });
    add(labels);
  }
  for (const SpecPlace& inner : place.inner) add(common_labels(inner));
  return shared.value_or(model::Labels{});
}

std::string NodeWriter::address_of(model::NodeIndex node) const {
  const std::string& address = running_.nodes[node].address;
  const bool known = !address.empty() && address != "0.0.0.0" && !address.starts_with("127.");
  return known && !shared_addresses_.contains(address) ? address : "";
}

NodeWriter::Own NodeWriter::own_of(model::NodeIndex node, const model::Labels& inherited) const {
  const model::Pool& pool = running_.pools[running_.nodes[node].pool];
  const Defaults& defaults = defaults_.at(pool.role);
  Own own;
  for (auto& [key, value] : facts_of(pool)) {
    const auto known = defaults.values.find(key);
    if (known == defaults.values.end() || known->second != value) own.entries.emplace_back(key, std::move(value));
  }
  const model::Labels labels = without(without(labels_of(pool), defaults.labels), inherited);
  if (!labels.empty()) own.entries.emplace_back("labels", inline_labels(labels));
  return own;
}

/// Host names that count up from 1 are pools, one for each run of nodes that are alike.
Toml NodeWriter::nodes_in(const SpecPlace& place, const model::Labels& inherited) const {
  using Names = std::pair<std::string, std::string>;
  std::map<model::Role, std::map<Names, std::map<int, model::NodeIndex>>> counted;
  for (const model::NodeIndex node : place.nodes) {
    const std::optional<Counted> name = read_number(running_.nodes[node].id);
    if (name) counted[model::role_of(running_, node)][{name->before, name->after}].emplace(name->number, node);
  }
  Toml text;
  std::set<model::NodeIndex> in_pools;
  for (const model::Role role : kRoles) {
    std::vector<Entries> pools;
    for (const auto& [names, nodes] : counted[role]) {
      if (nodes.size() < 2 || nodes.rbegin()->first != static_cast<int>(nodes.size())) continue;
      struct Run {
        Own own;
        std::vector<std::string> addresses;
        std::size_t count = 0;
      };
      std::vector<Run> runs;
      for (const auto& [number, node] : nodes) {
        Own own = own_of(node, inherited);
        const std::string address = address_of(node);
        const bool goes_on =
            !runs.empty() && runs.back().own == own && runs.back().addresses.empty() == address.empty();
        if (!goes_on) runs.push_back({std::move(own), {}, 0});
        ++runs.back().count;
        if (!address.empty()) runs.back().addresses.push_back(address);
      }
      if (runs.size() * 2 > nodes.size()) continue;
      for (const auto& [number, node] : nodes) in_pools.insert(node);
      std::string usual = place.id + "-" + std::string(model::name_of(role)) + "-";
      std::ranges::replace(usual, '.', '-');
      for (const Run& run : runs) {
        Entries entries{{"count", Toml("{}", run.count)}};
        if (names != Names{usual, ""})
          entries.emplace_back("hostname", Toml::of(names.first + "{index}" + names.second));
        if (!run.addresses.empty()) entries.emplace_back("address", list_of(run.addresses));
        entries.insert(entries.end(), run.own.entries.begin(), run.own.entries.end());
        pools.push_back(std::move(entries));
      }
    }
    if (!pools.empty()) text += lines_of({{key_of(role), pools_value(pools)}});
  }
  Toml machines;
  for (const model::NodeIndex node : place.nodes) {
    if (in_pools.contains(node)) continue;
    Entries entries{{"hostname", Toml::of(running_.nodes[node].id)},
                    {"role", Toml::of(model::name_of(model::role_of(running_, node)))}};
    if (const std::string address = address_of(node); !address.empty())
      entries.emplace_back("address", Toml::of(address));
    const Own own = own_of(node, inherited);
    entries.insert(entries.end(), own.entries.begin(), own.entries.end());
    machines += inline_table(entries) + ",\n";
  }
  return machines.empty() ? text : text + Toml("nodes = [\n{}]\n", machines);
}

Toml NodeWriter::places(const SpecPlace& place, const model::Labels& inherited, bool in_racks) const {
  const model::Labels shared = common_labels(place), own = without(shared, inherited);
  Toml text;
  if (!own.empty()) text += Toml("labels = {}\n", inline_labels(own));
  text += nodes_in(place, shared);
  if (!text.empty()) text = header_of(place.id, in_racks) + text;
  for (const SpecPlace& inner : place.inner) text += places(inner, shared, inner.level == model::Level::rack);
  return text;
}

std::vector<std::string> NodeWriter::left_out() const {
  std::vector<std::string> notes;
  for (const model::Pool& pool : running_.pools) {
    const std::string& name = running_.nodes[pool.first_node].id;
    const std::string nodes = pool.count == 1 ? name : fmt::format("{} and {} more", name, pool.count - 1);
    for (const auto& label : pool.labels)
      if (!is_sayable(label))
        notes.push_back(
            fmt::format("the label {} of {}: no constraint can ask for it", text::shortened(label.first), nodes));
  }
  return notes;
}

}  // namespace planner::live
