#include "planner/base/docker/registries.hpp"

#include <algorithm>

namespace planner::docker {

bool may_ask_for_login(std::string_view registry) {
  constexpr std::string_view open[] = {"docker.io",         "gcr.io",         "ghcr.io", "lscr.io",
                                       "mcr.microsoft.com", "public.ecr.aws", "quay.io", "registry.k8s.io"};
  return std::ranges::find(open, registry) == std::ranges::end(open) && !registry.starts_with("localhost") &&
         !registry.starts_with("127.");
}

bool has_short_login(std::string_view registry) {
  return registry.find(".dkr.ecr.") != std::string_view::npos &&
         (registry.ends_with(".amazonaws.com") || registry.ends_with(".amazonaws.com.cn"));
}

bool asks_for_login(std::string_view registry) {
  constexpr std::string_view ends[] = {".azurecr.io", "-docker.pkg.dev", ".ocir.io"};
  return has_short_login(registry) || registry == "registry.digitalocean.com" ||
         std::ranges::any_of(ends, [&](std::string_view end) { return registry.ends_with(end); });
}

}  // namespace planner::docker
