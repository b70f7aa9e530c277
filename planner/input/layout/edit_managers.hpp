#pragma once
// Adds, removes, promotes and demotes Swarm managers in the text of a spec, swarmplan's TOML description of the
// machines. A spec lists machines by name in `nodes`, or only counts them (`managers = 3`), and counted machines are
// named by their position. The edit keeps the comments and the notation of the text. Every machine that stays keeps its
// name, its addresses and its settings from [defaults].
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace planner::layout {

/// Describes an existing manager that the spec defines by a count, and not in `nodes`.
struct CountedManager {
  std::string name;
  /// The edit removes the manager if this is false.
  bool stays = true;
};

/// Describes managers to add that share the same failure domains.
struct NewManagers {
  /// Each new manager has a host name here, such as "fra-c-manager-1", which no existing machine may have. The edit
  /// writes the names into the spec if naming the machines by position could give other names, or if
  /// ManagerEdits::name_new is set.
  std::vector<std::string> names;
  /// The new managers must list these failure domains from [domains], such as a provider or a power feed.
  std::vector<std::string> domains;
};

/// Describes the changes to the counted managers of one zone or rack.
struct PlaceManagers {
  /// The id of the zone or rack has dots, as in "us.west.az-1".
  std::string place;
  /// The list has all counted managers before the edit, in the order of the text.
  std::vector<CountedManager> today;
  std::vector<NewManagers> added;
};

struct ManagerEdits {
  /// These machines from the spec's `nodes` lists, given by host name, gain or lose the manager role.
  std::vector<std::string> promote = {}, demote = {};
  /// These changes add new managers and remove counted ones.
  std::vector<PlaceManagers> places = {};
  /// If this is true, the names of new managers are written even where a count would give the same names.
  bool name_new = false;
};

struct EditedSpec {
  std::string text;
  /// If the text cannot be changed, this clause says why, and `text` is empty.
  std::string obstacle;
};

/// Applies the edits to the text of a valid spec. The caller must parse the result again, because a remaining reference
/// to a removed manager is an error.
EditedSpec edit_managers(std::string_view spec, const ManagerEdits& edits);

/// Adds a zone with that many managers, and links from its region to each of `linked_regions`.
EditedSpec add_site(std::string_view spec, const std::string& zone, int managers,
                    const std::vector<std::string>& linked_regions);

/// Returns the host names in the lists `nodes` of a valid spec.
std::set<std::string> named_hosts(std::string_view spec);

}  // namespace planner::layout
