#pragma once
// Describes the products that swarmplan knows by their images, such as PostgreSQL and Gitea. The facts are in the TOML
// files of products/ and in publishers.toml, which the build turns into these structs. A table is an entry, and its
// name is the `id`. Its keys are the fields, in the order in which they are declared here.
#include <span>
#include <string_view>

namespace planner::catalogue {

using Names = std::span<const std::string_view>;

enum class Role {
  /// A database that is also recognised in a custom image.
  database,
  /// Any other database, or a search index.
  store,
  /// A store whose content can usually be rebuilt.
  cache,
  queue,
  object_store,
  /// A cache that writes no files.
  memory,
  /// A server that other programs use to agree on something, such as etcd.
  coordinator,
  application,
  proxy,
  /// A proxy that connects outwards, and so publishes no port.
  tunnel,
  registry,
  /// A dashboard, an exporter or the like, which does not count in the verdict unless a required service uses it.
  tool,
  /// A program that runs CI jobs.
  runner,
};

/// Says whether two tasks of one service may run at once.
enum class Twice {
  unknown,
  /// A task keeps nothing between two requests that another would miss.
  yes,
  /// A task damages its files if another writes to them too.
  own_files,
  /// Each task keeps state in memory, even if all share the database and the files.
  no,
};

/// Says whether the makers support a network file system, such as NFS, for the data.
enum class Network {
  unknown,
  supported,
  /// It is supported, and a file lock keeps a second server on another node out of the folder.
  locked,
  unsupported,
};

/// Says when the product keeps its data in SQLite.
enum class Sqlite {
  never,
  /// It does unless a setting names a database server.
  by_default,
  /// Its installer or a configuration file may also choose a database server.
  by_choice,
  /// It does only if a setting names SQLite.
  if_named,
};

/// Says what the data folder of a product holds.
enum class Holds {
  /// That of a database, a store or an object store holds data that must last. That of an application may.
  by_role,
  /// It holds data that must last, whichever database the product uses.
  data,
  /// The product keeps its data in memory, as a cache does.
  nothing,
};

/// Says where some images of a product keep their data. An image takes the first row that fits it.
struct Layout {
  /// The row fits these image names. Without any, it fits all images of the product.
  Names images = {};
  /// The row fits the images of these owners. Without any, it fits all but those of a Publisher with own folders.
  Names owners = {};
  /// The row fits if the tag, or else the command, has this word.
  std::string_view variant = {};
  /// The row fits from this major release on, and until before that one. A 0 sets no limit.
  int since = 0, until = 0;
  /// "{major}" stands for the major release. Without a folder, only one that a setting shows is checked.
  std::string_view folder = {};
  /// This folder needs a mount too, unless that variable chooses another one.
  std::string_view also = {}, also_setting = {};
  /// The image declares a VOLUME here, at or above the folder. It hides a mount that is further up.
  std::string_view volume = {};
  /// A mount here covers the folder too, through a symbolic link or because it is the usual place above the folder.
  std::string_view link = {};
  /// The server does not start with a mount at this path.
  std::string_view refuses = {};
  /// These options and variables choose another folder. "working_dir" stands for that key of the service.
  Names settings = {};
  /// The product appends this path to the folder that a setting chooses.
  std::string_view subfolder = {};
  /// Neither a custom image nor a tag without a release is assumed to be this one.
  bool rare = false;
};

/// Lists variables that set the superuser's password, or that allow a database without one.
struct Passwords {
  /// "NAME=VALUE" counts only with that value. The first variable of a product also has a form with _FILE.
  Names variables = {};
  /// These releases do not read them. "10.2..10.2.37" means from 10.2 until before 10.2.37.
  Names unread_in = {};
};

struct Product {
  /// The label swarmplan.product takes this name.
  std::string_view id = {};
  /// Messages use this name.
  std::string_view name = {};
  Role role = Role::application;
  /// Clients ask for the data at these ports, and do not normally do so from the Internet.
  Names data_ports = {};
  /// Each is a NAME, which fits any owner, or OWNER/NAME. A NAME that ends with * fits any ending.
  Names images = {};
  /// The images of these owners are public, so they have no settings of the user's built in.
  Names makers = {};
  /// These words in the name of a custom image suggest the product.
  Names words = {};
  /// These variables suggest a database in a custom image, if its data folder has a mount too.
  Names signs = {};
  /// A command that has all these words, and not as values of options, runs the product, whatever the image is.
  Names command = {};
  /// These programs of the image start the server, and those do not.
  Names servers = {}, clients = {};
  std::span<const Layout> layouts = {};
  /// If a store has no layouts, this clause says why.
  std::string_view no_layout = {};
  Holds holds = Holds::by_role;
  /// With one of these options or variables, the data is not in the folder. Each is NAME, NAME* or NAME=VALUE.
  Names holds_nothing_with = {};
  Sqlite sqlite = Sqlite::never;
  /// SQLite is in one of these folders. Without any, it is in the folder of a layout.
  Names sqlite_folders = {};
  /// The official image creates a database only with one of these variables.
  std::span<const Passwords> passwords = {};
  /// Its entry script asks for them before these commands, but not in these releases.
  Names asks_before = {}, asks_not_in = {};
  /// The script restores an archive among its init scripts, and then asks for no password.
  bool restores_backup = false;
  Twice twice = Twice::unknown;
  Network network = Network::unknown;
  /// This sentence says what network storage must provide.
  std::string_view network_terms = {};
  /// Advice adds these words to "replicate it", as in "with Galera".
  std::string_view replication = {};
  /// This recipe can replace the product.
  std::string_view recipe = {};
  /// Users expect that this recipe can, but it was not tested with the product.
  std::string_view untested_recipe = {};
  /// swarmplan has rules for the product that were checked up to this release.
  std::string_view known_until = {};
  /// An image with its name and "exporter" or "backup" is a tool. Leave this off if the name is an ordinary word.
  bool watched = false;
  /// These pages show the facts.
  Names sources = {};

  /// Returns true for a database, a cache or a queue that keeps files.
  constexpr bool is_store() const { return role <= Role::object_store; }
};

/// Describes an owner of images whose images all have something in common.
struct Publisher {
  std::string_view id = {};
  Names owners = {};
  /// Its images keep their data in other folders than those of the products' makers.
  bool own_folders = false;
  /// Its images are clients of the products after which they are named.
  bool only_clients = false;
  /// Docker Hub no longer has these images, apart from those tags. Each is OWNER/NAME, or OWNER/* for all.
  Names withdrawn = {}, kept_tags = {};
  /// This clause says who withdrew them and when, and that one says what to use.
  std::string_view withdrawal = {}, instead = {};
  Names sources = {};
};

std::span<const Product> products();
std::span<const Publisher> publishers();

/// Finds a product by its id, its name or the name of an image, however it is capitalised or spaced. Returns null if
/// there is none.
const Product* find_product(std::string_view word);

/// Finds the product by the last two parts of an image's name, in lower case. Returns null if there is none.
const Product* product_of_image(std::string_view owner, std::string_view name);

/// Returns null if the owner is not one of publishers().
const Publisher* find_publisher(std::string_view owner);

/// Returns true if the owner is a Publisher, or the maker of a product.
bool is_public_owner(std::string_view owner);

bool has_name(Names names, std::string_view name);

}  // namespace planner::catalogue
