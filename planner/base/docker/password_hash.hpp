#pragma once
// Hashes of passwords as htpasswd, mkpasswd and their kin print them: $apr1$SALT$HASH. Their dollar signs look like
// variables of a stack file.
#include <cstddef>
#include <string_view>
#include <vector>

namespace planner::docker {

/// The offsets of all dollar signs that belong to a whole hash. Doubled ones ($$) do not count.
std::vector<std::size_t> dollars_of_hashes(std::string_view text);

}  // namespace planner::docker
