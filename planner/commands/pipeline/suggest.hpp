#pragma once
// This file implements the command `suggest`, which finds the best distribution of the managers and of the members of
// replicated stores, such as etcd, over the sites (zones). Distributions are ranked first by the user's survival goals
// that they miss, such as surviving the loss of any one zone. The input is a spec (the TOML file that describes a
// Swarm), Docker's output about a running Swarm, or stack files. The result is text, JSON or the changed spec.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

struct SuggestRequest {
  /// The format is "text", "json" or "toml", which prints the changed spec.
  std::string format = "text";
  /// If true, the caller will overwrite the spec with Suggested::spec.
  bool write = false;
  /// If not empty, the changed spec gets one more site: a new zone with this ID, such as "ap.south.az-1".
  std::string new_site = {};
  /// Text is wrapped to this width.
  int columns = text::kPageWidth;
};

struct Suggested {
  /// If there is an error, no other field is set.
  std::vector<text::Finding> errors;
  /// `content` holds the output in the requested format.
  std::string content = {};
  /// `spec` holds the text of the suggested spec, which may equal the old one. It is set for `write` and for the format
  /// "toml".
  std::string spec = {};
  /// With the format "toml", the caller prints these sentences on standard error.
  std::vector<std::string> notes = {};
  /// If true, one more site would help, but the user has not named one.
  bool needs_new_site = false;
};

/// Computes the suggestion for `text`, which is the content of the input `file`. `inputs` supplies the stack files and
/// variables that the user gave, and reads the files that the input refers to.
Suggested suggest(std::string_view text, std::string_view file, const model::InputFiles& inputs,
                  const SuggestRequest& request);

}  // namespace planner::pipeline
