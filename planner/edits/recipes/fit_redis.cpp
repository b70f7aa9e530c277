// Gives the recipe for Redis the password, the port, the release and the options of the old server.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/edits/recipes/fit_valkey.hpp"
#include "planner/edits/recipes/fitting.hpp"
#include "planner/edits/recipes/left_over.hpp"
#include "planner/edits/recipes/old_command.hpp"
#include "planner/edits/recipes/redis_options.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;

constexpr ServerProgram kRedisServer{" redis-server valkey-server /opt/bitnami/scripts/redis/run.sh ", "--requirepass"};

constexpr Companion kSentinel{.name = "Sentinel", .takes_mib = 15, .least_limit_mib = 64};

/// Stacks share these variables with the clients, and the official image does not read them.
/// Source: github.com/redis/docker-library-redis, docker-entrypoint.sh.
constexpr std::string_view kUnreadByRedis = " REDIS_HOST REDIS_PORT REDIS_DB REDIS_DATABASE REDIS_URL ";

struct RedisPassword {
  yaml::YamlValue value = yaml::new_text("");
  std::string file{};
  bool is_in_env_file = false;  // An env file has the password under the name that the members read.
};

FilePlaces places_of_servers() { return {{"x-member"}, {{"x-member"}, {"x-server"}}, "/data"}; }

RedisPassword password_in(Fitting& fitting, const OldSetting& variable) {
  const bool is_in_env_file = !variable.env_file.empty() && variable.name == "REDIS_PASSWORD";
  if (!is_in_env_file) fitting.old.note_copy_of(variable);
  return {variable.value, "", is_in_env_file};
}

/// Swarm reads {{ in a variable as the start of a template, but not in a command.
std::string without_templates(const std::string& text) { return replaced(text, "{{", "{{`{{`}}"); }

/// Returns nullopt if the shell takes the password from a variable or a file that the recipe cannot have.
std::optional<RedisPassword> password_of_option(Fitting& fitting, const std::string& word, bool by_shell) {
  const std::string name = by_shell ? variable_of_shell(word) : "", file = by_shell ? file_of_shell(word) : "";
  if (name.empty() && file.empty()) return RedisPassword{yaml::new_text(without_templates(word))};
  if (!file.empty() && move_file_at(fitting, places_of_servers(), file)) return RedisPassword{.file = file};
  const std::optional<OldSetting> variable = name.empty() ? std::nullopt : fitting.old.take(Kind::variable, name);
  return variable ? std::optional(password_in(fitting, *variable)) : std::nullopt;
}

/// Reads REDIS_PASSWORD and REDIS_PASSWORD_FILE, which scripts and unofficial images usually honour.
RedisPassword password_of_variables(Fitting& fitting) {
  RedisPassword password;
  if (const std::optional<OldSetting> variable = fitting.old.take(Kind::variable, "REDIS_PASSWORD"))
    password = password_in(fitting, *variable);
  const OldSetting* file = fitting.old.find(Kind::variable, "REDIS_PASSWORD_FILE");
  if (file != nullptr && move_file_at(fitting, places_of_servers(), file->value.text)) {
    const OldSetting variable = *fitting.old.take(Kind::variable, "REDIS_PASSWORD_FILE");
    fitting.old.note_copy_of(variable);
    password.file = variable.value.text;
  }
  return password;
}

/// Redis Stack and Bitnami's image take options from a variable.
std::vector<std::string> take_words_of_variables(Fitting& fitting) {
  std::vector<std::string> all;
  for (const std::string_view name : {"REDIS_ARGS", "REDIS_EXTRA_FLAGS"}) {
    const OldSetting* variable = fitting.image.is_official() ? nullptr : fitting.old.find(Kind::variable, name);
    const auto words = variable == nullptr ? std::nullopt : words_of_command(variable->value.text);
    if (!words) continue;
    all.insert(all.end(), words->begin(), words->end());
    fitting.old.note_copy_of(*variable);
    fitting.old.take(Kind::variable, name);
  }
  return all;
}

