// A stack puts its name in front of its services, and of its objects unless they are external or have a name. Objects
// of several stacks that get the same name are one. Source: github.com/docker/cli cli/compose/convert.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::compose {
namespace {

/// Maps the key of an object in its stack file to its key in the joined stack.
using NewKeys = std::map<std::string, std::string, std::less<>>;

/// Collects the networks, volumes, secrets or configs of all stacks.
class JoinedObjects {
 public:
  /// Returns the key that the object has from now on.
  std::string add(const std::string& stack, yaml::YamlField object) {
    const stackfile::StackObject read = stackfile::read_object(object);
    const bool scoped = !read.external && !read.name.is_given();
    const std::string own_key = stackfile::deployed_name(stack, object.key);
    const std::string name = scoped ? own_key : read.name.is_given() ? *read.name : object.key;
    // If the name of the stack is unknown, no other stack can be known to refer to the object.
    const auto [known, fresh] = by_name_.emplace(scoped && stack.empty() ? "/" + name : name, objects_.size());
    if (scoped && !stack.empty()) yaml::set(object.value, "name", yaml::new_text(name, object.value));
    if (fresh) {
      object.key = docker::is_object_name(name) ? name : own_key;
      while (!keys_.insert(object.key).second) object.key += "_";
      if (read.external && !read.name.is_given() && object.key != name)
        yaml::set(object.value, "name", yaml::new_text(name, object.value));
      return objects_.emplace_back(std::move(object)).key;
    }
    yaml::YamlField& same = objects_[known->second];
    // The definition of the stack that creates the object wins.
    if (!read.external && stackfile::read_object(same).external) {
      same.where = object.where;
      same.value = std::move(object.value);
    }
    return same.key;
  }

  std::vector<yaml::YamlField> take() { return std::move(objects_); }

 private:
  std::vector<yaml::YamlField> objects_;
  std::map<std::string, std::size_t> by_name_;  // The key is the object's name in the Swarm.
  std::set<std::string> keys_;
};

/// A variable counts as its default.
void rename_object(std::string& written, const NewKeys& keys) {
  if (const auto found = keys.find(*docker::read_text(written)); found != keys.end()) written = found->second;
}

void rename_volume(yaml::YamlValue& mount, const NewKeys& keys) {
  if (mount.is_scalar()) {  // A mount is still in the short form only if it contains a variable.
    std::vector<std::string> parts = docker::split_template(mount.text, ':');
    if (parts.size() > 1) rename_object(parts.front(), keys);
    mount.text = fmt::format("{}", fmt::join(parts, ":"));
  }
  const yaml::YamlValue* type = mount.get("type");
  yaml::YamlValue* source = yaml::value_in(mount, "source");
  if (source != nullptr && (type == nullptr || type->text != "bind")) rename_object(source->text, keys);
}

/// The file in the container keeps the name that the stack file gives it.
void rename_grant(yaml::YamlValue& grant, const NewKeys& keys) {
  if (grant.find("source") == nullptr) return;
  if (grant.find("target") == nullptr) yaml::set(grant, "target", *grant.get("source"));
  rename_object(yaml::value_in(grant, "source")->text, keys);
}

void rename_references(yaml::YamlValue& service, std::string_view section, const NewKeys& keys) {
  yaml::YamlValue* used = yaml::value_in(service, section);
  if (used == nullptr) return;
  for (yaml::YamlField& network : used->entries) rename_object(network.key, keys);
  for (yaml::YamlValue& item : used->items) section == "volumes" ? rename_volume(item, keys) : rename_grant(item, keys);
}

/// Each stack has a default network of its own.
void write_default_network(yaml::YamlValue& root) {
  bool used = false;
  for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries) {
    yaml::YamlValue& networks = yaml::mapping_in(service.value, "networks");
    if (networks.entries.empty()) yaml::mapping_in(networks, "default");
    used = used || networks.find("default") != nullptr;
  }
  if (used) yaml::mapping_in(yaml::mapping_in(root, "networks"), "default");
}

void name_service(yaml::YamlField& service, const std::string& stack) {
  if (stack.empty()) return;
  service.key = stackfile::deployed_name(stack, service.key);
  yaml::set(yaml::mapping_in(yaml::mapping_in(service.value, "deploy"), "labels"), model::kStackLabel,
            yaml::new_text(stack, service.value));
}

}  // namespace

yaml::YamlValue join_stacks(Conversion& conversion, std::vector<NamedStack> stacks) {
  yaml::YamlValue root = yaml::new_mapping(stacks.front().root);
  // The objects of stacks whose names are known get their keys first.
  std::stable_partition(stacks.begin(), stacks.end(), [](const NamedStack& stack) { return !stack.name.empty(); });
  for (NamedStack& stack : stacks) write_default_network(stack.root);
  for (const std::string_view section : {"networks", "volumes", "secrets", "configs"}) {
    JoinedObjects objects;
    for (NamedStack& stack : stacks) {
      NewKeys keys;
      for (const yaml::YamlField& object : yaml::mapping_in(stack.root, section).entries)
        keys.emplace(object.key, objects.add(stack.name, object));
      for (yaml::YamlField& service : yaml::mapping_in(stack.root, "services").entries)
        rename_references(service.value, section, keys);
      yaml::take(stack.root, section);
    }
    yaml::mapping_in(root, section).entries = objects.take();
  }
  std::set<std::string> names;
  for (NamedStack& stack : stacks) {
    yaml::YamlValue services = *yaml::take(stack.root, "services");
    for (yaml::YamlField& service : services.entries) {
      name_service(service, stack.name);
      if (!names.insert(service.key).second)
        conversion.error(service.value, "services." + service.key, "a service of another stack has this name too",
                         "give one of the stacks or services another name");
      yaml::mapping_in(root, "services").entries.push_back(std::move(service));
    }
    for (yaml::YamlField& other : stack.root.entries)  // A later step reports these keys.
      if (root.find(other.key) == nullptr) root.entries.push_back(std::move(other));
  }
  return root;
}

}  // namespace planner::compose
