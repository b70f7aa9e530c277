#pragma once
// The collections of spec texts in this folder: many short texts in one file, each below a line `=== TITLE`.
#include <string>
#include <vector>

namespace planner::test {

struct CorpusText {
  std::string title;
  std::string text;
};

/// The texts of tests/data/specs/NAME.
std::vector<CorpusText> corpus_file(const std::string& name);

/// All of tests/data/specs/*.toml, one text for each file, sorted by name.
std::vector<CorpusText> corpus_specs();

}  // namespace planner::test
