#include "planner/edits/recipes/mariadb_options.hpp"

#include <algorithm>
#include <string_view>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/edits/recipes/old_command.hpp"

namespace planner::recipes {
namespace {

/// MariaDB 10.11 and 11.8 accept these options, which change neither replication nor durability. An unknown option
/// would keep the members from starting, and many options of MySQL are unknown to MariaDB.
constexpr std::string_view kHarmlessOptions =
    " character-set-server collation-server character-set-client-handshake init-connect default-time-zone "
    "transaction-isolation lower-case-table-names explicit-defaults-for-timestamp group-concat-max-len local-infile "
    "max-connections max-user-connections max-connect-errors max-allowed-packet max-prepared-stmt-count back-log "
    "wait-timeout interactive-timeout connect-timeout net-read-timeout net-write-timeout lock-wait-timeout "
    "max-statement-time table-open-cache table-definition-cache open-files-limit thread-cache-size thread-stack "
    "tmp-table-size max-heap-table-size key-buffer-size sort-buffer-size join-buffer-size read-buffer-size "
    "read-rnd-buffer-size optimizer-search-depth performance-schema name-resolve host-cache host-cache-size "
    "symbolic-links slow-query-log long-query-time log-queries-not-using-indexes log-warnings general-log "
    "expire-logs-days binlog-expire-logs-seconds max-binlog-size log-bin-trust-function-creators "
    "innodb-buffer-pool-size innodb-log-file-size innodb-log-buffer-size innodb-file-per-table innodb-strict-mode "
    "innodb-read-only-compressed innodb-lock-wait-timeout innodb-rollback-on-timeout innodb-default-row-format "
    "innodb-io-capacity innodb-io-capacity-max innodb-read-io-threads innodb-write-io-threads innodb-use-native-aio "
    "innodb-ft-min-token-size innodb-ft-enable-stopword innodb-print-all-deadlocks innodb-snapshot-isolation "
    "ft-min-word-len ";

}  // namespace

std::vector<MariaDbOption> mariadb_options_in(const std::vector<std::string>& words) {
  std::vector<MariaDbOption> options;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    MariaDbOption& option = options.emplace_back(MariaDbOption{"", "", {word}});
    if (!word.starts_with("--")) continue;
    const std::size_t equals = word.find('=');
    option.name = word.substr(0, equals);
    std::ranges::replace(option.name, '_', '-');
    if (equals != std::string::npos)
      option.value = word.substr(equals + 1);
    else if (i + 1 < words.size() && !words[i + 1].starts_with('-') && !begins_with_variable(words[i + 1]))
      option.value = option.words.emplace_back(words[++i]);
    else if (i + 1 < words.size() && begins_with_variable(words[i + 1]))
      option = {"", "", {word, words[++i]}};  // The variable may hold the value, or further options.
  }
  return options;
}

bool suits_galera(const MariaDbOption& option) {
  std::string_view name = option.name;
  for (const std::string_view start : {"--", "loose-", "skip-", "disable-", "enable-"})
    if (name.starts_with(start)) name.remove_prefix(start.size());
  if (name == "innodb-flush-method") return text::is_listed(option.value, " fsync O_DIRECT O_DSYNC ");
  // A log path does not fit the members' different data folder, and only MySQL has TIME_TRUNCATE_FRACTIONAL.
  if (name == "log-bin") return option.value.find('/') == std::string::npos;
  if (name == "sql-mode") return text::lower_case(option.value).find("time_truncate_fractional") == std::string::npos;
  return !name.empty() && text::is_listed(name, kHarmlessOptions);
}

}  // namespace planner::recipes
