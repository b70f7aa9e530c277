#pragma once
// Says why the nodes cannot take the tasks of a service, and what would make room.
#include <cstdint>
#include <vector>

#include "planner/operations/deploy/refusals.hpp"

namespace planner::deploy {

struct NodeRoom {
  const Node* node;
  docker::Room room;
  live::Share held;  // by the tasks that stay there
};

struct Shortage {
  bool is_global = false;  // It needs a task on each node that takes tasks.
  std::int64_t wanted = 0;
  std::vector<NodeRoom> nodes = {};  // all that meet its constraints
  bool is_beside_old_tasks = false;

  std::int64_t room() const;
  bool is_short() const;
};

Problem problem_of(const Check& check, const ServiceChange& change, const live::TaskNeeds& needs,
                   const Shortage& shortage);

}  // namespace planner::deploy
