#pragma once
// Declares the parts of a report that only a running Swarm has.
#include <string>

#include "planner/output/report/story/story.hpp"

namespace planner::report {

/// Of a running Swarm with managers down: what it survives with every manager up. Else empty.
Section all_up_section(const rules::Facts& facts);

/// "zone from the node label zone"; empty if no label gives a place.
std::string places_words(const model::Live& live);

/// Of a running Swarm: which labels give the places, and which nodes have none.
Section places_section(const rules::Facts& facts);

/// Of a running Swarm: what Docker's tables cannot show. Empty for a whole dump.
Section not_shown_section(const live::Swarm& dump);

Section remarks_section(const live::Swarm& dump);

}  // namespace planner::report
