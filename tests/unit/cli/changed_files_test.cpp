// These tests check how changes to several of the user's files are written together or printed as a patch.
// tests/unit/cli/output_failures.cpp injects failures.
#include "cli/files/changed_files.hpp"

#include <doctest/doctest.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/files/input_text.hpp"
#include "planner/base/text/shell_word.hpp"
#include "tests/support/attributes.hpp"
#include "tests/support/other_programs.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::changed_files_test {
namespace {

namespace fs = std::filesystem;
using Files = std::vector<ChangedFile>;

void save(const fs::path& path, const std::string& bytes) {
  fs::create_directories(fs::absolute(path).parent_path());
  std::ofstream(path, std::ios::binary) << bytes;
}

/// Reads the file, and replaces the word "old" in it.
ChangedFile changed(const std::string& path, const std::string& word = "new") {
  std::istringstream nothing;
  ChangedFile file{path, open_input(path, nothing), ""};
  file.text = file.before->text;
  file.text.replace(file.text.find("old"), 3, word);
  return file;
}

ChangedFile saved_and_changed(const std::string& path, const std::string& bytes = "a: old\n") {
  save(path, bytes);
  return changed(path);
}

/// Maps each path below the working folder to its content, or to "link" or "folder".
std::map<std::string, std::string> tree() {
  std::map<std::string, std::string> found;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator("."))
    found[entry.path().string()] = entry.is_symlink()     ? "link"
                                   : entry.is_directory() ? "folder"
                                                          : read_file(entry.path());
  return found;
}

/// Returns the error from writing `files`, and checks that nothing on disk has changed.
std::string refusal_of(const Files& files) {
  const auto before = tree();
  std::string message;
  try {
    write_changed_files(files);
  } catch (const Error& error) {
    message = error.what();
  }
  CHECK(tree() == before);
  return message;
}

Outcome patch_of(const Files& files, bool terminal = false) {
  std::istringstream in;
  std::ostringstream out, err;
  Streams streams{in, out, err};
  streams.colour_out = terminal;
  if (terminal) streams.columns_out = 80;
  print_patch(files, streams);
  return {0, out.str(), err.str()};
}

bool succeeds(const std::string& command) {
  const std::string without_settings = "env -i PATH=\"$PATH\" GIT_CONFIG_NOSYSTEM=1 ";
  return std::system((without_settings + command + " >/dev/null 2>&1").c_str()) == 0;
}

bool applies(const std::string& program, const std::string& patch) {
  const TemporaryFolder elsewhere;
  return succeeds(program + " < " + planner::text::shell_word(elsewhere.write("patch", patch)));
}

/// Saves files with unusual names and formats in the working folder, and returns changes to them.
Files files_of_every_kind() {
  Files files{saved_and_changed("app/first.yml"),  // The working folder is also called app.
              saved_and_changed("crlf.yml", "a: 1\r\nb: old\r\nc: 3\r\n"),
              saved_and_changed("mark.yml", "\xEF\xBB\xBFkey: old\n"),
              saved_and_changed("no-end.yml", "a: 1\nb: old"),
              saved_and_changed("./dot.yml"),
              saved_and_changed(fs::absolute("sub/absolute.yml")),
              {"new/deep folder/stack.yml", std::nullopt, "a: 1\n"},
              {"new/no-end", std::nullopt, "a"}};
  for (const char* name : {"a b.yml", "größe ü.yml"}) files.push_back(saved_and_changed(name));
#ifdef __linux__  // The patch of macOS reads no quoted names, and its disks refuse a name that is not UTF-8.
  for (const char* name : {"\"it's\".yml", "back\\slash", "tab\there", "end ", "\xFF.yml"})
    files.push_back(saved_and_changed(name));
#endif
  save("real/target.yml", "a: old\n");
  save("real/inside.yml", "a: old\n");
  fs::create_symlink("real/target.yml", "link.yml");
  fs::create_directory_symlink("real", "linked");
  for (const char* name : {"link.yml", "real/target.yml", "linked/inside.yml"}) files.push_back(changed(name));
  return files;
}

struct InFolder {
  TemporaryFolder folder;
  WorkingFolder working{folder.path};
};

}  // namespace

