// The secrets and configs of a stack.
#include <fmt/format.h>

#include <set>
#include <string_view>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::content_refused {
namespace {

void check_objects(std::string_view section, const std::vector<stackfile::StackObject>& objects, std::size_t most,
                   std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects) {
    if (!object.bytes || (*object.bytes > 0 && *object.bytes <= most)) continue;
    findings.push_back(
        unless_set(object.file.is_assumed() || object.assumed_own,
                   {.message = {fmt::format("{}.{}: {} has {} bytes, but Swarm accepts 1 to {}", section, object.key,
                                            text::shortened(*object.file), *object.bytes, most),
                                "docker stack deploy stops there, after it has created the networks"},
                    .where = object.file.where,
                    .help = *object.bytes == 0 ? "put content into the file, or remove the object"
                                               : "split it into several, or put it into the image or a volume"}));
  }
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects("secrets", stack.secrets, docker::kLargestSecret, findings);
  check_objects("configs", stack.configs, docker::kLargestConfig, findings);
  return findings;
}

}  // namespace planner::rules::content_refused

namespace planner::rules::external_name_deprecated {
namespace {

void check_section(const stackfile::StackFile& stack, std::string_view section, int name_since,
                   std::vector<text::Finding>& findings) {
  const yaml::YamlField* objects = stack.root.find(section);
  if (objects == nullptr || stack.version < name_since) return;
  for (const yaml::YamlField& object : objects->value.entries) {
    const yaml::YamlField* external = object.value.find("external");
    const yaml::YamlField* name = external == nullptr ? nullptr : external->value.find("name");
    if (name == nullptr || object.value.find("name") != nullptr) continue;  // both are refused, and reported as refused
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("{}.{} uses external.name, which is deprecated", section, text::shortened(object.key)),
                     "docker stack deploy accepts it with a warning"},
         .where = name->where,
         .help = fmt::format("write external: true and name: {}", text::shortened(name->value.text))});
  }
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_section(stack, "networks", 5, findings);
  check_section(stack, "volumes", 4, findings);
  check_section(stack, "secrets", 5, findings);
  check_section(stack, "configs", 5, findings);
  return findings;
}

}  // namespace planner::rules::external_name_deprecated

namespace planner::rules::object_undefined {
namespace {

using Objects = std::vector<stackfile::StackObject> stackfile::StackFile::*;

std::set<std::string_view> keys_of(std::span<const stackfile::StackFile> files, Objects objects) {
  std::set<std::string_view> keys;
  for (const stackfile::StackFile& file : files)
    for (const stackfile::StackObject& object : file.*objects) keys.insert(object.key);
  return keys;
}

void check_references(const model::Service& service, const std::vector<model::Text>& entries,
                      const std::set<std::string_view>& keys, std::string_view kind,
                      std::vector<text::Finding>& findings) {
  for (const model::Text& entry : entries) {
    if (!entry || keys.contains(*entry) || (kind == "network" && entry == "default")) continue;
    findings.push_back(unless_set(
        entry.is_assumed(),
        {.message = {fmt::format("services.{} uses the {} {}, which the file does not define", service.name, kind,
                                 *entry),
                     "docker stack deploy refuses the service"},
         .where = entry.where,
         .place = service.name,
         .help = fmt::format("define it under the top-level key {}s, with external: true if it is created elsewhere",
                             kind)}));
  }
}

std::vector<model::Text> volumes_of(const model::Service& service) {
  std::vector<model::Text> entries;
  for (const model::Mount& mount : service.volumes)
    if ((mount.type == "volume" || mount.type == "cluster") && !mount.source->empty())
      entries.emplace_back(*mount.source, mount.where,
                           mount.type.is_assumed() && mount.source ? mount.type.how() : mount.source.how());
  return entries;
}

std::vector<model::Text> networks_of(const model::Service& service) {
  std::vector<model::Text> entries;
  for (const model::Attachment& network : service.networks) entries.push_back(network.name);
  return entries;
}

std::vector<model::Text> sources_of(const std::vector<model::FileGrant>& grants) {
  std::vector<model::Text> entries;
  for (const model::FileGrant& grant : grants) entries.push_back(grant.source);
  return entries;
}

std::vector<text::Finding> undefined_in(const stackfile::StackFile& stack,
                                        std::span<const stackfile::StackFile> files) {
  std::vector<text::Finding> findings;
  const auto networks = keys_of(files, &stackfile::StackFile::networks);
  const auto volumes = keys_of(files, &stackfile::StackFile::volumes);
  const auto secrets = keys_of(files, &stackfile::StackFile::secrets);
  const auto configs = keys_of(files, &stackfile::StackFile::configs);
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    check_references(service, networks_of(service), networks, "network", findings);
    check_references(service, volumes_of(service), volumes, "volume", findings);
    check_references(service, sources_of(service.secrets), secrets, "secret", findings);
    check_references(service, sources_of(service.configs), configs, "config", findings);
    if (const yaml::YamlValue* account = stackfile::written_services(stack)[i].value.get("credential_spec"))
      check_references(service, {docker::read_text(account->get("config"))}, configs, "config", findings);
  }
  return findings;
}

}  // namespace

