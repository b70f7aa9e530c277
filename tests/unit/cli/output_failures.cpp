// Tests writing with a failure injected at every system call and at every allocation.
//
// This program defines the system calls itself, so that every call of ours or of the standard library goes through it.
// Round k refuses the k-th call, for k = 1, 2, … until a round refuses nothing. After each round the folder must have
// the old or the new state, with the same names, bytes and modes, and no temporary files. In further rounds all calls
// after the k-th fail too. Either like a full disk, where renaming and removing still work; or like a disk that accepts
// no change, where undoing fails. Then the content of old files must survive.
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#include <dlfcn.h>
#include <doctest/doctest.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <new>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/output_files.hpp"
#include "cli/files/transaction.hpp"
#include "cli/files/write_files.hpp"
#include "cli/platform/platform.hpp"
#include "cli/run.hpp"
#include "tests/support/random_cases.hpp"

namespace fs = std::filesystem;
using planner::model::Artifact;

namespace {

enum Kind : unsigned { look = 1, read_it = 2, make = 4, write_it = 8, rename_it = 16, remove_it = 32, allocate = 64 };

/// Which calls fail: the k-th of these kinds, and optionally all later ones.
struct Refusal {
  unsigned kinds = 0;
  long k = 0;
  bool goes_on = false;
  int reason = EIO;
};

struct Watch {
  bool on = false;
  Refusal refusal;
  long dies = 0;     // the process ends before this call, counted over the kinds in `deadly`; 0: never
  long calls = 0;    // of those kinds
  long met = 0;      // number of matching calls
  long refused = 0;  // of them
  std::map<Kind, long>* seen = nullptr;
  bool plain_rename = false;  // like a network file system that cannot exchange two names
};
Watch watch;
bool no_hard_links = false;  // like FAT
int last_signal = 0;         // is raised in place of ending the process
unsigned deadly = ~unsigned{allocate};
bool names_synced = true;    // a folder was synced after the last change of a name

bool refuses(Kind kind) {
  if (!watch.on) return false;
  if ((kind & deadly) != 0 && ++watch.calls == watch.dies && (last_signal == 0 || raise(last_signal) != 0)) _exit(9);
  if (kind == rename_it) names_synced = false;
  if (watch.seen != nullptr) {
    watch.on = false;  // counting allocates
    ++(*watch.seen)[kind];
    watch.on = true;
  }
  if ((watch.refusal.kinds & kind) == 0) return false;
  ++watch.met;
  const bool refused = watch.refusal.goes_on ? watch.met >= watch.refusal.k : watch.met == watch.refusal.k;
  if (!refused) return false;
  ++watch.refused;
  errno = watch.refusal.reason;
  return true;
}

template <class Function>
Function* next(const char* name) {
  void* found = dlsym(RTLD_NEXT, name);
  if (found == nullptr) std::abort();
  return reinterpret_cast<Function*>(found);
}

Kind kind_of_open(int flags) { return (flags & O_CREAT) != 0 ? make : read_it; }

}  // namespace