TEST_CASE_FIXTURE(InFolder, "changed files keep their mode, symbolic links, attributes and mark") {
  save("mode.yml", "a: old\n");
  fs::permissions("mode.yml", fs::perms(0640));
  const bool got_attribute = add_attribute("mode.yml");
  fs::create_symlink("mode.yml", "link.yml");
  save("sub/one.yml", "a: old\n");
  fs::create_hard_link("sub/one.yml", "two.yml");
  write_changed_files(Files{changed("link.yml"),
                            changed("sub/one.yml", "1"),
                            saved_and_changed("with-mark.yml", "\xEF\xBB\xBFold\r\n"),
                            {"db/a/stack.yml", std::nullopt, "secret\n", true}});
  CHECK(tree() == std::map<std::string, std::string>{{"./db", "folder"},
                                                     {"./db/a", "folder"},
                                                     {"./db/a/stack.yml", "secret\n"},
                                                     {"./link.yml", "link"},
                                                     {"./mode.yml", "a: new\n"},
                                                     {"./sub", "folder"},
                                                     {"./sub/one.yml", "a: 1\n"},
                                                     {"./two.yml", "a: old\n"},
                                                     {"./with-mark.yml", "\xEF\xBB\xBFnew\r\n"}});
  CHECK(fs::status("mode.yml").permissions() == fs::perms(0640));
  CHECK(fs::status("db/a/stack.yml").permissions() == fs::perms(0600));
  CHECK(has_attribute("mode.yml") == got_attribute);
}

TEST_CASE_FIXTURE(InFolder, "one file that is refused keeps all others from changing") {
  Files files{saved_and_changed("a.yml"), {"new/stack.yml", std::nullopt, "x\n"}, saved_and_changed("sub/b.yml")};
  std::string expected;
  SUBCASE("read-only") {
    fs::permissions("sub/b.yml", fs::perms(0444));
    expected = "sub/b.yml: is read-only";
  }
  SUBCASE("edited") {
    save("sub/b.yml", "a: mine\n");
    expected = "sub/b.yml: was changed while";
  }
  SUBCASE("removed") {
    fs::remove("sub/b.yml");
    expected = "sub/b.yml: was changed while";
  }
  SUBCASE("a new file exists") {
    files.push_back({"sub/c.yml", std::nullopt, "x\n"});
    fs::create_symlink("nowhere", "sub/c.yml");
    expected = "sub/c.yml: exists already";
  }
  SUBCASE("a file is in the place of a folder") {
    files.push_back({"a.yml/c.yml", std::nullopt, "x\n"});
    expected = fs::canonical("a.yml").string() + ": cannot be created as a folder: Not a directory";
  }
  SUBCASE("something would be lost") {
    files.back().before->form.coloured_line = 1;
    expected = "sub/b.yml: was not changed, because";
  }
  const std::string message = refusal_of(files);
  CAPTURE(message);
  CHECK(message.starts_with(expected));
}

TEST_CASE_FIXTURE(InFolder, "two names of one file are refused unless they get the same text") {
  save("a.yml", "a: old\n");
  fs::create_symlink("a.yml", "soft.yml");
  fs::create_hard_link("a.yml", "hard.yml");
  for (const std::string name : {"./a.yml", "soft.yml"}) {
    const Files files{changed("a.yml"), changed(name, "other")};
    CHECK(refusal_of(files).starts_with("a.yml and " + name + " are the same file"));
    CHECK_THROWS_AS(patch_of(files), Error);
  }
  CHECK(refusal_of({{"n/x", std::nullopt, "1"}, {"./n/x", std::nullopt, "2"}}).starts_with("n/x and ./n/x are the"));
  write_changed_files(Files{changed("a.yml"), changed("soft.yml"), changed("hard.yml")});
  CHECK(read_file("hard.yml") == "a: new\n");
}

TEST_CASE_FIXTURE(InFolder, "a text that is too large for the limit of the process changes no file") {
  const Files files{saved_and_changed("a.yml"), {"new/large.yml", std::nullopt, std::string(5000, 'x')}};
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_FSIZE, &before) == 0);
  const rlimit small{1000, before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  REQUIRE(setrlimit(RLIMIT_FSIZE, &small) == 0);
  const std::string message = refusal_of(files);
  setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, handler);
  CHECK(message == "new/large.yml: cannot be written: File too large");
}

