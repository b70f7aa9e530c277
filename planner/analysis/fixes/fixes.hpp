#pragma once
// What to change for each weak part of the application. Reports, findings and `suggest` all take their advice from
// here.
#include <map>
#include <optional>
#include <string>

#include "planner/analysis/fixes/edit.hpp"
#include "planner/analysis/fixes/replacement.hpp"
#include "planner/analysis/fixes/trial.hpp"

namespace planner::fixes {

/// Its texts start in lower case, have no full stop at their end, and may be empty.
struct Fix {
  Edit edit = {};                               // tried, together with those of the other parts
  std::string words = {};                       // the edit, and what to know before making it
  std::string gain = {};                        // "etcd survives the loss of one node or one zone"
  std::string rest = {};                        // why the part stays weak even so, and what it would take
  bool only_copy = false;                       // `rest` is that of any service whose data is on one node
  bool only_holds = false;                      // the edit pins it to the node of its data, and changes nothing else
  std::string finding = {};                     // the fix of a finding that keeps it from working even before a loss
  std::optional<Replacement> replacement = {};  // what can take its place; it follows `rest`
  bool pins = false;                            // the edit pins it to the node of its data, and may do more
  std::vector<std::string> readers = {};        // of its volumes, which need the same pin and do not get it

  /// `words` and `gain`.
  std::string tried() const;
  /// All texts, and the command of the replacement.
  std::string advice(const model::Cluster& cluster) const;
};

/// Fix::words of a part that needs no change of its own.
inline constexpr std::string_view kAsOtherParts = "make the changes for the other parts";

using Fixes = std::map<PartId, Fix>;
using MakeUpNodes = void (*)(model::Cluster& cluster);

/// For which weak parts of a large input the search tries changes.
enum class Scope {
  some,  // a report has no room for more
  all,   // each further round of `--fix` costs a whole report
};

/// Has each part that a single loss or the loss in a goal stops, unless the managers or a proxy are the cause. If there
/// is none, it has each part that a loss interrupts and that one or two keys would keep working. `make_up_nodes` is
/// needed without a layout, where the nodes follow from the services.
Fixes find_fixes(const Judged& judged, MakeUpNodes make_up_nodes = nullptr, Scope scope = Scope::some);

/// Fix::rest of these services, if it is Fix::only_copy.
std::string shared_storage_words(const model::Cluster& cluster, const std::vector<std::string>& services);

/// What the service needs on other nodes, and the judge cannot see; may be empty.
std::string before_it_moves(const model::Service& service);

/// "the label swarmplan.data=disposable", or the same for a spec.
std::string how_to_declare(const model::Cluster& cluster, std::string_view value);

/// Joins two texts of that form, of which either may be empty.
std::string then(const std::string& first, const std::string& second);

}  // namespace planner::fixes
