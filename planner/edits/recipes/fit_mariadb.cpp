// Gives the recipe for MariaDB the variables, the release, the options and the init scripts of the old server.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/mariadb_options.hpp"
#include "planner/edits/recipes/old_command.hpp"
#include "planner/input/stackfile/database_password.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;
using Release = std::vector<int>;

/// These long-term support series precede the series of the recipe's own image.
constexpr std::array<std::string_view, 2> kEarlierMariaDbTags{"10.11.18", "11.4.12"};
/// This series follows the recipe's own. Its earlier images lack Galera, and the images of later series may lack it
/// too.
/// Source: github.com/docker-library/official-images, pull requests 20864 and 21570.
constexpr std::string_view kLaterMariaDbTag = "12.3.2";

constexpr Companion kGaleraCopy{
    .name = "mariadb-backup, which copies the data to another member,", .takes_mib = 50, .least_limit_mib = 512};

/// Each name has the prefix MARIADB_ or MYSQL_. Source: github.com/MariaDB/mariadb-docker, docker-entrypoint.sh.
constexpr std::string_view kCreationVariables =
    " ROOT_PASSWORD ROOT_PASSWORD_HASH RANDOM_ROOT_PASSWORD ALLOW_EMPTY_PASSWORD ALLOW_EMPTY_ROOT_PASSWORD ROOT_HOST "
    "USER USER_HOST PASSWORD PASSWORD_HASH DATABASE INITDB_SKIP_TZINFO ";

constexpr MemberVariables kGaleraVariables{
    .known = " TZ ",
    .unread = " MYSQL_PORT MARIADB_PORT DATABASE_URL DB_HOST DB_PORT MYSQL_LOG_CONSOLE PUID PGID ",
    .reserved =
        " MEMBER MEMBER_PREFIX RES_OPTIONS HOME PATH MYSQL_HOME MARIADB_HOME MYSQL_UNIX_PORT MYSQL_TCP_PORT "
        "MYSQL_ONETIME_PASSWORD ",
    .reserved_prefixes = "MARIADB_REPLICATION_ MARIADB_MASTER_ LD_",
};

constexpr std::string_view kGaleraVolume = "/var/lib/mysql";

/// Only the first member creates the database, so only its node needs the mounts for that.
FilePlaces places_for_creation(const Fitting& fitting) {
  return {{"x-member"}, {fitting.members().front()}, kGaleraVolume};
}

/// Returns false for a file that the members cannot have, and for an account that the proxy's address may not match.
bool can_use_variable(Fitting& fitting, const OldSetting& variable) {
  const std::string& value = variable.value.text;
  if (value.empty()) return true;
  if (variable.name.ends_with("_HOST")) return value == "%" || value == "localhost";
  return !variable.name.ends_with("_FILE") || move_file_at(fitting, places_for_creation(fitting), value);
}

bool is_creation_variable(const OldSetting& setting) {
  std::string_view name = setting.name;
  if (setting.kind != Kind::variable || !(name.starts_with("MARIADB_") || name.starts_with("MYSQL_"))) return false;
  name.remove_prefix(name.find('_') + 1);
  if (name.ends_with("_FILE")) name.remove_suffix(std::string_view("_FILE").size());
  return text::is_listed(name, kCreationVariables);
}

/// The image creates no database without a variable for the root password. `given` lists the variables of that kind
/// that the members get.
void require_root_password(Fitting& fitting, const std::vector<OldSetting>& given) {
  if (given.empty()) {
    fitting.stack.set({"x-settings"}, "MARIADB_ROOT_PASSWORD", required_password("MARIADB_ROOT_PASSWORD"));
    fitting.warn(fmt::format(
        "{} had no root password that the recipe can read, and the recipe needs one. Set MARIADB_ROOT_PASSWORD in your "
        "variables.",
        fitting.old.name()));
    return;
  }
  const OldSetting& only = given.front();
  const std::string variable = only_variable_of(only.value.text);
  if (given.size() == 1 && only.env_file.empty() && !variable.empty() && may_be_empty(only.value.text))
    fitting.stack.set({"x-settings"}, only.name, required_password(variable));
}

/// The entrypoint of the official image creates the database, so its variables keep their names. Returns the variables
/// that the members cannot use.
std::vector<OldSetting> fit_creation_variables(Fitting& fitting) {
  for (const yaml::YamlField& own : fitting.stack.original_value({"x-settings"}).entries)
    if (own.key.starts_with("MARIADB_")) fitting.stack.remove({"x-settings"}, own.key);

  std::vector<OldSetting> for_root, unusable;
  for (OldSetting& variable : fitting.old.take_if(is_creation_variable)) {
    const std::string& value = variable.value.text;
    if (!can_use_variable(fitting, variable)) {
      if (!variable.env_file.empty()) fitting.stack.set({"x-settings"}, variable.name, yaml::new_text(""));
      unusable.push_back(std::move(variable));
      continue;
    }
    if (variable.env_file.empty()) fitting.stack.set({"x-settings"}, variable.name, variable.value);
    if (!value.empty() && stackfile::is_password_variable(variable.name)) for_root.push_back(std::move(variable));
  }
  require_root_password(fitting, for_root);
  return unusable;
}

/// Returns {11, 4} for 11.4.2. A tag such as "11" stands for the last series of that major version.
Release series_of(const Release& release) {
  constexpr int kLastOf10 = 11, kLastOf11 = 8, kLastOfLater = 3;
  if (release.size() > 1) return {release[0], release[1]};
  return {release[0], release[0] == 10 ? kLastOf10 : release[0] == 11 ? kLastOf11 : kLastOfLater};
}

