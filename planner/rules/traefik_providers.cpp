#include "planner/rules/traefik_providers.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/rules/service_words.hpp"

namespace planner::rules {

/// Version 3 has the provider swarm. In versions 1 and 2, Swarm mode is an option of the provider docker.
TraefikProviders providers_of(const model::Service& service) {
  bool docker = false, swarm_mode = false, swarm = false;
  for (std::string word : words_of(service)) {
    if (word.find("docker") == std::string::npos && word.find("swarm") == std::string::npos) continue;
    std::ranges::replace(word, '_', '.');
    const auto turns_on = [&](std::string_view option) {
      const std::string whole = std::string(option) + "=false";
      return word.find(option) != std::string::npos && !word.ends_with(whole);
    };
    docker = docker || turns_on("providers.docker");
    swarm_mode = swarm_mode || turns_on("docker.swarmmode");
    swarm = swarm || turns_on("providers.swarm");
  }
  return {swarm || swarm_mode, docker && !swarm_mode};
}

std::vector<const model::Service*> traefiks_in(std::span<const stackfile::StackFile> files) {
  std::vector<const model::Service*> traefiks;
  for (const stackfile::StackFile& file : files)
    for (const model::Service& service : file.services)
      if (const TraefikProviders own = providers_of(service); own.services || own.containers)
        traefiks.push_back(&service);
  return traefiks;
}

std::vector<const model::Service*> traefiks_for(const FileAndLayout& in) {
  std::vector<const model::Service*> own = traefiks_in({&in.stack, 1});
  if (in.files.size() == 1 && in.files.data() == &in.stack && in.traefiks == nullptr) return own;
  std::vector<const model::Service*> all = own;
  for (const model::Service* traefik : in.traefiks != nullptr ? *in.traefiks : traefiks_in(in.files))
    if (std::ranges::count(own, traefik) == 0) all.push_back(traefik);
  return all;
}

bool is_traefik_route(std::string_view key) {
  return key.starts_with("traefik.http.routers.") || key.starts_with("traefik.tcp.routers.") ||
         key.starts_with("traefik.udp.routers.");
}

const model::Pair* route_label(const std::vector<model::Pair>& labels) {
  const model::Pair* route = nullptr;
  const model::Pair* enabled = nullptr;  // A service with only traefik.enable=true gets a default route.
  for (const model::Pair& label : labels) {
    const std::string key = text::lower_case(*label.name), value = text::lower_case(*label.value);
    if (key == "traefik.enable" && value == "false") return nullptr;
    if (key == "traefik.enable" && value == "true") enabled = &label;
    if (route == nullptr && is_traefik_route(key)) route = &label;
  }
  return route != nullptr ? route : enabled;
}

}  // namespace planner::rules
