#pragma once
// Gives the code that edits the user's files access to those files as they are written, before merging and variable
// expansion, and to the results of the analysis. The files are the stack files and the spec, which is the TOML file
// that describes the nodes. Stack files are parsed and indexed on first use. A Cluster holds the nodes and services
// that result from reading all the files.
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/advice/cluster_index.hpp"
#include "planner/rules/facts.hpp"

namespace planner::file_edits {

class MountIndex;

/// In all methods, `file` is the index of a stack file in `cluster.compose_source.files`, the list of input files.
/// Variables stay unexpanded, so an edit that copies a value reveals nothing from an env file.
class WrittenInput {
 public:
  /// `all` holds the Cluster and the analysis of which failures it survives, and must outlive this object.
  explicit WrittenInput(const rules::Facts& all) : facts(all), cluster(all.cluster), index(all.judged()) {}

  const rules::Facts& facts;
  const model::Cluster& cluster;
  const advice::ClusterIndex index;  // The index looks up services, nodes and labels in `cluster`.

  /// Returns true if a spec, and not a running Swarm, describes the nodes and their labels.
  bool has_spec() const { return cluster.has_layout() && !cluster.live; }

  /// Returns true if the service has a TOML table in the spec, and false if it is defined only in stack files.
  bool is_in_spec(const model::Service& service) const;

  /// Returns the files that are deployed together. `stack` is a name from `--stack NAME=FILE`, or empty without that
  /// option.
  std::vector<int> files_of_stack(std::string_view stack) const;

  /// Returns true if another stack has this file too, so that an edit would change both.
  bool has_several_stacks(int file) const;

  /// Returns the YAML tree of the file, or a YAML null if the file cannot be parsed.
  const yaml::YamlValue& root(int file) const;

  /// Returns the entry `key` in the `section` "services" or "volumes" of the file, or null if there is none.
  const yaml::YamlValue* definition(int file, std::string_view section, std::string_view key) const;

  /// Returns a constraint of the service as its file has it.
  std::string as_written(const model::Service& service, const model::Text& constraint) const;

  /// Returns the whole path in the spec of `keys`, which begin in the table of the service.
  std::vector<std::string> keys_in_spec(const model::Service& service, const std::vector<std::string>& keys = {}) const;

  /// Returns true if the constraint, whatever values its variables have, only keeps the service with its data.
  bool is_pin(const model::Service& service, const model::Text& constraint) const;

  /// Returns true if several services share this value of `deploy` or `volumes` through a YAML alias or merge key.
  bool is_repeated(const yaml::YamlValue& value) const;

  /// Returns the index of the mounts of all services.
  const MountIndex& mounts() const;

  /// Returns the record with which the failure analysis describes the service, or null if it has none.
  const application::Part* part_of(const model::Service& service) const;

 private:
  struct File {
    yaml::YamlValue root = {};
    /// The key is a section and a name in it.
    std::map<std::pair<std::string_view, std::string_view>, const yaml::YamlValue*> definitions = {};
    /// Maps the position of a value in the file to the services that use the value.
    std::map<text::SourceRange, std::set<std::string_view>> users = {};
  };

  const File& file_at(int file) const;

  mutable std::map<int, File> files_;
  mutable std::map<std::string_view, int> uses_of_files_;
  mutable std::shared_ptr<const MountIndex> mounts_;
  mutable std::map<std::string_view, const application::Part*> parts_;
};

}  // namespace planner::file_edits
