#pragma once
// The routers, services and middlewares that the labels of one service define for Traefik 2 and 3.
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::rules {

struct TraefikObject {
  std::string protocol;  // "http", "tcp" or "udp"
  std::string name;      // each variable without a value is "$"
  text::SourceRange where = {};
  std::map<std::string, model::Text, std::less<>> options = {};  // in lower case: "loadbalancer.server.port"

  /// A missing value if no label gives it.
  const model::Text& option(std::string_view key) const;
};

struct TraefikLabels {
  std::vector<model::Pair> all;  // those that begin with "traefik."
  std::vector<TraefikObject> routers, services, middlewares;
  bool has_unseen = false;  // a variable stands for a whole label

  /// By its name in lower case. Null if there is none.
  const model::Pair* find(std::string_view name) const;
};

TraefikLabels read_traefik_labels(const std::vector<model::Pair>& labels);

/// The parts between the dots of the name of a label. Each variable without a value is "$".
std::vector<std::string> label_path(const model::Text& name);

/// True if a variable may be part of the name. `report` sees an unset variable as empty, as `docker stack deploy` does.
bool may_hold_variable(std::string_view name);

const text::SourceRange& where_of_label(const model::Pair& label);

}  // namespace planner::rules
