#pragma once
// Detects which kind of input a decoded text is, and words the error when a command gets the wrong kind. The main kinds
// are a spec (the user's TOML description of a cluster), a stack file, and a dump (the output of docker commands about
// a running Swarm, as JSON or tables). A text::Finding is a message with a position in a file.
#include <optional>
#include <string_view>

#include "planner/base/text/finding.hpp"

namespace planner::intake {

enum class FileKind { spec, stack, dump, unknown };

/// Decides by the extension: .toml, .yml or .yaml, .json. Without a known one, decides by the content. On standard
/// input a text that fits no kind counts as a spec, so that its errors are reported.
FileKind kind_of(std::string_view name, std::string_view text);

/// Returns whether the text has tables or messages of the docker client, and no spec or stack file begins before them.
bool is_docker_text(std::string_view text);

/// Returns whether JSON, such as the output of `docker inspect`, begins at some line. Other text, such as a shell
/// prompt, may precede it. A stack file in JSON does not count, and neither does JSON inside a spec, a stack file or an
/// env file.
bool holds_json(std::string_view text);

/// Returns the first JSON error in one file of a dump, or nullopt if there is none or the file is empty or has tables.
std::optional<text::Finding> syntax_error_of_dump(std::string_view text, std::string_view file);

/// Names the kind of file that a command expects. `layout` is a spec or a dump, `table` is the file of --places with
/// the regions and zones of hosts, `baseline` lists accepted lint findings, `settings` is a TOML file with [lint], and
/// `variables` is an env file.
enum class Wanted { spec, dump, layout, stack, table, baseline, settings, variables };

/// Returns an error if the text is recognised as another kind than `wanted`, such as a stack file in place of a spec.
/// The error says what the text is, and which command takes it. An unrecognised text gives nullopt, and is left to the
/// parser. `who` is the command or option that wants the file; it may be empty.
std::optional<text::Finding> refuse_kind(std::string_view text, std::string_view file, Wanted wanted,
                                         std::string_view who = {});

}  // namespace planner::intake
