#pragma once
// suggest: the best layout of a spec or a running Swarm, as text, as JSON or as the changed spec.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

struct SuggestRequest {
  std::string format = "text";  // text, json, toml
  bool write = false;           // the caller will replace the spec
  std::string new_site = {};    // id of a zone; the spec then gets the layout with one more site
  int columns = text::kPageWidth;
};

struct Suggested {
  std::vector<text::Finding> errors;  // if there is one, nothing else is set
  std::string content = {};
  std::string spec = {};                // changed, or as it was; set for `write` and for the format toml
  std::vector<std::string> notes = {};  // sentences for the error stream, beside the format toml
  bool needs_new_site = false;          // one more site would help, and the user has not named it
};

Suggested suggest(std::string_view text, std::string_view file, const model::InputFiles& inputs,
                  const SuggestRequest& request);

}  // namespace planner::pipeline
