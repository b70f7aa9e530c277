#include "cli/rehearse/engine.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/balancer.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/sandbox.hpp"
#include "embedded/keep_profile.sh.hpp"
#include "embedded/on_engine.sh.hpp"

namespace cli::inline rehearse {
namespace {

namespace fs = std::filesystem;

constexpr double kShutDown = 60;  // seconds until a clean shutdown becomes a power cut
constexpr const char* kLimitsOfKeys = "/proc/sys/kernel/keys";

std::string folder_of(const Engine& engine) { return fmt::format("{}/{}", kHome, engine.number.value()); }

/// A node with a disk has the usual paths, because containers mount them.
std::vector<std::string> options_of_storage(const Engine& engine) {
  if (engine.disk) return {"-H", "unix:///run/docker.sock", "--storage-driver", "overlay2"};
  return {"--data-root",      folder_of(engine) + "/data",
          "--config-file",    std::string(kHome) + "/daemon.json",
          "--storage-driver", "vfs"};
}

std::vector<std::string> arguments(const Engine& engine, const Programs& programs, const std::string& group) {
  std::vector<std::string> words{programs.dockerd, "-H", socket_of(engine), "--bridge=none"};
  std::ranges::move(options_of_storage(engine), std::back_inserter(words));
  for (const std::string& label : engine.labels) words.push_back("--label=" + label);
  if (!engine.has_ipvs) words.emplace_back("--log-level=warn");  // or each look of the balancer would be logged
  words.insert(words.end(), {"--exec-root", "/run/docker", "--pidfile", "/run/docker/pid"});
  words.insert(words.end(), {"--exec-opt", "native.cgroupdriver=cgroupfs", "--cgroup-parent", "/" + group});
  return words;
}

/// The engine finds our apparmor_parser first.
std::vector<std::string> variables_of(const Engine& engine, const Programs& programs) {
  std::vector<std::string> variables = programs.environment;
  for (std::string& variable : variables)
    if (variable.starts_with("PATH=")) variable.insert(std::strlen("PATH="), folder_of(engine) + "/bin:");
  return variables;
}

volatile sig_atomic_t engine_process = 0;

void pass_on(int signal) {
  if (engine_process > 0) kill(engine_process, signal);
}

/// Sets up the mounts of one machine. /proc and /run/docker come last: the network namespace is found through the old
/// ones. Returns the step that failed; empty if none did.
std::string settle(const Engine& engine, const Programs& programs) {
  const int network = open(network_file(machine_of(engine.number)).c_str(), O_RDONLY | O_CLOEXEC);
  if (network < 0 || setns(network, CLONE_NEWNET) != 0) return "its network";
  if (sethostname(engine.name.c_str(), engine.name.size()) != 0) return "its name";
  if (engine.disk) return enter_root(*engine.disk, folder_of(engine), programs);
  if (mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0) return "/proc";
  return mount("docker", "/run/docker", "tmpfs", MS_NOSUID | MS_NODEV, "mode=755") == 0 ? "" : "/run/docker";
}

/// The first process of the machine: starts the engine, reaps orphans, and exits with the engine.
[[noreturn]] void be_machine(const Engine& engine, const std::vector<std::string>& arguments,
                             const Programs& programs) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const int log = open((folder_of(engine) + "/log").c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
  dup2(nothing, STDIN_FILENO);
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  if (const std::string step = settle(engine, programs); !step.empty()) {
    dprintf(STDERR_FILENO, "the machine cannot be set up: %s: %s\n", step.c_str(), std::strerror(errno));
    _exit(EXIT_FAILURE);
  }
  // An engine would raise the limits of the real kernel.
  if (access(kLimitsOfKeys, F_OK) == 0) bind_mount(kLimitsOfKeys, kLimitsOfKeys, MS_RDONLY);
  if (engine.disk) mkdir("/run/docker", 0755);
  if (engine.disk && fork() == 0) run_balancer(programs, engine.has_ipvs);
  struct sigaction action {};
  action.sa_handler = pass_on;
  sigaction(SIGTERM, &action, nullptr);
  std::vector<char*> argv, environment;
  for (const std::string& each : arguments) argv.push_back(const_cast<char*>(each.c_str()));
  const std::vector<std::string> variables = variables_of(engine, programs);
  for (const std::string& each : variables) environment.push_back(const_cast<char*>(each.c_str()));
  argv.push_back(nullptr);
  environment.push_back(nullptr);
  const pid_t child = fork();
  if (child == 0) {
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) ::signal(signal, SIG_DFL);
    execve(argv[0], argv.data(), environment.data());
    _exit(kCannotStart);
  }
  engine_process = child;
  for (;;) {
    const pid_t ended = wait(nullptr);
    if (ended == child || (ended < 0 && errno == ECHILD)) _exit(EXIT_SUCCESS);
  }
}

/// An engine that ends while it sets up an overlay network leaves a device, and then rejects every task of that
/// network. A reboot removes it; the network namespace of a machine would keep it. Source:
/// https://github.com/moby/libnetwork/issues/1765
void remove_vxlan_devices(const Engine& engine, const Programs& programs) {
  const std::string network = network_of(machine_of(engine.number));
  std::istringstream lines(
      run_program({{programs.ip, "-n", network, "-brief", "link", "show"}, programs.environment}).out);
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("vx-"))
      run_program({{programs.ip, "-n", network, "link", "delete", line.substr(0, line.find_first_of(" @"))},
                   programs.environment});
}

}  // namespace

