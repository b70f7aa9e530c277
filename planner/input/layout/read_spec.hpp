#pragma once
// Reads the TOML text of a spec, with its sections and places. Reports every mistake.
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

struct SpecReading {
  Spec spec;
  bool complete = true;                 // false: truncated by a syntax error, so missing keys mean nothing
  std::vector<text::Finding> findings;  // all errors
  std::set<text::SourceRange> damaged;  // as in Decoder
  std::map<text::SourceRange, std::string> empty_places;  // as in Decoder
  std::vector<text::Allowance> allowances;
  std::vector<std::string> bases;  // as model::Cluster::bases
};

/// `read` reads the specs that it extends.
SpecReading read_spec(std::string_view text, std::string_view file, const model::FileLookup& read = {});

/// A path of the spec or of one of its bases, relative to the spec's folder.
std::string path_in(const Spec& spec, const Located<std::string>& path);

/// Gives each finding whose position is in one of the `bases` the name of that file.
void name_bases(const std::vector<std::string>& bases, std::vector<text::Finding>& findings);

}  // namespace planner::layout
