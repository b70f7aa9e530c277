#include "planner/edits/recipes/left_over.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/recipe_stack.hpp"
#include "planner/input/stackfile/left_over_mark.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;

struct Unimportant {
  std::string_view recipe;  // An empty name matches all recipes.
  Kind kind;
  std::string_view names;        // Spaces separate the names, and * matches any text.
  std::string_view values = {};  // A | separates the values. An empty list matches every value.
};

/// These settings are dropped because the recipe has its own or Swarm ignores them. docs/recipes.md has examples.
constexpr Unimportant kUnimportant[] = {
    {"", Kind::key, "healthcheck stop_signal stop_grace_period restart init tty stdin_open shm_size"},
    {"", Kind::key, "depends_on expose profiles pull_policy security_opt x-*"},
    {"", Kind::key, "deploy.mode deploy.replicas deploy.restart_policy deploy.update_config deploy.rollback_config"},
    {"", Kind::label, "swarmplan.data"},

    {"mariadb", Kind::variable, "MARIADB_AUTO_UPGRADE MARIADB_DISABLE_UPGRADE_BACKUP MARIADB_MYSQL_LOCALHOST_*"},
    {"mariadb", Kind::variable, "MARIADB_HEALTHCHECK_GRANTS MYSQL_HOST MARIADB_HOST MYSQL_PWD"},
    {"mariadb", Kind::key, "user", "mysql|mysql:mysql|root"},
    {"mariadb", Kind::option, "--innodb-large-prefix --innodb-file-format --innodb-buffer-pool-instances"},
    {"mariadb", Kind::option, "--binlog-format", "ROW|row"},
    {"mariadb", Kind::option, "--bind-address", "0.0.0.0|*"},
    {"mariadb", Kind::option, "--default-storage-engine", "InnoDB|innodb|INNODB"},
    {"mariadb", Kind::option, "--innodb-flush-log-at-trx-commit --sync-binlog", "1"},
    {"mariadb", Kind::option, "--default-authentication-plugin --mysql-native-password", "mysql_native_password|ON"},

    {"postgres", Kind::mount, "/dev/shm"},
    {"postgres", Kind::variable, "PGDATA PGHOST PGHOSTADDR PGSERVICE"},
    {"postgres", Kind::variable, "POSTGRES_HOST_AUTH_METHOD", "md5|scram-sha-256"},
    {"postgres", Kind::variable, "LANG LC_ALL", "en_US.utf8|en_US.UTF-8"},
    {"postgres", Kind::option, "listen_addresses", "*|0.0.0.0"},
    {"postgres", Kind::option, "password_encryption", "scram-sha-256"},
    {"postgres", Kind::option, "fsync full_page_writes synchronous_commit hot_standby wal_log_hints", "on"},

    {"redis", Kind::variable, "ALLOW_EMPTY_PASSWORD REDISCLI_AUTH REDIS_AOF_ENABLED"},
    {"redis", Kind::key, "user", "redis|redis:redis|valkey|valkey:valkey"},
    {"redis", Kind::option, "--appendonly --daemonize", "yes|no"},
    {"redis", Kind::option, "--dir", "/data"},
    {"redis", Kind::option, "--bind", "0.0.0.0|*"},
    {"redis", Kind::option, "--protected-mode", "no"},

    {"traefik", Kind::mount, "*/docker.sock *acme.json"},
    {"traefik", Kind::label, "traefik.docker.network traefik.swarm.network traefik.*.lbswarm"},
    {"traefik", Kind::option, "--providers.docker --providers.swarm --providers.docker.swarmMode"},
    {"traefik", Kind::option, "--providers.*.watch --providers.*RefreshSeconds"},
    {"traefik", Kind::option, "--providers.*.endpoint", "unix:///var/run/docker.sock"},
    {"traefik", Kind::option, "--*.acme.storage --*.acme.tlsChallenge --*.acme.httpChallenge"},
};

bool fits_pattern(std::string_view name, std::string_view pattern) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return text::same_word(name, pattern);
  const std::string_view start = pattern.substr(0, star), end = pattern.substr(star + 1);
  return name.size() >= start.size() + end.size() && text::same_word(name.substr(0, start.size()), start) &&
         text::same_word(name.substr(name.size() - end.size()), end);
}

/// The recipe has volumes of its own for the data of the official images and of Bitnami's.
bool is_mount_of_data(const OldSetting& setting, std::string_view recipe) {
  const auto holds_data = [&](const catalogue::Layout& layout) {
    if (!layout.images.empty() || !(layout.owners.empty() || catalogue::has_name(layout.owners, "bitnami")))
      return false;
    const std::string folder = replaced(std::string(layout.folder), "{major}", "*");
    return (catalogue::lies_under(folder, setting.name) || fits_pattern(setting.name, folder)) &&
           (layout.volume.empty() || catalogue::lies_under(setting.name, layout.volume));
  };
  return setting.kind == Kind::mount && setting.name != "/" &&
         std::ranges::any_of(catalogue::products(), [&](const catalogue::Product& product) {
           return product.recipe == recipe && std::ranges::any_of(product.layouts, holds_data);
         });
}

