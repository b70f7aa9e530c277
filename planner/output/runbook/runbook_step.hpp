#pragma once
// Defines the steps of RUNBOOK.md as data. The runbook is printed from the same calls that record them, so a rehearsal
// runs what an operator reads.
#include <map>
#include <string>
#include <vector>

namespace planner::runbook {

/// The fields from `expected` to `hands_over` tell a program what the words of the step tell a person.
struct RunbookStep {
  std::string expected = {};     // If not empty, each command must print this.
  bool waits = false;            // The command is repeated until it prints that.
  bool late = false;             // The step begins only after two minutes.
  bool hangs = false;            // The command does not return, and ending it changes nothing.
  bool may_fail = false;         // The next step, or another section, says what to do if the output is wrong.
  std::string only_if = {};      // The step is only for hosts whose last command printed this.
  std::string only_before = {};  // The step is only for releases of Docker before this one.
  std::string fills = {};        // The output replaces this word in later steps.
  bool hands_over = false;       // The output has a command to run on HOST.

  std::string text = {};                   // The text has the letter, the title and the explanation, as Markdown.
  std::vector<std::string> commands = {};  // Each is one line, such as "ssh 10.0.0.1 docker node ls".
};

/// The keys are those of runbook_headings.hpp.
using StepsByHeading = std::map<std::string, std::vector<RunbookStep>>;

}  // namespace planner::runbook
