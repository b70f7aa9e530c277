#pragma once
// Lists what the vendors of databases and other data stores say about keeping their data on a network file system, such
// as NFS. swarmplan uses the list in its advice on shared storage.
#include <string_view>

namespace planner::catalogue {

struct StoreOnNetwork {
  /// The name is spelled as users know it: "PostgreSQL".
  std::string_view product;
  /// The name of the product's public image ends in this path component: "postgres".
  std::string_view image;
  /// This sentence says what the storage must provide. It is empty if the vendor does not support network storage.
  std::string_view terms;
  /// If true, the product takes a file lock that keeps a second server on another node out of the same directory.
  bool locks = false;
};

/// Returns the first entry whose `product` or `image` matches, or null if there is none.
const StoreOnNetwork* find_store_on_network(std::string_view product, std::string_view image);

}  // namespace planner::catalogue
