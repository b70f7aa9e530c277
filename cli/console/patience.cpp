#include "cli/console/patience.hpp"

#include <system_error>
#include <utility>

namespace cli::inline console {

Patience::Patience(Streams& streams, std::string what, std::chrono::milliseconds interval)
    : streams_(streams), what_(std::move(what)), interval_(interval) {
  if (!streams.terminal_err) return;
  try {
    thread_ = std::thread([this] { wait(); });
  } catch (const std::system_error&) {  // no thread, no words
  }
}

Patience::~Patience() {
  {
    const std::lock_guard lock(mutex_);
    done_ = true;
  }
  ended_.notify_all();
  if (thread_.joinable()) thread_.join();
}

void Patience::wait() {
  const auto start = std::chrono::steady_clock::now();
  std::unique_lock lock(mutex_);
  bool said = false;
  while (!ended_.wait_for(lock, interval_, [this] { return done_; })) {
    const auto passed = std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - start);
    streams_.err.write(Message("\r{}: {} s", what_, passed.count()));
    streams_.err.flush();
    said = true;
  }
  if (said) streams_.err.write(Message("\r\x1b[K"));
  streams_.err.flush();
}

}  // namespace cli::inline console