bool is_unimportant(const OldSetting& setting, std::string_view recipe) {
  if (is_mount_of_data(setting, recipe)) return true;
  const auto has_name = [&](const std::string& pattern) { return fits_pattern(setting.name, pattern); };
  return std::ranges::any_of(kUnimportant, [&](const Unimportant& row) {
    return row.kind == setting.kind && (row.recipe.empty() || row.recipe == recipe) &&
           std::ranges::any_of(docker::split_template(row.names, ' '), has_name) &&
           (row.values.empty() || std::ranges::count(docker::split_template(row.values, '|'), setting.value.text) > 0);
  });
}

/// Returns true if the command or a variable has a path inside the mount.
bool names_file_in(const OldSetting& setting, const OldSetting& mount) {
  const auto has_path = [&](const std::string& word) { return word.find(mount.name + "/") != std::string::npos; };
  const auto item_has_path = [&](const yaml::YamlValue& item) { return has_path(item.text); };
  return setting.kind != Kind::mount && (has_path(setting.value.text) || std::ranges::any_of(setting.words, has_path) ||
                                         std::ranges::any_of(setting.value.items, item_has_path));
}

/// The name ends before the first unusual character, because a mistyped entry can have its value there.
std::string safe_name(std::string_view name) {
  const auto is_usual = [](char c) { return text::is_ascii_alnum(c) || c == '_' || c == '.' || c == '/' || c == '-'; };
  return text::shortened(std::string(name.begin(), std::ranges::find_if_not(name, is_usual)));
}

std::string name_of(const OldSetting& setting) {
  const std::string name = safe_name(setting.name);
  const auto named = [&](std::string_view kind) {
    return name.empty() ? setting.path.front() : fmt::format("{} {}", kind, name);
  };
  switch (setting.kind) {
    case Kind::network: return named("network");
    case Kind::port: return named("port");
    case Kind::variable: return named("variable");
    case Kind::label: return named("label");
    case Kind::option: return named("option");
    case Kind::mount: return named("mount");
    case Kind::secret: return named("secret");
    case Kind::config: return named("config");
    case Kind::key: break;
  }
  return name.empty() ? "key" : name;
}

void put_into(yaml::YamlValue& service, const OldSetting& setting) {
  yaml::YamlValue* mapping = &service;
  for (const std::string& key : std::span(setting.path).first(setting.path.size() - 1))
    mapping = &yaml::mapping_in(*mapping, key);
  const std::string& key = setting.path.back();
  if (setting.kind == Kind::key || setting.path.size() > 1) {
    // The value of an env file stays there, where it is better protected.
    yaml::set(*mapping, key, setting.env_file.empty() ? setting.value : yaml::new_text("see " + setting.env_file));
    return;
  }
  // A script may be left over beside the options of a variable.
  const yaml::YamlValue* other = mapping->get(key);
  const std::string list_key = other != nullptr && !other->is_sequence() ? "options" : key;
  if (mapping->get(list_key) == nullptr) yaml::add(*mapping, list_key, yaml::new_sequence());
  std::vector<yaml::YamlValue>& items = yaml::value_in(*mapping, list_key)->items;
  if (setting.kind != Kind::option) items.push_back(setting.value);
  for (const std::string& word : setting.words) items.push_back(yaml::new_text(word));
}

}  // namespace

std::vector<OldSetting> left_over(const OldService& old, std::string_view recipe) {
  std::vector<OldSetting> left, mounts;
  for (const OldSetting& setting : old.remaining()) {
    if (!is_unimportant(setting, recipe))
      left.push_back(setting);
    else if (setting.kind == Kind::mount)
      mounts.push_back(setting);
  }
  for (const OldSetting& mount : mounts)
    if (std::ranges::any_of(left, [&](const OldSetting& each) { return names_file_in(each, mount); }))
      left.push_back(mount);
  return left;
}

std::vector<std::string> names_of(const std::vector<OldSetting>& left) {
  std::vector<std::string> names;
  std::set<std::string> seen;
  for (const OldSetting& setting : left)
    if (std::string name = name_of(setting); seen.insert(name).second) names.push_back(std::move(name));
  return names;
}

std::string comments_with(const std::vector<OldSetting>& left) {
  yaml::YamlValue service = yaml::new_mapping();
  for (const OldSetting& setting : left) put_into(service, setting);
  std::string keys = yaml::print_yaml(service);
  keys.pop_back();
  return fmt::format(
      "# Left over: the recipe does not use these settings of your service. Add above what you need of them.\n"
      "# Then remove this comment and the label {}.\n#\n#   {}\n",
      stackfile::kLeftOverLabel, replaced(std::move(keys), "\n", "\n#   "));
}

}  // namespace planner::recipes