extern "C" {

int open(const char* path, int flags, ...) {
  mode_t mode = 0;
  if ((flags & O_CREAT) != 0) {
    va_list rest;
    va_start(rest, flags);
    mode = va_arg(rest, mode_t);
    va_end(rest);
  }
  static const auto real = next<int(const char*, int, ...)>("open");
  return refuses(kind_of_open(flags)) ? -1 : real(path, flags, mode);
}
int openat(int folder, const char* path, int flags, ...) {
  mode_t mode = 0;
  if ((flags & O_CREAT) != 0) {
    va_list rest;
    va_start(rest, flags);
    mode = va_arg(rest, mode_t);
    va_end(rest);
  }
  static const auto real = next<int(int, const char*, int, ...)>("openat");
  return refuses(kind_of_open(flags)) ? -1 : real(folder, path, flags, mode);
}
FILE* fopen(const char* path, const char* mode) {
  static const auto real = next<FILE*(const char*, const char*)>("fopen");
  return refuses(*mode == 'r' ? read_it : make) ? nullptr : real(path, mode);
}
FILE* fopen64(const char* path, const char* mode) {
  static const auto real = next<FILE*(const char*, const char*)>("fopen64");
  return refuses(*mode == 'r' ? read_it : make) ? nullptr : real(path, mode);
}
ssize_t read(int file, void* to, size_t size) {
  static const auto real = next<ssize_t(int, void*, size_t)>("read");
  return refuses(read_it) ? -1 : real(file, to, size);
}
// A successful write accepts only half of its input, as POSIX allows.
ssize_t write(int file, const void* from, size_t size) {
  static const auto real = next<ssize_t(int, const void*, size_t)>("write");
  if (refuses(write_it)) return -1;
  return real(file, from, watch.on && size > 1 ? size / 2 : size);
}
ssize_t writev(int file, const iovec* parts, int count) {
  static const auto real = next<ssize_t(int, const iovec*, int)>("writev");
  return refuses(write_it) ? -1 : real(file, parts, count);
}
int close(int file) {
  static const auto real = next<int(int)>("close");
  const int closed = real(file);  // closes the file even when it reports a failure
  return refuses(write_it) ? -1 : closed;
}
// Never waits for the disk: these files need not outlive the machine, and there are thousands.
int fsync(int file) {
  if (refuses(write_it)) return -1;
  struct stat info {};
  if (fstat(file, &info) == 0 && S_ISDIR(info.st_mode)) names_synced = true;
  return 0;
}
int fchmod(int file, mode_t mode) noexcept {
  static const auto real = next<int(int, mode_t)>("fchmod");
  return refuses(write_it) ? -1 : real(file, mode);
}
int chmod(const char* path, mode_t mode) noexcept {
  static const auto real = next<int(const char*, mode_t)>("chmod");
  return refuses(write_it) ? -1 : real(path, mode);
}
int mkdir(const char* path, mode_t mode) noexcept {
  static const auto real = next<int(const char*, mode_t)>("mkdir");
  return refuses(make) ? -1 : real(path, mode);
}
char* mkdtemp(char* pattern) noexcept {
  static const auto real = next<char*(char*)>("mkdtemp");
  return refuses(make) ? nullptr : real(pattern);
}
int linkat(int from_folder, const char* from, int to_folder, const char* to, int flags) noexcept {
  static const auto real = next<int(int, const char*, int, const char*, int)>("linkat");
  if (no_hard_links) {
    errno = EPERM;
    return -1;
  }
  return refuses(rename_it) ? -1 : real(from_folder, from, to_folder, to, flags);
}
int rename(const char* from, const char* to) noexcept {
  static const auto real = next<int(const char*, const char*)>("rename");
  return refuses(rename_it) ? -1 : real(from, to);
}
int renameat2(int from_folder, const char* from, int to_folder, const char* to, unsigned flags) noexcept {
  static const auto real = next<int(int, const char*, int, const char*, unsigned)>("renameat2");
  if (watch.on && watch.plain_rename) {
    errno = EINVAL;
    return -1;
  }
  return refuses(rename_it) ? -1 : real(from_folder, from, to_folder, to, flags);
}
int unlink(const char* path) noexcept {
  static const auto real = next<int(const char*)>("unlink");
  return refuses(remove_it) ? -1 : real(path);
}
int rmdir(const char* path) noexcept {
  static const auto real = next<int(const char*)>("rmdir");
  return refuses(remove_it) ? -1 : real(path);
}
int lstat(const char* path, struct stat* info) noexcept {
  static const auto real = next<int(const char*, struct stat*)>("lstat");
  return refuses(look) ? -1 : real(path, info);
}
int stat(const char* path, struct stat* info) noexcept {
  static const auto real = next<int(const char*, struct stat*)>("stat");
  return refuses(look) ? -1 : real(path, info);
}

}  // extern "C"

void* operator new(std::size_t size) {
  if (refuses(allocate)) throw std::bad_alloc();
  if (void* memory = std::malloc(size == 0 ? 1 : size)) return memory;
  throw std::bad_alloc();
}
// AddressSanitizer has its own version of this form, whose memory must not reach std::free.
void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
  return refuses(allocate) ? nullptr : std::malloc(size == 0 ? 1 : size);
}
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace {

/// The content of a folder: name → type and content.
using Tree = std::map<std::string, std::string>;

std::string text_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

Tree tree_of(const fs::path& root) {
  Tree tree;
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    std::string& what = tree[entry.path().lexically_relative(root).string()];
    const fs::file_status status = entry.symlink_status();
    if (status.type() == fs::file_type::symlink)
      what = "link " + fs::read_symlink(entry.path()).string();
    else
      what = (status.type() == fs::file_type::directory ? "folder " : "file ") +
             std::to_string(static_cast<unsigned>(status.permissions())) + " " +
             (status.type() == fs::file_type::directory ? "" : text_of(entry.path()));
  }
  return tree;
}

/// A process that ended cannot remove the folders that it made.
Tree without_empty_folders(Tree tree) {
  for (auto at = tree.rbegin(); at != tree.rend();) {
    const auto next = tree.upper_bound(at->first);
    const bool empty = next == tree.end() || !next->first.starts_with(at->first + "/");
    if (at->second.starts_with("folder") && empty)
      at = std::make_reverse_iterator(tree.erase(std::prev(at.base())));
    else
      ++at;
  }
  return tree;
}

