#include "cli/rehearse/traffic.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/http.hpp"

namespace cli::inline rehearse {
namespace {

constexpr time_t kPatienceS = 1;  // of a client, for a name and for a request
constexpr double kPauseS = 0.1;   // between two requests of one client
constexpr int kDnsPort = 53;

constexpr std::string_view question_head("\x12\x34\0\0\0\1\0\0\0\0\0\0", 12);  // a number, no flags, one question
constexpr std::string_view type_a("\0\1\0\1", 4);                              // and class IN
constexpr std::size_t kPointerMark = 0xC0;                                     // to the rest of a name

std::size_t number_at(std::string_view text, std::size_t at, std::size_t size) {
  std::size_t value = 0;
  for (std::size_t i = at; i < at + size; ++i)
    value = value << 8 | (i < text.size() ? static_cast<unsigned char>(text[i]) : 0U);
  return value;
}

/// Where the name ends.
std::size_t behind_name(std::string_view text, std::size_t at) {
  while (at < text.size()) {
    const std::size_t length = number_at(text, at, 1);
    if (length >= kPointerMark) return at + 2;
    at += 1 + length;
    if (length == 0) break;
  }
  return at;
}

/// Asks for A records: RFC 1035, section 4.1.
std::string dns_question(std::string_view name) {
  std::string question(question_head);
  while (!name.empty()) {
    const std::string_view label = name.substr(0, name.find('.'));
    question += static_cast<char>(label.size());
    question += label;
    name.remove_prefix(std::min(name.size(), label.size() + 1));
  }
  return question + '\0' + std::string(type_a);
}

/// The IPv4 addresses in an answer to a question of this size. Never reads past the end of the answer.
std::vector<std::string> dns_addresses(std::string_view answer, std::size_t question_size) {
  std::vector<std::string> addresses;
  std::size_t at = question_size;
  for (std::size_t left = number_at(answer, 6, 2); left > 0 && at < answer.size(); --left) {
    at = behind_name(answer, at);
    const std::size_t size = number_at(answer, at + 8, 2), data = at + 10;
    if (answer.substr(std::min(at, answer.size()), 4) == type_a && size == 4 && data + size <= answer.size())
      addresses.push_back(fmt::format("{}.{}.{}.{}", number_at(answer, data, 1), number_at(answer, data + 1, 1),
                                      number_at(answer, data + 2, 1), number_at(answer, data + 3, 1)));
    at = data + size;
  }
  return addresses;
}

/// Forks into the namespace of the door. Returns true in the child.
bool fork_to(const Door& door) {
  const pid_t pid = fork();
  if (pid < 0) throw Error(ExitCode::machine, fmt::format("cannot start a process: {}", std::strerror(errno)));
  if (pid > 0) return false;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::signal(SIGPIPE, SIG_IGN);
  const int network = open(("/run/netns/" + door.network).c_str(), O_RDONLY | O_CLOEXEC);
  if (network < 0 || setns(network, CLONE_NEWNET) != 0) _exit(EXIT_FAILURE);
  return true;
}

sockaddr_in address_of(const Door& door) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(door.port));
  inet_pton(AF_INET, door.address.c_str(), &address.sin_addr);
  return address;
}

[[noreturn]] void serve(const Door& door, const std::string& name) {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int yes = 1;
  ::setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  ::setsockopt(listener, SOL_IP, IP_FREEBIND, &yes, sizeof yes);  // the address may come later, with a tunnel
  const sockaddr_in address = address_of(door);
  if (::bind(listener, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 || ::listen(listener, 64) != 0)
    _exit(EXIT_FAILURE);
  const std::string answer = bytes_of(HttpReply{.status = 200, .body = name, .headers = {{"Connection", "close"}}});
  std::array<char, 4096> request;
  for (;;) {
    const int client = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
    if (client < 0) continue;
    const timeval patience{kPatienceS, 0};
    ::setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    if (::recv(client, request.data(), request.size(), 0) > 0)  // a mere check sends nothing
      ::send(client, answer.data(), answer.size(), 0);
    ::close(client);
  }
}

/// One of the addresses that the DNS server gives for the name, in turn; empty: none in time.
std::string resolve(const Door& door, std::size_t turn) {
  const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const timeval patience{kPatienceS, 0};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  const sockaddr_in server = address_of({door.network, door.address, kDnsPort});
  const std::string question = dns_question(door.name);
  std::array<char, 4096> answer;
  ssize_t size = -1;
  if (::connect(socket, reinterpret_cast<const sockaddr*>(&server), sizeof server) == 0 &&
      ::send(socket, question.data(), question.size(), 0) > 0)
    size = ::recv(socket, answer.data(), answer.size(), 0);
  ::close(socket);
  if (size < 0) return "";
  const std::vector<std::string> addresses =
      dns_addresses({answer.data(), static_cast<std::size_t>(size)}, question.size());
  return addresses.empty() ? "" : addresses[turn % addresses.size()];
}

/// Who answers; empty: nobody in time, or with another status than 200.
std::string ask(const Door& door) {
  const HttpRequest request{.path = "/", .host = door.address, .limit = kPatienceS};
  const HttpReply reply = http_to_address(door.address, door.port, request);
  return reply.status == 200 ? reply.body : "";
}

/// Lines of a few hundred bytes at most, so that those of several clients do not mix.
[[noreturn]] void keep_asking(const Door& door, std::size_t number, int news) {
  for (std::size_t turn = 0;; ++turn) {
    const double start = now();
    const Door found = door.name.empty() ? door : Door{door.network, resolve(door, turn), door.port};
    const std::string line = fmt::format("{} {} {}\n", number, start, found.address.empty() ? "" : ask(found));
    if (write(news, line.data(), line.size()) < 0) _exit(EXIT_SUCCESS);
    pause_for(kPauseS);
  }
}

}  // namespace

void start_server(const Door& door, const std::string& name) {
  if (fork_to(door)) serve(door, name);
}

Clients::Clients(const std::vector<Door>& doors) : heard_(doors.size()) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    throw Error(ExitCode::machine, fmt::format("cannot create a pipe: {}", std::strerror(errno)));
  for (std::size_t i = 0; i < doors.size(); ++i)
    if (fork_to(doors[i])) keep_asking(doors[i], i, ends[1]);
  ::close(ends[1]);
  news_ = ends[0];
}

Clients::~Clients() { ::close(news_); }

void Clients::take(const std::string& line) {
  const std::size_t first = line.find(' '), second = line.find(' ', first + 1);
  const std::size_t door = std::stoul(line);
  const double start = std::stod(line.substr(first + 1));
  const std::string name = line.substr(second + 1);
  Hearing& hearing = heard_.at(door);
  if (hearing.times == 0 || hearing.name != name) hearing = {name, start, 0};
  ++hearing.times;
}

void Clients::listen(double seconds) {
  const double end = now() + seconds;
  for (double left = seconds; left > 0; left = end - now()) {
    pollfd news{news_, POLLIN, 0};
    if (poll(&news, 1, 1 + static_cast<int>(left * 1000)) <= 0) continue;
    std::array<char, 4096> buffer;
    const ssize_t got = read(news_, buffer.data(), buffer.size());
    if (got <= 0) throw Error(ExitCode::machine, "the clients of the edges have ended");
    rest_.append(buffer.data(), static_cast<std::size_t>(got));
    for (std::size_t line = rest_.find('\n'); line != std::string::npos; line = rest_.find('\n')) {
      take(rest_.substr(0, line));
      rest_.erase(0, line + 1);
    }
  }
}

}  // namespace cli::inline rehearse
