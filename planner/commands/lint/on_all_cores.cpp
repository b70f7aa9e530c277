#include "planner/commands/lint/on_all_cores.hpp"

#include <algorithm>
#include <atomic>
#include <exception>
#include <system_error>
#include <thread>
#include <vector>

namespace planner::lint {
namespace {

constexpr std::size_t kLeastAThread = 8;  // for fewer parts a thread costs more than it saves
constexpr unsigned kMostThreads = 8;      // the stack of each counts 8 MB towards the limit of memory

}  // namespace

void on_all_cores(std::size_t count, const std::function<void(std::size_t number)>& work) {
  std::atomic<std::size_t> next = 0;
  std::atomic<bool> failed = false;
  std::exception_ptr failure;
  const auto take_parts = [&] {
    try {
      for (std::size_t number = next++; number < count; number = next++) work(number);
    } catch (...) {
      next = count;
      if (!failed.exchange(true)) failure = std::current_exception();
    }
  };
  const std::size_t cores = std::clamp(std::thread::hardware_concurrency(), 1U, kMostThreads);
  std::vector<std::thread> threads;
  threads.reserve(cores);
  try {
    while (threads.size() + 1 < std::min(cores, count / kLeastAThread)) threads.emplace_back(take_parts);
  } catch (const std::system_error&) {  // no more threads: those that run do the work
  }
  take_parts();
  for (std::thread& thread : threads) thread.join();
  if (failure) std::rethrow_exception(failure);
}

}  // namespace planner::lint
