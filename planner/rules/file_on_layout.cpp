#include "planner/rules/file_on_layout.hpp"

#include <algorithm>

namespace planner::rules {

stackfile::DataPlaces data_places(const FileAndLayout& in) {
  const yaml::YamlValue* volumes = in.stack.root.get("volumes");
  return {volumes == nullptr ? std::span<const yaml::YamlField>() : volumes->entries, in.layout.shared};
}

bool states_no_data_stays(const FileAndLayout& in, const model::Service& service) {
  std::optional<stackfile::DataReach> stated = stackfile::stated_reach(service);
  if (!stated && in.layout.live) {  // The stack that is made from a dump has no labels.
    const auto dumped = std::ranges::find(in.layout.services, service.name, &model::Service::name);
    if (dumped != in.layout.services.end()) stated = stackfile::stated_reach(*dumped);
  }
  return stated && *stated <= stackfile::DataReach::all;
}

}  // namespace planner::rules
