// A mount covers the data folder if it is at that folder or above it. An image can declare a volume in between. Docker
// then gives each task a new anonymous volume there, which hides the mount.
//
// Example: postgres:17 keeps its data in /var/lib/postgresql/data, and declares that as a volume. A mount at
// /var/lib/postgresql therefore stays empty. For postgres:18 it is the right place.
#include "planner/input/stackfile/data_folder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <iterator>
#include <optional>
#include <vector>

#include "planner/base/catalogue/official_images.hpp"
#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"

namespace planner::stackfile {
namespace {

using catalogue::Layout;
using catalogue::Product;

constexpr std::string_view kMajor = "{major}";

/// The image of a store also has clients and Sentinels, which keep no data.
bool starts_server(const std::vector<std::string>& words) {
  const auto is_other = [](const std::string& word) {
    return word.find("sentinel") != std::string::npos || word.ends_with("-cli") || word.ends_with("rabbitmqctl") ||
           (word.ends_with("-client") && !word.starts_with('-'));
  };
  return std::ranges::none_of(words, is_other);
}

/// Redis writes no file if --save has an empty value, which is not among the words, and nothing turns on its log.
bool saves_nothing(const std::vector<std::string>& words) {
  const auto save = std::ranges::find(words, "--save");
  const auto log = std::ranges::find(words, "--appendonly");
  const bool has_log = log != words.end() && log + 1 != words.end() && log[1] != "no";
  return save != words.end() && (save + 1 == words.end() || save[1].starts_with("--")) && !has_log;
}

int leading_number(std::string_view text) {
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// Returns nullopt if the tag does not show the major release.
std::optional<int> major_of(const Product& product, const model::Service& service) {
  std::string tag = catalogue::release_tag(service);
  if (product.id == "postgres") return postgres_major(tag) > 0 ? std::optional(postgres_major(tag)) : std::nullopt;
  if (tag.starts_with('v')) tag.erase(0, 1);
  if (!catalogue::is_public_image(service) || tag.empty() || !text::is_digit(tag.front())) return std::nullopt;
  return leading_number(tag);
}

/// Each deploy resolves a tag such as "latest" anew. An official image then has a current release, but that of another
/// owner may have been abandoned.
bool follows_releases(const model::Service& service) {
  return catalogue::is_official_image(catalogue::image_word(service)) && catalogue::image_owner(service).empty() &&
         !service.image.has_variable() && service.image->find('@') == std::string::npos &&
         catalogue::is_official_tag(catalogue::image_tag(service));
}

/// Returns the rows for the owner of a public image, or else those for any owner.
std::vector<const Layout*> layouts_of_owner(const Product& product, const std::string& owner) {
  std::vector<const Layout*> own, usual;
  for (const Layout& layout : product.layouts) {
    if (catalogue::has_name(layout.owners, owner)) own.push_back(&layout);
    if (layout.owners.empty()) usual.push_back(&layout);
  }
  const catalogue::Publisher* publisher = catalogue::find_publisher(owner);
  return !own.empty() || (publisher != nullptr && publisher->own_folders) ? own : usual;
}

bool is_of_release(const Layout& layout, std::optional<int> major) {
  return !major || (*major >= layout.since && (layout.until == 0 || *major < layout.until));
}

bool is_variant(const Layout& layout, const model::Service& service, const std::vector<std::string>& words) {
  return catalogue::image_tag(service).find(layout.variant) != std::string::npos ||
         std::ranges::count(words, layout.variant) > 0;
}

/// Returns one row, or one for each release if the tag does not show the release.
std::vector<const Layout*> layouts_of_public_image(const Product& product, const model::Service& service,
                                                   const std::vector<std::string>& words, std::optional<int> major) {
  std::vector<const Layout*> layouts;
  for (const Layout* layout : layouts_of_owner(product, catalogue::image_owner(service))) {
    const bool of_image = layout->images.empty() || catalogue::has_name(layout->images, catalogue::image_word(service));
    if (!of_image || !is_variant(*layout, service, words) || !is_of_release(*layout, major)) continue;
    const bool is_oldest = layout->since == 0 && layout->until > 0;
    if (is_oldest && !major && (layout->rare || follows_releases(service))) continue;
    layouts.push_back(layout);
    if (layout->since == 0 && layout->until == 0) break;
  }
  return layouts;
}

/// An image of the user's own may be built on any public image of its product. The usual one comes first.
std::vector<const Layout*> layouts_of_custom_image(const Product& product, const model::Service& service,
                                                   const std::vector<std::string>& words, std::optional<int> major) {
  std::vector<const Layout*> layouts;
  for (const Layout& layout : product.layouts) {
    const bool lacks_option = layout.variant.starts_with('-') && !is_variant(layout, service, words);
    if (!layout.rare && !lacks_option && is_of_release(layout, major)) layouts.push_back(&layout);
  }
  std::stable_partition(layouts.begin(), layouts.end(), [&](const Layout* each) {
    return each->owners.empty() && each->images.empty() && is_variant(*each, service, words);
  });
  return layouts;
}

std::vector<const Layout*> layouts_of(const Product& product, const model::Service& service,
                                      const std::vector<std::string>& words, std::optional<int> major) {
  const std::string name = catalogue::image_word(service);
  const bool is_public = catalogue::is_public_image(service) &&
                         catalogue::product_of_image(catalogue::image_owner(service), name) != nullptr;
  const bool has_patroni = name.find("patroni") != std::string::npos || (name.starts_with("spilo") && !is_public);
  if (has_patroni || saves_nothing(words)) return {};
  return (is_public ? layouts_of_public_image : layouts_of_custom_image)(product, service, words, major);
}

/// Some images pass the words of a variable such as REDIS_ARGS to the server.
std::vector<std::string> server_words_of(const model::Service& service) {
  std::vector<std::string> words = catalogue::start_words_of(service);
  for (const auto& [name, value] : service.env)
    if (name == "REDIS_ARGS" || name->ends_with("_EXTRA_FLAGS"))
      std::ranges::move(catalogue::start_words_of({.command = {value}}), std::back_inserter(words));
  return words;
}

/// Returns the value of the setting that chooses the folder. An option wins over a variable.
std::optional<std::string> chosen_folder(const model::Service& service, const std::vector<std::string>& words,
                                         const Layout& layout) {
  for (std::size_t i = words.size(); i > 1; --i)
    if (catalogue::has_name(layout.settings, words[i - 2])) return words[i - 1];
  for (const auto& [name, value] : service.env)
    if (catalogue::has_name(layout.settings, *name)) return value ? *value : "";
  if (service.working_dir.is_given() && catalogue::has_name(layout.settings, "working_dir"))
    return *service.working_dir;
  return std::nullopt;
}

std::string below_setting(std::string chosen, const Layout& layout) {
  if (!layout.subfolder.empty() && chosen.ends_with('/')) chosen.pop_back();
  return chosen.append(layout.subfolder);
}

std::string usual_folder(const Layout& layout, std::optional<int> major) {
  std::string path(layout.folder);
  const std::size_t at = path.find(kMajor);
  if (at == std::string::npos) return path;
  if (!major && layout.since == 0) return path.substr(0, at - 1);
  return path.replace(at, kMajor.size(), std::to_string(major.value_or(layout.since)));
}

bool is_covered(const model::Service& service, const PossibleFolder& folder) {
  const bool in_volume = !folder.volume.empty() && catalogue::lies_under(folder.path, folder.volume);
  const model::Mount* innermost = nullptr;
  for (const model::Mount& mount : service.volumes)
    if (catalogue::lies_under(folder.path, *mount.target) &&
        (innermost == nullptr || catalogue::lies_under(*mount.target, *innermost->target)))
      innermost = &mount;
  return innermost != nullptr && innermost->type != "tmpfs" && !*innermost->read_only &&
         (!in_volume || catalogue::lies_under(*innermost->target, folder.volume));
}

/// A word such as http://minio{1...4}/data{1...2} stands for several drives. Returns one that has no mount, or else
/// the last.
std::string weakest_drive_in(const model::Service& service, std::string word) {
  if (const std::size_t scheme = word.find("://"); scheme != std::string::npos)
    word.erase(0, std::min(word.find('/', scheme + 3), word.size()));
  const std::size_t open = word.find('{'), dots = word.find("...", open), close = word.find('}', dots);
  if (close == std::string::npos || word[open + 1] == '0') return word;
  const int last = leading_number(std::string_view(word).substr(dots + 3));
  for (int number = leading_number(std::string_view(word).substr(open + 1));; ++number) {
    std::string drive = fmt::format("{}{}{}", word.substr(0, open), number, word.substr(close + 1));
    constexpr int kMostDrives = 1000;
    if (number >= std::min(last, kMostDrives) || !is_covered(service, {drive, ""})) return drive;
  }
}

/// MinIO's drives are the paths after `server` and its options. Returns one that has no mount, or else the last.
std::optional<std::string> weakest_minio_drive(const model::Service& service, const std::vector<std::string>& words) {
  const auto values_of = [](const std::string& option) -> std::size_t {
    if (text::is_listed(option, " --quiet --json --anonymous --compat --no-compat ")) return 0;
    return option.ends_with("ftp") ? 2 : 1;  // --ftp and --sftp take KEY=VALUE.
  };
  std::size_t at = static_cast<std::size_t>(std::ranges::find(words, "server") - words.begin()) + 1;
  for (std::size_t values = 0; at < words.size() && (values > 0 || words[at].starts_with('-')); ++at)
    values = words[at].starts_with('-') ? values_of(words[at]) : values - 1;
  if (at >= words.size()) return std::nullopt;
  // The words do not show where a command of a script ends, so the next path may be a program.
  const auto is_script = [](const model::Text& text) {
    return text->find_first_of(";\n", text->find("server")) < text->size() - 1;
  };
  if (std::ranges::any_of(service.command, is_script) || std::ranges::any_of(service.entrypoint, is_script))
    return weakest_drive_in(service, words[at]);
  std::string drive = weakest_drive_in(service, words[at]);
  while (++at < words.size() && words[at].starts_with('/') && is_covered(service, {drive, ""}))
    drive = weakest_drive_in(service, words[at]);
  return drive;
}

/// Returns a clause for messages, or an empty string if nothing outside the input can choose another folder.
std::string why_it_may_be_elsewhere(const model::Service& service, const std::vector<std::string>& words) {
  const auto is_settings = [](std::string_view path) {
    static constexpr auto kEndings = std::to_array<std::string_view>(
        {".cnf", ".conf", "conf.d", ".yml", ".yaml", ".xml", ".ini", ".toml", "config.d", "local.d", ".sh"});
    const auto ends_path = [&](std::string_view end) { return path.ends_with(end.back()) && path.ends_with(end); };
    return std::ranges::any_of(kEndings, ends_path) && path.find("initdb") == std::string_view::npos &&
           !path.starts_with("/etc/ssl/") &&
           !text::is_listed(path, " /etc/resolv.conf /etc/nsswitch.conf /etc/host.conf /etc/krb5.conf /etc/gai.conf ");
  };
  const auto mounts_settings = [&](const model::Mount& mount) { return is_settings(*mount.target); };
  const auto grants_settings = [&](const model::FileGrant& grant) { return is_settings(*grant.target); };
  const auto is_open = [](const model::Mount& mount) { return !mount.target; };
  if (!catalogue::is_public_image(service)) return "its image may choose another";
  if (std::ranges::any_of(service.volumes, is_open)) return "a variable decides where a volume is mounted";
  if (std::ranges::any_of(words, is_settings) || std::ranges::any_of(service.volumes, mounts_settings) ||
      std::ranges::any_of(service.configs, grants_settings))
    return "its configuration file or its script may choose another";
  return "";
}

DataFolder not_covered(const model::Service& service, const PossibleFolder& folder, const std::string& elsewhere) {
  const bool in_volume = !folder.volume.empty() && catalogue::lies_under(folder.path, folder.volume);
  const std::string path = text::shortened(folder.path);
  DataFolder result{.mounted = DataFolder::Mounted::no,
                    .path = path,
                    .mount_at = {in_volume ? std::string(folder.volume) : folder.path},
                    .why = "no mount covers its data folder " + path};
  const bool is_hidden = is_covered(service, {folder.path, ""});
  if (elsewhere.empty() || is_hidden) result.needed = {folder};  // A hidden mount shows that the owner means this one.
  if (!elsewhere.empty()) {
    result.mounted = DataFolder::Mounted::unknown;
    result.why =
        fmt::format("no mount of {} covers the usual data folder {}, and {}", service.declared_name(), path, elsewhere);
  } else if (is_hidden) {
    result.why = fmt::format("its image puts a new volume at {} over your mount", folder.volume);
  }
  return result;
}

/// The newest public image has the newest layout. A custom image with a mount at an older folder gets no condition,
/// because its builder has seen it work.
std::string condition_on_major(const Product& product, const model::Service& service, const Layout& covered) {
  const bool newest = covered.until == 0;
  const bool follows_newest = catalogue::is_public_image(service) && !service.image.has_variable();
  if ((newest && covered.since == 0) || (newest ? follows_newest : !catalogue::is_public_image(service))) return "";
  const std::string releases =
      newest ? fmt::format("{} or later", covered.since) : fmt::format("{} or older", covered.until - 1);
  return fmt::format("{} runs {} {}, whose data folder is the one that has a mount", service.declared_name(),
                     product.name, covered.until == covered.since + 1 ? std::to_string(covered.since) : releases);
}

bool has_mount_at(const model::Service& service, std::string_view path) {
  return !path.empty() && std::ranges::any_of(service.volumes, [&](const model::Mount& mount) {
    return catalogue::lies_under(path, *mount.target) && catalogue::lies_under(*mount.target, path);
  });
}

/// People often mount only those folders of an application that matter to them.
bool has_mount_inside(const model::Service& service, std::string_view path) {
  return std::ranges::any_of(service.volumes, [&](const model::Mount& mount) {
    return mount.type != "tmpfs" && !*mount.read_only && catalogue::lies_under(*mount.target, path);
  });
}

/// Such a mount may be read-only, and its files may choose another data folder.
bool mounts_folder_of_settings(const model::Service& service, const Layout& layout) {
  return layout.also.ends_with("/config") && has_mount_at(service, layout.also);
}

/// The path is empty if no second folder needs a mount, or if the input does not show it.
PossibleFolder second_folder(const model::Service& service, const Layout& layout) {
  if (mounts_folder_of_settings(service, layout)) return {};
  const model::Text* chosen = layout.also_setting.empty() ? nullptr : variable_of(service, layout.also_setting);
  if (chosen == nullptr) return {std::string(layout.also), layout.volume};
  return {(*chosen)->starts_with('/') && *chosen ? **chosen : "", layout.volume};
}

/// `elsewhere` is the result of why_it_may_be_elsewhere. A content that may last does so if the mounts show that the
/// owner wants to keep the folder, and fail to.
DataFolder missed_folder(const Product& product, const model::Service& service, const Layout& layout,
                         const PossibleFolder& folder, std::string elsewhere, FolderContent content) {
  const PossibleFolder second = second_folder(service, layout);
  const PossibleFolder& missed = is_covered(service, folder) ? second : folder;
  if (!product.is_store() && elsewhere.empty() && has_mount_inside(service, missed.path))
    elsewhere = "its mounts inside that folder may not have all its data";
  DataFolder result = not_covered(service, missed, elsewhere);
  const bool has_second = !second.path.empty();
  const bool keeps_second = has_second && is_covered(service, second);
  result.content = content;
  for (const PossibleFolder& each : {folder, second})
    if (!each.path.empty() && is_covered(service, each)) result.needed.push_back(each);
  if (keeps_second && product.sqlite == catalogue::Sqlite::by_default && !find_sqlite(service))
    result.content = FolderContent::possible;  // The first folder is for the built-in database.
  else if (content == FolderContent::possible && product.holds != catalogue::Holds::data && elsewhere.empty() &&
           (keeps_second || is_covered(service, {folder.path, ""})))
    result.content = FolderContent::lasting;
  if (!layout.link.empty() && catalogue::lies_under(missed.path, layout.link))
    result.mount_at = {std::string(layout.link)};
  if (const std::string first = not_covered(service, folder, "").mount_at.front();
      has_second && !catalogue::lies_under(second.path, first))
    result.mount_at = {first, second.path};
  return result;
}

/// Returns the folder of the built-in database, if that lies outside of the layout's folder and has no mount.
std::optional<DataFolder> missed_database(const Product& product, const model::Service& service, const Layout& layout,
                                          bool is_usual) {
  const std::optional<SqliteFile> file =
      product.sqlite == catalogue::Sqlite::never ? std::nullopt : find_sqlite(service);
  if (!file || file->mount != nullptr) return std::nullopt;
  std::string path = file->unmounted_path.substr(0, file->unmounted_path.rfind('/'));
  const bool is_certain = is_usual && (file->certain || !path.empty());
  for (const std::string_view folder : product.sqlite_folders)
    if (path.empty() && !layout.volume.empty() && catalogue::lies_under(folder, layout.volume) &&
        !catalogue::lies_under(folder, layout.folder) && !has_mount_inside(service, folder))
      path = folder;
  if (path.empty()) return std::nullopt;
  DataFolder result = not_covered(service, {path, ""}, "");
  result.content = is_certain ? FolderContent::lasting : FolderContent::possible;
  return result;
}

DataFolder compare_with_mounts(const Product& product, const model::Service& service,
                               const std::vector<std::string>& words, std::string elsewhere) {
  const std::optional<int> major = major_of(product, service);
  const std::vector<const Layout*> layouts = layouts_of(product, service, words, major);
  if (!layouts.empty() && service.volumes.size() > 1 && mounts_folder_of_settings(service, *layouts.front()))
    elsewhere = "its configuration file may choose another";
  const FolderContent content = content_of(product, service, words, !elsewhere.empty());
  std::optional<PossibleFolder> first;
  bool is_refused = false;
  for (const Layout* layout : layouts) {
    const std::optional<std::string> chosen =
        product.id == "minio" ? weakest_minio_drive(service, words) : chosen_folder(service, words, *layout);
    const bool shown = chosen && chosen->starts_with('/') && chosen->find_first_of("${") == std::string::npos;
    if (!shown && layout->folder.empty()) return {.content = content};
    if (chosen && !shown) elsewhere = "the input does not show the folder that its settings choose";
    const PossibleFolder folder{shown ? below_setting(*chosen, *layout) : usual_folder(*layout, major), layout->volume};
    const PossibleFolder second = second_folder(service, *layout);
    const bool is_linked = !chosen && has_mount_at(service, layout->link);
    std::vector needed{is_linked ? PossibleFolder{std::string(layout->link), ""} : folder};
    if (!second.path.empty()) needed.push_back(second);
    if ((is_linked || is_covered(service, folder)) && (second.path.empty() || is_covered(service, second))) {
      DataFolder result =
          missed_database(product, service, *layout, !chosen && elsewhere.empty())
              .value_or(DataFolder{.path = folder.path,
                                   .condition = major || chosen ? "" : condition_on_major(product, service, *layout),
                                   .content = content});
      result.needed.insert(result.needed.end(), needed.begin(), needed.end());
      return result;
    }
    if (first) continue;
    first = folder;
    is_refused = !chosen && elsewhere.empty() && has_mount_at(service, layout->refuses);
  }
  if (!first) return {.content = content};
  DataFolder result = missed_folder(product, service, *layouts.front(), *first, std::move(elsewhere), content);
  if (is_refused)
    result.refusal = fmt::format("{} {} and later refuse to start with a mount at {}", product.name,
                                 layouts.front()->since, layouts.front()->refuses);
  return result;
}

/// Of a program that the catalogue lacks, two things are known: that its settings name SQLite, and where WordPress
/// keeps its uploads. Sources: github.com/docker-library/wordpress and github.com/bitnami/containers.
DataFolder folder_of_other_program(const model::Service& service) {
  DataFolder result;
  if (catalogue::is_wordpress(service)) {
    const bool of_bitnami = catalogue::image_owner(service).starts_with("bitnami");
    const PossibleFolder uploads = of_bitnami ? PossibleFolder{"/bitnami/wordpress/wp-content/uploads", ""}
                                              : PossibleFolder{"/var/www/html/wp-content/uploads", "/var/www/html"};
    if (!is_covered(service, uploads)) result = not_covered(service, {uploads.path, ""}, "");
    result.needed = {{uploads.path, ""}};
  } else if (const std::optional<SqliteFile> file = find_sqlite(service); file && file->mount == nullptr) {
    result.mounted = DataFolder::Mounted::no;
    result.mount_at = {file->unmounted_path.substr(0, file->unmounted_path.rfind('/'))};
  }
  if (result.mounted == DataFolder::Mounted::no) result.content = FolderContent::possible;
  return result;
}

DataFolder find_data_folder(const model::Service& service) {
  const Product* product = catalogue::product_served(service);
  if (product == nullptr) return folder_of_other_program(service);
  if (product->layouts.empty() && !product->is_store()) return {};
  const std::vector<std::string> words = server_words_of(service);
  if (product->role != catalogue::Role::database && !starts_server(words)) return {};
  std::string elsewhere = why_it_may_be_elsewhere(service, words);
  if (!product->is_store() && elsewhere.empty() && service.other_keys.get("env_file") != nullptr)
    elsewhere = "its env file may choose another";
  DataFolder result = compare_with_mounts(*product, service, words, std::move(elsewhere));
  result.depends_on_release = std::ranges::any_of(product->layouts, [](const Layout& each) { return each.since > 0; });
  return result;
}

}  // namespace

std::string DataFolder::mount_words() const {
  std::string words;
  for (const std::string& each : mount_at) words += (words.empty() ? "" : " and another at ") + text::shortened(each);
  return words;
}

bool holds_data_of_product(const model::Service& service, const model::Mount& mount) {
  const DataFolder& folder = service.fact<find_data_folder>();
  std::vector<std::string_view> paths;
  if (!folder.path.empty()) paths.emplace_back(folder.path);
  for (const PossibleFolder& each : folder.needed) paths.emplace_back(each.path);
  const auto is_below_mount = [&](std::string_view path) { return catalogue::lies_under(path, *mount.target); };
  const auto is_above_mount = [&](std::string_view path) { return catalogue::lies_under(*mount.target, path); };
  if (std::ranges::any_of(paths, is_below_mount)) return true;
  if (is_beside_database(mount)) return false;
  const Product* product = catalogue::product_served(service);
  if (std::ranges::any_of(paths, is_above_mount)) return true;
  if (product == nullptr || !product->is_store()) return false;
  if (!folder.path.empty()) return folder.mounted != DataFolder::Mounted::yes;
  // The catalogue has no folder for this store, so only the name of the target can tell.
  const std::string target = text::lower_case(*mount.target);
  return target.find("data") != std::string::npos || target.ends_with(product->id);
}

std::vector<std::string> folders_to_mount(const DataFolder& folder) {
  std::vector<std::string> paths = folder.mount_at;
  if (paths.empty())
    for (const PossibleFolder& each : folder.needed) paths.push_back(each.path);
  return paths;
}

bool is_folder_of_store(std::string_view path) {
  const auto is_its_folder = [&](const Layout& layout) {
    const std::string_view folder = layout.volume.empty() ? layout.folder : layout.volume;
    return !folder.empty() && folder != "/data" && folder != "/config" && catalogue::lies_under(path, folder);
  };
  const auto has_folder = [&](const Product& each) {
    return each.is_store() && std::ranges::any_of(each.layouts, is_its_folder);
  };
  const auto has_word = [&](const char* word) { return path.find(word) != std::string_view::npos; };
  return std::ranges::any_of(catalogue::products(), has_folder) ||
         std::ranges::any_of(std::array{"/pgdata", "/oradata", "/opt/mssql"}, has_word);
}

int postgres_major(std::string_view tag) {
  constexpr int kOldest = 8, kNewest = 30;  // Any other number is the version of something else.
  int major = leading_number(tag);
  for (std::size_t at = tag.find("pg"); at != std::string::npos; at = tag.find("pg", at + 1))
    if (const int marked = leading_number(tag.substr(at + 2)); marked > 0) major = marked;
  return major >= kOldest && major <= kNewest ? major : 0;
}

bool needs_same_postgres_major(const model::Service& service) {
  const bool upgrades_itself = service.image->find("upgrade") != std::string::npos;
  return catalogue::database_served(service) == "PostgreSQL" && !upgrades_itself;
}

int postgres_major_of(const model::Service& service) {
  return needs_same_postgres_major(service) ? postgres_major(catalogue::release_tag(service)) : 0;
}

DataFolder data_folder_of(const model::Service& service) { return service.fact<find_data_folder>(); }

}  // namespace planner::stackfile
