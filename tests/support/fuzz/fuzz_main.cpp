// Entry for libFuzzer (clang only). The variable FUZZER names one of fuzzers.cpp; without it the program lists their
// names and seeds.
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <string>

#include "tests/support/fuzz/fuzzers.hpp"
#include "tests/support/updating.hpp"

bool updating_goldens() { return false; }

namespace {

const planner::test::Fuzzer* chosen = nullptr;

}  // namespace

extern "C" int LLVMFuzzerInitialize(int*, char***) {
  const char* name = std::getenv("FUZZER");
  for (const planner::test::Fuzzer& fuzzer : planner::test::fuzzers())
    if (name != nullptr && fuzzer.name == name) chosen = &fuzzer;
  if (chosen != nullptr) return 0;
  for (const planner::test::Fuzzer& fuzzer : planner::test::fuzzers())
    std::cout << fuzzer.name << ' ' << fuzzer.seeds << '\n';
  std::exit(name == nullptr ? 0 : 2);
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string input = chosen->make(std::string(data, data + size));
  if (std::getenv("FUZZER_SHOWS_INPUT") != nullptr) std::cerr << input << '\n';
  const std::string broken = chosen->broken(input);
  if (broken.empty()) return 0;
  std::cerr << "BROKEN: " << broken << '\n';
  std::abort();
}
