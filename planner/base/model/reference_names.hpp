#pragma once
// References that people shorten or misspell: "fsn1" for eu.fsn1, "hetzner" for provider.hetzner, "fsn1:workers".
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace planner::model {

/// Keeps views of the names given to it.
class ReferenceNames {
 public:
  ReferenceNames() = default;
  ReferenceNames(std::vector<std::string_view> places_and_domains, std::vector<std::string_view> hosts);

  /// The only place or domain that ends in ".WRITTEN", or is WRITTEN; of PLACE:ROLE the place is completed. Empty if
  /// there is none or more than one.
  std::string full_name(std::string_view written) const;

  /// "; did you mean eu.fsn1?", for the end of a message; empty if nothing is close.
  std::string hint(std::string_view written) const;

 private:
  struct Match {
    std::string_view name;
    int count = 0;
  };
  std::vector<std::string_view> names_;                 // places and domains, then hosts; sorted
  std::vector<std::string_view> ids_;                   // places and domains; sorted
  std::unordered_map<std::string_view, Match> by_end_;  // each end of an id that begins after a dot, and the id itself
};

}  // namespace planner::model
