#pragma once
// Look-ups in a judged cluster. Thousands of proposals ask, so each is made once, when it is first needed.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/fixes/trial.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::fixes {

class ClusterIndex {
 public:
  /// Keeps the references in `judged`.
  explicit ClusterIndex(const Judged& judged) : judged_(judged) {}

  /// Its index in Cluster::services.
  std::optional<std::size_t> service(std::string_view name) const;

  const stackfile::DataPlaces& data_places() const;

  /// The keys of the labels that a plan sets, that a node has, or that a service asks for.
  const std::set<std::string>& label_keys() const;

  /// As fixes::nodes_to_label. All new labels share one result.
  const std::vector<std::string>& nodes_to_label(const std::string& key) const;

  /// The services of the stack that have a constraint on the node label.
  std::span<const model::Service* const> askers_for(const std::string& key) const;

  /// The first read-only mount of the service whose data another service writes on its own node; null if there is none.
  const model::Mount* local_data_read_by(const model::Service& service) const;

  /// How many services the recipe fits.
  int services_for(const stackfile::TestedRecipe* recipe) const;

 private:
  using Askers = std::map<std::string, std::vector<const model::Service*>>;

  const Askers& askers() const;

  Judged judged_;
  mutable std::map<std::string_view, std::size_t> services_;
  mutable std::optional<stackfile::DataPlaces> data_places_;
  mutable std::optional<Askers> askers_;
  mutable std::set<std::string> label_keys_;
  mutable std::map<std::string, std::vector<std::string>> nodes_to_label_;  // by the key; "" for a new one
  mutable std::optional<std::set<std::string>> written_sources_;            // of the mounts whose data may stay behind
  mutable std::map<const stackfile::TestedRecipe*, int> fitting_;
};

}  // namespace planner::fixes