/// Returns the password that an option sets. As in Redis, the last one counts.
std::optional<RedisPassword> fit_options(Fitting& fitting, const ServerArguments& arguments) {
  std::vector<RedisOption> options = redis_options_in(take_words_of_variables(fitting));
  for (RedisOption& option : redis_options_in(arguments.words)) options.push_back(std::move(option));
  for (RedisOption& option : redis_options_in(take_extra_flags(fitting, arguments)))
    options.push_back(std::move(option));
  std::optional<RedisPassword> password;
  std::optional<OldSetting> port;
  if (!fitting.image.is_official()) port = fitting.old.take(Kind::variable, "REDIS_PORT_NUMBER");
  std::vector<std::string> kept;
  for (const RedisOption& option : options) {
    const bool is_password = option.name == "--requirepass" && option.values.size() == 1;
    if (is_password) password = password_of_option(fitting, option.values.front(), arguments.by_shell);
    if (is_password && password) continue;
    if (option.name == "--port")
      port = {Kind::option, option.name, {"command"}, yaml::new_text(option.value()), "", option.words()};
    else if (suits_sentinel(option))
      kept.push_back(option.name + " " + option.value());
    else
      fitting.old.leave_option(option.name, option.value(), option.words());
  }
  fit_proxy(fitting, 6379, std::move(port));
  fitting.stack.set({"x-settings"}, "REDIS_OPTIONS", yaml::new_text(fmt::format("{}", fmt::join(kept, " "))));
  return password;
}

/// Takes the settings that repeat the password, mostly for a health check, and --protected-mode, which a password turns
/// off.
void take_repetitions(Fitting& fitting, const RedisPassword& password) {
  const std::string& text = password.value.text;
  if (text.empty() && password.file.empty()) return;
  const std::string variable = only_variable_of(text);
  fitting.old.take_if([&](const OldSetting& each) {
    const bool is_same =
        each.value.text == text || (!variable.empty() && only_variable_of(each.value.text) == variable);
    if (each.kind == Kind::option) return (each.name == "--masterauth" && is_same) || each.name == "--protected-mode";
    if (each.kind != Kind::variable) return false;
    if (each.name == "VALKEYCLI_AUTH") return is_same;
    return text::is_listed(each.name, " REDIS_PASSWORD VALKEY_PASSWORD ") && (is_same || !each.env_file.empty());
  });
}

/// The members can have the variables of an official image's env files without any change, except a few.
void fit_variables(Fitting& fitting) {
  pass_on_env_files(fitting, {"x-member"});
  if (const std::optional<OldSetting> zone = fitting.old.take(Kind::variable, "TZ"); zone && zone->env_file.empty())
    fitting.stack.set({"x-settings"}, zone->name, zone->value);
  if (!fitting.image.is_official()) return;
  take_unread_variables(fitting, kUnreadByRedis);
  const bool is_valkey = replaces_valkey(fitting);
  fitting.old.take_if([&](const OldSetting& each) {
    const bool may_count =
        text::is_listed(each.name, " REDIS_PASSWORD REDIS_PASSWORD_FILE REDIS_OPTIONS ") ||
        (is_valkey && text::is_listed(each.name, " VALKEY_PASSWORD VALKEY_EXTRA_FLAGS VALKEYCLI_AUTH "));
    return !each.env_file.empty() && !may_count;
  });
}

/// Returns true if the setting may have set a password, or kept clients out in another way.
bool may_protect(const OldSetting& left, const OldImage& image) {
  const std::string text = text::lower_case(left.name + " " + left.value.text);
  switch (left.kind) {
    case Kind::mount:  // The official image has its entrypoint in /usr/local.
      return !image.is_official() || left.name.starts_with("/usr") || text.find("conf") != std::string::npos;
    case Kind::secret:
    case Kind::config: return true;
    case Kind::variable:
      return !image.is_official() || text::is_listed(left.name, " VALKEY_PASSWORD VALKEY_EXTRA_FLAGS ");
    case Kind::option:
      return left.name.empty() || left.name.starts_with("--tls") || text.find("pass") != std::string::npos ||
             docker::holds_variable(text) ||
             text::is_listed(left.name, " --aclfile --user --include --bind --protected-mode --masterauth ");
    case Kind::key:
      return text::is_listed(left.name,
                             " image build extends command entrypoint environment env_file volumes volumes_from "
                             "secrets configs ");
    default: return false;
  }
}

/// Returns true if the old server did not start with an empty password. In a command that is one text, an empty
/// variable leaves --requirepass without a value.
bool refused_empty_password(const Fitting& fitting, bool by_option) {
  const std::vector<OldSetting>& all = fitting.old.as_read().all;
  const auto is_one_text = [](const OldSetting& each) {
    const std::size_t option = each.value.text.find("--requirepass $");
    return text::is_listed(each.name, " command VALKEY_EXTRA_FLAGS ") && option != std::string::npos;
  };
  if (by_option) return std::ranges::any_of(all, is_one_text);
  return fitting.image.maker == OldImage::Maker::bitnami &&
         std::ranges::count(all, "ALLOW_EMPTY_PASSWORD", &OldSetting::name) == 0;
}

