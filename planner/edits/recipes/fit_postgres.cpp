// Gives the recipe for PostgreSQL the credentials, the version, the locale, the options and the init scripts of the old
// server.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/old_command.hpp"
#include "planner/edits/recipes/postgres_options.hpp"
#include "planner/input/stackfile/data_folder.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;

/// The image of the recipe has these releases, which are those of February 2026.
constexpr int kOldestMajor = 14, kNewestMajor = 18;
constexpr std::array<int, kNewestMajor - kOldestMajor + 1> kMinorOfMajor{22, 17, 13, 9, 3};

struct Credential {
  std::string_view name;     // The official image and the recipe use this variable.
  std::string_view bitnami;  // Bitnami's image uses this variable.
};

constexpr std::array<Credential, 3> kCredentials{{
    {"POSTGRES_USER", "POSTGRESQL_USERNAME"},
    {"POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD"},
    {"POSTGRES_DB", "POSTGRESQL_DATABASE"},
}};

/// The minimum limit also covers the 128 MiB of shared buffers that PostgreSQL has by default.
constexpr Companion kPatroni{.name = "Patroni", .takes_mib = 55, .least_limit_mib = 256};

/// Source: github.com/docker-library/postgres, docker-entrypoint.sh.
constexpr MemberVariables kPatroniVariables{
    .known = " TZ PGTZ PGUSER PGPASSWORD PGDATABASE ",
    .unread = " POSTGRES_HOST POSTGRES_HOSTNAME POSTGRES_SERVER POSTGRES_PORT DATABASE_URL DB_HOST DB_PORT ",
    .reserved =
        " POSTGRES_HOST_AUTH_METHOD POSTGRES_MAJOR POSTGRES_USER_FILE POSTGRES_PASSWORD_FILE POSTGRES_DB_FILE "
        "PGDATA PGPORT PGHOST PGHOSTADDR PGSERVICE LANG HOME PATH RES_OPTIONS MEMBER_PASSWORD ",
    .reserved_prefixes = "POSTGRES_INITDB_ PATRONI AFTER_ LC_ LD_",
};

FilePlaces places_of_members(const Fitting& fitting) {
  return {{"x-member"}, fitting.members(), "/var/lib/postgresql"};
}

/// Returns false if the members get no value for the variable `name`.
bool fit_credential_variable(Fitting& fitting, const std::string& name, const std::string& bitnami) {
  std::optional<OldSetting> variable = fitting.old.take(Kind::variable, name);
  if (!variable && !fitting.image.is_official()) variable = fitting.old.take(Kind::variable, bitnami);
  fitting.stack.remove({"x-settings"}, name);  // An env file or the default then decides, as before.
  if (!variable) return false;
  const bool has_value = !variable->value.text.empty();
  if (has_value && name.ends_with("_FILE") &&
      !move_file_at(fitting, places_of_members(fitting), variable->value.text)) {
    if (!variable->env_file.empty()) fitting.stack.set({"x-settings"}, name, yaml::new_text(""));
    fitting.old.leave(std::move(*variable));
    return false;
  }
  if (variable->env_file.empty() || variable->name != name) {
    fitting.stack.set({"x-settings"}, name, variable->value);
    fitting.old.note_copy_of(*variable);
  }
  return has_value;
}

/// The members do not start with an empty password.
void require_password_variable(Fitting& fitting) {
  const std::vector<OldSetting>& all = fitting.old.as_read().all;
  const auto password = std::ranges::find_if(all, [](const OldSetting& each) {
    return each.kind == Kind::variable && (each.name == "POSTGRES_PASSWORD" || each.name == "POSTGRESQL_PASSWORD");
  });
  if (password == all.end() || !password->env_file.empty() || !may_be_empty(password->value.text)) return;
  if (const std::string name = only_variable_of(password->value.text); !name.empty())
    fitting.stack.set({"x-settings"}, "POSTGRES_PASSWORD", required_password(name));
}

void fit_credentials(Fitting& fitting) {
  for (const Credential& credential : kCredentials) {
    const std::string name(credential.name), bitnami(credential.bitnami);
    const bool has_value = fit_credential_variable(fitting, name, bitnami);
    const bool has_file = fit_credential_variable(fitting, name + "_FILE", bitnami + "_FILE");
    if (has_file || name != "POSTGRES_PASSWORD") continue;
    if (has_value) {
      require_password_variable(fitting);
      continue;
    }
    fitting.stack.set({"x-settings"}, name, yaml::new_text("${POSTGRES_PASSWORD:?the recipe needs one}"));
    fitting.warn(fmt::format(
        "{} had no password that the recipe can read, and the recipe needs one. Set POSTGRES_PASSWORD in your "
        "variables, and give it to the clients.",
        fitting.old.name()));
  }
}

