#pragma once
// The image of a service in the form by which its program is recognised.
#include <string>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// In lower case, with the defaults of its variables. A variable without a default that is joined to a name stands for
/// a registry or a tag, and is left out: "${REGISTRY}etcd:v3.5" is "etcd:v3.5". Any other one becomes "$name".
std::string plain_image(const model::Service& service);

/// The last part of its name: "etcd" for "quay.io/coreos/etcd:v3.5@sha256:…".
std::string image_word(const model::Service& service);

}  // namespace planner::stackfile
