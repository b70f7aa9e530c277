// Builds the spec of a service as Docker's client sends it, and as an engine stores it.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

namespace planner::deploy::test {

using Body = nlohmann::json;

inline constexpr std::int64_t kNanosecondsPerSecond = 1'000'000'000;
inline constexpr const char* kPostgresFolder = "/var/lib/postgresql/data";

/// Each method returns a changed copy.
struct Service {
  /// The name begins with that of the stack, as in "shop_web".
  Service(const std::string& name, const std::string& image);

  std::string name() const { return body.at("Name"); }
  std::string stack() const { return name().substr(0, name().find('_')); }

  /// These set the value at a path such as "Mode/Replicated": of the spec, its TaskTemplate, or its ContainerSpec.
  Service with(const std::string& path, const Body& value) const;
  Service task(const std::string& path, const Body& value) const { return with("TaskTemplate/" + path, value); }
  Service container(const std::string& path, const Body& value) const { return task("ContainerSpec/" + path, value); }

  Service image(const std::string& image) const;
  Service replicas(int count) const { return with("Mode/Replicated/Replicas", count); }
  Service mode(const std::string& kind) const { return with("Mode", {{kind, Body::object()}}); }
  Service restart(const std::string& condition) const { return task("RestartPolicy/Condition", condition); }
  Service label(const std::string& key, const std::string& value) const { return with("Labels/" + key, value); }
  Service on(const std::string& host) const { return where("node.hostname == " + host); }
  /// Returns what the conversion makes of a service that must run once.
  Service once() const;

  /// These append to a list.
  Service env(const std::string& variable) const { return container("Env/-", variable); }
  Service where(const std::string& constraint) const { return task("Placement/Constraints/-", constraint); }
  Service network(const std::string& name) const { return task("Networks/-", {{"Target", name}}); }
  Service port(int number, const std::string& protocol = "tcp", const std::string& mode = "ingress") const;
  Service secret(const std::string& name, const std::string& target) const;
  Service config(const std::string& name, const std::string& target) const;
  Service bind(const std::string& source, const std::string& target, bool is_read_only = false) const;
  /// `driver` is a DriverConfig.
  Service volume(const std::string& name, const std::string& target, const Body& driver = nullptr) const;

  Body body;
};

inline Service web() { return {"shop_web", "web:1"}; }

/// Returns a PostgreSQL with a local volume and without a pin.
inline Service database(const std::string& image = "postgres:17") {
  return Service("shop_db", image).volume("shop_data", kPostgresFolder);
}

/// Adds the defaults that an engine was seen to add, and gives IDs to secrets, configs and networks.
Body as_stored(Body spec);

}  // namespace planner::deploy::test
