#pragma once
// Recognises the mounts in which a reverse proxy keeps the TLS certificates that it has requested by ACME. Such a mount
// does not count as data that can be lost, because the proxy requests the certificates again on another node.
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns true if the service is Traefik or Caddy, and can request everything in the mount again by itself.
bool holds_only_certificates(const model::Service& service, const model::Mount& mount);

}  // namespace planner::stackfile
