#pragma once
// A unit test asks here whether it can run a program that the build does not need.
#include <doctest/doctest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <string>

#include "planner/base/text/shell_word.hpp"
#include "tests/support/repository.hpp"

namespace planner::test {

/// Says so if the program is missing. The test then fails where tests/support/oracle allows no skipped test.
inline bool has_program(const std::string& name) {
  constexpr int kSkipped = 77;
  const std::string command = text::shell_word(repository("tests/support/oracle")) + " --program " + name + " true";
  const int status = std::system(command.c_str());
  if (status != 0) CHECK_MESSAGE(WEXITSTATUS(status) == kSkipped, name, " is missing");
  return status == 0;
}

}  // namespace planner::test
