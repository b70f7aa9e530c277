#pragma once
// Recognizes reverse proxies, CI runners and operations tools by their image names. The analysis uses this to tell
// where requests come in, and which services the application can do without. Every `image` must be in lower case, and
// may have a registry, a tag and a digest.
#include <string_view>

namespace planner::catalogue {

/// Returns whether the image is a reverse proxy, such as Traefik or nginx, or a tunnel.
bool is_proxy_image(std::string_view image);

/// Returns whether a service label with this key lists the host names that Traefik or Caddy routes to the service.
bool label_names_hosts(std::string_view key);

/// Returns whether the image is a proxy that connects outwards and so publishes no port, as cloudflared does.
bool is_tunnel_image(std::string_view image);

/// Returns whether the image is a dashboard, an exporter, a log shipper, or a program that maintains the Swarm.
bool is_tool_image(std::string_view image);

/// Returns whether the image runs CI jobs, as gitlab-runner does.
bool is_runner_image(std::string_view image);

/// Guesses the tool on which a custom image is based: "prometheus" for acme/shop-prometheus and acme/prometheus-shop.
/// Returns an empty string if the name does not suggest a known tool.
std::string_view tool_built_into(std::string_view image);

}  // namespace planner::catalogue
