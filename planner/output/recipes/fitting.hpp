#pragma once
// The steps that give a recipe the settings of the service that it replaces, and the parts that they share.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/stackfile/fitting_recipe.hpp"
#include "planner/output/recipes/old_image.hpp"
#include "planner/output/recipes/old_service.hpp"
#include "planner/output/recipes/recipe_lines.hpp"
#include "planner/output/recipes/write_recipe.hpp"

namespace planner::recipes {

/// The service that clients use still has the name TestedRecipe::service.
struct Fitting {
  const stackfile::TestedRecipe& recipe;
  std::string prefix;  // the names of the recipe's other services, networks and volumes begin with it
  RecipeLines& lines;
  OldService& old;
  OldImage image;
  WrittenRecipe& written;
  std::vector<OldSetting> moved_mounts{};

  /// Sentences for the user. A warning is one that the user must know or act on before deploying.
  void remark(std::string sentences) { written.notes.push_back(std::move(sentences)); }
  void warn(std::string sentences) {
    written.before_deploy.push_back(sentences);
    remark(std::move(sentences));
  }

  RecipeLines::Path front() const { return {"services", std::string(recipe.service)}; }
  RecipeLines::Path front_labels() const { return {"services", std::string(recipe.service), "deploy", "labels"}; }
  /// The three servers of a store.
  std::vector<RecipeLines::Path> members() const;
};

/// What only one recipe has, each in a file of its own.
void fit_mariadb(Fitting& fitting);
void fit_postgres(Fitting& fitting);
void fit_redis(Fitting& fitting);
void fit_traefik(Fitting& fitting);

/// The names and networks by which clients reach the service, and the version of the file.
void fit_access(Fitting& fitting);

/// Takes what the recipe's own placement replaces. It comes after the steps that move mounts.
void fit_placement(Fitting& fitting);

/// What a member runs beside its server. docs/recipes.md says how it was measured.
struct Companion {
  std::string_view name;
  int takes_mib = 0;
  int least_limit_mib = 0;  // a lower memory limit is left over
};

void fit_resources(Fitting& fitting, const Companion& companion);

/// Takes those of the variables that the official image did not read, unless a script may have read them. `names` has a
/// space on both sides of each.
void take_unread_variables(Fitting& fitting, std::string_view names);

bool is_host_network(const OldService& old, const OldSetting& setting);

/// Lets the proxy of a store listen on the port of the old server, and gives it the published ports and the routes that
/// led there. `port` is the setting that replaces the usual port.
void fit_proxy(Fitting& fitting, int usual, std::optional<OldSetting> port);

/// Takes the image, unless it has more than the program of the recipe. `consequence` says what is missing then.
void fit_maker(Fitting& fitting, std::string_view consequence);

/// Gives the image in this mapping the release of the old one, if that is later.
void keep_later_release(Fitting& fitting, const RecipeLines::Path& service, const ImageTag& old);

/// Copies the definition of a network, volume, secret or config, so that the recipe is also a stack by itself.
void copy_definition(Fitting& fitting, const std::string& section, const std::string& name);

/// Moves keys of the old service, or of its `deploy`, to this mapping.
void move_keys(Fitting& fitting, const std::vector<std::string>& keys, const RecipeLines::Path& to);

/// Gives this mapping the env files of the old service. They are also left over if one cannot be read.
void pass_on_env_files(Fitting& fitting, const RecipeLines::Path& to);

/// Where the servers of a recipe get their files.
struct FilePlaces {
  RecipeLines::Path objects;              // the mapping for secrets and configs
  std::vector<RecipeLines::Path> mounts;  // each of these gets every mount
  std::string_view data = {};             // the recipe's own folder, which no mount may touch
  bool other_user = true;                 // the servers may run as another user than the old one did
};

/// Moves the mounts, secrets and configs for which `wanted` holds, with their definitions.
void move_files(Fitting& fitting, const FilePlaces& places, const std::function<bool(const OldSetting&)>& wanted);

/// Moves the mount, secret or config that has this file. Returns false if the recipe cannot have the file.
bool keep_file(Fitting& fitting, const FilePlaces& places, std::string path);

/// Returns whether there are any. They get all secrets, because nothing shows which ones they read.
bool move_init_scripts(Fitting& fitting, const FilePlaces& places);

/// The variables of a database, apart from its credentials. The first three lists have a space on both sides of each
/// name.
struct MemberVariables {
  std::string_view known;            // the members read them as any image did
  std::string_view unread;           // stacks share them with the clients, and the official image does not read them
  std::string_view reserved;         // the members ignore them, or have their own
  std::string_view reserved_starts;  // the same by the start of the name
};

/// Init scripts may read any variable. So may another image, and the members do not follow it in that.
void fit_other_variables(Fitting& fitting, const MemberVariables& variables, bool has_scripts);

bool is_time_zone_file(const OldSetting& file);

/// NAME for "${NAME}" and "${NAME:-}"; empty for any other text.
std::string only_variable_of(const std::string& text);

/// True if the text is empty when no variable is set, and Docker accepts that.
bool may_be_empty(const std::string& text);

/// A value with which Docker refuses to deploy while this variable is empty.
yaml::YamlValue required_password(std::string_view variable);

}  // namespace planner::recipes