std::set<std::string> contents_of(const fs::path& root) {
  std::set<std::string> contents;
  for (const auto& entry : fs::recursive_directory_iterator(root))
    if (entry.symlink_status().type() == fs::file_type::regular) contents.insert(text_of(entry.path()));
  return contents;
}

std::size_t open_files() {
  std::size_t count = 0;
  for ([[maybe_unused]] const auto& entry : fs::directory_iterator("/proc/self/fd")) ++count;
  return count;
}

struct Folder {
  fs::path path;
  Folder() {
    std::string pattern = (fs::temp_directory_path() / "swarmplan-test-XXXXXX").string();
    REQUIRE(mkdtemp(pattern.data()) != nullptr);
    path = pattern;
  }
  ~Folder() {
    std::error_code ignored;
    fs::remove_all(path, ignored);
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
};

/// Prepares a folder, then writes into it.
struct Scene {
  const char* name;
  const char* plan;  // the folder of the plan; null: files of the user
  std::function<void(const fs::path&)> prepare;
  std::function<void(const fs::path&)> act;
};

enum class End { done, refused, out_of_memory, other };

bool plain_rename = false;

End watched(const Scene& scene, const fs::path& root, const Refusal& refusal, std::map<Kind, long>* seen = nullptr) {
  End end = End::done;
  watch = {true, refusal, 0, 0, 0, 0, seen, plain_rename};
  try {
    scene.act(root);
  } catch (const cli::Error& error) {
    end = error.exit_code == cli::ExitCode::machine ? End::refused : End::other;
  } catch (const std::bad_alloc&) {
    end = End::out_of_memory;
  } catch (const std::exception&) {
    end = End::other;
  }
  watch.on = false;
  return end;
}

void write(const fs::path& path, const std::string& content) { std::ofstream(path, std::ios::binary) << content; }

const std::string kStack = "# Printed by swarmplan\n", kScript = "#!/usr/bin/env bash\n" + kStack;
const std::vector<Artifact> kOld{{"edge.yml", kStack + "no longer made\n", false},
                                 {"report.txt", "This is the plan, not the live swarm.\n", false},
                                 {"stack.yml", kStack + "old\n", false},
                                 {"dns.csv", "to be edited\n", false},
                                 {"labels.sh", kScript + "old\n", true}};
const std::vector<Artifact> kNew{{"report.txt", "This is the plan, not the live swarm.\n", false},
                                 {"stack.yml", kStack + "new\n", false},
                                 {"labels.sh", kScript + "new\n", true},
                                 {"NEXT.md", "# a: what to do next\n" + std::string(5000, 'x'), false}};

/// Acts in a process that ends at its k-th call. Returns false if it needs fewer.
bool ends_at_call(const Scene& scene, const fs::path& root, long k) {
  const pid_t child = fork();
  if (child == 0) {
    watch = {true, {}, k, 0, 0, 0, nullptr, plain_rename};
    scene.act(root);
    _exit(0);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  return WIFSIGNALED(status) ? WTERMSIG(status) == last_signal : WEXITSTATUS(status) == 9;
}

const std::vector<std::string> kInOrderOfWriting{"new/db/stack.yml", "first.yml", "sub/second.yml", "third.yml"};

void write_one(const cli::FileWrite& file) { cli::write_files({&file, 1}); }

/// Does what a command does before it reads a file that it may rewrite. Returns what it says.
std::string undo_before_reading(const fs::path& file) {
  std::stringstream said;
  cli::Streams streams{said, said, said};
  cli::undo_interrupted_write(file, streams);
  return said.str();
}

Scene several_files() {
  const auto prepare = [](const fs::path& root) {
    fs::create_directory(root / "sub");
    for (const char* name : {"first.yml", "sub/second.yml", "third.yml"}) write(root / name, "the old text\n");
    fs::create_symlink("third.yml", root / "link.yml");
  };
  const auto act = [](const fs::path& root) {
    const planner::intake::Input old{"the old text\n"};
    cli::write_changed_files(std::vector<cli::ChangedFile>{{root / "first.yml", old, "short\n"},
                                                           {root / "sub/second.yml", old, "a text that is longer\n"},
                                                           {root / "new/db/stack.yml", std::nullopt, "new\n", true},
                                                           {root / "link.yml", old, "linked\n"}});
  };
  return {"several files", nullptr, prepare, act};
}

std::vector<Scene> scenes() {
  const auto plan = [](const char* where, bool force) {
    return [where, force](const fs::path& root) { cli::write_artifacts((root / where).string(), kNew, force); };
  };
  const auto format = [](const fs::path& root) {
    write_one({root / "spec.toml", "[a]\n", {}, true, "the old text\n"});
  };
  const auto with_hard_link = [](const char* text) {
    return [text](const fs::path& root) {
      write(root / "spec.toml", text);
      fs::create_hard_link(root / "spec.toml", root / "other.toml");
    };
  };
  return {
      {"a folder below folders that are not there", "a/b/plan", [](const fs::path&) {}, plan("a/b/plan", false)},
      {"over an older plan: files change, stay, come, go, and one that was edited stays", "plan",
       [](const fs::path& root) {
         cli::write_artifacts((root / "plan").string(), kOld, false);
         write(root / "plan/dns.csv", "mine\n");
         write(root / "plan/notes.txt", "mine too\n");
       },
       plan("plan", false)},
      {"by force over a stranger's file and over a link", "plan",
       [](const fs::path& root) {
         fs::create_directory(root / "plan");
         write(root / "elsewhere", "theirs\n");
         write(root / "plan/labels.sh", "a stranger's\n");
         fs::create_symlink("../elsewhere", root / "plan/stack.yml");
       },
       plan("plan", true)},
      {"one file, new", nullptr, [](const fs::path&) {},
       [](const fs::path& root) { write_one({root / "spec.toml", "[a]\n"}); }},
      {"one file, replaced", nullptr, [](const fs::path& root) { write(root / "spec.toml", "old\n"); },
       [](const fs::path& root) { write_one({root / "spec.toml", "[a]\n", {}, true}); }},
      {"one file, read and rewritten", nullptr,
       [](const fs::path& root) { write(root / "spec.toml", "the old text\n"); }, format},
      {"one file with a hard link", nullptr, with_hard_link("the old text\n"), format},
      several_files(),
  };
}

struct States {
  Tree before, after;
};

States states_of(const Scene& scene) {
  const Folder folder;
  scene.prepare(folder.path);
  States states{tree_of(folder.path), {}};
  REQUIRE(watched(scene, folder.path, {}) == End::done);
  states.after = tree_of(folder.path);
  REQUIRE(states.before != states.after);
  for (const auto& [name, what] : states.after) CHECK(name.find(".swarmplan-manifest") == name.find(".swarmplan-"));
  return states;
}

/// A sample has the first ten calls, and then every seventh.
long call_after(long k) { return k + (planner::test::only_sample() && k >= 10 ? 7 : 1); }

/// Runs rounds until one refuses nothing. Returns the number of failures.
long rounds(const Scene& scene, Refusal refusal, End expected,
            const std::function<void(const fs::path&, End, long)>& judge) {
  long failures = 0;
  for (refusal.k = 1;; refusal.k = call_after(refusal.k), ++failures) {
    const Folder folder;
    scene.prepare(folder.path);
    const std::size_t files = open_files();
    const End end = watched(scene, folder.path, refusal);
    const long refused = watch.refused;
    CAPTURE(refusal.k);
    CHECK(open_files() == files);
    CHECK((end == End::done || end == expected));
    if (refused == 0) {
      CHECK(end == End::done);
      return failures;
    }
    judge(folder.path, end, refused);
    REQUIRE(refusal.k < 10000);
  }
}

/// Runs the program in `root`, and returns its exit code.
int run_in(const fs::path& root, const std::vector<std::string>& arguments) {
  const fs::path before = fs::current_path();
  fs::current_path(root);
  std::stringstream in, out;
  const int code = cli::run(arguments, {in, out, out});
  fs::current_path(before);
  return code;
}

/// The commands that write files of the user. `report --fix` changes files in three folders, one of them new.
std::vector<Scene> commands() {
  const auto project = [](const fs::path& root) {
    fs::create_directory(root / "app");
    write(root / "cluster.toml",
          "[fra]\na={managers=1,workers=1}\nb={managers=1,workers=1}\nc={managers=1,workers=1}\n"
          "[goals]\napplication={zone=1}\n[stack]\ncompose='app/compose.yml'\n"
          "[services.db]\nwhere='node.hostname == fra-a-worker-1'\n");
    write(root / "app/compose.yml",
          "services:\n  web:\n    image: web:1\n    environment: {URL: 'postgres://postgres@db/shop'}\n"
          "    deploy: {replicas: 2}\n  db:\n    image: postgres:17\n    environment: {POSTGRES_PASSWORD: made-up}\n"
          "    volumes: ['data:/var/lib/postgresql/data']\nvolumes:\n  data:\n");
  };
  const auto stacks = [](const fs::path& root) {
    for (const char* folder : {"a", "b\nc"}) {
      fs::create_directory(root / folder);
      write(root / folder / "stack.yml", "services:\n  web:\n    image: web:1\n    environment:\n      PRICE: 5$\n");
    }
  };
  const auto command = [](const std::vector<std::string>& arguments) {
    return [arguments](const fs::path& root) { run_in(root, arguments); };
  };
  return {{"report --fix", nullptr, project, command({"report", "--fix"})},
          {"lint --fix", nullptr, stacks, command({"lint", "--fix", "."})},
          {"fmt --write", nullptr, project, command({"fmt", "--write"})},
          {"lint --write-baseline", nullptr, stacks, command({"lint", "a", "--write-baseline", "known.txt"})},
          {"diagram -o", nullptr, project, command({"diagram", "-o", "cluster.svg"})},
          {"init --recipe", nullptr, [](const fs::path&) {}, command({"init", "--recipe", "redis"})}};
}

/// Ends the change of several files after the first that it replaces.
void interrupt_several_files(const fs::path& root) {
  for (long k = 1;; ++k) {
    several_files().prepare(root);
    REQUIRE(ends_at_call(several_files(), root, k));
    if (text_of(root / "first.yml") == "short\n") return;
    fs::remove_all(root);
    fs::create_directory(root);
  }
}

/// Ends `report --fix` after it has replaced its files, and before it has removed its list.
void interrupt_fix(const fs::path& root) {
  const Scene scene = commands().front();
  deadly = remove_it;
  scene.prepare(root);
  REQUIRE(ends_at_call(scene, root, 1));
  deadly = ~unsigned{allocate};
}

constexpr unsigned kCalls = look | read_it | make | write_it | rename_it;

}  // namespace

TEST_CASE("all system calls for writing go through this program") {
  const Scene scene = scenes()[1];
  const Folder folder;
  scene.prepare(folder.path);
  std::map<Kind, long> seen;
  REQUIRE(watched(scene, folder.path, {}, &seen) == End::done);
  CHECK(seen[look] > 5);
  CHECK(seen[read_it] > 5);
  CHECK(seen[make] >= 5);       // the temporary folder, and files for three artifacts and the manifest
  CHECK(seen[write_it] >= 12);  // each in two parts or more, and closed
  CHECK(seen[rename_it] >= 6);
  CHECK(seen[remove_it] >= 5);
  CHECK(seen[allocate] > 50);
}

TEST_CASE("one failed call leaves the old state or the new one, never a mixture") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const States states = states_of(scene);
    for (const int reason : {EIO, ENOSPC, EDQUOT}) {
      const long count =
          rounds(scene, {kCalls, 0, false, reason}, End::refused, [&](const fs::path& root, End end, long) {
            CHECK(tree_of(root) == (end == End::done ? states.after : states.before));
          });
      CHECK(count >= 4);
    }
  }
}

