#pragma once
// What the settings of Traefik say about where it looks for routes, and which labels give it one.
#include <span>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// Both are false if it has neither provider, or if a configuration file decides.
struct TraefikProviders {
  bool services = false;    // it asks a manager for the labels of the services
  bool containers = false;  // it reads the labels of the containers on its own node
};

TraefikProviders providers_of(const model::Service& service);

/// The services that have one of these providers.
std::vector<const model::Service*> traefiks_in(std::span<const stackfile::StackFile> files);

/// Those of the file, and then those of the files that are deployed with it.
std::vector<const model::Service*> traefiks_for(const FileAndLayout& in);

/// True for the name of a label, in lower case, that belongs to a router.
bool is_traefik_route(std::string_view key);

/// The first label that asks Traefik for a route; null if there is none, or if traefik.enable is false.
const model::Pair* route_label(const std::vector<model::Pair>& labels);

}  // namespace planner::rules
