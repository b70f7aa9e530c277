// A stack puts its name in front of its services, and of its objects unless they are external or have a name. Objects
// of several stacks that get the same name are one. Source: github.com/docker/cli cli/compose/convert.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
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
      if (!read.external) creators_.emplace(object.key, stack);
      return objects_.emplace_back(std::move(object)).key;
    }
    yaml::YamlField& same = objects_[known->second];
    // The definition of the stack that creates the object wins.
    if (!read.external && stackfile::read_object(same).external) {
      creators_.emplace(same.key, stack);
      same.where = object.where;
      same.value = std::move(object.value);
    }
    return same.key;
  }

  /// Returns the stack that creates the object with this key, or an empty string if none does.
  std::string creator_of(const std::string& key) const { return creators_.contains(key) ? creators_.at(key) : ""; }

  std::vector<yaml::YamlField> take() { return std::move(objects_); }

 private:
  std::vector<yaml::YamlField> objects_;
  std::map<std::string, std::size_t> by_name_;  // The key is the object's name in the Swarm.
  std::set<std::string> keys_;
  std::map<std::string, std::string> creators_;
};

using Section = std::vector<yaml::YamlField> model::ComposeObjects::*;

/// Returns the names with which the service refers to the objects of a section.
std::vector<model::Text*> references_of(model::Service& service, std::string_view section) {
  std::vector<model::Text*> names;
  if (section == "networks") {
    if (service.networks.empty()) service.networks.push_back({"default"});
    for (model::Attachment& network : service.networks) names.push_back(&network.name);
  } else if (section == "volumes") {
    for (model::Mount& mount : service.volumes)
      if (mount.type != "bind" && !mount.source->empty()) names.push_back(&mount.source);
  } else {
    for (model::FileGrant& grant : section == "secrets" ? service.secrets : service.configs) {
      if (!grant.target.is_given()) grant.target = grant.source;  // The file in the container keeps its name.
      names.push_back(&grant.source);
    }
  }
  return names;
}

void remember_sources(model::StackContent& content) {
  for (model::Service& service : content.services) {
    for (model::Mount& mount : service.volumes) mount.source_before_join = mount.source;
    for (auto* grants : {&service.secrets, &service.configs})
      for (model::FileGrant& grant : *grants) grant.source_before_join = grant.source;
  }
}

/// The default network and the objects of the spec's services need no definition.
yaml::YamlField implied_object(const model::Text& name, std::string_view section) {
  yaml::YamlField object{*name, name.where, yaml::new_mapping()};
  if (section == "secrets" || section == "configs") yaml::add(object.value, "external", yaml::new_flag(true));
  return object;
}

/// Adds the objects of one section of a stack, and renames the references to them. A variable counts as its default.
void add_objects(const model::StackSource& stack, model::StackContent& content, std::string_view section,
                 Section definitions, JoinedObjects& objects) {
  NewKeys keys;
  for (const yaml::YamlField& object : content.objects.*definitions)
    keys.emplace(object.key, objects.add(stack.prefix, object));
  for (model::Service& service : content.services)
    for (model::Text* name : references_of(service, section)) {
      const bool is_implied = !name->has_variable() && docker::is_object_name(**name) && !keys.contains(**name);
      if (is_implied) keys.emplace(**name, objects.add(stack.prefix, implied_object(*name, section)));
      if (const auto key = keys.find(**name); key != keys.end()) *name = {key->second, name->where};
    }
}

void note_network_owners(model::StackSource& stack, const model::StackContent& content, const JoinedObjects& networks) {
  std::set<std::string> owners;
  for (const model::Service& service : content.services)
    for (const model::Attachment& network : service.networks) owners.insert(networks.creator_of(*network.name));
  owners.erase("");
  owners.erase(stack.prefix);
  stack.networks_from.assign(owners.begin(), owners.end());
}

void add_service(const std::string& stack, model::Service service, model::StackContent& joined) {
  for (model::Mount& mount : service.volumes) {
    // A mount is still in the short form only if it contains a variable.
    std::vector<std::string> parts = docker::split_template(mount.short_form, ':');
    if (parts.size() < 2 || mount.type == "bind" || mount.source.how() != model::Given::fixed) continue;
    parts.front() = *mount.source;
    mount.short_form = fmt::format("{}", fmt::join(parts, ":"));
  }
  if (!stack.empty()) {
    service.stack = stack;
    service.name = stackfile::deployed_name(stack, service.name);
    std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kStackLabel; });
    service.labels.push_back({std::string(model::kStackLabel), stack});
  }
  joined.services.push_back(std::move(service));
}

void add_written_services(const std::string& stack, const model::ComposeTree& tree, yaml::YamlValue& services) {
  if (const yaml::YamlValue* written = tree.root().get("services"))
    for (const yaml::YamlField& service : written->entries)
      services.entries.emplace_back(service).key = stackfile::deployed_name(stack, service.key);
}

}  // namespace

model::StackContent join_stacks(std::span<model::StackSource> stacks, std::vector<model::StackContent> contents) {
  if (stacks.size() == 1 && stacks.front().prefix.empty()) return std::move(contents.front());  // No name changes.
  constexpr std::array<std::pair<std::string_view, Section>, 4> kObjects{
      {{"networks", &model::ComposeObjects::networks},
       {"volumes", &model::ComposeObjects::volumes},
       {"secrets", &model::ComposeObjects::secrets},
       {"configs", &model::ComposeObjects::configs}}};
  std::ranges::for_each(contents, remember_sources);
  model::StackContent joined;
  yaml::YamlValue root = yaml::new_mapping();
  for (const auto& [section, definitions] : kObjects) {
    JoinedObjects objects;
    for (const bool unnamed : {false, true})  // The objects of stacks whose names are known get their keys first.
      for (std::size_t i = 0; i < stacks.size(); ++i)
        if (stacks[i].prefix.empty() == unnamed) add_objects(stacks[i], contents[i], section, definitions, objects);
    for (std::size_t i = 0; section == "networks" && i < stacks.size(); ++i)
      note_network_owners(stacks[i], contents[i], objects);
    yaml::mapping_in(root, section).entries = joined.objects.*definitions = objects.take();
  }

  for (std::size_t i = 0; i < stacks.size(); ++i) {
    model::StackContent content = std::move(contents[i]);
    for (model::Service& service : content.services) add_service(stacks[i].prefix, std::move(service), joined);
    add_written_services(stacks[i].prefix, content.tree, yaml::mapping_in(root, "services"));
    for (model::LeftOutService& service : content.left_out) service.stack = stacks[i].prefix;
    std::ranges::move(content.left_out, std::back_inserter(joined.left_out));
  }
  std::ranges::stable_sort(joined.services, {}, &model::Service::name);
  joined.tree = model::ComposeTree(std::move(root));
  return joined;
}

}  // namespace planner::compose
