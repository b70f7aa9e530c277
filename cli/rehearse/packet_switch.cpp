#include "cli/rehearse/packet_switch.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <ctime>
#include <fstream>
#include <map>
#include <memory>
#include <random>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/console/error.hpp"

namespace cli::inline rehearse {

/// In memory that the switch shares with the rehearsal.
struct PacketSwitch::Shared {
  struct Setting {
    std::atomic<float> delay_ms, loss, jitter_ms, mbit;
    std::atomic<int> line;

    Passage load() const { return {delay_ms, loss, jitter_ms, mbit, line}; }
  };
  static constexpr std::size_t kSteps = 1000;                 // of a tenth of a millisecond
  std::array<std::atomic<std::uint64_t>, kSteps + 1> late{};  // frames by how late they left; the last: later
  std::atomic<std::uint64_t> lost{0};
  std::atomic<std::uint64_t> peak{0};  // most frames in one second
  Setting* passages = nullptr;         // a row for each port
};

namespace {

using Clock = std::chrono::steady_clock;

static_assert(std::atomic<float>::is_always_lock_free, "two processes share it");

constexpr std::size_t kMostWaiting = 100'000;    // frames: 150 MB
constexpr std::size_t kAddress = 6, kHead = 14;  // bytes of a frame: destination, source, type

constexpr auto kLongestQueue = std::chrono::milliseconds(250);  // of a full line; a router drops what comes then

Clock::duration after_ms(float ms) {
  return std::chrono::duration_cast<Clock::duration>(std::chrono::duration<float, std::milli>(ms));
}

bool is_arp(std::string_view frame) { return frame.substr(2 * kAddress, 2) == "\x08\x06"; }

struct Frame {
  Clock::time_point due;
  std::uint64_t number = 0;  // frames that are due together leave in the order of their arrival
  std::size_t to = 0;        // port
  std::string bytes = {};
};

bool is_later(const Frame& a, const Frame& b) { return a.due != b.due ? a.due > b.due : a.number > b.number; }

/// A switch that learns behind which port each hardware address is.
struct Switch {
  std::vector<pollfd> ports;  // their TAP devices
  PacketSwitch::Shared& shared;
  std::vector<Frame> waiting = {};  // a heap, the next to leave first
  std::map<std::string, std::size_t, std::less<>> port_of = {};
  std::uint64_t arrived = 0;
  std::minstd_rand dice{1};
  Clock::time_point second = {};  // when the current one began
  std::uint64_t in_second = 0;
  std::map<int, Clock::time_point> line_free = {};
  std::map<std::pair<std::size_t, std::size_t>, Clock::time_point> last_due = {};  // of passages with jitter

  void wait() {
    if (waiting.empty()) {
      ppoll(ports.data(), ports.size(), nullptr, nullptr);
      return;
    }
    const auto left =
        std::max(std::chrono::nanoseconds(0),
                 std::chrono::duration_cast<std::chrono::nanoseconds>(waiting.front().due - Clock::now()));
    const timespec limit{left.count() / 1'000'000'000, left.count() % 1'000'000'000};
    ppoll(ports.data(), ports.size(), &limit, nullptr);
  }

  void keep(std::string_view frame, std::size_t from, std::size_t to, Clock::time_point now) {
    if (from == to) return;
    // Between real places a nearby router answers ARP, whatever happens further away.
    const Passage passage = is_arp(frame) ? Passage{} : shared.passages[from * ports.size() + to].load();
    if (passage.loss > 0 && std::bernoulli_distribution(static_cast<double>(passage.loss))(dice)) return;
    if (waiting.size() >= kMostWaiting) {
      ++shared.lost;
      return;
    }
    if (passage.mbit > 0) {
      Clock::time_point& free = line_free[passage.line];
      if (free > now + kLongestQueue) return;
      now = free = std::max(free, now) + after_ms(static_cast<float>(frame.size()) * 8 / (passage.mbit * 1000));
    }
    Clock::time_point due = now + after_ms(passage.delay_ms);
    if (passage.jitter_ms > 0) {
      Clock::time_point& last = last_due[{from, to}];
      due = last = std::max(last, due + after_ms(std::uniform_real_distribution<float>(0, passage.jitter_ms)(dice)));
    }
    waiting.push_back({due, arrived++, to, std::string(frame)});
    std::ranges::push_heap(waiting, is_later);
  }

  void take(std::string_view frame, std::size_t from) {
    if (frame.size() < kHead) return;
    const Clock::time_point now = Clock::now();
    port_of.insert_or_assign(std::string(frame.substr(kAddress, kAddress)), from);
    const bool for_many = (frame[0] & 1) != 0;
    const auto known = port_of.find(frame.substr(0, kAddress));
    if (!for_many && known != port_of.end()) return keep(frame, from, known->second, now);
    for (std::size_t to = 0; to < ports.size(); ++to) keep(frame, from, to, now);
  }

  void read_all() {
    static std::array<char, 65536> buffer;
    for (std::size_t from = 0; from < ports.size(); ++from) {
      if ((ports[from].revents & POLLIN) == 0) continue;
      for (int i = 0; i < 64; ++i) {  // then the others, and those that are due
        const ssize_t got = read(ports[from].fd, buffer.data(), buffer.size());
        if (got <= 0) break;
        take({buffer.data(), static_cast<std::size_t>(got)}, from);
      }
    }
  }

