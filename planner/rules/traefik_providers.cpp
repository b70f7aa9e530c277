#include "planner/rules/traefik_providers.hpp"

#include <algorithm>
#include <functional>

#include "planner/base/text/ascii.hpp"
#include "planner/rules/service_words.hpp"

namespace planner::rules {
namespace {

template <typename T>
bool is_element_of(std::span<const T> all, const T* one) {
  return std::less_equal()(all.data(), one) && std::less()(one, all.data() + all.size());
}

}  // namespace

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
  std::vector<const model::Service*> all = in.traefiks != nullptr ? *in.traefiks : traefiks_in(in.files);
  if (is_element_of(in.files, &in.stack)) {
    const std::span services(in.stack.services);
    std::stable_partition(all.begin(), all.end(),
                          [&](const model::Service* each) { return is_element_of(services, each); });
  } else {
    const std::vector<const model::Service*> own = traefiks_in({&in.stack, 1});
    all.insert(all.begin(), own.begin(), own.end());
  }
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
