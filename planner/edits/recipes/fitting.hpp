#pragma once
// Declares the steps that "fit" a recipe, a tested stack file for a highly available service: they copy into it the
// settings of the user's old service, which it replaces. A database recipe runs three servers, called members, behind a
// proxy. A step "takes" each old setting that it handles. To "move" a setting is to take it and write it into the
// recipe. A setting that no step takes is "left over" and, unless it is known not to matter, is reported to the user.
// An OldSetting is one such setting, such as a port, a mount or a variable, and OldService tracks those not yet taken.
// A RecipeStack::Path lists the YAML keys that lead to a value in the recipe.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/recipes/old_image.hpp"
#include "planner/edits/recipes/old_service.hpp"
#include "planner/edits/recipes/recipe_stack.hpp"
#include "planner/edits/recipes/write_recipe.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"

namespace planner::recipes {

/// Holds the state that all steps share. During the steps, the service that clients connect to still has the recipe's
/// default name, TestedRecipe::service.
struct Fitting {
  const stackfile::TestedRecipe& recipe;
  /// The names of the recipe's other services, networks and volumes begin with this prefix.
  std::string prefix;
  /// The steps edit this text of the recipe's stack file.
  RecipeStack& stack;
  OldService& old;
  /// The old service ran this image.
  OldImage image;
  /// The result collects the notes for the user.
  WrittenRecipe& written;
  /// move_files records here the mounts that it has moved.
  std::vector<OldSetting> moved_mounts{};

  /// Adds a note for the user.
  void remark(std::string sentences) { written.notes.push_back(std::move(sentences)); }
  /// Adds a note that the user must read or act on before deploying.
  void warn(std::string sentences) { written.warn(std::move(sentences)); }

  /// Returns the YAML path of the service that clients connect to.
  RecipeStack::Path front() const { return {"services", std::string(recipe.service)}; }
  /// Returns the YAML path of that service's labels.
  RecipeStack::Path front_labels() const { return {"services", std::string(recipe.service), "deploy", "labels"}; }
  /// Returns the YAML paths of the three member services.
  std::vector<RecipeStack::Path> members() const;
};

/// Each function runs the steps that are specific to one recipe, and has its own source file.
void fit_mariadb(Fitting& fitting);
void fit_postgres(Fitting& fitting);
void fit_redis(Fitting& fitting);
void fit_traefik(Fitting& fitting);

/// Copies the networks, aliases and endpoint mode by which clients reach the service, and the file's `version`.
void fit_access(Fitting& fitting);

/// Takes the placement settings that the recipe's own placement replaces. Call it after the steps that move mounts.
void fit_placement(Fitting& fitting);

/// Describes a program, such as Patroni, that shares a member's container with the database server. docs/evidence.md
/// says how its memory was measured.
struct Companion {
  std::string_view name;
  /// The program uses about this much memory.
  int takes_mib = 0;
  /// An old memory limit below this minimum is left over and not copied.
  int least_limit_mib = 0;
};

/// Gives each member the old service's resource reservations and limits.
void fit_resources(Fitting& fitting, const Companion& companion);

/// Discards the environment variables in `names`, which the official image does not read. Does nothing if another image
/// or a script may have read them. `names` has a space on both sides of each name: " FOO BAR ".
void take_unread_variables(Fitting& fitting, std::string_view names);

/// Returns true for a port that is published in host mode, or may be.
bool is_host_port(const OldSetting& setting);

/// Returns true if the setting attaches the service to Docker's `host` network.
bool is_host_network(const OldService& old, const OldSetting& setting);

/// Makes the proxy listen on the old server's port, and gives it that server's published ports and Traefik labels.
/// `port` is the old setting that chose the server's port, if any. Without it, `default_port` applies, such as 5432.
void fit_proxy(Fitting& fitting, int default_port, std::optional<OldSetting> port);

/// Takes the old `image` setting if the image is the official one, pgvector's or Bitnami's. Otherwise warns that the
/// recipe does not use that image, and ends the warning with `consequence`, which says what may be missing.
void take_image_or_warn(Fitting& fitting, std::string_view consequence);

/// Raises the image tag of the recipe's `service` to the release `old`, if that release is later.
void keep_later_release(Fitting& fitting, const RecipeStack::Path& service, const ImageTag& old);

/// Copies the top-level definition of a network, volume, secret or config, so that the recipe can be deployed alone.
void copy_definition(Fitting& fitting, const std::string& section, const std::string& name);

/// Moves keys of the old service, such as "logging" or "deploy.resources", to the YAML mapping at `to`.
void move_keys(Fitting& fitting, const std::vector<std::string>& keys, const RecipeStack::Path& to);

/// Copies `env_file` to the YAML mapping at `to`. If one of the files cannot be read, the key is also left over.
void pass_on_env_files(Fitting& fitting, const RecipeStack::Path& to);

/// Says where in the recipe's stack file the old mounts, secrets and configs are added.
struct FilePlaces {
  /// This mapping gets the secrets and configs.
  RecipeStack::Path objects;
  /// Each of these mappings gets every mount.
  std::vector<RecipeStack::Path> mounts;
  /// No moved mount may overlap this data directory of the recipe.
  std::string_view data = {};
  /// If true, the recipe's servers may run as a different user than the old server, so secrets and configs are made
  /// readable by all.
  bool other_user = true;
};

/// Moves the mounts, secrets and configs for which `wanted` holds, with their definitions.
void move_files(Fitting& fitting, const FilePlaces& places, const std::function<bool(const OldSetting&)>& wanted);

/// Moves the mount, secret or config that provides the container file `path`. Returns false if there is none that the
/// recipe can use.
bool move_file_at(Fitting& fitting, const FilePlaces& places, std::string path);

/// Moves the scripts in /docker-entrypoint-initdb.d, and returns whether there are any. All secrets move with them,
/// because nothing shows which secrets the scripts read.
bool move_init_scripts(Fitting& fitting, const FilePlaces& places);

/// Classifies the environment variables of a database, apart from its credentials. Spaces separate the names, and the
/// first three lists also begin and end with a space.
struct MemberVariables {
  /// These variables are copied, because the members read them just as the old image did.
  std::string_view known;
  /// The official image does not read these variables. Users set them on the server only because it shares its
  /// environment with its clients.
  std::string_view unread;
  /// The members ignore these variables or set their own values, so the old values are not copied.
  std::string_view reserved;
  /// Variables with one of these prefixes are reserved too.
  std::string_view reserved_prefixes;
};

/// Copies the known variables to the members. With `has_scripts` it copies all that are not reserved, because init
/// scripts may read any variable. An unofficial image may have read any variable too, so with such an image all
/// variables outside `known` are left over, even if they are copied.
void fit_other_variables(Fitting& fitting, const MemberVariables& variables, bool has_scripts);

/// Returns true for a mount at /etc/localtime or /etc/timezone.
bool is_time_zone_file(const OldSetting& file);

/// Returns NAME if the text is a single variable, such as "${NAME}" or "${NAME:-}", and "" otherwise.
std::string only_variable_of(const std::string& text);

/// Returns true if Docker interpolates the text to "" without an error when no variable is set.
bool may_be_empty(const std::string& text);

/// Returns "${VARIABLE:?…}", with which Docker refuses to deploy while the variable is unset or empty.
yaml::YamlValue required_password(std::string_view variable);

}  // namespace planner::recipes
