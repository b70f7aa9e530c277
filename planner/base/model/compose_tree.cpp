#include "planner/base/model/compose_tree.hpp"

#include <map>
#include <utility>

namespace planner::model {

struct ComposeTree::Content {
  yaml::YamlValue root;
  std::map<std::string_view, const yaml::YamlField*> services;
};

ComposeTree::ComposeTree(yaml::YamlValue root) {
  auto content = std::make_shared<Content>();
  content->root = std::move(root);
  if (const yaml::YamlValue* services = content->root.get("services"))
    for (const yaml::YamlField& each : services->entries) content->services.emplace(each.key, &each);
  content_ = std::move(content);
}

const yaml::YamlValue& ComposeTree::root() const {
  static const yaml::YamlValue kNull;
  return content_ ? content_->root : kNull;
}

const yaml::YamlField* ComposeTree::service(std::string_view name) const {
  if (!content_) return nullptr;
  const auto found = content_->services.find(name);
  return found == content_->services.end() ? nullptr : found->second;
}

}  // namespace planner::model
