#pragma once
// Tells the reader of NEXT.md which address the services see for a client that comes through the generated HAProxy.
#include "planner/base/model/cluster.hpp"
#include "planner/output/languages/markdown_text.hpp"

namespace planner::emit {

/// Returns indented paragraphs for the step that runs haproxy.sh.
Markdown client_address_note(const model::Cluster& cluster);

}  // namespace planner::emit
