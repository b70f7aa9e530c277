#pragma once
// Tells the mounts in which a proxy keeps the certificates that it has requested by ACME.
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// True if Traefik or Caddy keeps nothing in the mount that it would not request again by itself.
bool holds_only_certificates(const model::Service& service, const model::Mount& mount);

}  // namespace planner::stackfile
