#pragma once
// What `suggest` prints: the advice on the managers and on each data quorum, as text and as JSON.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/distribution/machines.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story.hpp"

namespace planner::report {

struct Suggestion {
  const rules::Facts& facts;             // with the advice on the managers and on every data quorum
  distribution::RoleChanges roles = {};  // for the layout that is written
  std::string new_site = {};             // the zone that the user named for it; empty: the present sites are written
  bool written = false;                  // the spec has been changed in place
  std::string not_editable = {};         // why the spec cannot be changed, as a clause; empty if it can
  std::vector<std::string> added = {};   // host names of the machines that the changed spec has, and this one has not
  std::vector<std::string> worse = {};   // clauses on what the layout that is written survives less well
  std::size_t harm = 0;                  // of `worse`, those on the application, and new findings
  std::optional<double> heartbeat = {};  // seconds, if the layout that is written needs a longer one than it has
};

/// The sentence on Suggestion::heartbeat; empty without one.
std::string heartbeat_sentence(const Suggestion& suggestion);

/// Sentences on the machines that must be added, and on those that can go.
std::vector<std::string> machine_sentences(const Suggestion& suggestion);

Story suggestion_story(const Suggestion& suggestion);

JsonText suggestion_json(const Suggestion& suggestion);

}  // namespace planner::report