/// Returns {16, 4} for "16.4-alpine", {16} for "2.17-pg16", and nothing if the tag shows no release of PostgreSQL.
std::vector<int> postgres_release(const OldImage& image) {
  const int major = stackfile::postgres_major(image.tag);
  if (major == 0) return {};
  const std::size_t mark = image.tag.rfind(fmt::format("pg{}", major));
  const std::vector<int> release =
      read_tag(std::string_view(image.tag).substr(mark == std::string::npos ? 0 : mark + 2)).release;
  return release.size() > 1 ? std::vector{major, release[1]} : std::vector{major};
}

void note_minor_release(Fitting& fitting, const std::vector<int>& release) {
  const int major = release.front(), minor = kMinorOfMajor[static_cast<std::size_t>(major - kOldestMajor)];
  if (release.size() > 1 && release[1] <= minor) return;
  if (release.size() > 1)
    fitting.written.other_release =
        fmt::format("it has PostgreSQL {0}.{1}, and you run {0}.{2}", major, minor, release[1]);
  fitting.warn(fmt::format(
      "The recipe's image has PostgreSQL {}.{}, which is a downgrade from {}. README.md says which other images fit.",
      major, minor,
      release.size() > 1 ? fmt::format("your {}.{}", major, release[1]) : "the latest minor version of your tag"));
}

/// Always writes the major version, because a later image would default to a newer one, which cannot read the data.
void fit_image(Fitting& fitting) {
  const std::vector<int> release = postgres_release(fitting.image);
  const int written = release.empty() ? 0 : release.front();
  const int major = written == 0 ? kNewestMajor : std::clamp(written, kOldestMajor, kNewestMajor);
  const bool is_in_variable = written == 0 && docker::holds_variable(fitting.image.written);
  const std::string value = is_in_variable ? "${POSTGRES_MAJOR:?set it to your major version}" : std::to_string(major);
  fitting.stack.set({"x-settings"}, "POSTGRES_MAJOR", yaml::new_text(value));
  if (major != written)
    fitting.written.other_release =
        fmt::format("it has PostgreSQL {} to {}, and you run {}", kOldestMajor, kNewestMajor,
                    written == 0 ? "an unknown version" : std::to_string(written));
  if (written != 0 && docker::holds_variable(fitting.image.written))
    fitting.warn(
        fmt::format("The recipe does not follow the variable in your image. Check that you run PostgreSQL {}.", major));
  if (is_in_variable)
    fitting.warn(fmt::format(
        "A variable hides your version of PostgreSQL. Set POSTGRES_MAJOR to one from {} to {} when you deploy.",
        kOldestMajor, kNewestMajor));
  else if (major == written)
    note_minor_release(fitting, release);
  else
    fitting.warn(fmt::format("The recipe runs PostgreSQL {}, {}. POSTGRES_MAJOR chooses one from {} to {}.", major,
                             written == 0 ? "which may be a downgrade, because your image does not show its version"
                             : written > major ? fmt::format("which is a downgrade from your {}", written)
                                               : fmt::format("and you had {}", written),
                             kOldestMajor, kNewestMajor));
  if (written <= major)
    take_image_or_warn(fitting, "it may lack extensions that you need. It has PostGIS and pgvector");
  if (fitting.image.maker == OldImage::Maker::pgvector)
    fitting.warn("The recipe's image has pgvector too, but its release may be older than yours.");
}

void edit_patroni(Fitting& fitting, const std::function<void(RecipeStack&)>& edit) {
  fitting.stack.edit_nested({"x-member-environment"}, "PATRONI_CONFIGURATION", edit);
}

/// Patroni gives all members the parameters of this section, also those that must be the same on each.
void fit_parameters(Fitting& fitting, const std::vector<std::string>& words) {
  const RecipeStack::Path parameters{"bootstrap", "dcs", "postgresql", "parameters"};
  std::optional<OldSetting> port = fitting.old.take(Kind::variable, "PGPORT");
  for (PostgresOption& option : postgres_options_in(words)) {
    if (option.name == "port")
      port = {Kind::option, option.name, {"command"}, yaml::new_text(option.value), "", option.words};
    else if (suits_patroni(option) && option.value.find("{{") == std::string::npos)
      edit_patroni(fitting,
                   [&](RecipeStack& patroni) { patroni.set(parameters, option.name, yaml::new_text(option.value)); });
    else
      fitting.old.leave_option(std::move(option.name), std::move(option.value), std::move(option.words));
  }
  fit_proxy(fitting, 5432, std::move(port));
}

