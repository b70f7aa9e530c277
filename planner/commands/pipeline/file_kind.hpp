#pragma once
// Detects whether a file is a spec, a stack file or a node dump.
#include <string_view>

namespace planner::pipeline {

enum class FileKind { spec, stack, dump, unknown };

/// Decides by the extension: .toml, .yml or .yaml, .json. Without a known one, decides by the first statement. A text
/// that fits no kind counts as a spec, so that its errors are reported.
FileKind kind_of(std::string_view name, std::string_view text);

}  // namespace planner::pipeline