TEST_CASE("the same where two names cannot be exchanged at once") {
  plain_rename = true;
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const States states = states_of(scene);
    rounds(scene, {kCalls, 0, false, EIO}, End::refused, [&](const fs::path& root, End end, long) {
      CHECK(tree_of(root) == (end == End::done ? states.after : states.before));
    });
  }
  plain_rename = false;
}

TEST_CASE("a process that ends at any call leaves the old plan or the new one to the next run") {
  for (const bool plain : {false, true}) {
    plain_rename = plain;
    for (const Scene& scene : scenes()) {
      if (!scene.plan || (plain && std::string(scene.plan) != "plan")) continue;
      CAPTURE(scene.name);
      const States states = states_of(scene);
      int old = 0;
      bool ended = true;
      for (long k = 1; ended; k = call_after(k)) {
        CAPTURE(k);
        const Folder folder;
        scene.prepare(folder.path);
        ended = ends_at_call(scene, folder.path, k);
        { const cli::Transaction next(folder.path / scene.plan); }
        const Tree tree = without_empty_folders(tree_of(folder.path));
        old += tree == without_empty_folders(states.before);
        CHECK((tree == without_empty_folders(states.before) || tree == states.after));
        scene.act(folder.path);
        CHECK(tree_of(folder.path) == states.after);
        REQUIRE(k < 10000);
      }
      CHECK(old > 5);
    }
  }
  plain_rename = false;
}

