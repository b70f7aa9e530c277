#pragma once
// Answers the requests of `docker stack deploy` as a Swarm without any stack would, so that the client creates every
// object. Whatever the stack declares as external exists.
#include <functional>
#include <string>

#include "cli/docker/http.hpp"
#include "cli/docker/recorder.hpp"

namespace cli {
inline namespace docker_api {

/// Adds what the request creates or asks for to the recording.
HttpReply answer_as_empty_swarm(const HttpRequest& request, const std::function<std::string()>& api_version,
                                Recording& recording);

}  // namespace docker_api
}  // namespace cli
