#pragma once
// Changes the managers in the text of a spec, and keeps its comments and its notation. Every machine that stays keeps
// its name, its addresses and what it has from [defaults].
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace planner::layout {

struct CountedManager {
  std::string name;
  bool stays = true;
};

struct NewManagers {
  std::vector<std::string> names;    // that no machine has today; written only where counting would give a wrong one
  std::vector<std::string> domains;  // declared domains that they must name
};

/// The counted managers of a zone or rack.
struct PlaceManagers {
  std::string place;
  std::vector<CountedManager> today;  // in the order of the text
  std::vector<NewManagers> added;
};

struct ManagerEdits {
  std::vector<std::string> promote, demote;  // host names in `nodes`
  std::vector<PlaceManagers> places;
  bool name_new = false;  // write the names of new managers in any case
};

struct EditedSpec {
  std::string text;
  std::string obstacle;  // why the text cannot be changed, as a clause; `text` is then empty
};

/// Needs a valid spec. The caller reads the result again: a reference to a manager that is gone is then an error.
EditedSpec edit_managers(std::string_view spec, const ManagerEdits& edits);

/// The host names in the lists `nodes` of a valid spec.
std::set<std::string> named_hosts(std::string_view spec);

}  // namespace planner::layout
