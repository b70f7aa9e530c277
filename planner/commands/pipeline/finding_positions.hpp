// Gives the findings on the whole Swarm their positions in the user's files. Allow comments and baselines refer to
// these positions, so they must not change between releases.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "planner/rules/facts.hpp"

namespace planner::pipeline {

class FindingPositions {
 public:
  /// `facts` must outlive the object.
  explicit FindingPositions(const rules::Facts& facts);

  /// A service of a spec's compose file has the position of the key that names the file. Its findings move to its own
  /// line.
  void move_from_key_of_files(text::Finding& finding) const;
  /// Moves a finding on stack files of the command line to the first of its services in those files.
  void move_to_first_service(text::Finding& finding) const;
  /// `where` must be in a compose or stack file.
  void move_to(text::SourceRange where, text::Finding& finding) const;
  /// Returns the positions of the name and of the replicas of each service that the finding is about.
  std::vector<text::SourceRange> of_services(const text::Finding& finding) const;

 private:
  struct Written {
    text::SourceRange name, replicas;
  };
  std::vector<Written> written_services(const text::Finding& finding) const;

  const rules::Facts& facts_;
  std::set<text::SourceRange> keys_;
  std::map<std::string_view, Written> services_;
};

}  // namespace planner::pipeline
