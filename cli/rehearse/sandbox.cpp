#include "cli/rehearse/sandbox.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <filesystem>
#include <fstream>
#include <string>

#include "cli/console/error.hpp"
#include "cli/rehearse/covered_inputs.hpp"

namespace cli::inline rehearse {
namespace {

constexpr int kFailed = 70;  // exit code of the first process if the sandbox could not be set up

bool is_folder(const char* path) {
  struct stat status {};
  return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

/// Keeps all changes to these folders in memory. Engines write a key into /etc/docker, and folders into /opt and /var.
/// If an overlay mount fails, mounts an empty folder instead.
bool protect(const std::string& folder, const std::string& written) {
  const std::string upper = "/run/over" + folder, work = "/run/work" + folder;
  for (const std::string& path : {std::string("/run/over"), std::string("/run/work"), upper, work})
    mkdir(path.c_str(), 0755);
  const std::string options = "lowerdir=" + folder + ",upperdir=" + upper + ",workdir=" + work;
  if (mount("rehearsal", folder.c_str(), "overlay", 0, options.c_str()) == 0) return true;
  return is_folder(written.c_str()) && mount("rehearsal", written.c_str(), "tmpfs", 0, nullptr) == 0;
}

/// Removes the name servers. An engine asks a registry for every image that it runs, even for a local one; without a
/// name server the request fails at once, else only after ten seconds.
void hide_name_servers() {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path file = fs::weakly_canonical("/etc/resolv.conf", ignored);
  const fs::path ours = file.string().starts_with("/run/") ? file : fs::path("/run/resolv.conf");
  fs::create_directories(ours.parent_path(), ignored);
  std::ofstream(ours) << "nameserver 127.0.0.1\n";
  if (ours != file) mount(ours.c_str(), file.c_str(), nullptr, MS_BIND, nullptr);
}

/// Separates our mounts from those outside, in both directions.
bool furnish(const std::vector<std::string>& inputs) {
  const CoveredInputs covered(inputs, {"/etc", "/opt", "/var"});
  if (mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0 ||
      mount("rehearsal", "/run", "tmpfs", MS_NOSUID | MS_NODEV, "mode=755,size=90%") != 0 ||
      !protect("/etc", "/etc/docker") || !protect("/opt", "/opt") || !protect("/var", "/var/lib"))
    return false;
  hide_name_servers();  // it writes to /run, where no real file may be yet
  covered.uncover();
  return true;
}

[[noreturn]] void work_and_end(const std::function<void(int)>& work, int messages) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) ::signal(signal, SIG_IGN);  // handled outside
  try {
    work(messages);
  } catch (const std::exception&) {
    _exit(EXIT_FAILURE);
  }
  _exit(EXIT_SUCCESS);
}

/// The first process of the sandbox: reaps orphans and exits with the working process.
[[noreturn]] void keep(const std::function<void(int)>& work, int messages, const std::vector<std::string>& inputs) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (!furnish(inputs)) _exit(kFailed);
  const pid_t worker = fork();
  if (worker < 0) _exit(kFailed);
  if (worker == 0) work_and_end(work, messages);
  close(messages);
  for (;;) {
    int status = 0;
    const pid_t ended = wait(&status);
    if (ended == worker || (ended < 0 && errno == ECHILD))
      _exit(WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_FAILURE);
  }
}

}  // namespace

pid_t fork_into(int namespaces) {
  return static_cast<pid_t>(syscall(SYS_clone, namespaces | SIGCHLD, nullptr, nullptr, nullptr, nullptr));
}

Sandbox::~Sandbox() { close_sandbox(*this); }

void open_sandbox(Sandbox& sandbox, const std::function<void(int)>& work, const std::vector<std::string>& inputs) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    throw Error(ExitCode::machine, fmt::format("cannot create a pipe: {}", std::strerror(errno)));
  sandbox.first = fork_into(CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWUTS | CLONE_NEWIPC);
  if (sandbox.first == 0) {
    close(ends[0]);
    keep(work, ends[1], inputs);
  }
  const int failed = errno;
  close(ends[1]);
  sandbox.messages = ends[0];
  if (sandbox.first < 0)
    throw Error(ExitCode::machine,
                fmt::format("namespaces cannot be created here: {}; run this as root, and in a container give it "
                            "CAP_SYS_ADMIN",
                            std::strerror(failed)));
}

void close_sandbox(Sandbox& sandbox) noexcept {
  if (sandbox.messages >= 0) close(sandbox.messages);
  sandbox.messages = -1;
  if (sandbox.first <= 0) return;
  kill(sandbox.first, SIGKILL);
  while (waitpid(sandbox.first, nullptr, 0) < 0 && errno == EINTR) continue;
  sandbox.first = -1;
}

}  // namespace cli::inline rehearse
