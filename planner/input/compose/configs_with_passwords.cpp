// Turns a config whose file has a password into a secret at the same path, because Docker shows the content of a config
// to everybody who can reach a manager.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/config_files.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

bool has_file_with_password(const Conversion& conversion, const yaml::YamlValue& config) {
  const yaml::YamlValue* file = config.get("file");
  if (file == nullptr || config.find("external") != nullptr || docker::holds_variable(file->text)) return false;
  const ConfigFiles found = find_config_files(conversion.inputs.read,
                                              text::path_from(conversion.spec_folder, docker::literal_of(file->text)));
  return found.trouble.empty() && !found.is_folder && !found.files.empty() && found.files.front().is_secret;
}

/// The path of a config begins at /, and that of a secret at /run/secrets.
void grant_as_secret(yaml::YamlValue& service, const std::string& config, const std::string& secret) {
  if (service.get("configs") == nullptr) return;
  for (yaml::YamlValue& grant : std::exchange(yaml::value_in(service, "configs")->items, {})) {
    const yaml::YamlValue* source = grant.is_scalar() ? &grant : grant.get("source");
    if (source == nullptr || source->text != config) {
      add_to_list(service, "configs", std::move(grant));
      continue;
    }
    yaml::YamlValue moved = grant.is_scalar() ? yaml::new_mapping(grant) : grant;
    const yaml::YamlValue* target = moved.get("target");
    if (target == nullptr || !target->text.starts_with('/'))
      yaml::set(moved, "target", yaml::new_text("/" + (target == nullptr ? config : target->text), grant));
    yaml::set(moved, "source", yaml::new_text(secret, grant));
    add_to_list(service, "secrets", std::move(moved));
  }
  if (service.get("configs")->items.empty()) yaml::take(service, "configs");
}

}  // namespace

void protect_configs_with_passwords(Conversion& conversion, yaml::YamlValue& root) {
  const yaml::YamlValue* configs = root.get("configs");
  if (configs == nullptr) return;
  std::vector<std::string> keys;
  for (const yaml::YamlField& config : configs->entries)
    if (has_file_with_password(conversion, config.value)) keys.push_back(config.key);
  for (const std::string& key : keys) {
    yaml::YamlValue definition = *yaml::take(yaml::mapping_in(root, "configs"), key);
    conversion.rewritten(*definition.get("file"), "configs." + key,
                         "becomes a secret, because its file has a password");
    std::string secret = key;
    while (yaml::mapping_in(root, "secrets").find(secret) != nullptr) secret += "-file";
    conversion.added_objects.insert(secret);
    yaml::set(yaml::mapping_in(root, "secrets"), secret, std::move(definition));
    for (yaml::YamlField& service : yaml::mapping_in(root, "services").entries)
      grant_as_secret(service.value, key, secret);
  }
  if (yaml::is_empty(yaml::mapping_in(root, "configs"))) yaml::take(root, "configs");
}

}  // namespace planner::compose
