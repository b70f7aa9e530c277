// Services that use a network, volume, secret or config that the file does not define.
#include <fmt/format.h>

#include <set>
#include <string_view>

#include "planner/base/docker/read_value.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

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

/// Most files need no other, and a folder may have a thousand.
std::vector<text::Finding> check(const FileAndLayout& in) {
  if (undefined_in(in.stack, {&in.stack, 1}).empty()) return {};
  return undefined_in(in.stack, in.files);
}

}  // namespace

extern const RulePage page;  // object_undefined.md

extern const Rule rule{
    .name = "object-undefined",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::object_undefined
