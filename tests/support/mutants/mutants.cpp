// Linked to the unit tests by mutants.py. MUTANT is the number of the one that runs; without it none does, and
// MUTANTS_REACHED is the file that gets a line for each mutant that a test reaches.
#include <doctest/doctest.h>

#include <cstdio>
#include <cstdlib>
#include <map>

namespace mutants {
bool on(int mutant) {
  static const char* const chosen = std::getenv("MUTANT");
  static const int number = chosen == nullptr ? 0 : std::atoi(chosen);
  if (number != 0) return mutant == number;

  static std::FILE* const notes = std::fopen(std::getenv("MUTANTS_REACHED"), "a");
  static std::map<int, const char*> last;
  const doctest::ContextOptions* run = doctest::getContextOptions();
  const char* test =
      run == nullptr || run->currentTest == nullptr ? "*" : run->currentTest->m_name;  // *: before all tests
  if (const char*& noted = last[mutant]; noted != test) {
    noted = test;
    std::fprintf(notes, "%d %s\n", mutant, test);
    std::fflush(notes);
  }
  return false;
}
}  // namespace mutants