/// Chooses the earliest series that is not a downgrade, because applications support only certain series.
ImageTag tag_for(const ImageTag& old, const ImageTag& own) {
  const auto fits = [&](const ImageTag& tag) { return series_of(old.release) <= series_of(tag.release); };
  const auto* earlier = std::ranges::find_if(kEarlierMariaDbTags, fits, read_tag);
  ImageTag known = fits(own) ? own : read_tag(kLaterMariaDbTag);
  if (earlier != kEarlierMariaDbTags.end()) known = read_tag(*earlier);
  return old.release > known.release ? old : known;
}

/// Returns false if the recipe runs an earlier series than the old server.
bool fit_mariadb_release(Fitting& fitting) {
  const std::string& image = fitting.stack.original_value({"x-member", "image"}).text;
  const ImageTag own = read_tag(std::string_view(image).substr(image.find(':') + 1));
  const ImageTag old = read_tag(fitting.image.tag);
  if (stackfile::changes_product(fitting.recipe, fitting.old.service())) {
    fitting.warn(std::string(stackfile::kFromMySqlToMariaDb));
    return true;
  }
  if (old.release.empty() || fitting.image.maker == OldImage::Maker::other) {
    fitting.warn(fmt::format(
        "The recipe runs MariaDB {}, which may be a downgrade, because your image does not show its release.",
        own.release_text()));
    return true;
  }
  if (series_of(old.release) > series_of(read_tag(kLaterMariaDbTag).release)) {
    fitting.warn(
        fmt::format("The recipe runs MariaDB {}, which is a downgrade from your {}, whose image may lack Galera.",
                    own.release_text(), old.release_text()));
    return false;
  }
  const ImageTag tag = tag_for(old, own);
  fitting.stack.set({"x-member"}, "image", yaml::new_text("mariadb:" + tag.release_text()));
  const std::string runs = "The recipe runs MariaDB " + tag.release_text();
  if (docker::holds_variable(fitting.image.written))
    fitting.warn("The recipe does not follow the variable in your image, and takes its default for your release.");
  if (series_of(tag.release) > series_of(own.release))
    fitting.warn(runs + ", so that it is not a downgrade. It was tested only with 10.11 and 11.8.");
  else if (series_of(tag.release) != series_of(old.release))
    fitting.warn(fmt::format("{}, and you had {}. Check that your application supports it.", runs, old.release_text()));
  else if (old.release.size() < tag.release.size())
    fitting.warn(runs + ", and your tag may pull a later release. If it does, set that in the new stack file.");
  return true;
}

/// Bitnami's image has variables for these options.
void fit_character_set(Fitting& fitting) {
  if (fitting.image.maker != OldImage::Maker::bitnami) return;
  for (const auto& [name, option] : {std::pair("MARIADB_CHARACTER_SET", "--character-set-server="),
                                     std::pair("MARIADB_COLLATE", "--collation-server=")}) {
    const OldSetting* variable = fitting.old.find(Kind::variable, name);
    if (variable == nullptr || may_be_empty(variable->value.text)) continue;
    fitting.stack.append({"x-member"}, "command", yaml::new_text(option + variable->value.text));
    fitting.old.note_copy_of(*variable);
    fitting.old.take(Kind::variable, name);
  }
}

void fit_server_options(Fitting& fitting, const std::vector<std::string>& words) {
  std::optional<OldSetting> port = fitting.old.take(Kind::variable, "MYSQL_TCP_PORT");
  for (MariaDbOption& option : mariadb_options_in(words)) {
    if (option.name == "--port") {
      port = {Kind::option, option.name, {"command"}, yaml::new_text(option.value), "", option.words};
    } else if (suits_galera(option)) {
      for (const std::string& word : option.words) fitting.stack.append({"x-member"}, "command", yaml::new_text(word));
    } else {
      fitting.old.leave_option(std::move(option.name), std::move(option.value), std::move(option.words));
    }
  }
  fit_proxy(fitting, 3306, std::move(port));
}

}  // namespace

void fit_mariadb(Fitting& fitting) {
  const std::optional<ServerArguments> arguments = take_arguments(fitting.old, {" mariadbd mysqld "});
  fit_character_set(fitting);
  fit_server_options(fitting, arguments.value_or(ServerArguments()).words);
  if (fit_mariadb_release(fitting))
    take_image_or_warn(fitting, "it lacks the settings, scripts and plugins that are built into it");
  pass_on_env_files(fitting, {"x-member"});
  std::vector<OldSetting> unusable = fit_creation_variables(fitting);
  const bool has_scripts = move_init_scripts(fitting, places_for_creation(fitting));
  if (has_scripts)
    fitting.warn(
        "Your scripts in /docker-entrypoint-initdb.d run once, on member 1. They must create only InnoDB tables, and "
        "they reach nothing outside the cluster.");
  fit_other_variables(fitting, kGaleraVariables, has_scripts);
  for (OldSetting& variable : unusable) fitting.old.leave(std::move(variable));
  move_files(fitting, {{"x-member"}, fitting.members(), kGaleraVolume}, is_time_zone_file);
  move_keys(fitting, {"logging", "ulimits", "sysctls"}, {"x-member"});
  fit_resources(fitting, kGaleraCopy);
}

}  // namespace planner::recipes
