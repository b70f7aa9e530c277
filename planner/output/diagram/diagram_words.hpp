#pragma once
// What the diagrams say about a place.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/diagram/diagram.hpp"

namespace planner::diagram {

/// "10 workers", "7 of 10 workers up".
std::string count_words(int up, int all, std::string_view noun);

/// "1 manager", "10 workers"; "no node" if there is none.
std::vector<std::string> counts_words(const Shown& shown);

/// "34%", "<1%"
std::string share_words(double share);

/// "95 ms"; "~93 ms" if estimated; empty if unknown.
std::string time_words(std::optional<double> rtt_ms, bool estimated);

/// "us.west", "pop (edge)", "us: losing it stops the Swarm", "us: DOWN".
std::string title_words(const Diagram& diagram, model::PlaceIndex place);
std::string title_words(const Diagram& diagram, const Declared& declared);

/// What the line from an edge to one of its homes says: "home", "home 2"; after a failure "serves now" or nothing.
std::string home_words(const Diagram& diagram, model::PlaceIndex edge, std::size_t rank);

/// The ids of the largest places that a declared domain contains completely.
std::vector<std::string> outermost_places(const model::Topology& topology, const model::FailureDomain& domain);

/// The nodes of the place that are in no place inside it.
Shown own_nodes(const Diagram& diagram, model::PlaceIndex place);

}  // namespace planner::diagram
