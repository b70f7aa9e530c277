#pragma once
// Properties of files as people save and paste them, checked through the commands that take them. Each returns the
// violated one; empty if all hold.
#include <string>
#include <string_view>

namespace planner::test {

/// Docker's tables and messages, for `lint`, `report` and `import`.
std::string broken_by_tables(std::string_view text);

/// A stack file that is judged as it is written, alone and with a list of nodes.
std::string broken_by_judged_stack(std::string_view text);

/// Any file, on the way from its bytes to its text and back.
std::string broken_by_saved_bytes(std::string_view bytes);

/// A dump that is read in pieces, as a large one is.
std::string broken_by_pieces(std::string_view bytes);

}  // namespace planner::test
