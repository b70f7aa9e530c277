#pragma once
// The steps of `lint` on stack files: applying the rules to each on its layout, and judging what was found in folders.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/all_findings.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::lint {

/// A stack file of which it is not known with which others it is deployed.
struct LooseFile {
  const stackfile::StackFile& stack;
  /// It was merged from these files. The list is empty if the file does not go to a Swarm.
  std::vector<std::string> names;
  /// It may refer to what these files define, and is one of them.
  std::span<const stackfile::StackFile> beside;
};

/// Checks stack files, each on the layout that belongs to it.
class StackJudge {
 public:
  StackJudge(const text::Sources& sources, const LintInput& input, const model::InputFiles& inputs, pipeline::Ask ask);

  /// A spec that is invalid has no report. It still keeps the specs above it from the files of its folder.
  void add_spec(const std::string& name, std::string_view text, const pipeline::Assessed& assessed);
  /// The layout of a running Swarm counts if there is no spec and no other dump.
  void add_dump(const std::string& name, std::string_view text, const pipeline::Assessed& assessed);

  /// Null if the file has none: see spec_of in found_files.hpp.
  const model::Cluster* layout_of(const std::string& file) const;
  /// Returns true if a spec for the file has [stacks], and so says which files go to its Swarm.
  bool is_beside_list(const std::string& file) const;

  /// Divides the stacks into those that have the same layout.
  std::vector<std::vector<StackFiles>> by_swarm(const std::vector<StackFiles>& stacks) const;
  /// Assesses the stacks of one Swarm as `report` does. There is no report if none of them can be read.
  pipeline::Assessed assess(const std::vector<StackFiles>& stacks, bool guessed = false) const;
  /// Checks each file as if it ran alone on its layout, on all cores. Returns one result for each, in their order.
  std::vector<rules::Checked> check(const std::vector<LooseFile>& files) const;

  /// A line that names those of the stack files that have no layout although there are several specs; else empty.
  std::string without_layout(std::vector<std::string> files) const;

 private:
  struct Layout {
    std::string name;
    pipeline::CheckedLayout checked;
    pipeline::Opened opened;  // This is the result of read_layout.
  };

  Layout layout_from(const std::string& name, std::string_view text, const pipeline::Assessed& assessed) const;
  const Layout* find_layout(const std::string& file) const;
  pipeline::Assessed assess(const std::vector<StackFiles>& stacks, model::InputFiles inputs,
                            const pipeline::Ask& ask) const;
  rules::Checked check_one(const LooseFile& file, const std::vector<const model::Service*>* traefiks,
                           const model::InputFiles& inputs) const;

  const text::Sources& sources_;
  const LintInput& input_;
  const model::InputFiles& inputs_;
  pipeline::Ask ask_;
  model::Cluster none_;             // the layout of a file that has none
  std::vector<std::string> specs_;  // paths from the working folder
  std::map<std::string, Layout, std::less<>> layouts_;
  std::optional<Layout> running_;
  int dumps_ = 0;
};

/// Parses stack files on all cores. One result for each name, in their order.
std::vector<stackfile::StackReading> read_stack_files(const text::Sources& sources,
                                                      const std::vector<std::string>& names);

struct FoundFiles {
  const text::Sources& sources;
  const std::vector<std::string>& files;
  std::vector<std::string> specs{}, dumps{}, services{};  // of `files`; the rest is left alone
  std::vector<FoundFile> words{};                         // what each was taken for
  text::Sources joined{};  // the texts of those dumps whose folder has further parts of them
  bool may_meet = false;   // judge_services sets it if the files may have other findings as the stacks of one Swarm

  FoundFiles(const text::Sources& of, const std::vector<std::string>& found);

  /// `named` are the stack files that were given by name; they are judged already. `used` are the compose files of
  /// specs, which are judged there. Returns the names of the files that were taken for stack files.
  std::vector<std::string> judge_services(std::vector<stackfile::StackFile> named, const std::vector<std::string>& used,
                                          const model::InputFiles& inputs, const StackJudge& judge,
                                          const LintInput& input, Linted& linted);
};

}  // namespace planner::lint
