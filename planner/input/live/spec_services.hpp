#pragma once
// Writes the services of a running Swarm as a spec has them: how many tasks, and where they may run.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/live/dump.hpp"

namespace planner::live {

struct SpecServices {
  std::string stack;                  // that most services are of; empty: none
  toml_text::Toml text;               // a table each
  std::vector<std::string> left_out;  // what a spec cannot say
};

/// `running` is made of the dump. Services of `stack` lose its name in front.
SpecServices spec_services(const Dump& dump, const model::Cluster& running);

}  // namespace planner::live
