#pragma once
// Lets a test skip itself on a machine without Docker's client, which the README's test command does not install.
#include "cli/docker/dial.hpp"

namespace cli::test {

inline bool lacks_client() { return !has_docker(); }

}  // namespace cli::test
