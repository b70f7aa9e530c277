#pragma once
// Why Traefik ignores all labels of a service: its routers, and the middlewares that it defines for others.
#include <optional>
#include <string>

#include "planner/rules/traefik_labels.hpp"
#include "planner/rules/traefik_setup.hpp"

namespace planner::rules {

struct UnreadLabels {
  std::string why;  // a clause after "because"
  std::string help;
  text::SourceRange where = {};
  std::string unless = {};  // a condition under which Traefik reads them after all; {} stands for the service
  bool assumed = false;     // it follows from the default of a variable
};

/// `labels` are some of those of `service`, and not empty.
std::optional<UnreadLabels> why_unread(const model::Service& service, const TraefikLabels& labels,
                                       const TraefikSetup& setup);

}  // namespace planner::rules
