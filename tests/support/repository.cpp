#include "tests/support/repository.hpp"

#include <fstream>
#include <iterator>
#include <stdexcept>

namespace planner::test {

// SOURCE_DIR is defined for this file alone, so that a compiler cache can share the others between checkouts.
std::string repository(const std::string& name) { return SOURCE_DIR "/" + name; }

std::string read_file(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw std::runtime_error("cannot read " + path.string());
  return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace planner::test
