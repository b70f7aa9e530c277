#pragma once
// What `report --fix` has done in all its rounds, and what it has left alone.
#include <map>
#include <string>
#include <vector>

#include "planner/output/edits/ways.hpp"
#include "planner/output/report/fix_lines.hpp"

namespace planner::report {

struct NewRecipe {
  std::string service;  // as the report calls it
  const stackfile::TestedRecipe* recipe = nullptr;
  std::string folder;
  bool has_certificates = false;
  std::vector<std::string> notes;        // sentences on what differs from the old service
  std::vector<std::string> check_query;  // as in recipes::WrittenRecipe
};

/// A way that was not taken.
struct DeclinedWay {
  std::string part;
  edits::Way::Kind kind = edits::Way::Kind::settings;
  std::string why;                   // a clause
  std::vector<FixLines> lines = {};  // if the edits are right, and only the user can make them
};

struct FixRecord {
  std::map<std::string, std::vector<edits::Phrase>> files;  // by name, what was done to each
  std::vector<NewRecipe> recipes;
  std::vector<edits::DataMove> moves;
  std::string shared_root;
  std::vector<fixes::NodeLabel> labels;
  std::vector<edits::Phrase> data_risks, checks;
  std::vector<DeclinedWay> declined;
};

}  // namespace planner::report
