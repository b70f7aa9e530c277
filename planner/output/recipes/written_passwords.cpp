#include "planner/output/recipes/written_passwords.hpp"

#include <algorithm>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::recipes {
namespace {

constexpr std::string_view kSecretWords[] = {
    "secret", "token", "_key", "apikey", "auth.users", "hmacencoded", "customrequestheaders"};

/// The default of a variable counts too, because it is written in the file.
bool is_password_entry(std::string_view name, const std::string& value) {
  const std::string written = docker::evaluate(docker::parse_template(value).value_or(docker::Template()), {}).text;
  const std::string low = text::lower_case(name);
  const bool is_secret = low.ends_with("password") || std::ranges::any_of(kSecretWords, [&](auto word) {
                           return low.find(word) != std::string::npos;
                         });
  const bool mounts_with_password = name == "o" && written.find("pass") != std::string::npos;
  const bool is_path = low.ends_with("file") || low == "secrets";
  return (is_secret && !is_path && !written.empty()) || mounts_with_password || docker::holds_password(name, written);
}

/// A flag has its name before "=". The parameters of PostgreSQL are YAML inside a variable.
bool has_password_below(std::string_view key, const yaml::YamlValue& value) {
  if (key == "PATRONI_CONFIGURATION")
    return has_password_below("", yaml::read_yaml(value.text, "").root.value_or(yaml::YamlValue()));
  if (const std::size_t equals = value.text.find('='); key == "command" && equals != std::string::npos)
    return is_password_entry(value.text.substr(0, equals), value.text.substr(equals + 1));
  if (value.is_scalar()) return is_password_entry(key, value.text);
  return std::ranges::any_of(value.items, [&](const auto& item) { return has_password_below(key, item); }) ||
         std::ranges::any_of(value.entries, [](const auto& each) { return has_password_below(each.key, each.value); });
}

/// Nothing is known of what is left over, so only the settings that cannot have a password count as harmless.
bool may_be_password(const OldSetting& left) {
  if (!left.env_file.empty()) return false;  // A value from an env file is not written.
  return !text::is_listed(left.path.front(), " image networks ports volumes secrets configs env_file user ") &&
         left.name != "deploy.placement" && !left.name.starts_with("deploy.resources");
}

}  // namespace

bool may_hold_password(std::string_view stack_file, const std::vector<OldSetting>& left) {
  const std::optional<yaml::YamlValue> root = yaml::read_yaml(stack_file, "").root;
  return !root || has_password_below("", *root) || std::ranges::any_of(left, may_be_password);
}

}  // namespace planner::recipes
