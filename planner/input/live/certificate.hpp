#pragma once
// When the certificate of a Swarm's own authority expires.
#include <cstdint>
#include <string_view>

namespace planner::live {

/// Returns the end of the X.509 certificate in a PEM text, in seconds since 1970. Of several certificates, as while the
/// authority is replaced, the one that lasts longest counts. Returns 0 if there is none that can be read.
std::int64_t certificate_end(std::string_view pem);

}  // namespace planner::live
