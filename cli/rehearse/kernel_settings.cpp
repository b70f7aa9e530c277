#include "cli/rehearse/kernel_settings.hpp"

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <vector>

#include "cli/process/process.hpp"
#include "cli/rehearse/arp_limits.hpp"
#include "cli/rehearse/network.hpp"

namespace cli {
inline namespace rehearse {
namespace {

constexpr std::array kBridgeFilters{"/proc/sys/net/bridge/bridge-nf-call-arptables",
                                    "/proc/sys/net/bridge/bridge-nf-call-iptables",
                                    "/proc/sys/net/bridge/bridge-nf-call-ip6tables"};
constexpr const char* kProfiles = "/sys/kernel/security/apparmor/profiles";
constexpr const char* kNetworkOfMachine = "/proc/1/ns/net";  // Each network namespace has its own filters.

std::vector<std::string> words_of_file(const std::string& path) {
  std::ifstream file(path);
  return {std::istream_iterator<std::string>(file), {}};
}

bool file_has_word(const std::string& path, const std::string& word) {
  const std::vector<std::string> words = words_of_file(path);
  return std::ranges::find(words, word) != words.end();
}

bool is_there(const std::string& path) { return access(path.c_str(), F_OK) == 0; }

void create_file(const std::string& path) { std::ofstream(path).close(); }

/// Every engine would load br_netfilter. The machine's own bridges would then pass through its firewall, which can cut
/// off its virtual machines.
void load_bridge_filter(const std::string& record) {
  const std::string modprobe = find_program("/usr/sbin:/sbin:/usr/bin:/bin", "modprobe");
  const InNetwork inside(kNetworkOfMachine);
  if (is_there(kBridgeFilters.front()) || modprobe.empty()) return;
  create_file(record);
  run_program({{modprobe, "-q", "br_netfilter"}, {}});
  for (const char* filter : kBridgeFilters) std::ofstream(filter) << 0;
}

/// An older Docker of the machine loads the module only when it starts, and fails later if it is gone. `modprobe -r`
/// would also unload the module `bridge`, and with it every bridge of the machine.
void unload_bridge_filter(const std::string& record) {
  if (!is_there(record) || is_there("/run/docker.pid")) return;
  const InNetwork inside(kNetworkOfMachine);
  const auto is_off = [](const char* filter) { return file_has_word(filter, "0"); };
  if (std::ranges::all_of(kBridgeFilters, is_off)) syscall(SYS_delete_module, "br_netfilter", O_NONBLOCK);
}

/// Records that Docker's AppArmor profile is absent, before the first engine loads it.
void note_missing_profile(const std::string& record) {
  if (is_there(kProfiles) && !file_has_word(kProfiles, "docker-default")) create_file(record);
}

/// The kernel gives its first PID namespace a fixed number. Any other hides the machine's containers.
bool sees_all_processes() {
  std::error_code failed;
  return std::filesystem::read_symlink("/proc/self/ns/pid", failed) == "pid:[4026531836]";
}

bool has_confined_process() {
  std::error_code failed;
  for (std::filesystem::directory_iterator entry("/proc", failed), end; !failed && entry != end;
       entry.increment(failed))
    if (file_has_word(entry->path() / "attr/current", "docker-default")) return true;
  return false;
}

/// If the machine's own engine has started meanwhile, it loads the profile again for its next container.
void remove_profile(const std::string& record) {
  if (!is_there(record) || !is_there(kProfiles) || !sees_all_processes()) return;
  if (!has_confined_process()) std::ofstream("/sys/kernel/security/apparmor/.remove") << "docker-default";
  unlink(record.c_str());
}

// These files in the folder record the earlier state.
constexpr const char* kArpRecord = "/neighbours";
constexpr const char* kFilterRecord = "/without-br_netfilter";
constexpr const char* kProfileRecord = "/without-profile";

}  // namespace

void change_kernel_settings(const std::string& folder, std::size_t engines) {
  raise_arp_limits({.record = folder + kArpRecord}, engines);
  load_bridge_filter(folder + kFilterRecord);
  note_missing_profile(folder + kProfileRecord);
}

void revert_kernel_settings(const std::string& folder) {
  restore_arp_limits({.record = folder + kArpRecord});
  unload_bridge_filter(folder + kFilterRecord);
  unlink((folder + kFilterRecord).c_str());
  remove_profile(folder + kProfileRecord);
}

}  // namespace rehearse
}  // namespace cli
