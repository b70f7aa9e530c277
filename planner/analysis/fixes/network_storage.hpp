#pragma once
// Tells whether a service may keep its data on a network file system such as NFS, so that swarmplan does not recommend
// shared storage for a program that it would harm.
#include <string>

#include "planner/base/catalogue/stores_on_network.hpp"
#include "planner/base/model/service.hpp"

namespace planner::fixes {

/// Returns the catalogue entry that says whether, and with which mount settings, the vendor of the service's program
/// supports network storage. Its field `terms` is empty if the vendor does not. Returns null if the catalogue lacks the
/// program.
const catalogue::StoreOnNetwork* vendor_terms(const model::Service& service);

/// Returns a clause that says why the service must avoid network storage, or "" if no reason is known.
std::string why_not_on_network(const model::Service& service);

}  // namespace planner::fixes
