#pragma once
// Reads image names, "registry.example:5000/shop/api:1.4@sha256:…", and says which registries ask for a login.
// Source: github.com/distribution/reference regexp.go, normalize.go; engines 20.10 to 29 refuse services with other
// image names.
#include <optional>
#include <string>
#include <string_view>

namespace planner::docker {

struct ImageName {
  std::string registry;  // "docker.io" by default
  std::string path;      // path in the registry: "library/nginx" for nginx
  std::string tag;       // may be empty: then Docker uses "latest", unless there is a digest
  std::string digest;    // "sha256:…"; may be empty
};

/// Returns nullopt if it is not an image name. Variables must already be replaced.
std::optional<ImageName> parse_image_name(std::string_view text);

/// The path on Docker Hub of an image that other registries have too, from its makers or as a mirror: "library/traefik"
/// for ghcr.io/traefik/traefik, public.ecr.aws/docker/library/traefik and registry.example/docker-hub/traefik.
std::string hub_path(const ImageName& name);

// Which registries ask for a login. The nodes of a Swarm have none of their own: the client sends its login with the
// service, if it is asked to (--with-registry-auth).

/// False for registries whose images are for everybody, as a rule, and for localhost.
bool may_ask_for_login(std::string_view registry);

/// True for registries of cloud providers that ask unless their owner opened them.
bool asks_for_login(std::string_view registry);

/// A login there ends after 12 hours: https://docs.aws.amazon.com/AmazonECR/latest/userguide/registry_auth.html
bool has_short_login(std::string_view registry);

/// Gives a name without a tag and a digest the tag `latest`. An invalid name becomes the path.
ImageName name_of_image(const std::string& image);

/// Returns true if both have the same name and tag, and `running` has the digest that `requested` may have.
bool is_build_of(const std::string& running, const std::string& requested);

bool has_same_repository(const std::string& first, const std::string& second);
bool has_same_registry(const std::string& first, const std::string& second);

}  // namespace planner::docker
