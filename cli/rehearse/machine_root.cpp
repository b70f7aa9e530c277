#include "cli/rehearse/machine_root.hpp"

#include <fmt/format.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/disk.hpp"

namespace cli {
inline namespace rehearse {
namespace {

namespace fs = std::filesystem;
using planner::drills::folder_of;
using planner::drills::kPathsOfPrograms;
using planner::drills::NodePath;
using planner::drills::Sharing;

constexpr std::array kDevices{"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty"};

void create_node_root(const fs::path& root) {
  for (const char* folder : {"etc/docker", "proc", "dev", "run", "tmp", "var/lib/docker"})
    fs::create_directories(root / folder);
  fs::permissions(root / "tmp", fs::perms::all | fs::perms::sticky_bit);
  fs::create_symlink("../run", root / "var/run");
  std::ofstream(root / "etc/passwd") << "root:x:0:0::/root:/bin/sh\n";
  std::ofstream(root / "etc/group") << "root:x:0:\n";
  std::ofstream(root / "etc/hosts") << "127.0.0.1 localhost\n";
  std::ofstream(root / "etc/resolv.conf") << "nameserver 127.0.0.1\n";
  std::ofstream(root / "etc/docker/daemon.json") << "{}\n";
}

bool mount_new(const char* type, const std::string& to, const char* options) {
  mkdir(to.c_str(), 0755);
  return mount(type, to.c_str(), type, MS_NOSUID, options) == 0;
}

bool mount_devices(const std::string& root) {
  return mount_new("tmpfs", root + "/dev", "mode=755") && mount_new("tmpfs", root + "/dev/shm", "mode=1777") &&
         mount_new("devpts", root + "/dev/pts", "newinstance,ptmxmode=0666") &&
         symlink("pts/ptmx", (root + "/dev/ptmx").c_str()) == 0 &&
         std::ranges::all_of(kDevices, [&](const char* device) { return bind_mount(device, root + device, 0); });
}

std::map<std::string, std::string> shared_folders(const MachineDisk& disk) {
  return {{folder_of(Sharing::zone), disk.zone},
          {folder_of(Sharing::region), disk.region},
          {folder_of(Sharing::all), std::string(kDisk) + "/all"}};
}

/// Translates a path of a node to its path in the sandbox. Deletes copied symbolic links along the path, because they
/// might lead to the real machine.
fs::path sandbox_path_without_links(const MachineDisk& disk, const std::string& path) {
  fs::path seen = disk.root, rest = path;
  for (const auto& [on_node, on_disk] : shared_folders(disk)) {
    if (!path.starts_with(on_node + "/")) continue;
    seen = on_disk;
    rest = path.substr(on_node.size());
  }
  for (const fs::path& name : rest.lexically_normal().relative_path()) {
    seen /= name;
    if (fs::is_symlink(seen)) fs::remove(seen);
  }
  return seen;
}

/// Creates a file or folder that anybody may write to, because the user of an image is not known.
void create_empty(const fs::path& path, const NodePath& wanted) {
  if (wanted.is_file)
    std::ofstream{path};
  else
    fs::create_directory(path);
  chmod(path.c_str(), wanted.is_file ? 0666 : 0777);
  unsigned user = 0, group = 0;
  if (std::sscanf(wanted.user.c_str(), "%u:%u", &user, &group) > 0 && chown(path.c_str(), user, group) != 0)
    throw Error(ExitCode::machine, fmt::format("{} cannot be given to the user {}", wanted.path, wanted.user));
}

}  // namespace

bool bind_mount(const std::string& from, const std::string& to, unsigned long flags) {
  std::error_code failed;
  fs::create_directories(fs::is_directory(from, failed) ? fs::path(to) : fs::path(to).parent_path(), failed);
  if (!fs::exists(to, failed)) std::ofstream{to};
  if (mount(from.c_str(), to.c_str(), nullptr, MS_BIND | (flags & MS_REC), nullptr) != 0) return false;
  return (flags & MS_RDONLY) == 0 ||
         mount(nullptr, to.c_str(), nullptr, MS_BIND | MS_REMOUNT | MS_RDONLY, nullptr) == 0;
}

void create_node_disks(Engines& engines, const planner::drills::RehearsalPlan& plan) {
  std::map<std::string, std::size_t> numbers;
  const auto folder = [&](const char* kind, const std::string& name) {
    return fmt::format("{}/{}-{}", kDisk, kind, numbers.emplace(name, numbers.size()).first->second);
  };
  fs::create_directories(kLayersOnDisk);
  for (Engine& engine : engines) {
    const planner::drills::RehearsedEngine& planned = plan.engines[engine.number];
    engine.disk = {folder("node", planned.name), folder("zone", planned.zone), folder("region", planned.region)};
    create_node_root(engine.disk->root);
    for (const auto& [on_node, on_disk] : shared_folders(*engine.disk)) fs::create_directories(on_disk);
  }
}

std::string enter_root(const MachineDisk& disk, const std::string& folder, const Programs& programs) {
  const std::string& root = disk.root;
  // Without private mounts, detaching the old root would also unmount the network namespaces of the sandbox.
  if (mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 || !bind_mount(root, root, 0)) return root;
  std::vector<std::string> read_only(kPathsOfPrograms.begin(), kPathsOfPrograms.end());
  read_only.insert(read_only.end(), programs.folders.begin(), programs.folders.end());
  for (const std::string& path : read_only)
    if (access(path.c_str(), F_OK) == 0 && !bind_mount(path, root + path, MS_RDONLY)) return path;
  for (const auto& [on_node, on_disk] : shared_folders(disk))
    if (!bind_mount(on_disk, root + on_node, 0)) return on_node;
  if (!bind_mount(kLayersOnDisk, root + kLayersOnNode, MS_RDONLY)) return kLayersOnNode;
  if (!bind_mount("/sys", root + "/sys", MS_REC)) return "/sys";  // The engine needs the control groups.
  if (!mount_new("proc", root + "/proc", nullptr)) return "/proc";
  if (!mount_devices(root)) return "/dev";
  if (!mount_new("tmpfs", root + "/run", "mode=755") || !bind_mount(folder, root + folder, 0)) return "/run";
  if (chdir(root.c_str()) != 0 || syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0 ||
      chdir("/") != 0)
    return "pivot_root";
  // The root becomes a shared mount, as under systemd.
  return mount(nullptr, "/", nullptr, MS_REC | MS_SHARED, nullptr) == 0 ? "" : "/";
}

void provide_paths(Engine& engine, const Programs& programs, std::vector<NodePath> paths) {
  for (const NodePath& wanted : paths)
    for (const std::string& on_node : planner::drills::paths_on_node(wanted, engine.name))
      if (!fs::exists(sandbox_path_without_links(*engine.disk, on_node))) engine.disk->provided.push_back(on_node);
  // Copies come first, and a folder comes before its contents.
  std::ranges::sort(paths, {}, [](const NodePath& each) { return std::pair(each.copy_of.empty(), each.path); });
  for (const NodePath& wanted : paths)
    for (const std::string& on_node : planner::drills::paths_on_node(wanted, engine.name)) {
      const fs::path path = sandbox_path_without_links(*engine.disk, on_node);
      if (fs::exists(path)) continue;
      fs::create_directories(path.parent_path());
      if (wanted.copy_of.empty() || !fs::exists(wanted.copy_of)) {
        create_empty(path, wanted);
        continue;
      }
      Command copy{{find_program(programs.path, "cp"), "-a", "-H", "-T", wanted.copy_of, path}, programs.environment};
      copy.limit = 600;
      expect_success(run_program(copy), "cp of " + wanted.copy_of);
    }
}

void remove_provided_paths(Engine& engine) {
  for (const std::string& on_node : engine.disk->provided)
    fs::remove_all(sandbox_path_without_links(*engine.disk, on_node));
  engine.disk->provided.clear();
}

}  // namespace rehearse
}  // namespace cli
