#pragma once
// Random texts for testing parsers: valid TOML of all kinds, and small damages to any text. Equal seeds give equal
// texts on every machine.
#include <cstdint>
#include <string>
#include <string_view>

namespace planner::test {

struct Random {
  std::uint64_t state;
};

/// A number from 0 to `limit` − 1.
std::size_t pick(Random& random, std::size_t limit);

/// A valid TOML document.
std::string random_toml(Random& random);

/// `text` with one to four bytes, words or lines removed, duplicated, swapped or inserted.
std::string damaged(Random& random, std::string_view text);

}  // namespace planner::test
