#pragma once
// Tells whether a service may keep its data on a network file system such as NFS, so that swarmplan does not recommend
// shared storage for a program that it would harm.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::advice {

/// Returns the product of the service if it is known what its makers say about network storage, and otherwise null.
const catalogue::Product* vendor_terms(const model::Service& service);

/// Returns a clause that says why the service must avoid network storage: either it is known to use SQLite, or its
/// makers do not support such storage. Otherwise returns "".
std::string why_not_on_network(const model::Service& service);

/// Names the setting with which the user says which nodes reach the data of a service, or that it may be lost.
std::string data_words(const model::Cluster& cluster, std::string_view value);

/// Says how to show that an external volume of these services is on network storage. Returns "" if they write to none.
std::string external_volume_words(const model::Cluster& cluster, const std::vector<std::string>& services);

}  // namespace planner::advice
