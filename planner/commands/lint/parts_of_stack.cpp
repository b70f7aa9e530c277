// A broken stack file lacks definitions too, and names such as "data" are common. So a file in another folder supplies
// a definition only if that happens to several files.
#include "planner/commands/lint/parts_of_stack.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include "planner/base/text/path.hpp"

namespace planner::lint {
namespace {

constexpr int kPartsOfPattern = 3;

using Suppliers = std::map<std::string, std::vector<std::size_t>>;

/// Two files with the same service are variants, and neither completes the objects of the other.
bool is_near_sibling(const Definitions& part, const Definitions& other) {
  const auto is_shared = [&](const std::string& service) { return other.services.contains(service); };
  return text::folder_of(part.path) == text::folder_of(other.path) && std::ranges::none_of(part.services, is_shared);
}

/// Returns nullopt if the file lacks nothing, or something that no file defines.
std::optional<PartOfStack> part_among(std::span<const Definitions> files, std::size_t index, const Suppliers& suppliers,
                                      bool only_near) {
  const Definitions& own = files[index];
  std::optional<PartOfStack> part;
  for (const std::string& thing : own.used) {
    if (own.defined.contains(thing) || own.external.contains(thing)) continue;
    const auto known = suppliers.find(thing);
    if (known == suppliers.end()) return std::nullopt;
    const auto supplier = std::ranges::find_if(
        known->second, [&](std::size_t other) { return !only_near || is_near_sibling(own, files[other]); });
    if (supplier == known->second.end()) return std::nullopt;
    if (!part || part->lacks.starts_with("the network ")) part = {thing, *supplier};
  }
  return part;
}

}  // namespace

void Definitions::add(const stackfile::StackFile& file) {
  const auto define = [&](const std::string& kind, const std::vector<stackfile::StackObject>& objects) {
    for (const stackfile::StackObject& each : objects) (each.external ? external : defined).insert(kind + each.key);
  };
  define("the network ", file.networks);
  define("the volume ", file.volumes);
  define("the secret ", file.secrets);
  define("the config ", file.configs);
  const auto use = [&](const std::string& kind, const model::Text& name) {
    if (name && !name->empty() && *name != "default") used.insert(kind + *name);
  };
  for (const model::Service& service : file.services) {
    services.insert(service.name);
    (service.image.is_given() ? defined : used).insert("the image of " + service.name);
    for (const model::Attachment& network : service.networks) use("the network ", network.name);
    for (const model::FileGrant& secret : service.secrets) use("the secret ", secret.source);
    for (const model::FileGrant& config : service.configs) use("the config ", config.source);
    for (const model::Mount& mount : service.volumes)
      if (mount.type == "volume") use("the volume ", mount.source);
  }
}

void Definitions::add(const Definitions& other) {
  defined.insert(other.defined.begin(), other.defined.end());
  external.insert(other.external.begin(), other.external.end());
  used.insert(other.used.begin(), other.used.end());
  services.insert(other.services.begin(), other.services.end());
}

std::map<std::size_t, PartOfStack> find_parts_of_stack(std::span<const Definitions> files) {
  Suppliers suppliers;
  for (std::size_t i = 0; i < files.size(); ++i)
    for (const std::string& thing : files[i].defined) suppliers[thing].push_back(i);
  std::map<std::size_t, PartOfStack> parts;
  for (const bool only_near : {false, true}) {
    parts.clear();
    for (std::size_t i = 0; i < files.size(); ++i)
      if (const std::optional<PartOfStack> part = part_among(files, i, suppliers, only_near)) parts.emplace(i, *part);
    // Separate stacks often forget to declare the network of their proxy.
    const auto is_sign = [](const auto& part) { return !part.second.lacks.starts_with("the network "); };
    if (parts.empty() || std::ranges::count_if(parts, is_sign) >= kPartsOfPattern) break;
  }
  return parts;
}

}  // namespace planner::lint
