#pragma once
// The names of the model of a running Swarm that every part of a deploy uses.
#include "planner/input/live/engine_objects.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/input/live/spec_differences.hpp"

namespace planner::deploy {

using live::NetworkNames, live::SharedSpec, live::Spec, live::SpecPath;
using live::Node, live::Nodes, live::Object, live::ObjectKey, live::Swarm;
using live::RunningService, live::ServiceSpec, live::Task, live::TaskPhase;

using live::at, live::list_at, live::number_at, live::path_of, live::set_at, live::text_at;
using live::comparable_spec, live::comparable_task, live::service_spec_of;
using live::Difference, live::differences_of;
using live::kImagePath, live::kMountsPath, live::kPlatformsPath;
using live::parse_spec, live::share, live::text_of_spec;

}  // namespace planner::deploy