TEST_CASE("a process that ends while it replaces a file leaves the old or the new, and the next run cleans up") {
  for (const Scene& scene : scenes()) {
    if (scene.plan) continue;
    CAPTURE(scene.name);
    const States states = states_of(scene);
    if (!states.before.contains("spec.toml")) continue;
    bool ended = true, littered = false;
    for (long k = 1; ended; ++k) {
      CAPTURE(k);
      const Folder folder;
      scene.prepare(folder.path);
      ended = ends_at_call(scene, folder.path, k);
      Tree tree = tree_of(folder.path);
      littered = littered || tree.size() > states.before.size();
      CHECK((tree["spec.toml"] == states.before.at("spec.toml") || tree["spec.toml"] == states.after.at("spec.toml")));
      undo_before_reading(folder.path / "spec.toml");
      if (tree_of(folder.path) == states.before) scene.act(folder.path);
      CHECK(tree_of(folder.path) == states.after);
    }
    CHECK(littered);
  }
}

TEST_CASE("a process that ends among several files has changed them in their order, and is undone from any folder") {
  const Scene scene = several_files();
  for (const bool plain : {false, true}) {
    plain_rename = plain;
    States states = states_of(scene);
    std::set<std::size_t> counts;
    bool ended = true;
    for (long k = 1; ended; ++k) {
      CAPTURE(k);
      const Folder folder;
      scene.prepare(folder.path);
      ended = ends_at_call(scene, folder.path, k);
      Tree tree = tree_of(folder.path);
      std::size_t changed = 0;
      for (const std::string& name : kInOrderOfWriting) {
        changed += tree[name] == states.after[name];
        CHECK((tree[name] == states.after[name] || tree[name] == states.before[name]));
      }
      counts.insert(changed);
      for (std::size_t i = 0; i < changed; ++i) CHECK(tree[kInOrderOfWriting[i]] == states.after[kInOrderOfWriting[i]]);

      const std::string said = undo_before_reading(folder.path / kInOrderOfWriting[static_cast<std::size_t>(k) % 4]);
      if (changed > 0 && changed < kInOrderOfWriting.size()) CHECK(said.find("was interrupted") != std::string::npos);
      tree = tree_of(folder.path);
      const Tree& whole = changed > 0 && said.empty() ? states.after : states.before;
      for (const std::string& name : kInOrderOfWriting) CHECK(tree[name] == whole.at(name));
    }
    CHECK(counts.size() == kInOrderOfWriting.size() + 1);
  }
  plain_rename = false;
}

