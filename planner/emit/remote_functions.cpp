#include "planner/emit/remote_functions.hpp"

#include "embedded/remote.sh.hpp"

namespace planner::emit {

void append_remote_functions(Shell& script, std::string_view name) {
  script += Shell("\nself={}\n", name);
  script += embedded::remote_sh::functions;
}

}  // namespace planner::emit
