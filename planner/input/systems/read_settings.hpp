#pragma once
// What the columns of the table of systems cannot say about the settings of a server. Each function returns nullopt for
// a service that is not such a server. `image` is the last name of its image if that names the system, and `name` is
// the name of the service; both are in lower case.
#include <optional>
#include <string>
#include <string_view>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems::read {

using Found = std::optional<Seat>;
using Reader = Found(const ProgramSettings& in, std::string_view image, std::string_view name);

// read_voters.cpp
Reader etcd, zookeeper, consul, vault, galera, sentinel, mongodb, rabbitmq, kafka, redpanda, nats, cockroachdb;

// read_stores.cpp
Reader patroni, repmgr, stolon, redis_cluster, redis, elasticsearch;

// read_minio.cpp
Reader minio;

inline std::string name_of(const Setting* setting) { return setting == nullptr ? std::string() : setting->written; }

inline bool is_on(const Setting* setting) { return setting != nullptr && !setting->is_off(); }

}  // namespace planner::systems::read
