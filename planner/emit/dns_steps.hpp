#pragma once
// What to do with the files for DNS: publish the zone, ask it, and take load balancers out before maintenance.
#include <string>

#include "planner/emit/markdown_text.hpp"
#include "planner/rules/facts.hpp"

namespace planner::emit {

/// A section of NEXT.md; empty if the spec has no [dns] with a zone.
Markdown dns_section(const rules::Facts& facts);

}  // namespace planner::emit
