#pragma once
// Runs the real `lint` on a text, or the stages of `assess` on a layout without a spec.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/rules/rule.hpp"

namespace planner::test {

rules::Facts facts_of(model::Cluster cluster);

/// Findings on a layout made without a spec.
std::vector<text::Finding> judge(const model::Cluster& cluster);

/// Reads a spec that names no files, together with its services.
layout::Reading read_with_services(std::string_view text, std::string_view file);

/// Findings of `lint` on a spec.
std::vector<text::Finding> judge_spec(std::string_view text);

/// Gives access to these files and to no others.
model::InputFiles input_files_of(std::span<const text::SourceFile> files);

/// Findings of `lint` on one file, with access to the other files that it names.
std::vector<text::Finding> judge_file(const text::SourceFile& file, std::span<const text::SourceFile> files = {});

/// The names of the rules, one for each finding, in order.
std::vector<std::string> rules_of(const std::vector<text::Finding>& findings);

std::vector<text::Finding> only(const std::vector<text::Finding>& findings, std::string_view rule);

}  // namespace planner::test