TEST_CASE("after a command has ended at any change of a name, the same command gives the whole result") {
  deadly = make | rename_it | remove_it;  // Commands are slow. The tests above also end processes at the other calls.
  for (const bool plain : {false, true}) {
    plain_rename = plain;
    for (const Scene& scene : commands()) {
      CAPTURE(scene.name);
      const States states = states_of(scene);
      bool ended = true;
      for (long k = 1; ended; k = call_after(k)) {
        CAPTURE(k);
        const Folder folder;
        scene.prepare(folder.path);
        ended = ends_at_call(scene, folder.path, k);
        scene.act(folder.path);
        CHECK(tree_of(folder.path) == states.after);
      }
    }
  }
  plain_rename = false;
  deadly = ~unsigned{allocate};
}

TEST_CASE("a process that ends while it undoes an interrupted change leaves that to the next") {
  const Scene undoing{"undoing", nullptr, {}, [](const fs::path& root) { undo_before_reading(root / "first.yml"); }};
  const Tree before = states_of(several_files()).before;
  const Folder folder;
  interrupt_several_files(folder.path);
  for (long k = 1; ends_at_call(undoing, folder.path, k);) ++k;
  for (const std::string& name : kInOrderOfWriting) undo_before_reading(folder.path / name);
  CHECK(without_empty_folders(tree_of(folder.path)) == before);
}

TEST_CASE("an interrupted change is not undone if one of its files was edited since, and the old text stays") {
  const Folder folder;
  interrupt_several_files(folder.path);
  write(folder.path / "first.yml", "my edit\n");
  const Tree edited = tree_of(folder.path);
  CHECK_THROWS_WITH(undo_before_reading(folder.path / "sub/second.yml"), doctest::Contains("first.yml: was edited"));
  CHECK(tree_of(folder.path) == edited);
  fs::remove_all(folder.path / ".swarmplan-journal");  // as the message says
  undo_before_reading(folder.path / "sub/second.yml");
  CHECK(text_of(folder.path / "first.yml") == "my edit\n");
  CHECK_FALSE(fs::exists(folder.path / "sub/.swarmplan-journal"));
}

TEST_CASE("the journal of another user stays, and nothing is undone") {
  if (geteuid() != 0) {
    MESSAGE("not tried: only root can act as another user");
    return;
  }
  const Folder folder;
  interrupt_several_files(folder.path);
  fs::permissions(folder.path, fs::perms::all);
  REQUIRE(chown((folder.path / "sub/.swarmplan-journal").c_str(), 1234, 1234) == 0);
  const Tree left = tree_of(folder.path);
  CHECK_THROWS_WITH(undo_before_reading(folder.path / "first.yml"), doctest::Contains("user with ID 1234"));
  CHECK(run_in(folder.path, {"lint", "--fix", "first.yml"}) == 3);
  REQUIRE(seteuid(1235) == 0);
  CHECK_THROWS_WITH(undo_before_reading(folder.path / "first.yml"), doctest::Contains("user with ID 0"));
  REQUIRE(seteuid(0) == 0);
  CHECK(tree_of(folder.path) == left);
}

