#pragma once
// Finds the images that come from a registry in the Swarm itself. A task that moves needs it, unless its node has the
// image.
#include <map>
#include <optional>
#include <span>
#include <string>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

struct OwnRegistry {
  std::string address;                      // as in the name of the image: "127.0.0.1:5000"
  const model::Service* service = nullptr;  // null: the address is that of each node, and the input lacks the service
  bool guessed = false;                     // only the port is the same: the host may be a node, or another machine
};

class OwnRegistries {
 public:
  /// Keeps references into `services`.
  explicit OwnRegistries(std::span<const model::Service> services);

  /// Nullopt if nothing shows that the image comes from this Swarm.
  std::optional<OwnRegistry> of(const model::Service& service) const;

 private:
  std::map<std::string, const model::Service*> by_port_;  // that the service publishes
  std::map<std::string, const model::Service*> by_host_;  // for which it asks a proxy
};

/// With a stand-in for each variable that has no value. Nullopt if it is not an image name.
std::optional<docker::ImageName> image_name_of(const model::Service& service);

/// True if its image is a program that only stores images.
bool is_registry(const model::Service& service);

}  // namespace planner::stackfile
