#pragma once
// Finds the images that come from a registry that runs in the Swarm itself. A task that moves to another node depends
// on that registry, unless the new node already has the image.
#include <map>
#include <optional>
#include <span>
#include <string>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Describes a registry that runs in the Swarm.
struct OwnRegistry {
  /// The address comes from the image name, such as "127.0.0.1:5000".
  std::string address;
  /// This service runs the registry. It is null for a loopback address whose port no service in the input publishes.
  const model::Service* service = nullptr;
  /// If true, `service` is a registry that publishes the port of `address`, but nothing shows that the host is a node
  /// of this Swarm, as with "build1:5000". It is false for a loopback address, and for a host that a proxy routes to
  /// `service`.
  bool guessed = false;
};

/// Matches the registry in an image name against the published ports and the proxy routes of the services.
class OwnRegistries {
 public:
  /// The services must outlive this object.
  explicit OwnRegistries(std::span<const model::Service> services);

  /// Returns the registry of the service's image, or nullopt if nothing shows that the image comes from this Swarm.
  std::optional<OwnRegistry> of(const model::Service& service) const;

 private:
  /// The key is a TCP port that the service publishes.
  std::map<std::string, const model::Service*> by_port_;
  /// The key is a host name that a reverse proxy routes to the service.
  std::map<std::string, const model::Service*> by_host_;
};

/// Parses the image name, with a placeholder for each variable that has no value. Returns nullopt for an invalid name.
std::optional<docker::ImageName> image_name_of(const model::Service& service);

/// Returns true if the service runs the image of a known registry server, such as registry or zot.
bool is_registry(const model::Service& service);

}  // namespace planner::stackfile
