#include "planner/edits/recipes/move_commands.hpp"

#include <algorithm>
#include <sstream>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/shell_word.hpp"

namespace planner::recipes {
namespace {

/// Returns the value of the first of these variables as a word of the shell, or `otherwise` if the service has none.
/// Returns `placeholder` if only an env file, a secret or the environment has the value.
std::string value_of(const OldService& old, std::initializer_list<std::string> names, const std::string& placeholder,
                     const std::string& otherwise) {
  for (const std::string& name : names)
    for (const OldSetting& each : old.as_read().all) {
      if (each.kind != OldSetting::Kind::variable || (each.name != name && each.name != name + "_FILE")) continue;
      const bool is_shown = each.name == name && each.env_file.empty() && !each.value.text.empty();
      return is_shown ? docker::shell_word_of_template(each.value.text) : placeholder;
    }
  return otherwise;
}

void add_postgres(const std::string& page, const OldService& old, MoveCommands& commands) {
  const std::string user = value_of(old, {"POSTGRES_USER", "POSTGRESQL_USERNAME"}, "USER", "postgres");
  commands.names.push_back("user=" + user);
  commands.names.push_back("database=" + value_of(old, {"POSTGRES_DB", "POSTGRESQL_DATABASE"}, "DATABASE", user));
  commands.save = {
      {"Save the data of {0}. Repeat the dump for each further database.", block_of(page, "Move existing data in", 2)}};
  commands.restore = {
      {"Wait until {0} has a Leader and a Sync Standby.", block_of(page, "See who leads", 1)},
      {"Copy the folder with the saved files to the same place on the node of the leader, and restore them.",
       block_of(page, "Restore a backup", 1)}};
}

void add_mariadb(const std::string& page, const OldService& old, MoveCommands& commands) {
  commands.names.push_back("database=" + value_of(old, {"MARIADB_DATABASE", "MYSQL_DATABASE"}, "DATABASE", "DATABASE"));
  commands.check = {{"Open a shell for the old {0}, and keep it until the data is saved.",
                     block_of(page, "Check your database", 1), true},
                    {"Galera needs InnoDB and a primary key for every table, and its scheduled events do not fail "
                     "over. This query lists what to change first.",
                     block_of(page, "Check your database", 2)}};
  commands.save = {{"Save the data of {0}. Do the same for each further database, but not for mysql.",
                    block_of(page, "Move existing data in", 2)}};
  commands.restore = {{"Wait until {0} has the size 3, and is Synced.", block_of(page, "See the state", 1)},
                      {"Copy the folder with the dump to the same place on that node, and restore it. Then create any "
                       "accounts that you had added yourself.",
                       block_of(page, "Restore a backup", 1)}};
}

void add_redis(const std::string& page, MoveCommands& commands) {
  commands.save = {
      {"Save the data of {0}, unless it is only a cache. If it has a password, add -a PASSWORD before save.",
       block_of(page, "Move your data in", 1)}};
  commands.load = {
      {"Copy the folder with dump.rdb to the same place on the node of a member of {0}, and load it there.",
       block_of(page, "Move your data in", 2)}};
}

}  // namespace

std::vector<std::string> block_of(const std::string& page, std::string_view heading, int number) {
  std::istringstream rest(page.substr(page.find("# " + std::string(heading))));
  std::vector<std::string> lines;
  int fences = 0;
  for (std::string line; std::getline(rest, line) && fences < 2 * number;)
    if (line.starts_with("```"))
      ++fences;
    else if (fences == 2 * number - 1)
      lines.push_back(line);
  return lines;
}

MoveCommands move_commands(std::string_view name, const std::string& page, const OldService& old) {
  if (name == "traefik") return {};
  MoveCommands commands{{"service=" + text::shell_word(old.name())}, block_of(page, "", 1)};
  commands.functions.erase(commands.functions.begin());  // That line has the names of an example.
  // Each store gets a folder of its own, because the files of two stores have the same names.
  commands.functions.emplace_back(R"(umask 077; mkdir -p ~/"saved-$stack-$service"; cd ~/"saved-$stack-$service")");
  if (name == "postgres") add_postgres(page, old, commands);
  if (name == "mariadb") add_mariadb(page, old, commands);
  if (name == "redis") add_redis(page, commands);
  return commands;
}

}  // namespace planner::recipes