/// Most files need no other, and a folder may have a thousand.
std::vector<text::Finding> check(const FileAndLayout& in) {
  if (undefined_in(in.stack, {&in.stack, 1}).empty()) return {};
  return undefined_in(in.stack, in.files);
}

}  // namespace planner::rules::object_undefined

namespace planner::rules::object_without_content {
namespace {

/// Sources that only Compose supports; stack-key-refused reports them.
bool has_refused_content(const stackfile::StackFile& stack, std::string_view section,
                         const stackfile::StackObject& object) {
  const yaml::YamlField* objects = stack.root.find(section);
  const yaml::YamlField* written = objects == nullptr ? nullptr : objects->value.find(object.key);
  return written != nullptr &&
         (written->value.find("content") != nullptr || written->value.find("environment") != nullptr);
}

void check_objects(const stackfile::StackFile& stack, std::string_view section,
                   const std::vector<stackfile::StackObject>& objects, std::vector<text::Finding>& findings) {
  for (const stackfile::StackObject& object : objects) {
    if (object.external || object.from_file || !object.driver->empty()) continue;
    if (has_refused_content(stack, section, object)) continue;
    findings.push_back(unless_set(
        object.assumed_own,
        {.message = {fmt::format("{}.{} has neither file nor external: true", section, object.key),
                     "docker stack deploy finds no content for it and stops after it has created the networks"},
         .where = object.where,
         .help = "external: true for one that exists, file for one that the stack makes"}));
  }
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  check_objects(stack, "secrets", stack.secrets, findings);
  check_objects(stack, "configs", stack.configs, findings);
  return findings;
}

}  // namespace planner::rules::object_without_content

namespace planner::rules::secret_name_fixed {
namespace {

/// Returns whether the name contains a variable or a digit: "settings-${HASH}", "settings-3".
bool changes(const stackfile::StackObject& object) {
  return object.name.has_variable() || object.name->find_last_of("0123456789") != std::string::npos;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<std::string> fixed;
  std::optional<text::SourceRange> first;
  for (const auto* objects : {&stack.secrets, &stack.configs})
    for (const stackfile::StackObject& object : *objects) {
      if (object.external || !object.from_file || changes(object)) continue;
      fixed.push_back(text::shortened(object.key));
      if (!first || object.where < *first) first = object.where;
    }
  if (!first) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{} {} a fixed name", text::enumerate(fixed), fixed.size() == 1 ? "has" : "have"),
                       "Swarm cannot change a secret or config, so the next deploy fails if you edit its file"},
           .where = *first,
           .help = "put a version or a hash of the file into the name, as in name: settings-${HASH}"}};
}

}  // namespace planner::rules::secret_name_fixed
