// A setting that names SQLite wins. Without one, a known image has SQLite unless a setting names a database server.
#include "planner/input/stackfile/sqlite_file.hpp"

#include <algorithm>
#include <initializer_list>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::stackfile {
namespace {

/// Collects the evidence in the variables and the command of a service.
struct SqliteSigns {
  bool named = false;              // A setting names SQLite.
  bool chosen = false;             // Its value does, and not only its name, as in DB_SQLITE_POOL_SIZE.
  bool server = false;             // A setting names a database server, or may name one.
  std::vector<std::string> paths;  // These files may be SQLite databases.
  std::string file;                // This one of them has a path that is certainly absolute.
};

bool has_any_part(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

bool has_any_end(std::string_view text, std::initializer_list<std::string_view> ends) {
  return std::ranges::any_of(ends, [&](std::string_view end) { return text.ends_with(end); });
}

/// Returns "/data/a.db" for "sqlite:////data/a.db?mode=rw", "Data Source=/data/a.db;Cache=Shared" and
/// "--db=/data/a.db".
std::string path_in_setting(std::string value) {
  value.erase(std::min(value.find_first_of("?;"), value.size()));
  value.erase(value.find_last_not_of("\"' ") + 1);
  value.erase(0, value.find_last_of("=:\"' ") + 1);
  while (value.starts_with("//")) value.erase(0, 1);
  return value;
}

void read_sqlite_setting(const std::string& key, const std::string& written, SqliteSigns& signs) {
  const std::string value = text::lower_case(written);
  if (has_any_part(value, {":memory:", "mode=memory"})) return;
  const std::string path = path_in_setting(written);
  const bool is_url = has_any_part(value, {"sqlite:", "sqlite3:", "sqlite+"});
  const bool is_file = has_any_end(path, {".sqlite", ".sqlite3"});
  const bool is_off = value.empty() || text::is_listed(value, " false no off 0 ");
  const bool is_chosen = is_url || is_file || has_any_end(value, {"sqlite", "sqlite3"});
  const bool is_named = is_chosen || (has_any_part(key, {"sqlite"}) && !is_off);
  signs.chosen = signs.chosen || is_chosen;
  signs.named = signs.named || is_named;
  const bool is_remote = !is_url && has_any_part(value, {"://"}) && !value.starts_with("file:");
  const bool is_absolute = path.starts_with('/') && !is_remote && (!is_url || has_any_part(value, {"////"}));
  if (is_absolute && (is_file || path.ends_with(".db"))) signs.file = path;
  if (path.find('/') != std::string::npos && !is_remote && (is_named || has_any_end(path, {".db", ".db3"})))
    signs.paths.push_back(path);
  else if (!is_named)
    signs.server = signs.server || has_any_part(key, {"mysql", "postgres", "mariadb"}) ||
                   has_any_end(key, {"db_host", "dbhost", "db_hostname", "database_host", "database__host",
                                     "database_url", "database_url_file", "database_uri", "_dsn"}) ||
                   value.starts_with("postgres") || value.starts_with("mysql") || value.starts_with("mariadb");
}

SqliteSigns sqlite_signs_of(const model::Service& service) {
  SqliteSigns signs;
  for (const model::Pair& variable : service.env)
    if (variable.has_value()) read_sqlite_setting(text::lower_case(*variable.name), *variable.value, signs);
  for (const model::Text& line : service.command)
    for (std::size_t begin = 0, end = 0; begin < line->size(); begin = end + 1) {
      end = std::min(line->find_first_of(" \n", begin), line->size());
      const std::string word = line->substr(begin, end - begin);
      // A word alone may be a package or a program, such as sqlite3.
      if (has_any_part(word, {"=", "/"})) read_sqlite_setting("", word, signs);
    }
  return signs;
}

/// This test is much quicker than reading the settings.
bool may_have_sqlite(const model::Service& service) {
  std::string settings;
  for (const auto& [name, value] : service.env) settings.append(*name).append(*value);
  for (const model::Text& word : service.command) settings += *word;
  return has_any_part(text::lower_case(settings), {"sqlite", ".db"}) || catalogue::product_of(service) != nullptr;
}

/// Returns the innermost mount that contains the path. The working directory is not known, so a relative path may begin
/// in any mount that is named like its first folder.
const model::Mount* mount_with_path(const model::Service& service, std::string path) {
  if (path.starts_with("./")) path.erase(0, 2);
  const std::string first_folder = "/" + path.substr(0, path.find('/'));
  const model::Mount* found = nullptr;
  for (const model::Mount& mount : service.volumes) {
    const std::string& target = *mount.target;
    const bool holds = path.starts_with('/') ? catalogue::lies_under(path, target) : target.ends_with(first_folder);
    if (holds && !target.empty() && (found == nullptr || target.size() > found->target->size())) found = &mount;
  }
  return found;
}

std::optional<SqliteFile> sqlite_in_settings(const model::Service& service, const SqliteSigns& signs) {
  for (const std::string& path : signs.paths)
    if (const model::Mount* mount = mount_with_path(service, path)) return SqliteFile{mount, signs.named, true};
  // In sqlite:///data/a.db, some libraries read the path as relative.
  for (const std::string& path : signs.paths)
    if (const model::Mount* mount = mount_with_path(service, path.substr(path.starts_with('/') ? 1 : 0)))
      return SqliteFile{mount, false, true};
  if (signs.named && !signs.server && !signs.file.empty()) return SqliteFile{nullptr, false, true, signs.file};
  return std::nullopt;
}

/// Uptime Kuma got other databases with version 2.
bool always_has_sqlite(std::string_view image) {
  return image.ends_with("uptime-kuma:1") || has_any_part(image, {"uptime-kuma:1.", "uptime-kuma:1-"});
}

std::optional<SqliteFile> sqlite_of_image(const model::Service& service, const SqliteSigns& signs) {
  const catalogue::Product* product = catalogue::product_of(service);
  if (product == nullptr || (!signs.named && (signs.server || product->sqlite == catalogue::Sqlite::if_named)))
    return std::nullopt;
  const bool is_certain = signs.named || product->sqlite == catalogue::Sqlite::by_default ||
                          always_has_sqlite(catalogue::plain_image(service));
  std::vector<std::string_view> folders(product->sqlite_folders.begin(), product->sqlite_folders.end());
  if (folders.empty() && product->sqlite != catalogue::Sqlite::never)
    for (const catalogue::Layout& layout : product->layouts) folders.push_back(layout.folder);
  std::optional<SqliteFile> file;
  for (const std::string_view folder : folders) {
    file = {mount_with_path(service, std::string(folder)), is_certain && (signs.chosen || !signs.server)};
    if (file->mount != nullptr) break;
  }
  return file;
}

/// Where settings name SQLite and not its place, the first mount that keeps data is the best guess.
SqliteFile sqlite_in_some_mount(const model::Service& service, const SqliteSigns& signs) {
  const auto is_absolute = [](const std::string& path) { return path.starts_with('/'); };
  const auto found = std::ranges::find_if(service.volumes, [](const model::Mount& mount) {
    return !*mount.read_only && !catalogue::holds_no_data(*mount.source, *mount.target);
  });
  if (found == service.volumes.end() || std::ranges::any_of(signs.paths, is_absolute)) return {nullptr, false};
  return {&*found, false};
}

bool is_network_mount(const model::Service& service, const model::Mount& mount, const DataPlaces& places) {
  const MountData data = places.of(service, mount);
  // One node at a time attaches a block device, and has an ordinary file system on it.
  if (mount.type == "cluster" || has_any_part(data.basis, {"rbd"})) return false;
  return data.reach == DataReach::all || (data.reach != DataReach::none && stated_reach(service) == DataReach::all);
}

}  // namespace

std::optional<SqliteFile> find_sqlite(const model::Service& service) {
  if (stated_reach(service) == DataReach::none) return std::nullopt;
  if (!may_have_sqlite(service)) return std::nullopt;
  const SqliteSigns signs = sqlite_signs_of(service);
  std::optional<SqliteFile> file = sqlite_in_settings(service, signs);
  if (!file) file = sqlite_of_image(service, signs);
  if (!file && signs.named) file = sqlite_in_some_mount(service, signs);
  if (file && file->mount != nullptr && *file->mount->read_only) return std::nullopt;
  return file;
}

std::optional<SqliteFile> find_sqlite_on_network(const model::Service& service, const DataPlaces& places) {
  const auto is_on_network = [&](const model::Mount& mount) { return is_network_mount(service, mount, places); };
  if (std::ranges::none_of(service.volumes, is_on_network)) return std::nullopt;
  const std::optional<SqliteFile> file = find_sqlite(service);
  if (!file || file->mount == nullptr || !is_network_mount(service, *file->mount, places)) return std::nullopt;
  return file;
}

model::Condition sqlite_condition(const model::Service& service, const SqliteFile& file) {
  return {"sqlite-on-network-storage",
          file.certain ? "the network storage does not corrupt the SQLite database of {}, which needs a local disk"
                       : "there is no SQLite database, which needs a local disk, in the network storage of {}",
          {service.declared_name()}};
}

}  // namespace planner::stackfile