std::string on_program() { return std::string(kHome) + "/on"; }

void furnish_machines(const Engines& engines) {
  const fs::path home(kHome);
  fs::create_directories(home / "names");
  mkdir("/run/docker", 0755);
  std::ofstream(home / "daemon.json") << "{}\n";
  std::ofstream(home / "on") << embedded::on_engine_sh;
  fs::permissions(home / "on", fs::perms::owner_all);
  for (const Engine& engine : engines) {
    const fs::path parser = folder_of(engine) + "/bin/apparmor_parser";
    fs::create_directories(parser.parent_path());
    std::ofstream(parser) << embedded::keep_profile_sh;
    fs::permissions(parser, fs::perms::owner_all);
    for (const std::string& name : {engine.name, engine.address}) {
      std::error_code ignored;
      fs::create_symlink(folder_of(engine), home / "names" / name, ignored);
    }
  }
}

void boot(Engine& engine, const Programs& programs, const std::string& group) {
  unlink((folder_of(engine) + "/sock").c_str());
  if (fs::exists(folder_of(engine) + "/log")) remove_vxlan_devices(engine, programs);
  const std::vector<std::string> words = arguments(engine, programs, group);
  engine.first = fork_into(CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWUTS);
  if (engine.first == 0) be_machine(engine, words, programs);
  if (engine.first < 0)
    throw Error(ExitCode::machine, fmt::format("{} cannot be started: {}", engine.name, std::strerror(errno)));
}

void cut_power(Engine& engine) {
  if (!engine.on()) return;
  kill(engine.first, SIGKILL);
  while (waitpid(engine.first, nullptr, 0) < 0 && errno == EINTR) continue;
  engine.first = -1;
}

void shut_down(Engine& engine) {
  if (!engine.on()) return;
  kill(engine.first, SIGTERM);
  if (!wait_until(kShutDown, [&] { return has_died(engine); })) cut_power(engine);
}

void wipe(const Engine& engine) {
  std::error_code ignored;
  fs::remove_all(folder_of(engine) + "/data", ignored);
}

bool has_died(Engine& engine) {
  if (!engine.on()) return true;
  if (waitpid(engine.first, nullptr, WNOHANG) != engine.first) return false;
  engine.first = -1;
  return true;
}

std::string socket_of(const Engine& engine) { return "unix://" + folder_of(engine) + "/sock"; }

std::string log_end(const Engine& engine) {
  std::ifstream file(folder_of(engine) + "/log");
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  std::string end;
  for (std::size_t i = lines.size() > 8 ? lines.size() - 8 : 0; i < lines.size(); ++i) end += lines[i] + "\n";
  return end;
}

}  // namespace cli::inline rehearse