TEST_CASE_FIXTURE(InFolder, "files change in more folders than the soft limit of open files") {
  Files files;
  for (int i = 0; i < 60; ++i) files.push_back(saved_and_changed(std::to_string(i) + "/a.yml"));
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit small{40, before.rlim_max};
  REQUIRE(setrlimit(RLIMIT_NOFILE, &small) == 0);
  CHECK_NOTHROW(write_changed_files(files));
  setrlimit(RLIMIT_NOFILE, &before);
  CHECK(read_file("59/a.yml") == "a: new\n");
}

TEST_CASE_FIXTURE(InFolder, "lint --fix changes no file if one is read-only") {
  const std::string stack = "services:\n  web:\n    image: nginx:1.27\n    environment:\n      PRICE: 5$\n";
  for (const char* name : {"a/stack.yml", "b/stack.yml"}) save(name, stack);
  fs::permissions("b/stack.yml", fs::perms(0444));
  CHECK(run({"lint", ".", "--fix"}).code == 3);
  CHECK(read_file("a/stack.yml") == stack);
  fs::permissions("b/stack.yml", fs::perms(0644));
  run({"lint", ".", "--fix"});
  CHECK(read_file("a/stack.yml").ends_with("5$$\n"));
}

TEST_CASE_FIXTURE(InFolder, "git apply and patch give the same bytes as writing the files") {
  if (!planner::test::has_program("git") || !planner::test::has_program("patch")) return;
  write_changed_files(files_of_every_kind());
  const auto written = tree();
  for (const std::string program : {"git apply", "patch -p1 --batch"})
    for (const std::string repository : {"", "top/app", "top", "."}) {
      CAPTURE(program);
      CAPTURE(repository);
      const TemporaryFolder root;
      fs::create_directories(root.path / "top/app");
      if (!repository.empty()) REQUIRE(succeeds("git init " + planner::text::shell_word(root.file(repository))));
      const WorkingFolder inside(root.path / "top/app");
      const Outcome patch = patch_of(files_of_every_kind());
      CAPTURE(patch.out);
      CHECK(patch.err.empty());
      CHECK(applies(program, patch.out));
      fs::remove_all(".git");
      CHECK(tree() == written);
    }
}

TEST_CASE_FIXTURE(InFolder, "a patch has traditional headers, and a terminal sees control characters") {
  const Files files{saved_and_changed("./a.yml", "a: old\a\n"), {"db/b.yml", std::nullopt, "b\n"}};
  CHECK(patch_of(files).out ==
        "--- a/a.yml\n+++ b/a.yml\n@@ -1,1 +1,1 @@\n-a: old\a\n+a: new\a\n"
        "--- /dev/null\n+++ b/db/b.yml\n@@ -0,0 +1,1 @@\n+b\n");
  const std::string shown = patch_of(files, true).out;
  CHECK(shown.find("+a: new<U+0007>") != std::string::npos);
  CHECK(shown.find("\x1b[") != std::string::npos);
}

TEST_CASE_FIXTURE(InFolder, "a note says what git apply cannot do") {
  if (!planner::test::has_program("git")) return;
  REQUIRE(succeeds("git init ."));
  fs::create_directories("x/y");
  const WorkingFolder inside("x/y");
  const auto check_refused = [](const ChangedFile& file, const std::string& note) {
    const Outcome patch = patch_of({file});
    CHECK(patch.out.find("\n+new\n") != std::string::npos);
    CHECK(patch.err.starts_with(note));
    CHECK_FALSE(applies("git apply", patch.out));
  };
  check_refused(saved_and_changed("../out.yml", "old\n"), "note: ../out.yml is outside the working folder");
  fs::create_symlink("../out.yml", "link.yml");
  check_refused(changed("link.yml"), "note: ../out.yml is outside the working folder");
  CHECK(patch_of({{"db/a b", std::nullopt, "x\n", true}}).err.ends_with("chmod 600 'db/a b'\n"));
  CHECK(patch_of({{"empty", std::nullopt, ""}}).err.ends_with("Create empty yourself.\n"));
  const Outcome repeated = patch_of({saved_and_changed("x/y/a.yml")});
  CHECK(repeated.err.starts_with("note: Apply this patch with git apply -p1"));
  CHECK(applies("git apply -p1", repeated.out));
  CHECK(read_file("x/y/a.yml") == "a: new\n");
}

}  // namespace cli::test::changed_files_test
