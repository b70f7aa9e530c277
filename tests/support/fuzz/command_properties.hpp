#pragma once
// These functions check properties that must hold for any file that a user saves or pastes. The fuzzers call them with
// generated input. Each function passes its input to swarmplan's commands or readers, and returns a description of the
// violated property. The result is empty if all properties hold or the input is skipped as unsuitable.
#include <string>
#include <string_view>

namespace planner::test {

/// Checks `lint`, `report` and `import` on the output of commands such as `docker node ls`. They must print only text
/// that is safe for a terminal and explain every refusal. The report must be the same with a mark and CRLF.
std::string broken_by_tables(std::string_view text);

/// Checks a stack file, alone or with a list of nodes. If `report` says that the application survives the loss of any
/// node, `simulate` must agree for one manager and one worker.
std::string broken_by_judged_stack(std::string_view text);

/// Checks a project of `made_stacks`. `simulate` must agree with `report`, the spec and its base must have the verdict
/// that they have as one file, and a second plan must change nothing.
std::string broken_by_stacks(std::string_view project);

/// Checks that decoding a file keeps its line numbers, that encoding a rewritable file again restores its bytes, and
/// that the refusal of a wrong kind of file comes with a fix.
std::string broken_by_saved_bytes(std::string_view bytes);

/// Checks that a dump (JSON from `docker inspect`) has as many nodes, services and tasks when it is read in chunks, as
/// large dumps are, as when it is read whole. The size of the chunks must not matter.
std::string broken_by_pieces(std::string_view bytes);

}  // namespace planner::test
