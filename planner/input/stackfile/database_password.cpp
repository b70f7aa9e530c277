// Source: docker-entrypoint.sh and its history in github.com/docker-library/postgres, docker-library/mysql and
// MariaDB/mariadb-docker. The release that was current when a script changed may have been built with either script,
// so it counts as the one that asks for less. The forms with _FILE came in 2016, and count for all releases.
#include "planner/input/stackfile/database_password.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <string>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/release.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/plain_image.hpp"

namespace planner::stackfile {
namespace {

using ReleaseRanges = std::span<const docker::Releases>;

/// Until February 2020 the image only warned.
constexpr docker::Releases kPostgresWithoutPassword[] = {
    {{0}, {9, 4, 26}}, {{9, 5}, {9, 5, 21}}, {{9, 6}, {9, 6, 17}}, {{10}, {10, 12}}, {{11}, {11, 7}}, {{12}, {12, 2}},
};
/// Until March 2021 the image read only the variables that begin with MYSQL_.
constexpr docker::Releases kMariaDbWithoutOwnNames[] = {
    {{0}, {10, 1, 48}}, {{10, 2}, {10, 2, 37}}, {{10, 3}, {10, 3, 28}}, {{10, 4}, {10, 4, 18}}, {{10, 5}, {10, 5, 9}},
};
/// Until September 2022 the image did not accept a password hash.
constexpr docker::Releases kMariaDbWithoutHash[] = {
    {{0}, {10, 3, 36}},    {{10, 4}, {10, 4, 26}}, {{10, 5}, {10, 5, 17}}, {{10, 6}, {10, 6, 10}},
    {{10, 7}, {10, 7, 6}}, {{10, 8}, {10, 8, 5}},  {{10, 9}, {10, 9, 3}},
};

/// Lists have a space on both sides of each word.
struct EntryScript {
  std::string_view image;
  std::string_view servers;  // The script creates a database for these commands.
  ReleaseRanges without_password = {};
  /// The script restores an archive among its init scripts, and then asks for no password.
  bool restores_backup = false;
};

constexpr EntryScript kEntryScripts[] = {
    {.image = "postgres", .servers = " postgres ", .without_password = kPostgresWithoutPassword},
    {.image = "mysql", .servers = " mysqld "},
    {.image = "mariadb", .servers = " mariadbd mysqld ", .restores_backup = true},
};

struct ScriptVariable {
  std::string_view images;
  PasswordVariable variable;
  ReleaseRanges unread_in = {};
};

constexpr ScriptVariable kScriptVariables[] = {
    {" postgres ", {"POSTGRES_PASSWORD"}},
    {" postgres ", {"POSTGRES_PASSWORD_FILE"}},
    {" postgres ", {"POSTGRES_HOST_AUTH_METHOD", "trust"}},
    {" mariadb ", {"MARIADB_ROOT_PASSWORD"}, kMariaDbWithoutOwnNames},
    {" mariadb ", {"MARIADB_ROOT_PASSWORD_FILE"}, kMariaDbWithoutOwnNames},
    {" mariadb ", {"MARIADB_RANDOM_ROOT_PASSWORD"}, kMariaDbWithoutOwnNames},
    {" mariadb ", {"MARIADB_ALLOW_EMPTY_ROOT_PASSWORD"}, kMariaDbWithoutOwnNames},
    {" mariadb ", {"MARIADB_ROOT_PASSWORD_HASH"}, kMariaDbWithoutHash},
    {" mariadb ", {"MARIADB_ROOT_PASSWORD_HASH_FILE"}, kMariaDbWithoutHash},
    {" mysql mariadb ", {"MYSQL_ROOT_PASSWORD"}},
    {" mysql mariadb ", {"MYSQL_ROOT_PASSWORD_FILE"}},
    {" mysql mariadb ", {"MYSQL_RANDOM_ROOT_PASSWORD"}},
    {" mysql mariadb ", {"MYSQL_ALLOW_EMPTY_PASSWORD"}},
};

/// Returns true for a variant of the official images, such as "alpine3.22" in the tag 17-alpine3.22.
bool is_official_variant(const std::string& variant) {
  return text::is_listed(
      variant.substr(0, variant.find_first_of("0123456789-")),
      " latest lts innovation rc alpine jessie stretch buster bullseye bookworm trixie debian oracle "
      "oraclelinux ubi bionic focal jammy noble ");
}

/// A tag such as "dev" or "17-shop" is that of an image which the user built under the official name.
bool may_be_official_tag(const std::string& tag) {
  if (tag.empty() || tag.starts_with('$')) return true;
  if (!docker::parse_releases(tag)) return is_official_variant(tag);
  const std::size_t dash = tag.find('-');
  return dash == std::string::npos || is_official_variant(tag.substr(dash + 1));
}

/// Returns true if the tag names only releases in `ranges`. A tag without a number names a current release.
bool is_release_among(const model::Service& service, ReleaseRanges ranges) {
  const std::optional<docker::Releases> named = docker::parse_releases(image_tag(service));
  return named && std::ranges::any_of(ranges, [&](const docker::Releases& range) {
           return range.from <= named->from && named->until <= range.until;
         });
}

/// A digest can pin "postgres:11" to any release that the tag ever had.
bool may_be_release_among(const model::Service& service, ReleaseRanges ranges) {
  const std::optional<docker::Releases> named = docker::parse_releases(image_tag(service));
  if (!named || plain_image(service).find('@') == std::string::npos) return is_release_among(service, ranges);
  return std::ranges::any_of(
      ranges, [&](const docker::Releases& range) { return range.from < named->until && named->from < range.until; });
}

/// The script compares the first word literally, so it prepares nothing for "/usr/sbin/mysqld" or "sh -c mysqld".
bool creates_database(const EntryScript& script, const model::Service& service) {
  std::vector<std::string> words = model::values_of(service.command);
  if (service.command_is_shell) words = docker::split_words(words.front()).value_or(words);
  if (words.empty()) return true;
  const auto only_prints = [](const std::string& word) {
    return text::is_listed(word, " -? --help -V --version --describe-config --print-defaults ");
  };
  return (words.front().starts_with('-') || text::is_listed(words.front(), script.servers)) &&
         std::ranges::none_of(words, only_prints);
}

/// Returns the paths at which files are mounted into the container. A secret counts only if its target is absolute.
std::vector<std::string> mounted_paths_of(const model::Service& service) {
  std::vector<std::string> paths;
  for (const model::Mount& mount : service.volumes) paths.push_back(*mount.target);
  for (const model::FileGrant& secret : service.secrets)
    if (secret.target->starts_with('/')) paths.push_back(*secret.target);
  for (const model::FileGrant& config : service.configs) {
    const std::string& target = config.target->empty() ? *config.source : *config.target;
    paths.push_back(target.starts_with('/') ? target : "/" + target);
  }
  return paths;
}

bool may_replace_script(const std::string& path) {
  return path.ends_with("/docker-entrypoint.sh") || path == "/entrypoint.sh" ||
         catalogue::lies_under("/usr/local/bin", path);
}

bool may_hold_backup(const std::string& path) {
  constexpr std::string_view kInitScripts = "/docker-entrypoint-initdb.d";
  if (!catalogue::lies_under(path, kInitScripts)) return false;
  return catalogue::lies_under(kInitScripts, path) || path.find(".tar.") != std::string::npos;
}

bool asks_for_password(const EntryScript& script, const model::Service& service) {
  if (!service.entrypoint.empty() || !creates_database(script, service)) return false;
  const std::vector<std::string> paths = mounted_paths_of(service);
  if (std::ranges::any_of(paths, may_replace_script)) return false;
  if (script.restores_backup && std::ranges::any_of(paths, may_hold_backup)) return false;
  return !may_be_release_among(service, script.without_password);
}

}  // namespace

std::vector<PasswordVariable> password_variables_of(const model::Service& service) {
  const std::string image = image_word(service);
  const EntryScript* const script = std::ranges::find(kEntryScripts, image, &EntryScript::image);
  if (script == std::end(kEntryScripts)) return {};
  const bool is_official = image_owner(service).empty() && may_be_official_tag(image_tag(service));
  if (!is_official || !asks_for_password(*script, service)) return {};
  std::vector<PasswordVariable> variables;
  for (const ScriptVariable& row : kScriptVariables)
    if (text::is_listed(image, row.images) && !is_release_among(service, row.unread_in))
      variables.push_back(row.variable);
  return variables;
}

bool is_password_variable(std::string_view name) {
  return std::ranges::any_of(kScriptVariables, [&](const ScriptVariable& row) { return row.variable.name == name; });
}

}  // namespace planner::stackfile
