#include "planner/commands/apply/caught_up.hpp"

namespace planner::apply {

const MemberTest* test_of_member(const Present& /*present*/, const deploy::RunningService& /*member*/) {
  return nullptr;
}

}  // namespace planner::apply