TEST_CASE("nothing is undone if the list names a file whose journal is not linked with it") {
  const Folder folder;
  interrupt_several_files(folder.path);
  REQUIRE(fs::remove(folder.path / ".swarmplan-journal/.others"));
  const Tree left = tree_of(folder.path);
  CHECK_THROWS_WITH(undo_before_reading(folder.path / "first.yml"), doctest::Contains("is not linked with"));
  CHECK(tree_of(folder.path) == left);
}

TEST_CASE("git ignores a journal, and a file that has its old text again does not stop the undoing") {
  const Folder folder;
  interrupt_several_files(folder.path);
  CHECK(text_of(folder.path / "sub/.swarmplan-journal/.gitignore") == "*\n");
  fs::remove(folder.path / "first.yml");
  write(folder.path / "first.yml", "the old text\n");
  undo_before_reading(folder.path / "first.yml");
  CHECK(without_empty_folders(tree_of(folder.path)) == states_of(several_files()).before);
}

TEST_CASE("a command writes nothing if it undoes an interrupted --fix after it has read its input") {
  const Tree before = states_of(commands().front()).before;
  const std::vector<std::vector<std::string>> writers{
      {"diagram", "-o", "cluster.svg"}, {"lint", "--write-baseline", "known.txt"}, {"plan", "-o", "app"}};
  for (const std::vector<std::string>& command : writers) {
    CAPTURE(command.front());
    const Folder folder;
    interrupt_fix(folder.path);
    CHECK(run_in(folder.path, command) == 3);
    CHECK(without_empty_folders(tree_of(folder.path)) == before);
    CHECK(run_in(folder.path, command) == 0);
  }
}

TEST_CASE("lint --fix of a folder does not miss the new files of an interrupted --fix") {
  const Folder untouched, folder;
  commands().front().prepare(untouched.path);
  interrupt_fix(folder.path);
  CHECK(run_in(folder.path, {"lint", "--fix", "."}) == run_in(untouched.path, {"lint", "--fix", "."}));
  CHECK(without_empty_folders(tree_of(folder.path)) == tree_of(untouched.path));
}

TEST_CASE("a file stays if its old text was deleted from the journal") {
  const Folder folder;
  interrupt_several_files(folder.path);
  REQUIRE(fs::remove(folder.path / ".swarmplan-journal" / (cli::kUsesLinux ? "first.yml.swap" : "first.yml.old")));
  undo_before_reading(folder.path / "first.yml");
  CHECK(text_of(folder.path / "first.yml") == "short\n");
}

TEST_CASE("--fix on a full or read-only disk exits with 3 and changes nothing") {
  const Scene scene = commands().front();
  const Folder folder;
  scene.prepare(folder.path);
  const Tree before = tree_of(folder.path);
  const Refusal full{make, 8, true, ENOSPC}, read_only{make | rename_it | remove_it, 1, true, EROFS};
  for (const Refusal& refusal : {full, read_only}) {
    watch = {true, refusal, 0, 0, 0, 0, nullptr, false};
    const int code = run_in(folder.path, {"report", "--fix"});
    watch.on = false;
    CHECK(code == 3);
    CHECK(tree_of(folder.path) == before);
  }
}

TEST_CASE("a signal at any call ends the process when several files are all old or all new") {
  const Scene scene = several_files();
  const States states = states_of(scene);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    const auto handler = std::signal(signal, SIG_DFL);
    last_signal = signal;
    int complete = 0;
    bool ended = true;
    for (long k = 1; ended; ++k) {
      CAPTURE(k);
      const Folder folder;
      scene.prepare(folder.path);
      ended = ends_at_call(scene, folder.path, k);
      const Tree tree = tree_of(folder.path);
      complete += tree == states.after;
      CHECK((tree == states.before || tree == states.after));
    }
    CHECK(complete > 20);
    std::signal(signal, handler);
  }
  last_signal = 0;
}

TEST_CASE("if a change of several files cannot be undone, the message says where the old text is") {
  const Scene scene = several_files();
  const Folder folder;
  scene.prepare(folder.path);
  watch = {true, {rename_it, cli::kUsesLinux ? 4 : 5, true, EROFS}, 0, 0, 0, 0, nullptr, false};
  std::string message;
  try {
    scene.act(folder.path);
  } catch (const cli::Error& error) {
    message = error.what();
  }
  watch.on = false;
  CAPTURE(message);
  CHECK(message.find("are in " + (folder.path / ".swarmplan-journal").string()) != std::string::npos);
  CHECK(text_of(folder.path / "first.yml") == "short\n");
  undo_before_reading(folder.path / "first.yml");
  CHECK(text_of(folder.path / "first.yml") == "the old text\n");
}

TEST_CASE("the folder is synced after the last change of a name") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    states_of(scene);
    CHECK(names_synced);
  }
}

