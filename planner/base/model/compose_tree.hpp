#pragma once
// Holds the parsed YAML of the user's compose or stack files, and looks up a service's definition in it by name.
#include <memory>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::model {

/// The tree is immutable, so copies share it and are cheap.
class ComposeTree {
 public:
  ComposeTree() = default;
  explicit ComposeTree(yaml::YamlValue root);

  /// Returns the top of the tree, or a YAML null value if there are no files.
  const yaml::YamlValue& root() const;

  /// Returns the entry with this name under `services`, or null if there is none.
  const yaml::YamlField* service(std::string_view name) const;

 private:
  struct Content;
  std::shared_ptr<const Content> content_;
};

}  // namespace planner::model
