#pragma once
// Says on a terminal what takes so long.
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

#include "cli/console/streams.hpp"

namespace cli::inline console {

/// While it exists: after each `interval` writes "judging 1200 files: 3 s" over the last line of standard error, and
/// removes it at the end. Silent where that is no terminal. Nothing else may write there meanwhile.
class Patience {
 public:
  Patience(Streams& streams, std::string what, std::chrono::milliseconds interval = std::chrono::seconds(1));
  ~Patience();
  Patience(const Patience&) = delete;
  Patience& operator=(const Patience&) = delete;

 private:
  void wait();

  Streams& streams_;
  std::string what_;
  std::chrono::milliseconds interval_;
  std::mutex mutex_;
  std::condition_variable ended_;
  bool done_ = false;
  std::thread thread_;  // last: it uses the others
};

}  // namespace cli::inline console
