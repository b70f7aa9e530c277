#pragma once
// Shows the current step, its elapsed time and an estimate of the remaining time: one updated line on a terminal,
// otherwise one line for each new step.
#include <string>
#include <vector>

#include "cli/console/streams.hpp"

namespace cli::inline rehearse {

struct Progress {
  Stream& err;
  bool terminal = false;
  std::vector<double> expected;  // seconds for each part
  double start = 0;
  int part = 0;
  double part_start = 0;
  std::string what = {};
  std::size_t width = 0;  // width of the current line on the terminal

  Progress(Stream& to, bool on_terminal, std::vector<double> parts);

  void doing(int next, const std::string& what_next);
  void tick();
  void end();
};

/// "1:05"
std::string clock_text(double seconds);

}  // namespace cli::inline rehearse
