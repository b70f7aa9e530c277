#pragma once
// Parts of a service in Docker's short syntax.
#include <string>

#include "planner/input/layout/field.hpp"

namespace planner::layout {

/// "8080:80", "80", "53:53/udp", or an integer. Fills a model::PortMapping. Each function here returns the
/// mistake, or an empty string.
std::string port_from(void* object, const Decoded& value);

/// "data:/var/lib/data", "/host/path:/path:ro", "/anonymous". Fills a model::Mount.
std::string mount_from(void* object, const Decoded& value);

/// The name of a secret or config. Fills a model::FileGrant.
std::string grant_from(void* object, const Decoded& value);

}  // namespace planner::layout
