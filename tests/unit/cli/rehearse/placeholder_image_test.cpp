// tar can read the archive.
#include "cli/rehearse/placeholder_image.hpp"

#include <doctest/doctest.h>

#include "cli/process/process.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::stand_in_test {

TEST_CASE("tar finds the program and its links in the archive") {
  const test::TemporaryFolder folder;
  const std::string program(1000, 'x');
  const std::string file = folder.write("stand-in.tar", placeholder_archive(program));
  const std::vector<std::string> environment{"PATH=/usr/bin:/bin", "LC_ALL=C"};
  const cli::Outcome listed = run_program({{"/bin/tar", "-tvf", file}, environment});
  CHECK(listed.ok());
  CHECK(listed.err.empty());
  CHECK(listed.out.find("bin/sh -> busybox") != std::string::npos);
  CHECK(run_program({{"/bin/tar", "-xOf", file, "bin/busybox"}, environment}).out == program);
}

}  // namespace cli::test::stand_in_test
