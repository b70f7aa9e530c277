#pragma once
// One HTTPS request of the probe, through curl. Any certificate is accepted, because a rehearsal reaches no authority.
#include <string>

#include "cli/rehearse/http.hpp"

namespace cli {
inline namespace rehearse {

/// Throws Error if it is missing.
std::string find_curl();

/// As `http_to_address`, for a GET of which only the status matters.
HttpReply https_to_address(const std::string& address, int port, const HttpRequest& request);

}  // namespace rehearse
}  // namespace cli
