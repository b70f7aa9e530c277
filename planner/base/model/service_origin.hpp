#pragma once
// Where the user has written a service, for advice that names a file and a key.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::model {

struct ServiceOrigin {
  int file = 0;     // the first that has the service, as an index in ComposeSource::files; 0: the spec or the dump
  std::string key;  // below `services` there: "web" for shop_web of --stack shop=FILE
};

ServiceOrigin origin_of(const Cluster& cluster, const Service& service);

}  // namespace planner::model
