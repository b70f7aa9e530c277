#pragma once
// What may follow on a command line that is being typed.
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/arguments/help.hpp"

namespace cli {

struct Candidate {
  std::string word;  // in place of the whole last word
  std::string help;  // may be empty
};

struct Continuation {
  std::vector<Candidate> words;
  bool files = false;  // names of files too
};

/// The content of a file; nullopt if it cannot be read.
using ReadFile = std::function<std::optional<std::string>(const std::string& name)>;

/// `words`: those after the program's name; the last is the one being typed, and may be empty. `read`: for the spec
/// whose places and hosts an option takes.
Continuation complete(const ProgramDescription& program, std::span<const std::string> words, const ReadFile& read);

}  // namespace cli
