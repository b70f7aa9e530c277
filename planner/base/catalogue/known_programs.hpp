#pragma once
// Tells proxies, and tools that an application does not need, by their images.
#include <string_view>

namespace planner::catalogue {

/// `image` is in lower case, and may have a registry, a tag and a digest.
bool is_proxy_image(std::string_view image);

/// True for the key of a label whose value has the host names that a proxy passes to the service.
bool label_names_hosts(std::string_view key);

/// A proxy that opens the connection to its clients' network itself, so it publishes no port.
bool is_tunnel_image(std::string_view image);

/// A dashboard, an exporter, a log shipper, or a program that looks after the Swarm.
bool is_tool_image(std::string_view image);

/// A program that runs the CI jobs of a code host.
bool is_runner_image(std::string_view image);

/// "prometheus" for acme/shop-prometheus and acme/prometheus-shop; empty if the name does not suggest a known tool.
std::string_view tool_built_into(std::string_view image);

}  // namespace planner::catalogue
