#pragma once
// Reads the names of secrets and configs that end with a digest of their content, such as shop_key-84bcdbae1539.
#include <string>
#include <string_view>

#include "planner/base/docker/passwords.hpp"

namespace planner::docker {

/// Returns the name without its digest, or an empty text if it has none.
inline std::string stem_of_name(std::string_view name) {
  constexpr std::size_t kDigits = 12;
  const std::size_t dash = name.find_last_not_of("0123456789abcdef");
  const bool has_digest = dash != std::string_view::npos && name[dash] == '-' && name.size() - dash - 1 == kDigits;
  return std::string(name.substr(0, has_digest ? dash : 0));
}

/// Returns the name of a secret for a log or a snapshot. With its digest, a reader could test guesses of a password.
inline std::string masked_secret_name(std::string_view name) {
  const std::string stem = stem_of_name(name);
  return stem.empty() ? std::string(name) : stem + "-" + std::string(kMask);
}

}  // namespace planner::docker
