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

/// What stands before that part, without a registry: "coreos". It is empty for an official image.
std::string image_owner(const model::Service& service);

/// "v3.5"; empty if the image has no tag.
std::string image_tag(const model::Service& service);

/// True for an official image, and for one from Bitnami or from the makers of a store. Any other image may have its own
/// settings built in.
bool is_public_image(const model::Service& service);

}  // namespace planner::stackfile
