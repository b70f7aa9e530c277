#include "cli/process/child.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/platform/platform.hpp"
#include "cli/process/memory_limit.hpp"

namespace cli {
inline namespace process {
namespace {

std::vector<char*> pointers(const std::vector<std::string>& words) {
  std::vector<char*> list;
  for (const std::string& word : words) list.push_back(const_cast<char*>(word.c_str()));
  list.push_back(nullptr);
  return list;
}

[[noreturn]] void become(const Command& command, const std::vector<char*>& argv, const std::vector<char*>& environment,
                         int in, int out, int err) {
  lift_memory_limit();
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE, SIGQUIT}) ::signal(signal, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  dup2(in, STDIN_FILENO);
  dup2(out, STDOUT_FILENO);
  dup2(err, STDERR_FILENO);
  if (command.directory.empty() || chdir(command.directory.c_str()) == 0)
    execve(argv[0], argv.data(), environment.data());
  _exit(kCannotStart);
}

void close_end(int& end) {
  if (end >= 0) close(std::exchange(end, -1));
}

/// Appends what the pipe holds, and closes it at its end. Returns whether there was something.
bool read_some(int& from, std::string& text) {
  if (from < 0) return false;
  std::array<char, 65536> buffer;
  const ssize_t got = read(from, buffer.data(), buffer.size());
  if (got > 0) text.append(buffer.data(), static_cast<std::size_t>(got));
  if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR)) close_end(from);
  return got > 0;
}

}  // namespace

Child::Child(const Command& command, ChildOptions options) : queue_(command.input) {
  outcome_.code = kCannotStart;
  if (!command.input_file.empty()) {
    in_[0] = open(command.input_file.c_str(), O_RDONLY | O_CLOEXEC);
    if (in_[0] < 0) {
      outcome_.err = command.input_file + ": cannot be read: " + std::strerror(errno) + "\n";
      return;
    }
  }
  std::array<int, 2> out{-1, -1}, err{-1, -1};
  const std::vector<char*> argv = pointers(command.argv), environment = pointers(command.environment);
  if ((in_[0] >= 0 || open_pipe(in_)) && open_pipe(out) && open_pipe(err)) pid_ = fork();
  if (pid_ == 0) {
    if (!options.outlives_us) end_with_parent();
    if (options.without_terminal) setsid();
    setpgid(0, 0);
    become(command, argv, environment, in_[0], out[1], err[1]);
  }
  close_end(out[1]);
  close_end(err[1]);
  out_ = out[0];
  err_ = err[0];
  for (const int end : {in_[1], out_, err_})
    if (end >= 0) fcntl(end, F_SETFL, O_NONBLOCK);
}

Child::~Child() {
  kill();
  while (pid_ > 0 && waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) continue;
  for (int* end : {&in_[0], &in_[1], &out_, &err_}) close_end(*end);
}

void Child::send(std::string_view bytes) {
  queue_.erase(0, std::exchange(written_, 0));
  queue_ += bytes;
  write_input();
}

void Child::end_input() {
  input_ends_ = true;
  write_input();
}

void Child::kill() const {
  if (pid_ <= 0) return;
  ::kill(-pid_, SIGKILL);
  ::kill(pid_, SIGKILL);  // It may not have made its group yet.
}

bool Child::look_after() {
  if (pid_ <= 0) return true;
  write_input();
  read_some(out_, outcome_.out);
  read_some(err_, outcome_.err);
  int status = 0;
  if (waitpid(pid_, &status, WNOHANG) != pid_) return false;
  finish(status);
  return true;
}

void Child::watch(std::vector<pollfd>& pipes) const {
  if (written_ < queue_.size()) pipes.push_back({in_[1], POLLOUT, 0});
  pipes.push_back({out_, POLLIN, 0});
  pipes.push_back({err_, POLLIN, 0});
}

void Child::write_input() {
  if (in_[1] < 0) return;
  if (written_ < queue_.size()) {
    const ssize_t sent = write(in_[1], queue_.data() + written_, queue_.size() - written_);
    if (sent > 0) written_ += static_cast<std::size_t>(sent);
  }
  if (input_ends_ && written_ == queue_.size()) close_end(in_[1]);
}

void Child::finish(int status) {
  pid_ = -1;
  while (read_some(out_, outcome_.out)) continue;
  while (read_some(err_, outcome_.err)) continue;
  outcome_.code = WIFEXITED(status) ? WEXITSTATUS(status) : number_of(exit_code_of_signal(WTERMSIG(status)));
}

void wait_for_news(std::vector<pollfd> watched) {
  // A program that has closed a pipe is probably about to end.
  const bool ending = std::ranges::any_of(watched, [](const pollfd& each) { return each.fd < 0; });
  poll(watched.data(), static_cast<nfds_t>(watched.size()), ending ? 2 : 20);
}

}  // namespace process
}  // namespace cli
