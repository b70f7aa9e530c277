// What differs between the build for Linux and the portable one.
#include "cli/platform/platform.hpp"

#include <doctest/doctest.h>
#include <fcntl.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "cli/files/disk.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::platform_test {

TEST_CASE("rehearse says that it needs Linux before it reads anything") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  for (const std::vector<std::string>& arguments :
       std::vector<std::vector<std::string>>{{"rehearse"}, {"rehearse", "absent.toml", "--network"}}) {
    const Outcome outcome = run(arguments);
    CHECK(outcome.code == (kUsesLinux ? 2 : 3));
    CHECK(outcome.out.empty());
    CHECK(outcome.err.starts_with("swarmplan: rehearse needs Linux") == !kUsesLinux);
  }
  CHECK(run({"rehearse", "--help"}).code == 0);
}

TEST_CASE("no other program inherits a pipe") {
  std::array<int, 2> ends{-1, -1};
  REQUIRE(open_pipe(ends));
  const OpenFile reading(ends[0]), writing(ends[1]);
  CHECK(std::ranges::all_of(ends, [](int end) { return fcntl(end, F_GETFD) == FD_CLOEXEC; }));
}

}  // namespace cli::test::platform_test
