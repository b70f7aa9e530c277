#include "planner/emit/machine_lines.hpp"

#include "planner/emit/shell.hpp"

namespace planner::emit {

void append_machine_lines(Shell& script, const Shell& command, const std::vector<std::string>& machines) {
  constexpr std::size_t kWidth = 110;
  if (machines.empty()) return;
  std::size_t line_start = script.size();
  script += "  ";
  script += command;
  for (const std::string& machine : machines) {
    if (script.size() - line_start > kWidth) {
      line_start = script.size();
      script += " \\\n   ";
    }
    script += " ";
    script += Shell::of(machine);
  }
  script += "\n";
}

}  // namespace planner::emit
