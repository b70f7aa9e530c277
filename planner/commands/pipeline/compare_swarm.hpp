#pragma once
// Compares a running Swarm with its spec.
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/drift/drift.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

/// A file as the user named it, and its content.
struct NamedText {
  std::string_view name, text;
};

struct DriftAnswer {
  std::vector<text::Finding> findings;  // errors in the spec or the dump; then there is no answer
  std::string content;
  bool differs = false;
  bool lacks_services = false;  // as in Drift
};

struct DriftQuestion {
  NamedText spec, snapshot;
  const live::Swarm* asked = nullptr;  // If it is set, it stands for the text of the snapshot.
  drift::ServiceComparer compare_services = [](auto&&...) {};
  std::string_view format = "text";  // or json
  model::InputFiles inputs = {};
  int columns = text::kPageWidth;
  std::string context = {};  // the Docker context that was asked, if it was named
};

DriftAnswer find_drift(const DriftQuestion& question);

}  // namespace planner::pipeline
