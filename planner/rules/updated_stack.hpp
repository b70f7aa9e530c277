#pragma once
// What an update does to the tasks of each service, whether it is in a stack file, a spec or a running Swarm.
// tests/swarm/updates_on_engine shows it on a real engine.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/rules/rule.hpp"

namespace planner::rules {

struct UpdatedService {
  const model::Service& service;
  const yaml::YamlField& written;  // has the positions in the user's files
  model::ServiceRole role;
  model::UpdatePolicy policy;  // as it is deployed: only the stack of a plan gets swarmplan's defaults
  std::optional<int> tasks;    // nullopt if a variable or an unknown layout decides
  bool set_in_spec = false;    // its update settings belong in the spec, not in a compose file

  /// 0: all tasks.
  int parallelism() const;
  bool replaces_all_at_once() const;
  /// Also true if a variable hides the order.
  bool may_start_first() const;
  /// False if Swarm goes on to the next task as soon as the new process exists.
  bool waits() const;
  /// False for jobs, tools and optional services, and if the input shows only a part of its settings.
  bool matters() const;
  /// The position of `update_config`, or else that of the service.
  text::SourceRange policy_position() const;
  /// "update_config.delay to 30s", with the name that the key has where the user sets it.
  std::string setting(std::string_view key, std::string_view value) const;
};

/// Points into the input that it is made of.
struct UpdatedStack {
  bool running = false;
  std::vector<UpdatedService> services = {};    // in the order of the stack
  std::vector<model::DataQuorum> quorums = {};  // without suspected ones, and without plain replicas of one service
  std::span<const std::string> files = {};      // of a spec: model::ComposeSource::files

  text::Finding hint(const UpdatedService& about, text::SourceRange where, std::string message, std::string help) const;
};

/// `quorums` are those of the file, with the ones that its layout declares.
UpdatedStack updated_stack(const FileAndLayout& in, std::vector<model::DataQuorum> quorums);

UpdatedStack updated_stack(const Facts& facts);

}  // namespace planner::rules
