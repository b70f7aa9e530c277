// Records the services and objects of each stack, with what the verdict has found out about them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/output/deployment/deploy_record.hpp"

namespace planner::pipeline {

class ServiceRecorder {
 public:
  /// `facts` are those of all stacks.
  explicit ServiceRecorder(const rules::Facts& facts);

  /// `written` has the variables that the deploy fills in, and `values` are those that it was judged with.
  void add(const stackfile::StackFile& written, const model::Variables& values, deployment::RecordedStack& stack);

  /// Returns DeployRecord::labels for the stacks that were added.
  std::vector<std::string> labels_in_use() const;

 private:
  void add_labels(const stackfile::StackFile& written, deployment::RecordedStack& stack);
  std::vector<std::string> role_of(const model::Service& judged) const;
  std::vector<deployment::RecordedFolder> data_folders_of(const model::Service& judged) const;

  stackfile::DataPlaces places_;
  std::map<std::string, std::set<std::string>> planned_labels_;
  std::map<std::string, const model::Service*> judged_;  // The keys are the names in the Swarm.
  std::set<std::string> pinned_, members_, servers_, stores_, asked_labels_;
};

}  // namespace planner::pipeline
