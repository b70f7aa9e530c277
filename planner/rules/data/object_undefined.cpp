// Services that use a network, volume, secret or config that the file does not define.
#include <fmt/format.h>

#include <set>
#include <string_view>

#include "planner/docker/variables.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::object_undefined {
namespace {

bool has(const std::set<std::string_view>& keys, std::string_view key) {
  return keys.contains(key) || docker::holds_variable(key);
}

using Objects = std::vector<stackfile::StackObject> stackfile::StackFile::*;

std::set<std::string_view> keys_of(std::span<const stackfile::StackFile> files, Objects objects) {
  std::set<std::string_view> keys;
  for (const stackfile::StackFile& file : files)
    for (const stackfile::StackObject& object : file.*objects) keys.insert(object.key);
  return keys;
}

void check_references(const stackfile::StackFileService& service, const std::vector<stackfile::WrittenText>& entries,
                      const std::set<std::string_view>& keys, std::string_view kind,
                      std::vector<text::Finding>& findings) {
  for (const stackfile::WrittenText& entry : entries) {
    if (has(keys, entry.text) || (kind == "network" && entry.text == "default")) continue;
    findings.push_back(
        {.message = fmt::format("services.{} names the {} {}, which the file does not have: the service is "
                                "refused",
                                service.name, kind, entry.text),
         .where = entry.where,
         .place = service.name,
         .help = fmt::format("declare it below {}s at the top of the file, with external: true if it is "
                             "made elsewhere",
                             kind)});
  }
}

std::vector<stackfile::WrittenText> volumes_of(const stackfile::StackFileService& service) {
  std::vector<stackfile::WrittenText> entries;
  for (const stackfile::StackMount& mount : service.mounts)
    if ((mount.type == "volume" || mount.type == "cluster") && !mount.source.empty())
      entries.push_back({mount.source, mount.where});
  return entries;
}

std::vector<text::Finding> undefined_in(const stackfile::StackFile& stack,
                                        std::span<const stackfile::StackFile> files) {
  std::vector<text::Finding> findings;
  const auto networks = keys_of(files, &stackfile::StackFile::networks);
  const auto volumes = keys_of(files, &stackfile::StackFile::volumes);
  const auto secrets = keys_of(files, &stackfile::StackFile::secrets);
  const auto configs = keys_of(files, &stackfile::StackFile::configs);
  for (const stackfile::StackFileService& service : stack.services) {
    check_references(service, service.networks, networks, "network", findings);
    check_references(service, volumes_of(service), volumes, "volume", findings);
    check_references(service, service.secrets, secrets, "secret", findings);
    check_references(service, service.configs, configs, "config", findings);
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
    .refused = true,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::object_undefined
