#pragma once
// Proxies other than Traefik that find routes among the containers of one engine.
#include <span>
#include <string_view>
#include <vector>

#include "planner/rules/rule.hpp"

namespace planner::rules {

struct ContainerProxy {
  std::string_view program;  // "nginx-proxy"
  std::string_view sign;     // with which a container asks for a route: "VIRTUAL_HOST"
  std::string_view help;
  bool (*runs_in)(const model::Service&);
  bool (*asks)(const model::Service&, const yaml::YamlField& written);
};

std::span<const ContainerProxy> container_proxies();

/// In the file, and in the files that are deployed with it.
std::vector<const model::Service*> services_running(const ContainerProxy& proxy, const FileAndLayout& in);

/// True if the image of one of its services is that of any proxy.
bool has_some_proxy(const stackfile::StackFile& file);

}  // namespace planner::rules
