#pragma once
// Says where Docker keeps the logs of a service.
#include <string>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

struct LogsSent {
  bool away = false;     // false: they stay on the node that runs the task, or there are none
  std::string region{};  // the provider's name: "eu-central-1"; empty: not stated
  std::string host{};    // "logs.example", "10.0.0.7"; empty: not stated
};

/// Reads `logging` of a service from a compose file. Nothing is known of a log driver in daemon.json, nor of a
/// variable. Source: https://docs.docker.com/engine/logging/configure/#supported-logging-drivers
LogsSent logs_sent(const model::Service& service);

}  // namespace planner::stackfile
