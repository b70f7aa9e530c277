// A stored baseline may have a password in a line, where a new one has a mask.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::baseline_passwords_test {

TEST_CASE("a baseline line with a password still covers its finding, and no message shows the password") {
  const GivenStack given("  web: {image: 'example/web:1', environment: [DB_PASSWORD=canary123]}\n");
  given.folder.write("known.txt",
                     "password-in-environment\tstack.yml\tservices.web.environment.DB_PASSWORD=canary123\n"
                     "password-in-environment\tstack.yml\tservices.old.environment.DB_PASSWORD=canary456\n");
  const std::string said = GivenStack::words(
      {"lint", "stack.yml", "--select", "password-in-environment", "--baseline", "known.txt", "--strict-baseline"});
  INFO(said);
  CHECK(has(said, "1 known finding"));
  CHECK(has(said, "fixed: password-in-environment stack.yml services.old.environment.DB_PASSWORD=***masked***"));
  CHECK_FALSE(has(said, "canary"));
}

}  // namespace cli::test::baseline_passwords_test
