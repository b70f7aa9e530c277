// The register of rehearsals in /run/swarmplan, which the last one removes.
#include "cli/rehearse/leftovers.hpp"

#include <doctest/doctest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <exception>

namespace planner::test::leftovers_test {

TEST_CASE("rehearsals that begin while others end do not lose their register") {
  if (geteuid() != 0) {
    MESSAGE("SKIPPED: only root can write into /run");
    return;
  }
  constexpr int kProcesses = 4, kRounds = 50;
  for (int i = 0; i < kProcesses; ++i) {
    if (fork() != 0) continue;
    try {
      for (int round = 0; round < kRounds; ++round) {
        cli::Claim own;
        cli::claim(own);
      }
    } catch (const std::exception&) {
      _exit(1);
    }
    _exit(0);
  }
  for (int i = 0; i < kProcesses; ++i) {
    int status = 0;
    REQUIRE(wait(&status) > 0);
    CHECK(status == 0);
  }
}

}  // namespace planner::test::leftovers_test
