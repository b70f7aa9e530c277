// The name of a public image is enough evidence. A custom image needs more, because the name of an application's image
// may contain that of its database (zabbix-server-mysql), and an application may get the database's variables from an
// env file that all services share.
#include "planner/base/catalogue/service_product.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::catalogue {
namespace {

/// These words name programs that work beside a database, some of them on its files.
constexpr std::string_view kBesideDatabase =
    " backup backups dump restore exporter init setup seed migrate migrations client cli admin ui "
    "proxy router pgbouncer haproxy wait for pgbackrest barman wal xtrabackup upgrade cron ";
constexpr std::string_view kOfAnyServer =
    " custom server db database master slave primary replica standby ha raft swarm docker alpine ";
/// Exporters watch these programs, and backups save them, as they do the products that are `watched`.
constexpr std::string_view kWatched =
    " node docker dockerd swarm volume db blackbox snmp statsd jmx process pg pgbouncer mysqld apache ";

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

bool names_database(const Product& database, const std::string& word) { return has_name(database.words, word); }

bool has_word_of(const Product& database, const NameWords& image) {
  return std::ranges::any_of(image, [&](const std::string& word) { return names_database(database, word); });
}

/// Returns true for a path in the folder in which the makers' own images keep the data of any release.
bool is_in_home_of(const Product& database, std::string_view path) {
  return std::ranges::any_of(database.layouts, [&](const Layout& layout) {
    const std::string_view home =
        layout.volume.empty() ? layout.folder.substr(0, layout.folder.rfind('/')) : layout.volume;
    return layout.owners.empty() && layout.images.empty() && lies_under(path, home);
  });
}

/// Counts how many of the image's name and the variables suggest the database, if the service writes to its folder.
int signs_beside_folder(const Product& database, const model::Service& service, const NameWords& image) {
  const auto is_folder = [&](const model::Mount& mount) {
    return !*mount.read_only && is_in_home_of(database, *mount.target);
  };
  const auto is_sign = [&](const model::Pair& variable) { return has_name(database.signs, *variable.name); };
  if (std::ranges::none_of(service.volumes, is_folder)) return 0;
  return (has_word_of(database, image) ? 1 : 0) + (std::ranges::any_of(service.env, is_sign) ? 1 : 0);
}

/// Returns true for "shop-postgres" and "postgres-custom", but not for "postgres-meta".
bool is_named_after(const Product& database, const NameWords& image) {
  const auto is_other = [&](const std::string& word) {
    return !names_database(database, word) && !text::is_listed(word, kOfAnyServer);
  };
  if (image.size() == 2 && names_database(database, image.back())) return true;
  return has_word_of(database, image) && std::ranges::none_of(image, is_other);
}

/// Returns true if the service is given the address of a server, or has a web port or an HTTP route.
bool looks_like_application(const model::Service& service) {
  const auto names_server = [](const model::Pair& variable) {
    return variable.has_value() &&
           any_among(words_in_name(*variable.name), " host hostname addr url uri dsn server ") &&
           variable.name != "POSTGRES_HOST_AUTH_METHOD" && variable.name != "MYSQL_ROOT_HOST";
  };
  const auto is_web = [](const model::PortMapping& port) {
    return port.target == 80 || port.target == 443 || port.target == 3000 || port.target == 8080;
  };
  const auto is_route = [](const model::Pair& label) { return label.name->starts_with("traefik.http."); };
  return std::ranges::any_of(service.env, names_server) || std::ranges::any_of(service.ports, is_web) ||
         std::ranges::any_of(service.labels, is_route);
}

/// Returns true for "redis-exporter" and "postgres-backup-local", but not for "postgres-with-backup".
bool is_named_as_tool(const NameWords& image) {
  const auto is_watched = [](const std::string& word) {
    const Product* product = product_of_image("", word);
    return text::is_listed(word, kWatched) || (product != nullptr && product->watched);
  };
  return any_among(image, " exporter backup ") && std::ranges::any_of(image, is_watched) && !any_among(image, " with ");
}

const Product* database_in_custom_image(const model::Service& service, const std::string& name) {
  const NameWords image = name.starts_with('$') ? NameWords() : words_in_name(name);
  for (const Product& database : products()) {
    if (database.role != Role::database) continue;
    const int signs = signs_beside_folder(database, service, image);
    if (signs == 0 && (!is_named_after(database, image) || looks_like_application(service))) continue;
    // The name of a service does not outweigh its image, its folder and its variables together.
    const bool is_named_as_helper = signs < 2 && any_among(words_in_name(service.declared_key()), kBesideDatabase);
    return is_named_as_helper || any_among(image, kBesideDatabase) ? nullptr : &database;
  }
  return nullptr;
}

const Product* product_in_command(const model::Service& service) {
  if (service.command.empty()) return nullptr;
  std::string line = " ";
  for (const auto* words : {&service.entrypoint, &service.command})
    for (const model::Text& word : *words) line += *word + " ";
  // A shell line with several commands may run the application too.
  if (line.find_first_of("&;|\n") != std::string::npos) return nullptr;
  // The words may also be the values of options, as in "celery -A flower worker".
  const auto has_word = [&](std::string_view word) {
    const std::size_t at = line.find(" " + std::string(word) + " ");
    if (at == std::string::npos) return false;
    const std::size_t begin = at == 0 ? 0 : line.rfind(' ', at - 1) + 1;
    return line[begin] != '-' || line.find('=', begin) < at;
  };
  for (const Product& product : products())
    if (!product.command.empty() && std::ranges::all_of(product.command, has_word)) return &product;
  return nullptr;
}

const Product* product_in_label(const model::Service& service) {
  const std::string_view label = service.label(model::kProductLabel);
  return label.empty() ? nullptr : find_product(label);
}

/// Returns the product of the label, unless the image shows the same.
const Product* product_only_in_label(const model::Service& service) {
  const Product* product = product_in_label(service);
  if (product == nullptr) return nullptr;
  return product == product_of_image(image_owner(service), image_word(service)) ? nullptr : product;
}

bool has_image_of_client(const model::Service& service) {
  const Publisher* publisher = find_publisher(image_owner(service));
  return publisher != nullptr && publisher->only_clients;
}

const Product* recognise_product(const model::Service& service) {
  if (const Product* product = product_in_label(service)) return product;
  if (has_image_of_client(service)) return nullptr;
  const std::string name = image_word(service);
  if (const Product* product = product_of_image(image_owner(service), name)) return product;
  if (const Product* product = product_in_command(service)) return product;
  return database_in_custom_image(service, name);
}

}  // namespace