  void count(const Frame& frame) {
    const Clock::time_point now = Clock::now();
    const std::chrono::duration<double, std::milli> late = now - frame.due;
    ++shared.late[std::min(static_cast<std::size_t>(late.count() * 10), PacketSwitch::Shared::kSteps)];
    if (now - second >= std::chrono::seconds(1)) {
      second = now;
      in_second = 0;
    }
    if (++in_second > shared.peak) shared.peak = in_second;
  }

  void send_due() {
    while (!waiting.empty() && waiting.front().due <= Clock::now()) {
      std::ranges::pop_heap(waiting, is_later);
      const Frame frame = std::move(waiting.back());
      waiting.pop_back();
      count(frame);
      const ssize_t sent = write(ports[frame.to].fd, frame.bytes.data(), frame.bytes.size());
      if (sent < 0 && errno != EIO) ++shared.lost;  // EIO: the device is not up yet
    }
  }
};

/// Before all other programs of a busy machine, so that frames leave in time.
[[noreturn]] void be_switch(const std::vector<int>& taps, PacketSwitch::Shared& shared) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const sched_param first{1};
  sched_setscheduler(0, SCHED_RR, &first);
  Switch between{{}, shared};
  for (const int tap : taps) between.ports.push_back({tap, POLLIN, 0});
  for (;;) {
    between.wait();
    between.read_all();
    between.send_due();
  }
}

/// A network card whose frames we read and write.
int open_tap(const std::string& name) {
  const int tap = open("/dev/net/tun", O_RDWR | O_CLOEXEC | O_NONBLOCK);
  ifreq request{};
  std::strncpy(request.ifr_name, name.c_str(), IFNAMSIZ - 1);
  request.ifr_flags = IFF_TAP | IFF_NO_PI;
  if (tap < 0 || ioctl(tap, TUNSETIFF, &request) != 0)
    throw Error(
        ExitCode::machine,
        fmt::format("distance needs /dev/net/tun, which cannot be used: {}. modprobe tun; in a container: mkdir "
                    "-p /dev/net && mknod /dev/net/tun c 10 200",
                    std::strerror(errno)));
  return tap;
}

/// Objects that a process shares with those that it forks.
template <class T>
T* share(std::size_t count) {
  void* const memory = mmap(nullptr, count * sizeof(T), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw Error(ExitCode::machine, "no memory for the switch between the zones");
  std::uninitialized_value_construct_n(static_cast<T*>(memory), count);
  return static_cast<T*>(memory);
}

/// Frames that the kernel dropped because the switch did not read them in time.
std::uint64_t never_read(const std::string& device) {
  constexpr int kColumn = 12;  // Transmit, drop
  std::ifstream table("/proc/net/dev");
  for (std::string line; std::getline(table, line);) {
    std::istringstream cells(line);
    std::string name;
    if (!(cells >> name) || name != device + ":") continue;
    std::uint64_t cell = 0;
    for (int i = 0; i < kColumn; ++i) cells >> cell;
    return cell;
  }
  return 0;
}

double processor_seconds(pid_t process) {
  clockid_t clock{};
  timespec used{};
  if (clock_getcpuclockid(process, &clock) == 0) clock_gettime(clock, &used);
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

}  // namespace

PacketSwitch::PacketSwitch(std::size_t ports) : ports_(ports), shared_(share<Shared>(1)) {
  shared_->passages = share<Shared::Setting>(ports * ports);
  std::vector<int> taps;
  for (std::size_t port = 0; port < ports; ++port) taps.push_back(open_tap(device_of(port)));
  process_ = fork();
  if (process_ == 0) be_switch(taps, *shared_);
  for (const int tap : taps) close(tap);
  if (process_ < 0)
    throw Error(ExitCode::machine, fmt::format("the switch between the zones cannot start: {}", std::strerror(errno)));
}

std::string PacketSwitch::device_of(std::size_t port) { return fmt::format("far{}", port); }

void PacketSwitch::set(std::size_t from, std::size_t to, Passage passage) {
  Shared::Setting& setting = shared_->passages[from * ports_ + to];
  setting.delay_ms = passage.delay_ms;
  setting.loss = passage.loss;
  setting.jitter_ms = passage.jitter_ms;
  setting.mbit = passage.mbit;
  setting.line = passage.line;
}

planner::drills::SwitchSeen PacketSwitch::figures() const {
  planner::drills::SwitchSeen seen{
      .lost = shared_->lost, .peak = shared_->peak, .processor = processor_seconds(process_)};
  for (const auto& step : shared_->late) seen.frames += step;
  for (std::size_t port = 0; port < ports_; ++port) seen.lost += never_read(device_of(port));
  std::uint64_t in_time = 0;
  for (std::size_t step = 0; step < shared_->late.size(); ++step) {
    in_time += shared_->late[step];
    seen.late_ms = static_cast<double>(step + 1) / 10;
    if (in_time * 100 >= seen.frames * 99) break;
  }
  return seen;
}

}  // namespace cli::inline rehearse
