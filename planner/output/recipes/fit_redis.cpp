// Gives the recipe for Redis the password, the port and the options of the old server.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/output/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

/// The recipe sets these itself, to the same effect for a client.
constexpr std::array<std::string_view, 6> kOwnOptions{"--appendonly", "--save",      "--dir",
                                                      "--bind",       "--daemonize", "--protected-mode"};

/// The members cannot work with these: they replicate each other without TLS, and need CONFIG and database 15.
constexpr std::array<std::string_view, 10> kRefusedOptions{
    "--replicaof", "--slaveof",        "--masterauth", "--requirepass", "--port",
    "--databases", "--rename-command", "--tls-",       "--cluster-",    "--loadmodule"};

struct RedisOption {
  std::string name;
  std::vector<std::string> values;
};

/// Nullopt for a command that does more than give options to the server: a shell, or a configuration file.
std::optional<std::vector<RedisOption>> redis_options_in(std::vector<std::string> words) {
  if (!words.empty() && words.front().ends_with("redis-server")) words.erase(words.begin());
  std::vector<RedisOption> options;
  for (std::string& word : words) {
    const std::size_t space = word.find(' ');  // a list may have "--requirepass secret" as one item
    if (word.starts_with("--") && space != std::string::npos)
      options.push_back({word.substr(0, space), {word.substr(space + 1)}});
    else if (word.starts_with("--"))
      options.push_back({std::move(word), {}});
    else if (options.empty())
      return std::nullopt;
    else
      options.back().values.push_back(std::move(word));
  }
  return options;
}

std::string option_text(const RedisOption& option) {
  std::string text = option.name;
  for (const std::string& value : option.values) text += value.empty() ? " \"\"" : " " + value;
  return text;
}

void set_setting(Fitting& fitting, const std::string& name, const std::string& value) {
  fitting.lines.set({"x-settings"}, name, yaml::new_text(value));
}

void fit_options(Fitting& fitting, const std::vector<RedisOption>& options) {
  std::string password;
  std::vector<std::string> kept;
  for (const RedisOption& option : options) {
    if (option.name == "--requirepass" && option.values.size() == 1)
      password = option.values.front();
    else if (option.name == "--port" && option.values.size() == 1)
      listen_on(fitting, "6379", option.values.front());
    else if (std::ranges::any_of(kRefusedOptions, [&](auto start) { return option.name.starts_with(start); }))
      fitting.old.pass_over("the option " + option.name);
    else if (std::ranges::count(kOwnOptions, option.name) == 0)
      kept.push_back(option_text(option));
  }
  set_setting(fitting, "REDIS_PASSWORD", password);
  set_setting(fitting, "REDIS_OPTIONS", fmt::format("{}", fmt::join(kept, " ")));
}

/// For an image or a script that reads the password from a variable. Returns false if no variable may have it.
bool fit_password_variable(Fitting& fitting) {
  const std::optional<std::string> value = fitting.old.take_variable("REDIS_PASSWORD");
  const std::optional<std::string> file = fitting.old.take_variable("REDIS_PASSWORD_FILE");
  const bool env_file = move_key(fitting, "env_file", {"x-member"});
  move_key(fitting, "secrets", {"x-member"});
  if (file) set_setting(fitting, "REDIS_PASSWORD_FILE", *file);
  if (value) set_setting(fitting, "REDIS_PASSWORD", *value);
  if (!value && env_file) fitting.lines.remove({"x-settings"}, "REDIS_PASSWORD");
  return value || file || env_file;
}

/// Redis cannot read the files of a later release.
void note_release(Fitting& fitting) {
  const std::string tag = tag_of(fitting.old);
  const bool known_older = !tag.empty() && tag.front() >= '2' && tag.front() <= '7';
  if (!known_older)
    fitting.notes.emplace_back(
        "The recipe runs Redis 7.4, and yours may be later. If it is, write your release in place of 7.4.7 in both "
        "files.");
  note_other_image(fitting, "it lacks the modules that yours may have");
}

bool is_redis_data(std::string_view target) { return target == "/data" || target.starts_with("/bitnami"); }

}  // namespace

void fit_redis(Fitting& fitting) {
  const model::Service service = fitting.old.service();
  const bool reads_variables = stackfile::plain_image(service).find("bitnami") != std::string::npos;
  const std::optional<std::vector<RedisOption>> options = redis_options_in(fitting.old.take_command());
  fitting.old.take_mounts(is_redis_data);
  note_release(fitting);
  if (options) fit_options(fitting, *options);
  if (options && !reads_variables) {
    fitting.old.take_variable("REDIS_PASSWORD");  // the official image does not read it
    return;
  }
  fitting.old.take_variable("ALLOW_EMPTY_PASSWORD");
  if (const std::optional<std::string> port = fitting.old.take_variable("REDIS_PORT_NUMBER"))
    listen_on(fitting, "6379", *port);
  const bool has_password = fit_password_variable(fitting);
  if (options) return;
  // Without this, a server that had a password in its script would be deployed with none.
  if (!has_password) set_setting(fitting, "REDIS_PASSWORD", "${REDIS_PASSWORD?set it to the password, or to nothing}");
  fitting.notes.push_back(fmt::format(
      "{} has its settings in a script or a file. Write its options into REDIS_OPTIONS, and {} REDIS_PASSWORD.",
      fitting.old.name(), has_password ? "check that its password is in" : "its password, if it has one, into"));
}

}  // namespace planner::recipes
