#include "planner/edits/recipes/redis_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/edits/recipes/old_command.hpp"

namespace planner::recipes {
namespace {

/// The options that begin like this name no file, and change neither the replication nor who may connect.
constexpr std::string_view kStartsOfTuning =
    "maxmemory maxclients timeout tcp- loglevel save appendfsync auto-aof- aof- no-appendfsync- rdbcompression "
    "rdbchecksum stop-writes- notify-keyspace-events lazyfree- active hz dynamic-hz io-threads slowlog- latency- "
    "client- hash- list- set-max- zset- stream- hll- lfu- lua-time-limit busy-reply- proto-max- repl-backlog- "
    "tracking- ignore-warnings";

bool awaits_password(const RedisOption& option) {
  return option.values.empty() && (option.name == "--requirepass" || option.name == "--masterauth");
}

/// An item of a list may have an option with its value: "--requirepass secret".
RedisOption option_in_word(const std::string& word) {
  const bool has_value = word.find(' ') != std::string::npos;
  const std::vector<std::string> parts =
      has_value ? words_of_command(word).value_or(std::vector{word}) : std::vector{word};
  return {text::lower_case(parts.front()), {parts.begin() + 1, parts.end()}};
}

/// The start script splits REDIS_OPTIONS at each " --", and Redis reads the rest as a line of its configuration.
bool is_plain_value(const std::string& value) {
  const std::string literal = docker::with_variables_as(value, "x");
  return literal.find_first_of("\"'\n{") == std::string::npos && literal.find("--") == std::string::npos;
}

/// Two options take their values in groups. A variable that was read as further options may have been the rest of one.
bool has_whole_groups(const RedisOption& option) {
  const std::size_t count = docker::split_template(option.value(), ' ').size();
  if (option.name == "--save") return count % 2 == 0 || option.value() == "\"\"";
  return option.name != "--client-output-buffer-limit" || count % 4 == 0;
}

}  // namespace

std::string RedisOption::value() const {
  std::vector<std::string> written = values;
  std::ranges::replace(written, std::string(), std::string("\"\""));
  return fmt::format("{}", fmt::join(written, " "));
}

std::vector<std::string> RedisOption::words() const {
  std::vector<std::string> all = values;
  if (!name.empty()) all.insert(all.begin(), name);
  return all;
}

std::vector<RedisOption> redis_options_in(const std::vector<std::string>& words) {
  std::vector<RedisOption> options;
  for (const std::string& word : words) {
    const bool is_password = !options.empty() && awaits_password(options.back());  // A password may begin with dashes.
    if (!is_password && word.starts_with("--") && !docker::holds_variable(word.substr(0, word.find(' '))))
      options.push_back(option_in_word(word));
    else if (options.empty() || (!options.back().values.empty() && docker::holds_variable(word)))
      options.push_back({"", {word}});
    else
      options.back().values.push_back(word);
  }
  return options;
}

bool suits_sentinel(const RedisOption& option) {
  constexpr int kDatabasesOfMembers = 16;  // The members keep a counter in database 15.
  if (option.name.empty() || option.values.empty() || !std::ranges::all_of(option.values, is_plain_value)) return false;
  if (!has_whole_groups(option)) return false;
  if (option.name == "--databases") return docker::docker_number(option.value()).value_or(0) >= kDatabasesOfMembers;
  const std::string name = option.name.substr(2);
  return is_plain_value(name) && std::ranges::any_of(docker::split_template(kStartsOfTuning, ' '),
                                                     [&](const std::string& start) { return name.starts_with(start); });
}

}  // namespace planner::recipes
