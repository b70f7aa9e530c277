#pragma once
// Finds the services that run the reverse proxy Traefik, and the labels with which other services ask it for a route. A
// provider is Traefik's term for a source of routes; only the two that read Docker labels matter here. `in` holds the
// parsed stack file that is being linted (`in.stack`) and the files that are deployed with it. A model::Pair is the
// name and the value of a label.
#include <span>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/input/stackfile/stack_file.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// TraefikProviders says which labels a Traefik reads. Both fields are false if its flags and environment enable
/// neither provider, as when it is configured by a file.
struct TraefikProviders {
  bool services = false;    // Traefik asks a manager for the labels of the Swarm's services.
  bool containers = false;  // Traefik reads the labels of the containers on its own node.
};

/// Reads the providers from the command and the environment of `service`.
TraefikProviders providers_of(const model::Service& service);

/// Returns the services of `files` that enable one of the two providers.
std::vector<const model::Service*> traefiks_in(std::span<const stackfile::StackFile> files);

/// Works like traefiks_in, first on `in.stack` and then on the files that are deployed with it.
std::vector<const model::Service*> traefiks_for(const FileAndLayout& in);

/// Returns true if the lower-case label name `key` configures a router, as traefik.http.routers.web.rule does.
bool is_traefik_route(std::string_view key);

/// Returns the first label of a router, or else traefik.enable=true, which asks for a default route. Returns null if
/// there is neither, or if traefik.enable is false.
const model::Pair* route_label(const std::vector<model::Pair>& labels);

}  // namespace planner::rules
