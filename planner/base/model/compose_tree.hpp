#pragma once
// The YAML of the compose or stack files of a cluster.
#include <memory>
#include <string_view>

#include "planner/base/yaml/yaml_value.hpp"

namespace planner::model {

/// It never changes, so the copies of a cluster share it.
class ComposeTree {
 public:
  ComposeTree() = default;
  explicit ComposeTree(yaml::YamlValue root);

  /// A null value if there are no files.
  const yaml::YamlValue& root() const;

  /// The entry below `services`; null if there is none.
  const yaml::YamlField* service(std::string_view name) const;

 private:
  struct Content;
  std::shared_ptr<const Content> content_;
};

}  // namespace planner::model
