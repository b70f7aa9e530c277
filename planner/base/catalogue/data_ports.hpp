#pragma once
// Says which published ports lead to the data of a database, a cache or a queue. The rule port-misread, the firewall,
// HAProxy and the health check of DNS all use this one answer.
#include "planner/base/model/service.hpp"

namespace planner::catalogue {

/// Returns true if the port leads to the data of a known product.
bool is_data_port(const model::Service& service, const model::PortMapping& port);

/// Returns true for a data port, unless the user has said that it may be public.
bool is_private_port(const model::Service& service, const model::PortMapping& port);

/// Returns true if load balancers forward the port, and DNS may check it: it is a public TCP port with a fixed number.
bool is_port_for_clients(const model::Service& service, const model::PortMapping& port);

}  // namespace planner::catalogue
