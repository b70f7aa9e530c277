#pragma once
// The list of fuzzers. libFuzzer runs one of them (fuzz_main.cpp); a unit test runs all on the inputs in found/.
#include <span>
#include <string>
#include <string_view>

namespace planner::test {

struct Fuzzer {
  std::string_view name;
  std::string_view seeds;                         // examples and goldens to begin with: "*.toml"; empty: none
  std::string (*make)(std::string_view bytes);    // the input that these bytes choose
  std::string (*broken)(std::string_view input);  // the violated property; empty if all hold
};

std::span<const Fuzzer> fuzzers();

}  // namespace planner::test