/// Returns the options in POSTGRES_INITDB_ARGS as entries of Patroni's list `initdb`. Returns nullopt unless all of
/// them choose the encoding or the locale, or ask for what the recipe does anyway.
std::optional<std::vector<std::string>> initdb_entries(const std::string& arguments) {
  constexpr std::string_view kCopied =
      " encoding locale lc-collate lc-ctype lc-messages lc-monetary lc-numeric lc-time ";
  // An image may lack any other locale.
  constexpr std::string_view kLocales = " C POSIX C.UTF-8 C.utf8 en_US.UTF-8 en_US.utf8 ";
  const std::optional<std::vector<std::string>> words = words_of_command(arguments);
  if (!words) return std::nullopt;
  std::vector<std::string> entries;
  for (auto word = words->begin(); word != words->end(); ++word) {
    if (text::is_listed(*word, " -k --data-checksums --auth-host=scram-sha-256 --auth=scram-sha-256 ")) continue;
    const std::size_t equals = std::min(word->find('='), word->size());
    const std::string name = *word == "-E" ? "encoding" : word->starts_with("--") ? word->substr(2, equals - 2) : "";
    if (!text::is_listed(name, kCopied) || (equals == word->size() && word + 1 == words->end())) return std::nullopt;
    const std::string value = equals == word->size() ? *++word : word->substr(equals + 1);
    const auto is_plain = [](char letter) { return text::is_ascii_alnum(letter) || letter == '_' || letter == '-'; };
    if (name == "encoding" ? !std::ranges::all_of(value, is_plain) : !text::is_listed(value, kLocales))
      return std::nullopt;
    entries.push_back(fmt::format("{{{}: {}}}", name, value));
  }
  return entries;
}

void fit_encoding_and_locale(Fitting& fitting) {
  const OldSetting* variable = fitting.old.find(Kind::variable, "POSTGRES_INITDB_ARGS");
  std::optional<std::vector<std::string>> entries = initdb_entries(variable == nullptr ? "" : variable->value.text);
  if (!entries) return;
  if (variable != nullptr && !entries->empty()) fitting.old.note_copy_of(*variable);
  fitting.old.take(Kind::variable, "POSTGRES_INITDB_ARGS");
  const auto has = [&](std::string_view start) {
    return std::ranges::any_of(*entries, [&](const std::string& each) { return each.starts_with(start); });
  };
  for (const char* name : {"LC_ALL", "LANG"})
    if (const OldSetting* locale = fitting.old.find(Kind::variable, name);
        locale != nullptr && text::is_listed(locale->value.text, " C.UTF-8 C.utf8 ")) {
      if (!has("{locale:")) entries->push_back("{locale: C.UTF-8}");
      fitting.old.take(Kind::variable, name);
    }
  if (!has("{encoding:")) entries->insert(entries->begin(), "{encoding: UTF8}");
  // The recipe's first entry is its own encoding.
  edit_patroni(fitting, [&](RecipeStack& patroni) { patroni.set_items({"bootstrap", "initdb"}, 0, 1, *entries); });
}

/// The members have volumes of their own for the folder that PGDATA names.
void take_data_mount(Fitting& fitting) {
  const OldSetting* folder = fitting.old.find(Kind::variable, "PGDATA");
  const std::string path = folder == nullptr ? "" : folder->value.text;
  fitting.old.take_if([&](const OldSetting& each) {
    return each.kind == Kind::mount && !each.name.empty() && catalogue::lies_under(path, each.name);
  });
}

}  // namespace

void fit_postgres(Fitting& fitting) {
  const std::optional<ServerArguments> arguments = take_arguments(fitting.old, {" postgres "});
  fit_parameters(fitting, arguments.value_or(ServerArguments()).words);
  fit_image(fitting);
  take_data_mount(fitting);
  fit_encoding_and_locale(fitting);
  pass_on_env_files(fitting, {"x-member"});
  fit_credentials(fitting);
  const bool has_scripts = move_init_scripts(fitting, places_of_members(fitting));
  if (has_scripts)
    fitting.warn(
        "Your scripts in /docker-entrypoint-initdb.d run once, when the cluster is created. The image has psql, but it "
        "lacks createdb and createuser. Remove the scripts from the recipe if you restore a dump, which has their "
        "results.");
  fit_other_variables(fitting, kPatroniVariables, has_scripts);
  move_files(fitting, places_of_members(fitting), is_time_zone_file);
  move_keys(fitting, {"logging", "ulimits", "sysctls"}, {"x-member"});
  fit_resources(fitting, kPatroni);
}

}  // namespace planner::recipes
