#pragma once
// Names the setting through which a finding on the whole Swarm does its harm, so that the deploy can tell whether that
// harm is new.
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

inline text::HarmfulSetting setting_of(const model::Cluster& cluster, const model::Service& service, std::string path) {
  return {service.stack.empty() ? model::implied_stack(cluster) : service.stack, service.declared_key(),
          std::move(path)};
}

/// For a harm of the spec itself. It stops every new service, and leaves the running ones free for a rollback.
inline std::vector<text::HarmfulSetting> new_services_of(const model::Cluster& cluster) {
  std::vector<text::HarmfulSetting> settings;
  settings.reserve(cluster.stacks.size());
  for (const model::StackSource& stack : cluster.stacks)
    settings.push_back({stack.name, "", "", text::HarmfulSetting::When::created});
  return settings;
}

}  // namespace planner::rules
