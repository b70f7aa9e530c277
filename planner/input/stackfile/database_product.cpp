// The name of a public image is enough evidence. A custom image needs more, because the name of an application's image
// may contain that of its database (zabbix-server-mysql), and an application may get the database's variables from an
// env file that all services share.
#include "planner/input/stackfile/database_product.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/known_programs.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/plain_image.hpp"

namespace planner::stackfile {
namespace {

/// Lists have a space on both sides of each word.
struct DatabaseSigns {
  std::string_view product;
  std::string_view images = {};  // These public images are built on the product. Each is given as NAME or OWNER/NAME.
  std::string_view words;        // These words in an image name suggest the product.
  std::string_view variables;    // The public image reads these variables at its first start.
  std::string_view folder;       // The product keeps its data here.
  std::string_view replication = {};  // own_replication returns this text.
};

constexpr DatabaseSigns kDatabaseSigns[] = {
    {.product = "PostgreSQL",
     .images = " pgvector postgis timescaledb timescaledb-ha patroni postgresql-repmgr ",
     .words = " postgres postgresql postgis pgvector timescaledb patroni ",
     .variables = " POSTGRES_PASSWORD POSTGRES_PASSWORD_FILE POSTGRES_HOST_AUTH_METHOD PGDATA ",
     .folder = "/var/lib/postgresql"},
    {.product = "MariaDB",
     .words = " mariadb ",
     .variables = " MARIADB_ROOT_PASSWORD MARIADB_ROOT_PASSWORD_FILE MARIADB_RANDOM_ROOT_PASSWORD ",
     .folder = "/var/lib/mysql",
     .replication = " with Galera"},
    {.product = "MySQL",
     .images = " percona percona-server mysql-server ",
     .words = " mysql percona ",
     .variables =
         " MYSQL_ROOT_PASSWORD MYSQL_ROOT_PASSWORD_FILE MYSQL_RANDOM_ROOT_PASSWORD MYSQL_ALLOW_EMPTY_PASSWORD ",
     .folder = "/var/lib/mysql",
     .replication = " with group replication"},
    {.product = "MongoDB",
     .words = " mongo mongodb ",
     .variables = " MONGO_INITDB_ROOT_PASSWORD MONGO_INITDB_ROOT_PASSWORD_FILE ",
     .folder = "/data/db",
     .replication = " as a replica set"},
    {.product = "SQL Server",
     .images = " mssql/server mssql-server-linux ",
     .words = " mssql ",
     .variables = " MSSQL_SA_PASSWORD MSSQL_PID ",
     .folder = "/var/opt/mssql",
     .replication = " with an availability group"},
};

/// These words name programs that work beside a database, some of them on its files.
constexpr std::string_view kBesideDatabase =
    " backup backups dump restore exporter init setup seed migrate migrations client cli admin ui "
    "proxy router pgbouncer haproxy wait for pgbackrest barman wal xtrabackup upgrade cron ";
constexpr std::string_view kOfAnyServer =
    " custom server db database master slave primary replica standby ha raft swarm docker alpine ";

using NameWords = std::vector<std::string>;

NameWords words_in_name(std::string_view name) {
  NameWords words;
  for (std::size_t begin = 0, end = 0; begin < name.size(); begin = end + 1) {
    end = std::min(name.find_first_of("-_.0123456789", begin), name.size());
    if (end > begin) words.push_back(text::lower_case(name.substr(begin, end - begin)));
  }
  return words;
}

bool any_among(const NameWords& words, std::string_view list) {
  return std::ranges::any_of(words, [&](const std::string& word) { return text::is_listed(word, list); });
}

std::string_view of_public_image(const std::string& owner, const std::string& name) {
  for (const DatabaseSigns& signs : kDatabaseSigns)
    if (text::is_listed(name, signs.images) || text::is_listed(owner + "/" + name, signs.images)) return signs.product;
  if (name.starts_with("spilo")) return "PostgreSQL";
  const catalogue::DatabaseEngine* engine = catalogue::find_database_image(name);
  return engine == nullptr ? std::string_view() : engine->product;
}

/// Returns true if the service writes to the database's folder, and its image or a variable names that database too.
bool keeps_files_of(const DatabaseSigns& signs, const model::Service& service, const NameWords& image) {
  const auto is_folder = [&](const model::Mount& mount) {
    return !*mount.read_only && catalogue::lies_under(*mount.target, signs.folder);
  };
  const auto is_sign = [&](const model::Pair& variable) { return text::is_listed(*variable.name, signs.variables); };
  return std::ranges::any_of(service.volumes, is_folder) &&
         (any_among(image, signs.words) || std::ranges::any_of(service.env, is_sign));
}

/// Returns true for "shop-postgres" and "postgres-custom", but not for "postgres-meta".
bool is_named_after(const DatabaseSigns& signs, const NameWords& image) {
  const auto is_other = [&](const std::string& word) {
    return !text::is_listed(word, signs.words) && !text::is_listed(word, kOfAnyServer);
  };
  if (image.size() == 2 && text::is_listed(image.back(), signs.words)) return true;
  return any_among(image, signs.words) && std::ranges::none_of(image, is_other);
}

/// Returns true if the service is given the address of a server, or has a web port or an HTTP route.
bool looks_like_application(const model::Service& service) {
  const auto names_server = [](const model::Pair& variable) {
    return any_among(words_in_name(*variable.name), " host hostname addr url uri dsn server ") &&
           variable.name != "POSTGRES_HOST_AUTH_METHOD" && variable.name != "MYSQL_ROOT_HOST";
  };
  const auto is_web = [](const model::PortMapping& port) {
    return port.target == 80 || port.target == 443 || port.target == 3000 || port.target == 8080;
  };
  const auto is_route = [](const model::Pair& label) { return label.name->starts_with("traefik.http."); };
  return std::ranges::any_of(service.env, names_server) || std::ranges::any_of(service.ports, is_web) ||
         std::ranges::any_of(service.labels, is_route);
}

bool works_beside_database(const model::Service& service, const NameWords& image) {
  return catalogue::is_tool_image(plain_image(service)) || any_among(image, kBesideDatabase) ||
         any_among(words_in_name(service.name), kBesideDatabase);
}

}  // namespace

std::string_view database_in_image(const model::Service& service) {
  const std::string name = image_word(service);
  if (const std::string_view product = of_public_image(image_owner(service), name); !product.empty()) return product;
  const NameWords image = name.starts_with('$') ? NameWords() : words_in_name(name);
  for (const DatabaseSigns& signs : kDatabaseSigns)
    if (keeps_files_of(signs, service, image) || (is_named_after(signs, image) && !looks_like_application(service)))
      return works_beside_database(service, image) ? std::string_view() : signs.product;
  return {};
}

std::string_view own_replication(std::string_view product) {
  for (const DatabaseSigns& signs : kDatabaseSigns)
    if (signs.product == product) return signs.replication;
  return {};
}

}  // namespace planner::stackfile