void require_its_variable(RedisPassword& password) {
  const std::string name = only_variable_of(password.value.text);
  if (!name.empty() && password.file.empty() && !password.is_in_env_file && may_be_empty(password.value.text))
    password.value = required_password(name);
}

/// A server that may have had a password must not be deployed without one by accident.
void require_password_if_uncertain(Fitting& fitting, RedisPassword& password) {
  std::vector<OldSetting> suspects = left_over(fitting.old, fitting.recipe.name);
  std::erase_if(suspects, [&](const OldSetting& each) { return !may_protect(each, fitting.image); });
  // Without an image, the rest of the service is in a file that was not named.
  if (fitting.image.written.empty()) suspects.push_back({Kind::key, "image", {"image"}, {}});
  if (suspects.empty() || !password.file.empty() || !may_be_empty(password.value.text)) return;
  std::string name = password.is_in_env_file ? "" : only_variable_of(password.value.text);
  if (name.empty()) name = "REDIS_PASSWORD";
  password = {yaml::new_text(fmt::format("${{{}?set it to the password, or to nothing}}", name))};
  fitting.warn(
      fmt::format("{} may have a password that the recipe cannot read ({}). So Docker refuses the recipe until you set "
                  "the variable {}.",
                  fitting.old.name(), names_of(suspects).front(), name));
}

void write_password(Fitting& fitting, const RedisPassword& password) {
  if (password.is_in_env_file)
    fitting.stack.remove({"x-settings"}, "REDIS_PASSWORD");
  else
    fitting.stack.set({"x-settings"}, "REDIS_PASSWORD", password.value);
  const OldSetting* unused = fitting.old.find(Kind::variable, "REDIS_PASSWORD_FILE");
  if (!password.file.empty() || (unused != nullptr && !unused->env_file.empty()))
    fitting.stack.set({"x-settings"}, "REDIS_PASSWORD_FILE", yaml::new_text(password.file));
  if (password.value.text.empty() && password.file.empty() && fitting.old.find(Kind::variable, "REDIS_PASSWORD"))
    fitting.warn(fmt::format(
        "{} had no password, because the official image does not read REDIS_PASSWORD. The recipe has none either, "
        "until you write one under x-settings.",
        fitting.old.name()));
}

/// Redis cannot read the files of a later release. A tag without a number stands for the newest.
void fit_release(Fitting& fitting) {
  constexpr int kOwnMajor = 7, kNewestKnown = 8;
  take_image_or_warn(fitting, "it lacks the modules that yours may have, and its release may be older");
  if (replaces_valkey(fitting)) return switch_to_valkey(fitting);
  if (fitting.image.maker == OldImage::Maker::other) return;
  ImageTag tag = read_tag(fitting.image.tag);
  if (tag.release.empty()) {
    tag.release = {kNewestKnown};
    fitting.warn("Your tag does not show its release of Redis. Check that it is not a later one.");
  }
  if (tag.release.front() < kOwnMajor)
    fitting.warn(fmt::format("The recipe runs Redis {}, and you had {}.", kOwnMajor, tag.release.front()));
  keep_later_release(fitting, {"x-server"}, tag);
}

}  // namespace

void fit_redis(Fitting& fitting) {
  const std::optional<ServerArguments> arguments = take_arguments(fitting.old, kRedisServer);
  const std::optional<RedisPassword> by_option = fit_options(fitting, arguments.value_or(ServerArguments()));
  RedisPassword password = by_option.value_or(RedisPassword());
  if (!by_option && (!arguments || !fitting.image.is_official())) password = password_of_variables(fitting);
  take_repetitions(fitting, password);
  fit_release(fitting);
  fit_variables(fitting);
  move_files(fitting, places_of_servers(), is_time_zone_file);
  move_keys(fitting, {"logging"}, {"x-member"});
  move_keys(fitting, {"ulimits", "sysctls"}, {"x-server"});
  fit_resources(fitting, kSentinel);
  if (refused_empty_password(fitting, by_option.has_value())) require_its_variable(password);
  require_password_if_uncertain(fitting, password);
  write_password(fitting, password);
}

}  // namespace planner::recipes
