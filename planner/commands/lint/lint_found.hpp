#pragma once
// Judges files that were found in folders: each for what it is, stack files and compose files folder by folder.
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/lint_stacks.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::lint {

/// Parses stack files on all cores. One result for each name, in their order.
std::vector<stackfile::StackReading> read_stack_files(const text::Sources& sources,
                                                      const std::vector<std::string>& names);

struct FoundFiles {
  const text::Sources& sources;
  const std::vector<std::string>& files;
  std::vector<std::string> specs{}, dumps{}, services{};  // of `files`; the rest is left alone
  std::vector<FoundFile> words{};                         // what each was taken for

  FoundFiles(const text::Sources& of, const std::vector<std::string>& found);

  /// `named` are the stack files that were given by name; they are judged already. `used` are the compose files of
  /// specs, which are judged there. Returns the names of the files that were taken for stack files.
  std::vector<std::string> judge_services(std::vector<stackfile::StackFile> named, const std::vector<std::string>& used,
                                          const model::InputFiles& inputs, const StackJudge& judge,
                                          const std::string& today, Linted& linted);
};

}  // namespace planner::lint
