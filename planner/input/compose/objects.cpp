// Converts the networks, volumes, secrets and configs of the files.
//
// Docker cannot change an existing secret or config: a deploy with new content fails. So the name of each one that
// comes from a file contains a hash of the content (FNV-1a, 64 bits). New content gives a new object, and the services
// switch to it. A written stack has only the plain name of a secret, to which the deploy adds the hash.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::compose {
namespace {

/// external: {name: X} is the old form of external: true, name: X.
void settle_external(Conversion& conversion, yaml::YamlValue& object, const std::string& path) {
  yaml::YamlValue* external = yaml::value_in(object, "external");
  if (external != nullptr && docker::holds_variable(external->text) &&
      docker::docker_boolean(external->text).has_value()) {
    conversion.use_default(*external, path + ".external");
    *external = yaml::new_plain(*docker::docker_boolean(external->text) ? "true" : "false", *external);
  }
  if (external != nullptr && docker::docker_boolean(external->text) == false) {  // the default
    yaml::take(object, "external");
    return;
  }
  if (external == nullptr || !external->is_mapping()) return;
  const yaml::YamlValue at = *external;
  if (std::optional<yaml::YamlValue> name = yaml::take(*external, "name")) {
    conversion.rewritten(*name, path + ".external.name", "becomes name, together with external: true");
    if (object.find("name") == nullptr) yaml::set(object, "name", std::move(*name));
  }
  yaml::set(object, "external", yaml::new_plain("true", at));
}

void keep_only(Conversion& conversion, yaml::YamlValue& object, const std::string& path) {
  std::erase_if(object.entries, [&](const yaml::YamlField& entry) {
    const bool goes = entry.key != "external" && entry.key != "name" && entry.key != stackfile::kClusterSpecKey;
    if (goes)
      conversion.left_out(entry.value, fmt::format("{}.{}", path, entry.key), "it is external, so it already exists");
    return goes;
  });
}

/// True for drivers of single-node networks: a stack cannot create them, or engines refuse its services.
bool is_local_driver(std::string_view driver) {
  constexpr std::array<std::string_view, 5> drivers{"macvlan", "ipvlan", "host", "null", "none"};
  return std::ranges::find(drivers, driver) != drivers.end();
}

void settle_network(Conversion& conversion, yaml::YamlValue& network, const std::string& path) {
  if (is_external(network)) return keep_only(conversion, network, path);
  yaml::YamlValue* driver = yaml::value_in(network, "driver");
  if (driver != nullptr && is_local_driver(driver->text))
    return conversion.beyond_swarm(
        *driver, path + ".driver",
        fmt::format("a {} network exists on one node only: services of a stack cannot use it", driver->text),
        driver->text == "macvlan" || driver->text == "ipvlan"
            ? "create it by hand (docker network create --config-only on every node, then --scope swarm --config-from) "
              "and name it as external: true"
            : "driver: overlay; for the node's own network network_mode: host on the service");
  if (driver == nullptr || conversion.as_written || (driver->text != "bridge" && driver->text != "default")) return;
  conversion.rewritten(*driver, path + ".driver",
                       fmt::format("becomes overlay: a {} network exists on one node only", driver->text));
  driver->text = "overlay";
  yaml::YamlValue* options = yaml::value_in(network, "driver_opts");
  if (options == nullptr) return;
  std::erase_if(options->entries, [&](const yaml::YamlField& entry) {
    const bool goes = entry.key.starts_with("com.docker.network.bridge.");
    if (goes)
      conversion.left_out(entry.value, fmt::format("{}.driver_opts.{}", path, entry.key),
                          "an option of bridge networks");
    return goes;
  });
}

struct FileKind {
  std::string_view section;
  std::string_view name;
  std::size_t largest;
};

void name_after_content(Conversion& conversion, yaml::YamlField& object, const FileKind& kind, const std::string& path,
                        std::string_view content) {
  const std::string digest = text::hash_of(content);
  const yaml::YamlValue at = *object.value.get("file");
  const std::string hashed = add_digest_to_name(conversion, object, kind.name, digest, at).text;
  const std::string named = kind.name == "secret" ? "swarmplan deploy names it" : "is named " + hashed + ",";
  conversion.rewritten(
      at, path, fmt::format("{} after its content, because docker cannot change an existing {}", named, kind.name));
}

void settle_file(Conversion& conversion, yaml::YamlField& object, const FileKind& kind, const std::string& path) {
  yaml::YamlValue& definition = object.value;
  if (is_external(definition)) return keep_only(conversion, definition, path);
  yaml::YamlValue* file = yaml::value_in(definition, "file");
  if (file == nullptr || docker::holds_variable(file->text)) {
    const bool has_source = definition.find("content") != nullptr || definition.find("environment") != nullptr;
    if (file == nullptr && definition.find("driver") == nullptr && !has_source)
      return conversion.error(definition, path, "it has neither file nor external: true", "add one of them");
    if (file != nullptr)
      conversion.left_out(*file, path + ".file",
                          "its content is known only at deploy time, so its name contains no hash of it: a deploy with "
                          "new content fails");
    return;
  }
  if (conversion.as_written) return;  // the verdict does not depend on the content
  const bool is_added = conversion.added_objects.contains(object.key);
  const std::string beside_spec =
      conversion.from_spec(is_added ? text::SourceRange() : file->where, docker::literal_of(file->text));
  const std::string shown = text::path_from(conversion.spec_folder, beside_spec);
  model::FileReading reading = conversion.read(shown);
  // Such a file may be of any kind, so each byte counts.
  if ((is_added || !reading.why.empty()) && reading.saved) reading.text = reading.saved;
  file->text = docker::escape_dollars(
      beside_spec.starts_with('/') || beside_spec.starts_with("..") ? beside_spec : "./" + beside_spec);
  if (!reading.text)
    return conversion.left_out(
        *file, path + ".file",
        fmt::format("the content: {} cannot be read ({}). docker stack deploy ends until it can; "
                    "the name of the {} has no hash of the content, so a deploy with new "
                    "content fails",
                    shown, reading.why, kind.name));
  if (reading.text->empty() || reading.text->size() > kind.largest)
    return conversion.beyond_swarm(
        *file, path + ".file",
        fmt::format("{} has {} bytes: a {} may have 1 to {}", shown, reading.text->size(), kind.name, kind.largest),
        "");
  if (kind.name == "secret")
    conversion.outside.secret_files.insert(beside_spec);
  else
    conversion.outside.config_digests[beside_spec] = text::hash_of(reading.saved ? *reading.saved : *reading.text);
  name_after_content(conversion, object, kind, path, *reading.text);
}

/// docker compose names volumes after its project, a stack after itself.
void tell_new_volumes(Conversion& conversion, const yaml::YamlValue& volumes) {
  const auto fresh = std::ranges::find_if(volumes.entries, [](const yaml::YamlField& volume) {
    return volume.where.file > 0 && !is_external(volume.value) && volume.value.find("name") == nullptr;
  });
  if (fresh == volumes.entries.end()) return;
  yaml::YamlValue at = fresh->value;
  at.where = fresh->where;
  conversion.rewritten(at, "volumes." + fresh->key,
                       fmt::format("the volume is named {0}_{1}. It has the data of docker compose only on the node "
                                   "where Compose ran, so pin the service there. If your Compose project is not named "
                                   "{0}, also set name: PROJECT_{1}. The same goes for your other volumes",
                                   conversion.stack, fresh->key));
}

}  // namespace

