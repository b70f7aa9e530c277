#pragma once
// The steps that convert the tree of a compose file to services, in order. Each has its own file.
#include "planner/base/docker/template.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/compose/conversion.hpp"

namespace planner::compose {

/// For each file: remove x-… keys, replace or convert variables, convert short forms to long ones, and values to the
/// types that deploy accepts.
void drop_extensions(Conversion& conversion, yaml::YamlValue& root);
void leave_out_extension(Conversion& conversion, const yaml::YamlField& entry, const std::string& path);
void interpolate(Conversion& conversion, yaml::YamlValue& root);
void settle_template(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                     const std::string& path);
void lengthen(Conversion& conversion, yaml::YamlValue& root);
void settle_types(Conversion& conversion, yaml::YamlValue& root);

/// Merges `over` into `base`; values of `over` win.
void merge_compose(yaml::YamlValue& base, yaml::YamlValue over);

/// For the merged files: convert env_file to environment, and convert or remove the keys that deploy ignores.
void read_env_files(Conversion& conversion, yaml::YamlValue& root);
model::DotEnv find_dot_env(Conversion& conversion, const yaml::YamlValue& root);
void rewrite_services(Conversion& conversion, yaml::YamlValue& root);
void drop_ignored_keys(Conversion& conversion, yaml::YamlValue& root);
void rewrite_objects(Conversion& conversion, yaml::YamlValue& root, model::ComposeObjects& objects);

/// For each service, before stackfile::read_service reads it.
void check_service(Conversion& conversion, yaml::YamlField& service);

/// Applies the spec's settings to a service of the compose files. The spec wins; lists are appended.
model::Service with_spec(model::Service compose, const model::Service& spec);

}  // namespace planner::compose
