// Decides which build of its image a service gets, and what the registries must be asked for that.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "planner/operations/deploy/request.hpp"

namespace planner::deploy {

/// The path of a request to the engine, and its login, which may be empty.
using Lookup = std::pair<std::string, std::string>;

struct LookupAnswer {
  bool is_found = false;
  std::string text = {};  // the body, or else the engine's message
};

using Lookups = std::map<Lookup, LookupAnswer>;

// The caller answers the lookups in two rounds. A login that has expired hides even a public image, and the program
// that has the logins may wait for a password. So the first round is anonymous.

Lookups anonymous_lookups(const Request& request, const Swarm& swarm);

/// Returns one image of each registry whose login the caller must add to the request.
std::vector<std::string> images_for_logins(const Request& request, const Swarm& swarm, const Lookups& anonymous);

Lookups lookups_with_logins(const Request& request, const Swarm& swarm, const Lookups& anonymous);

struct ImageChoice {
  std::string image;  // with its digest, if one is known
  SharedSpec platforms;
  /// The registry has accepted the client's login. `needs_login` says that it refuses the image without.
  bool accepts_login = false, needs_login = false;
  /// It has the image for anybody, but not for that login.
  bool rejects_login = false;
  /// The tag has another build, which is not deployed.
  bool has_newer_build = false;
  /// If nothing has confirmed the image, this is the engine's reason.
  std::string failure = {};
  /// The Swarm knows the image from an earlier deploy, so it can be deployed in spite of `failure`.
  bool is_known = false;
};

/// Where `lookups` lacks the image, it is not looked up, as with --resolve-image never.
ImageChoice choose_image(const RequestedService& requested, const Request& request, const Swarm& swarm,
                         const Lookups& lookups);

/// Returns the name without its digest, unless the digest is all that tells the two images apart.
std::string shown_image(const std::string& image, const std::string& other = "");

}  // namespace planner::deploy
