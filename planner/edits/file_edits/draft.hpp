#pragma once
// Turns an advised change into a draft: the list of edits of the user's files that would make the change. The files are
// the stack files and the spec, which is the TOML file that describes the nodes. `report --details` prints a draft, and
// `report --fix` applies it. `input` holds the user's files before the edit, and `input.cluster` the nodes and services
// that they describe. An Edit says what to alter in services, nodes and volumes, and a KeyChange is the edit of one
// TOML or YAML key. A Phrase is a message such as "removed db", which can be merged with others into "removed db and
// redis".
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/advice/edit.hpp"
#include "planner/base/toml_text/change_toml.hpp"
#include "planner/base/yaml/change_yaml.hpp"
#include "planner/edits/file_edits/phrase.hpp"
#include "planner/edits/file_edits/written_input.hpp"

namespace planner::file_edits {

/// Describes the edit of one key of the spec.
struct SpecKey {
  toml_text::KeyChange change;
  /// If the edit appends to a list, these existing items let the report print the whole list.
  std::vector<std::string> kept = {};
};

/// Describes a new machine for the spec.
struct SpecMachine {
  std::string place;  // The machine goes into the list `nodes` of this place, such as the zone "fra.a".
  std::string table;  // An inline TOML table describes the machine.
};

/// Describes a volume or a host folder that the user has to copy to shared storage before the next deploy. The paths
/// are as in a stack file, so they have variables and not their values.
struct DataMove {
  std::string volume;                      // The name is as in `docker volume ls`, or empty for a folder.
  std::string path;                        // The data is in this host folder if `volume` is empty.
  std::string to;                          // The data must be copied to this folder.
  std::vector<std::string> services = {};  // The services with these names mount the data.
  bool binds_folder = false;               // The data of the volume is in the folder that its options name.
  bool of_several_tasks = false;           // So several nodes may each have a part of the data.
};

/// Holds all edits and manual steps of one change. `spec`, `machines` and `links` are separate edits of the spec. A
/// file index refers to ComposeSource::files, where 0 is the spec and the stack files follow.
struct Draft {
  std::vector<SpecKey> spec = {};
  std::vector<SpecMachine> machines = {};
  /// Each item is a new network link for the spec, given as a TOML list of the two places that it connects.
  std::vector<std::string> links = {};
  /// Maps the index of a stack file to the edits of that file.
  std::map<int, std::vector<yaml::KeyChange>> stacks = {};
  /// The files of these stacks get a higher `version` (see version_change).
  std::set<std::string> new_versions = {};
  /// The user must run these shell commands on a manager, because no file has the setting.
  std::vector<std::string> commands = {};
  /// If true, `commands` includes a `docker service update`.
  bool updates_services = false;

  /// The user must copy this data before the next deploy.
  std::vector<DataMove> moves = {};
  /// These sentences warn of mounts that will still point to the old location of moved data.
  std::vector<Phrase> left_behind = {};
  /// Maps the index of a file to short descriptions of its edits, such as "removed db".
  std::map<int, std::vector<Phrase>> summary = {};
  /// The text says why a needed edit could not be drafted. It is empty if the draft is complete.
  std::string obstacle = {};
};

/// Works out the edits of the files in `input` that make `change`. It modifies no file.
Draft draft_of(const WrittenInput& input, const advice::Edit& change);

/// Returns the edit that sets the `version` of a stack file to 3.8, which allows all keys that a draft may add.
yaml::KeyChange version_change();

/// Returns the output folder of a recipe (a tested stack that replaces a service), relative to the working directory.
std::string path_of_folder(const WrittenInput& input, const advice::RecipeUse& recipe);

/// Returns a shell command such as "docker node update --label-add db=true NODE".
std::string label_command(const std::string& key, const std::string& value, const std::string& node);

}  // namespace planner::file_edits
