#pragma once
// Writes the nodes of a running Swarm as a spec has them: pools where nodes are alike and their host names count up,
// named machines elsewhere, and what most nodes of a role share as its defaults.
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/live/spec_places.hpp"

namespace planner::live {

using toml_text::Toml;

/// A key of the spec and its value, in the order in which they are written.
using Entries = std::vector<std::pair<std::string_view, Toml>>;

/// "count = 3" and so on, a line each.
Toml lines_of(const Entries& entries);

/// "{ count = 3, cpus = 4 }"
Toml inline_table(const Entries& entries);

/// "{ disk = \"ssd\" }"
Toml inline_labels(const model::Labels& labels);

/// Whether a spec can have a label with this key, and spread over it.
bool is_sayable_key(std::string_view key);

/// "512MiB"; the largest unit that divides it.
std::string size_text(std::int64_t bytes);

class NodeWriter {
 public:
  /// `place_keys`: the labels that name places; a place has them once, for all its nodes.
  NodeWriter(const model::Topology& running, std::set<std::string, std::less<>> place_keys);

  /// The lowest version in the Swarm; empty if some node does not state it.
  const std::string& engine() const { return engine_; }

  /// The table [defaults]; empty if there is nothing to say.
  Toml defaults() const;

  /// The place and all below it, a header each.
  Toml places(const SpecPlace& place, const model::Labels& inherited = {}, bool in_racks = false) const;

  /// What a spec cannot say, as whole sentences.
  std::vector<std::string> left_out() const;

 private:
  struct Defaults {
    int nodes = 0;
    std::map<std::string_view, Toml> values;  // by key
    model::Labels labels;                     // that all nodes of the role have
  };
  /// What a node says itself.
  struct Own {
    Entries entries;
    friend bool operator==(const Own&, const Own&) = default;
  };

  Entries facts_of(const model::Pool& pool) const;
  model::Labels labels_of(const model::Pool& pool) const;
  model::Labels common_labels(const SpecPlace& place) const;
  void find_defaults();
  Own own_of(model::NodeIndex node, const model::Labels& inherited) const;
  std::string address_of(model::NodeIndex node) const;
  Toml nodes_in(const SpecPlace& place, const model::Labels& inherited) const;

  const model::Topology& running_;
  std::set<std::string, std::less<>> place_keys_;
  std::set<std::string, std::less<>> shared_addresses_;  // that several nodes state
  std::string engine_;
  std::map<model::Role, Defaults> defaults_;
};

}  // namespace planner::live
