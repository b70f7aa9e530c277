// A plan has no copy of a stack that is deployed as written. So it records the settings for the next plan to compare.
#pragma once

#include "planner/output/deployment/deploy_record.hpp"

namespace planner::pipeline {

/// Returns the image and the replicas of a service, and a digest of each other setting. No digest covers a value that
/// may be private, because anybody could test a guess against it.
deployment::Settings settings_to_compare(const yaml::YamlValue& service, const model::Variables& values);

}  // namespace planner::pipeline