const Product* product_of(const model::Service& service) { return service.fact<recognise_product>(); }

bool has_role(const model::Service& service, Role role) {
  const Product* product = product_of(service);
  return product != nullptr && product->role == role;
}

bool is_wordpress(const model::Service& service) {
  return image_word(service) == "wordpress" && !image_tag(service).starts_with("cli");
}

bool is_known_application(const model::Service& service) {
  return has_role(service, Role::application) || is_wordpress(service);
}

bool is_proxy(const model::Service& service) {
  const Product* product = product_of(service);
  return product != nullptr && (product->role == Role::proxy || product->role == Role::tunnel);
}

bool is_tool(const model::Service& service) {
  constexpr std::string_view kSwarmprom = "swarmprom-";  // This project builds its settings into the tools' images.
  const std::string name = image_word(service);
  const Product* product = product_of(service);
  if (product == nullptr && name.starts_with(kSwarmprom))
    product = product_of_image("", name.substr(kSwarmprom.size()));
  return product == nullptr ? is_named_as_tool(words_in_name(name)) : product->role == Role::tool;
}

std::string_view tool_built_into(const model::Service& service) {
  const std::string name = image_word(service);
  if (any_among(words_in_name(name), " to for from with and ")) return {};
  const auto parts_words = [&](std::size_t at) { return name[at] == '-' || name[at] == '_' || name[at] == '.'; };
  for (const Product& product : products())
    for (const std::string_view word : product.role == Role::tool ? product.words : Names()) {
      if (name.size() <= word.size()) continue;
      if (name.starts_with(word) && parts_words(word.size())) return word;
      if (name.ends_with(word) && parts_words(name.size() - word.size() - 1)) return word;
    }
  return {};
}

std::string_view database_in_image(const model::Service& service) {
  const Product* product = product_of(service);
  return product != nullptr && product->role == Role::database ? product->name : std::string_view();
}

std::string program_name(const model::Service& service) {
  const Product* product = product_only_in_label(service);
  if (product == nullptr) return has_image_of_client(service) ? image_owner(service) : image_word(service);
  const std::string_view label = service.label(model::kProductLabel), usual = product->images.front();
  return has_name(product->images, label) ? std::string(label) : std::string(usual.substr(usual.rfind('/') + 1));
}

std::string release_tag(const model::Service& service) {
  return product_only_in_label(service) == nullptr ? image_tag(service) : "";
}

bool is_public_image(const model::Service& service) {
  const std::string owner = image_owner(service), name = image_word(service);
  return !name.empty() && !name.starts_with('$') && (owner.empty() || is_public_owner(owner)) &&
         product_only_in_label(service) == nullptr;
}

}  // namespace planner::catalogue
