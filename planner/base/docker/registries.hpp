#pragma once
// Which registries ask for a login. The nodes of a Swarm have none of their own: the client sends its login with the
// service, if it is asked to (--with-registry-auth).
#include <string_view>

namespace planner::docker {

/// False for registries whose images are for everybody, as a rule, and for localhost.
bool may_ask_for_login(std::string_view registry);

/// True for registries of cloud providers that ask unless their owner opened them.
bool asks_for_login(std::string_view registry);

/// A login there ends after 12 hours: https://docs.aws.amazon.com/AmazonECR/latest/userguide/registry_auth.html
bool has_short_login(std::string_view registry);

}  // namespace planner::docker
