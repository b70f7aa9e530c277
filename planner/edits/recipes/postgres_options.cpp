#include "planner/edits/recipes/postgres_options.hpp"

#include <algorithm>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::recipes {
namespace {

/// Source: https://www.postgresql.org/docs/18/app-postgres.html
constexpr std::pair<char, std::string_view> kShortOptions[] = {
    {'c', ""},         {'p', "port"},           {'N', "max_connections"},         {'B', "shared_buffers"},
    {'S', "work_mem"}, {'D', "data_directory"}, {'k', "unix_socket_directories"}, {'h', "listen_addresses"}};

/// Patroni or the recipe sets these parameters, and the recipe's guarantees or its failover depend on them.
constexpr std::string_view kOwnParameters =
    " port listen_addresses cluster_name fsync full_page_writes wal_log_hints hot_standby max_slot_wal_keep_size "
    "wal_sender_timeout idle_replication_slot_timeout password_encryption default_transaction_read_only "
    "restart_after_crash ";
/// Parameters with these prefixes are also set by the recipe, or need files, locales or programs that the image may
/// lack.
constexpr std::string_view kOwnStarts[] = {
    "synchronous_", "synchronized_",   "wal_keep_", "wal_receiver_", "primary_", "recovery_",   "archive_",
    "unix_",        "tcp_keepalives_", "ssl",       "krb_",          "lc_",      "jit_provider"};
constexpr std::string_view kFileEnds[] = {"_file",         "_directory",    "_command",    "_library",
                                          "_library_path", "_control_path", "_tablespace", "_tablespaces"};

/// These libraries come with PostgreSQL itself.
constexpr std::string_view kKnownLibraries = " pg_stat_statements auto_explain pg_prewarm auth_delay passwordcheck ";

/// Patroni replaces a smaller number by its default, and the members need senders for two copies at once.
/// Source: github.com/patroni/patroni patroni/postgresql/config.py, CMDLINE_OPTIONS
constexpr std::pair<std::string_view, int> kLeastNumbers[] = {{"max_connections", 25},
                                                              {"max_wal_senders", 4},
                                                              {"max_replication_slots", 4},
                                                              {"max_worker_processes", 2},
                                                              {"max_locks_per_transaction", 32}};

/// PostgreSQL ignores the case of a name, and reads a dash in it as an underscore.
void read_assignment(std::string_view assignment, PostgresOption& option) {
  assignment.remove_prefix(std::min(assignment.find_first_not_of(' '), assignment.size()));
  const std::size_t equals = assignment.find('=');
  std::string name = text::lower_case(assignment.substr(0, equals));
  std::ranges::replace(name, '-', '_');
  const auto is_of_name = [](char c) { return docker::in_variable(c) || c == '.'; };
  if (equals == std::string_view::npos || !std::ranges::all_of(name, is_of_name)) return;
  option.name = std::move(name);
  option.value = assignment.substr(equals + 1);
}

bool has_only_known_libraries(const std::string& list) {
  std::string names = list;
  std::erase(names, ' ');
  return std::ranges::all_of(docker::split_options(names),
                             [](const std::string& name) { return text::is_listed(name, kKnownLibraries); });
}

}  // namespace

std::vector<PostgresOption> postgres_options_in(const std::vector<std::string>& words) {
  std::vector<PostgresOption> options;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    PostgresOption& option = options.emplace_back(PostgresOption{"", "", {word}});
    if (word.starts_with("--")) read_assignment(word.substr(2), option);
    if (word.size() < 2 || word[0] != '-') continue;
    const auto* known = std::ranges::find(kShortOptions, word[1], &std::pair<char, std::string_view>::first);
    if (known == std::ranges::end(kShortOptions)) continue;
    std::string value = word.substr(std::min(word.find_first_not_of(' ', 2), word.size()));
    if (word.size() == 2 && i + 1 < words.size()) value = option.words.emplace_back(words[++i]);
    read_assignment(known->second.empty() ? value : std::string(known->second) + "=" + value, option);
  }
  return options;
}

bool suits_patroni(const PostgresOption& option) {
  const std::string& name = option.name;
  if (name.empty() || text::is_listed(name, kOwnParameters)) return false;
  if (std::ranges::any_of(kOwnStarts, [&](std::string_view start) { return name.starts_with(start); })) return false;
  if (std::ranges::any_of(kFileEnds, [&](std::string_view end) { return name.ends_with(end); })) return false;
  const std::string assumed = docker::default_of(option.value).value_or("");
  if (assumed.starts_with('/')) return false;
  if (name.ends_with("_libraries")) return has_only_known_libraries(option.value);
  if (name == "wal_level") return assumed == "replica" || assumed == "logical";
  const std::optional<double> number = docker::docker_number(assumed);
  return std::ranges::none_of(
      kLeastNumbers, [&](const auto& least) { return least.first == name && number && *number < least.second; });
}

}  // namespace planner::recipes