bool is_external(const yaml::YamlValue& object) {
  const yaml::YamlField* external = object.find("external");
  return external != nullptr && (external->value.is_mapping() || docker::docker_boolean(external->value.text) == true);
}

yaml::YamlValue& add_digest_to_name(Conversion& conversion, yaml::YamlField& object, std::string_view kind,
                                    const std::string& digest, const yaml::YamlValue& at) {
  const yaml::YamlValue* own = object.value.get("name");
  docker::Template open = own != nullptr ? open_parts(*own) : docker::Template();
  const std::string base = own != nullptr ? own->text : conversion.stack + "_" + object.key;
  const bool is_open = docker::holds_variable(open);
  yaml::YamlValue name = yaml::new_text(is_open && (kind == "config" || docker::holds_variable(base))
                                            ? base + "-" + digest
                                            : docker::name_with_digest(base, digest),
                                        at);
  if (own != nullptr) name.open = own->open;
  if (kind == "secret") {
    conversion.outside.secret_digests[object.key] = digest;
    set_open_parts(conversion, name, std::move(open));
  } else if (is_open) {
    open.push_back({.text = "-" + digest});
    set_open_parts(conversion, name, std::move(open));
  }
  return yaml::set(object.value, "name", std::move(name));
}

void rewrite_objects(Conversion& conversion, yaml::YamlValue& root, model::ComposeObjects& objects) {
  for (const std::string_view part : {"networks", "volumes", "secrets", "configs"}) {
    yaml::YamlValue* section = yaml::value_in(root, part);
    if (section == nullptr || !section->is_mapping()) continue;
    if (part == "volumes") tell_new_volumes(conversion, *section);
    for (yaml::YamlField& object : section->entries) {
      const std::string path = fmt::format("{}.{}", part, object.key);
      settle_external(conversion, object.value, path);
      if (part == "networks") settle_network(conversion, object.value, path);
      if (part == "volumes" && is_external(object.value)) keep_only(conversion, object.value, path);
      if (part == "secrets") settle_file(conversion, object, {part, "secret", docker::kLargestSecret}, path);
      if (part == "configs") settle_file(conversion, object, {part, "config", docker::kLargestConfig}, path);
    }
    (part == "networks"  ? objects.networks
     : part == "volumes" ? objects.volumes
     : part == "secrets" ? objects.secrets
                         : objects.configs) = std::move(section->entries);
  }
}

}  // namespace planner::compose