TEST_CASE("a file is created and replaced where there are no hard links, also with only a plain rename") {
  for (const bool only_rename : {false, true}) {
    const Folder folder;
    no_hard_links = true;
    watch = {true, {}, 0, 0, 0, 0, nullptr, only_rename};
    CHECK_NOTHROW(write_one({folder.path / "spec.toml", "old\n"}));
    CHECK_NOTHROW(write_one({folder.path / "spec.toml", "[a]\n", {}, true, "old\n"}));
    watch.on = no_hard_links = false;
    CHECK(text_of(folder.path / "spec.toml") == "[a]\n");
  }
}

TEST_CASE("a copy of a folder that an interrupted run left is repaired too") {
  const Scene scene = scenes()[1];
  const States states = states_of(scene);
  int repaired = 0;
  for (long k = 1; k < 200; ++k) {
    const Folder folder;
    scene.prepare(folder.path);
    const pid_t child = fork();
    if (child == 0) {
      watch = {true, {}, k, 0, 0, 0, nullptr, false};
      scene.act(folder.path);
      _exit(0);
    }
    int status = 0;
    REQUIRE(waitpid(child, &status, 0) == child);
    if (WEXITSTATUS(status) != 9) break;
    const Folder copy;
    fs::copy(folder.path, copy.path, fs::copy_options::recursive);
    bool recovered = false;
    {
      const cli::Transaction next(copy.path / scene.plan);
      recovered = next.recovered();
    }
    repaired += recovered;
    CAPTURE(k);
    const Tree tree = tree_of(copy.path);
    CHECK((tree == states.before || tree == states.after));
  }
  CHECK(repaired > 5);
}

TEST_CASE("an interrupted call is repeated") {
  const Scene scene = scenes()[1];
  const States states = states_of(scene);
  rounds(scene, {write_it, 0, false, EINTR}, End::refused, [&](const fs::path& root, End end, long) {
    CHECK(tree_of(root) == (end == End::done ? states.after : states.before));
  });
}

TEST_CASE("a full disk leaves the old state") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const States states = states_of(scene);
    for (const int reason : {ENOSPC, EDQUOT}) {
      int old = 0;
      rounds(scene, {make | write_it, 0, true, reason}, End::refused, [&](const fs::path& root, End end, long) {
        old += end == End::refused;
        CHECK(tree_of(root) == (end == End::done ? states.after : states.before));
      });
      CHECK(old >= 3);
    }
  }
}

TEST_CASE("a read-only disk loses no old content, and the message names the folder") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const Folder untouched;
    scene.prepare(untouched.path);
    const std::set<std::string> old = contents_of(untouched.path);
    rounds(scene, {make | write_it | rename_it | remove_it, 0, true, EROFS}, End::refused,
           [&](const fs::path& root, End end, long) {
             if (end == End::done) return;
             const std::set<std::string> now = contents_of(root);
             for (const std::string& content : old) CHECK(now.contains(content));
           });
  }
  const Scene scene = scenes()[1];
  const Folder folder;
  scene.prepare(folder.path);
  watch = {true, {rename_it, 4, true, EROFS}, 0, 0, 0, 0, nullptr, false};
  std::string message;
  try {
    scene.act(folder.path);
  } catch (const cli::Error& error) {
    message = error.what();
  }
  watch.on = false;
  CAPTURE(message);
  const std::size_t at = message.find("are in ");
  REQUIRE(at != std::string::npos);
  const fs::path kept = message.substr(at + 7, message.find(';', at) - at - 7);
  CHECK(text_of(kept / (cli::kUsesLinux ? "stack.yml" : "stack.yml.old")) == kStack + "old\n");
}

TEST_CASE("a failed removal leaves the new state or the old one, and at most our temporary folder") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const States states = states_of(scene);
    rounds(scene, {remove_it, 0, false, EIO}, End::refused, [&](const fs::path& root, End end, long) {
      Tree tree = tree_of(root);
      std::erase_if(tree, [](const auto& entry) {
        return entry.first.find(".swarmplan-") != entry.first.find(".swarmplan-manifest");
      });
      CHECK(tree == (end == End::done ? states.after : states.before));
    });
  }
}

TEST_CASE("a failed allocation, or all from one on, leaves the old state") {
  for (const Scene& scene : scenes()) {
    CAPTURE(scene.name);
    const States states = states_of(scene);
    for (const bool goes_on : {false, true}) {
      CAPTURE(goes_on);
      const long count =
          rounds(scene, {allocate, 0, goes_on, ENOMEM}, End::out_of_memory, [&](const fs::path& root, End end, long) {
            CHECK(end == End::out_of_memory);
            CHECK(tree_of(root) == states.before);
          });
      CHECK(count >= 3);
    }
  }
}
