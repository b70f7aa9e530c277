// Writing artifacts: all files or none, and never over a file that swarmplan did not write.
#include "cli/files/output_files.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <set>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/transaction.hpp"
#include "cli/files/write_files.hpp"
#include "cli/platform/platform.hpp"
#include "planner/base/text/sha1.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/emit/emitter.hpp"
#include "tests/support/attributes.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::output_files_test {

namespace fs = std::filesystem;
using planner::model::Artifact;

namespace {

std::vector<std::string> listing(const fs::path& folder) {
  std::vector<std::string> names;
  for (const auto& entry : fs::directory_iterator(folder)) names.push_back(entry.path().filename().string());
  std::sort(names.begin(), names.end());
  return names;
}

const std::string kOne = "One. This is the plan, not the live swarm.\n";
const std::string kTwo = "Two. This is the plan, not the live swarm.\n";
const std::string kScript = "#!/usr/bin/env bash\n# Printed by swarmplan\n";
const std::vector<Artifact> kFirst{{"report.txt", kOne, false}, {"labels.sh", kScript, true}};
const std::vector<Artifact> kNext{{"report.txt", kTwo, false}, {"labels.sh", kScript + "true\n", true}};

void write_output(const std::string& path, const std::string& content) {
  std::stringstream unused;
  Streams streams{unused, unused, unused};
  write_file({.path = path, .content = content, .replace = true}, streams);
}

void rewrite_file(const std::string& path, const std::string& before, const std::string& content) {
  write_files(std::vector<FileWrite>{{.path = path, .content = content, .replace = true, .before = before}});
}

/// Who has waited long for the others gives up and writes nothing; then it tries again.
void write_between_others(const std::string& folder, const std::vector<Artifact>& artifacts) {
  for (;;) {
    try {
      write_artifacts(folder, artifacts, false);
      return;
    } catch (const Error& error) {
      if (std::string_view(error.what()).find("another swarmplan") == std::string_view::npos) throw;
    }
  }
}

}  // namespace

TEST_CASE("a second run changes neither content nor modification times") {
  const TemporaryFolder folder;
  const std::string out = folder.file("deep/plan");
  CHECK(write_artifacts(out, kFirst, false).changed.size() == 2);
  const auto before = fs::last_write_time(fs::path(out) / "report.txt");
  const Written again = write_artifacts(out, kFirst, false);
  CHECK(again.changed.empty());
  CHECK(again.unchanged.size() == 2);
  CHECK(fs::last_write_time(fs::path(out) / "report.txt") == before);
  CHECK(listing(out) == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
  struct stat info {};
  REQUIRE(stat((fs::path(out) / "labels.sh").c_str(), &info) == 0);
  CHECK((info.st_mode & 0111) == 0111);
}

TEST_CASE("own files are replaced, obsolete ones removed") {
  const TemporaryFolder folder;
  const std::string out = folder.file("plan");
  write_artifacts(out, kFirst, false);
  const Written next = write_artifacts(out, std::vector<Artifact>{{"report.txt", kTwo, false}}, false);
  REQUIRE(next.changed.size() == 1);
  CHECK(next.changed[0].path == "report.txt");
  CHECK(next.changed[0].before == kOne);
  CHECK(next.removed == std::vector<std::string>{"labels.sh"});
  CHECK(read_file(fs::path(out) / "report.txt") == kTwo);
  CHECK_FALSE(fs::exists(fs::path(out) / "labels.sh"));
}

TEST_CASE("an edited file stops the run without --force") {
  const TemporaryFolder folder;
  write_artifacts(folder.path.string(), kFirst, false);
  folder.write("labels.sh", "mine");
  CHECK_THROWS_AS(write_artifacts(folder.path.string(), kNext, false), Error);
  CHECK(read_file(folder.path / "report.txt") == kOne);
  CHECK(read_file(folder.path / "labels.sh") == "mine");
  write_artifacts(folder.path.string(), kNext, true);
  CHECK(read_file(folder.path / "labels.sh") == kScript + "true\n");
}

TEST_CASE("a file from elsewhere stops the run") {
  const TemporaryFolder folder;
  folder.write("labels.sh", "mine");
  CHECK_THROWS_AS(write_artifacts(folder.path.string(), kNext, false), Error);
  CHECK(listing(folder.path) == std::vector<std::string>{"labels.sh"});
}

TEST_CASE("the plan of another spec stops the whole run, unless forced, also if that spec was moved away") {
  const TemporaryFolder folder;
  const std::string out = folder.file("plan");
  folder.write("one.toml", "");
  write_artifacts(out, kFirst, false, "../one.toml");
  write_artifacts(out, kFirst, false, "../one.toml");
  for (const char* other : {"../two.toml", ""}) {
    CHECK_THROWS_AS(write_artifacts(out, kNext, false, other), Error);
    CHECK(read_file(folder.path / "plan/report.txt") == kOne);
  }
  write_artifacts(out, kNext, true, "../two.toml");
  CHECK(read_file(folder.path / "plan/report.txt") == kTwo);
  CHECK_THROWS_AS(write_artifacts(out, kFirst, false, "../one.toml"), Error);  // there is no two.toml
  CHECK(read_file(folder.path / "plan/report.txt") == kTwo);
}

TEST_CASE("comparing writes nothing and finds what writing would change") {
  const TemporaryFolder folder;
  const std::string out = folder.file("plan");
  CHECK(compare_artifacts(out, kFirst).changed.size() == 2);
  CHECK_FALSE(fs::exists(out));
  write_artifacts(out, kFirst, false);
  CHECK(compare_artifacts(out, kFirst).changed.empty());
  const Written differences = compare_artifacts(out, std::vector<Artifact>{{"report.txt", kTwo, false}});
  REQUIRE(differences.changed.size() == 1);
  CHECK(differences.changed[0].before == kOne);
  CHECK(differences.removed == std::vector<std::string>{"labels.sh"});
  CHECK(listing(out) == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
}

TEST_CASE("symbolic links are never followed") {
  const TemporaryFolder folder;
  const std::string target = folder.write("elsewhere", "mine");
  fs::create_directory(folder.path / "plan");
  fs::create_symlink(target, folder.path / "plan/report.txt");
  CHECK_THROWS_AS(write_artifacts(folder.file("plan"), kNext, false), Error);
  write_artifacts(folder.file("plan"), kNext, true);
  CHECK(read_file(target) == "mine");
  CHECK_FALSE(fs::is_symlink(folder.path / "plan/report.txt"));
}

TEST_CASE("a folder in place of a file stops the run") {
  const TemporaryFolder folder;
  fs::create_directory(folder.path / "report.txt");
  CHECK_THROWS_AS(write_artifacts(folder.path.string(), kNext, false), Error);
  folder.write("report.txt/notes", "mine");
  CHECK_THROWS_AS(write_artifacts(folder.path.string(), kNext, true), Error);
  CHECK(read_file(folder.path / "report.txt/notes") == "mine");
}

TEST_CASE("an obsolete file that was edited is not removed") {
  const TemporaryFolder folder;
  write_artifacts(folder.path.string(), kFirst, false);
  folder.write("labels.sh", "mine");
  const Written next = write_artifacts(folder.path.string(), std::vector<Artifact>{{"report.txt", kOne, false}}, false);
  CHECK(next.kept == std::vector<std::string>{"labels.sh"});
  CHECK(read_file(folder.path / "labels.sh") == "mine");
}

TEST_CASE("a manifest that came with a repository removes no file of the user") {
  const TemporaryFolder folder;
  folder.write("elsewhere", "mine\n");
  fs::create_directory(folder.path / "plan");
  folder.write("plan/README.md", "mine\n");
  folder.write("plan/.swarmplan-manifest", planner::text::sha1_of("mine\n") + "  README.md\n" +
                                               planner::text::sha1_of("mine\n") + "  ../elsewhere\n");
  const Written next = write_artifacts(folder.file("plan"), kNext, false);
  CHECK(next.removed.empty());
  CHECK(read_file(folder.path / "plan/README.md") == "mine\n");
  CHECK(read_file(folder.path / "elsewhere") == "mine\n");
}

TEST_CASE("a manifest that came with a repository does not make the user's stack file a file of the plan") {
  const TemporaryFolder folder;
  const std::string mine = folder.write("stack.yml", "services: {}\n");
  const auto plant = [&] {
    folder.write(".swarmplan-manifest", planner::text::sha1_of("services: {}\n") + "  stack.yml\n");
  };
  plant();
  const std::vector<Artifact> stack{{"stack.yml", "# Printed by swarmplan\n", false}};
  CHECK_THROWS_AS(write_artifacts(folder.path.string(), stack, false), Error);
  plant();
  CHECK(write_artifacts(folder.path.string(), kNext, false).removed.empty());
  CHECK(read_file(mine) == "services: {}\n");
}

TEST_CASE("a journal that came with a repository changes nothing") {
  const TemporaryFolder folder;
  write_artifacts(folder.file("plan"), kFirst, false);
  fs::create_directory(folder.path / "plan/.swarmplan-journal");
  folder.write("plan/.swarmplan-journal/report.txt", "theirs\n");
  folder.write("plan/.swarmplan-journal/.list", "0 12345 1 1 report.txt\n0 12346 1 1 labels.sh\n");
  CHECK(write_artifacts(folder.file("plan"), kFirst, false).changed.empty());
  CHECK(listing(folder.path / "plan") == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
  for (const char* list : {"0 12345 1 1 ../notes\n", "0 12345 1 1 README.md\n", "a list of mine\n"}) {
    folder.write("notes", "mine\n");
    fs::create_directory(folder.path / "plan/.swarmplan-journal");
    folder.write("plan/.swarmplan-journal/.list", list);
    CHECK_THROWS_AS(write_artifacts(folder.file("plan"), kNext, false), Error);
    CHECK(read_file(folder.path / "notes") == "mine\n");
    CHECK(read_file(folder.path / "plan/report.txt") == kOne);
    fs::remove_all(folder.path / "plan/.swarmplan-journal");
  }
}

TEST_CASE("permissions follow the umask, and a file keeps those that it has") {
  const TemporaryFolder folder;
  const mode_t mask = umask(027);
  write_artifacts(folder.path.string(), kFirst, false);
  umask(mask);
  const auto mode = [&](const char* name) {
    struct stat info {};
    REQUIRE(stat((folder.path / name).c_str(), &info) == 0);
    return info.st_mode & 0777;
  };
  CHECK(mode("report.txt") == 0640);
  CHECK(mode("labels.sh") == 0750);
  fs::permissions(folder.path / "report.txt", fs::perms::owner_read | fs::perms::owner_write);
  write_artifacts(folder.path.string(), kNext, false);
  CHECK(mode("report.txt") == 0600);
  CHECK(mode("labels.sh") == 0750);
}

TEST_CASE("a file with passwords is for its owner alone, also if others could read it before") {
  const TemporaryFolder folder;
  const std::string file = folder.write("stack.yml", "old\n");
  const std::vector<Artifact> stack{{"stack.yml", "# Printed by swarmplan\nA_PASSWORD: x\n", false, true}};
  write_artifacts(folder.path.string(), stack, true);
  const fs::perms own = fs::perms::owner_read | fs::perms::owner_write;
  CHECK(fs::status(file).permissions() == own);
  CHECK(write_artifacts(folder.path.string(), stack, false).changed.empty());
  fs::permissions(file, own | fs::perms::group_read);
  CHECK(write_artifacts(folder.path.string(), stack, false).changed.size() == 1);
  CHECK(fs::status(file).permissions() == own);
}

TEST_CASE("a file that is replaced keeps its permissions, and symbolic links to it") {
  const TemporaryFolder folder;
  const std::string file = folder.write("spec.toml", "old\n");
  fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write);
  fs::create_symlink("spec.toml", folder.path / "link.toml");
  write_output(folder.file("link.toml"), "new\n");
  CHECK(fs::is_symlink(folder.path / "link.toml"));
  CHECK(read_file(file) == "new\n");
  CHECK(fs::status(file).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  CHECK(listing(folder.path) == std::vector<std::string>{"link.toml", "spec.toml"});
}

TEST_CASE("a file that root replaces keeps its owner") {
  const TemporaryFolder folder;
  const std::string file = folder.write("spec.toml", "old\n");
  if (chown(file.c_str(), 1234, 5678) != 0) {
    MESSAGE("not tried: only root can give a file away");
    return;
  }
  rewrite_file(file, "old\n", "new\n");
  CHECK(look_at(file).value().st_uid == 1234);
  CHECK(look_at(file).value().st_gid == 5678);
}

TEST_CASE("a file is not rewritten if the user may not write it, or if its group would lose permissions") {
  if (geteuid() != 0) {
    MESSAGE("not tried: only root can act as another user");
    return;
  }
  const auto refusal = [](uid_t owner, mode_t mode) {
    const TemporaryFolder folder;
    const std::string file = folder.write("spec.toml", "old\n");
    fs::permissions(folder.path, fs::perms::all);
    REQUIRE(chown(file.c_str(), owner, 5678) == 0);
    REQUIRE(chmod(file.c_str(), mode) == 0);
    std::string message;
    REQUIRE(seteuid(1234) == 0);
    try {
      rewrite_file(file, "old\n", "new\n");
    } catch (const Error& error) {
      message = error.what();
    }
    REQUIRE(seteuid(0) == 0);
    CHECK(read_file(file) == (message.empty() ? "new\n" : "old\n"));
    CHECK(listing(folder.path) == std::vector<std::string>{"spec.toml"});
    return message;
  };
  CHECK(refusal(1235, 0644).ends_with("spec.toml: cannot be written: Permission denied"));
  CHECK(refusal(1234, 0640).find("would lose its group 5678") != std::string::npos);
  CHECK(refusal(1234, 0644).empty());
}

TEST_CASE("the output of a command creates no folder") {
  const TemporaryFolder folder;
  CHECK_THROWS_AS(write_output(folder.file("missing/out.svg"), "new\n"), Error);
  CHECK(listing(folder.path).empty());
}

TEST_CASE("many plans into one folder at the same time leave one of them, whole") {
  const TemporaryFolder folder;
  const std::string out = folder.file("plan");
  const int processes = 8;
  for (int i = 0; i < processes; ++i) {
    if (fork() != 0) continue;
    int code = 0;
    try {
      for (int round = 0; round < 5; ++round) write_between_others(out, i % 2 == 0 ? kFirst : kNext);
    } catch (const Error&) {
      code = 1;
    }
    _exit(code);
  }
  for (int i = 0; i < processes; ++i) {
    int status = 0;
    REQUIRE(wait(&status) > 0);
    CHECK(status == 0);
  }
  const bool first = compare_artifacts(out, kFirst).changed.empty();
  CHECK(first != compare_artifacts(out, kNext).changed.empty());
  CHECK(listing(out) == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
}

TEST_CASE("a full disk leaves no files behind") {
  // A limit on the file size simulates a full disk: the second file does not fit.
  const TemporaryFolder folder;
  write_artifacts(folder.file("old"), kFirst, false);
  const std::vector<Artifact> large{{"report.txt", kTwo, false}, {"big", std::string(1 << 20, 'x'), false}};
  rlimit before{};
  getrlimit(RLIMIT_FSIZE, &before);
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  rlimit small = before;
  small.rlim_cur = 1 << 16;
  setrlimit(RLIMIT_FSIZE, &small);
  CHECK_THROWS_AS(write_artifacts(folder.file("old"), large, false), Error);
  CHECK_THROWS_AS(write_artifacts(folder.file("new"), large, false), Error);
  setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, handler);
  CHECK(listing(folder.path / "old") == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
  CHECK(read_file(folder.path / "old/report.txt") == kOne);
  CHECK_FALSE(fs::exists(folder.path / "new"));
}

TEST_CASE("a failed plan removes the folders that it created") {
  const TemporaryFolder folder;
  const std::vector<Artifact> impossible{{std::string(300, 'x'), "", false}};  // longer than a file name may be
  CHECK_THROWS_AS(write_artifacts(folder.file("a/b/c"), impossible, false), Error);
  CHECK(listing(folder.path).empty());
}

TEST_CASE("a script without its executable bit gets it back") {
  const TemporaryFolder folder;
  write_artifacts(folder.path.string(), kFirst, false);
  fs::permissions(folder.path / "labels.sh", fs::perms::owner_read | fs::perms::owner_write);
  const Written again = write_artifacts(folder.path.string(), kFirst, false);
  REQUIRE(again.changed.size() == 1);
  CHECK(again.changed[0].path == "labels.sh");
  CHECK((fs::status(folder.path / "labels.sh").permissions() & fs::perms::owner_exec) != fs::perms::none);
}

TEST_CASE("a folder that cannot be created gives exit code 3") {
  const TemporaryFolder folder;
  const std::string file = folder.write("file", "x");
  const Outcome outcome = run({"plan", repository("examples/three-zones.toml"), "-o", file + "/plan"});
  CHECK(outcome.code == 3);
  CHECK(outcome.out.empty());
  CHECK(run({"plan", repository("examples/three-zones.toml"), "-o", file}).code == 3);
  CHECK(read_file(file) == "x");
}

TEST_CASE("the files of a plan are known as ours with the heads of 0.8.0 and with the current ones") {
  using planner::pipeline::has_plan_head;
  for (const std::string verb : {"Printed", "Generated"}) {
    CAPTURE(verb);
    const std::string mark = verb + " by swarmplan";
    for (const char* name : {"stack.yml", ".gitattributes", "gdnsd.conf"})
      CHECK(has_plan_head(name, "# " + mark + " from cluster.toml.\n"));
    CHECK(has_plan_head("deploy.sh", "#!/usr/bin/env bash\n# Deploys. " + mark + ": plan again.\n"));
    CHECK(has_plan_head("cloud-init.yaml", "#cloud-config\n# Prepares a machine. " + mark + ".\n"));
    CHECK(has_plan_head("powerdns.zone", "; " + mark + "\n"));
    CHECK(has_plan_head("route53.json",
                        "{\n  \"AWSTemplateFormatVersion\": \"2010-09-09\",\n  \"Description\": \"" + mark));
    CHECK_FALSE(has_plan_head("stack.yml", "# " + verb + " by hand\n"));
  }
  CHECK(has_plan_head("gdnsd.zone", "; example.com, printed by swarmplan: /etc/gdnsd/zones/example.com\n"));
  CHECK(has_plan_head("gdnsd.zone", "; example.com, generated by swarmplan: /etc/gdnsd/zones/example.com\n"));
}

TEST_CASE("every file of every golden plan is known as ours, and the user's own under its name is not") {
  std::set<std::string, std::less<>> seen;
  for (const auto& entry : fs::recursive_directory_iterator(repository("tests/data/golden"))) {
    const std::string name = entry.path().filename().string();
    if (!planner::pipeline::is_plan_file(name) || !fs::exists(entry.path().parent_path() / "NEXT.md")) continue;
    CAPTURE(entry.path());
    seen.insert(name);
    CHECK(planner::pipeline::has_plan_head(name, read_file(entry.path())));
    for (const char* own :
         {"", "mine\n", "# checked by swarmplan lint\n", "#!/usr/bin/env bash\ntrue\n", "shop: 1 error\n",
          "{\n  \"cluster\": {\n    \"name\": \"mine\"\n  }\n}\n", "# What to do next\n", "country,km\n",
          "<svg xmlns=\"http://www.w3.org/2000/svg\"></svg>\n", "flowchart TB\n  a --> b\n"})
      CHECK_FALSE(planner::pipeline::has_plan_head(name, own));
  }
  const Outcome page =
      run({"report", repository("examples/three-zones.toml"), "--format", "html"});  // it has no golden
  if (planner::pipeline::has_plan_head("report.html", page.out)) seen.insert("report.html");
  CHECK_FALSE(planner::pipeline::has_plan_head("report.html", "<!doctype html>\n<title>mine</title>\n"));
  for (const planner::emit::Emitter& emitter : planner::emit::all_emitters())
    CHECK((emitter.file.empty() || seen.contains(emitter.file)));
}

TEST_CASE("neither a planted manifest nor a planted journal takes a file of the user, whatever it is called") {
  const std::string hash = planner::text::sha1_of("mine\n");
  for (const planner::emit::Emitter& emitter : planner::emit::all_emitters()) {
    if (emitter.file.empty()) continue;
    const TemporaryFolder folder;
    const std::string name(emitter.file), mine = folder.write(name, "mine\n");
    CAPTURE(name);
    struct stat info {};
    REQUIRE(stat(mine.c_str(), &info) == 0);
    folder.write(".swarmplan-journal/.list",
                 fmt::format("{} {} {} {} {}\n", hash, info.st_ino, time_of_change(info).tv_sec,
                             time_of_change(info).tv_nsec, name));
    folder.write(".swarmplan-manifest", hash + "  " + name + "\n");
    CHECK_THROWS_AS(write_artifacts(folder.path.string(), std::vector<Artifact>{{name, "new\n"}}, false), Error);
    CHECK(write_artifacts(folder.path.string(), {}, false).removed.empty());
    CHECK(read_file(mine) == "mine\n");
  }
}

TEST_CASE("a stack with a password of its sources is for its owner alone and in no diff") {
  const auto is_secret = [](const std::string& in_spec, const std::string& in_compose) {
    const TemporaryFolder folder;
    folder.write("c.yml", "services:\n  api:\n    image: box:1\n    " + in_compose + "\n");
    const std::string spec =
        folder.write("cluster.toml", "[fra]\na = { managers = 1, workers = 1 }\n" +
                                         (in_spec.empty() ? "[stack]\ncompose = \"c.yml\"\n" : in_spec));
    std::vector<std::string> plan{"plan", spec, "-o", folder.file("plan")};
    REQUIRE(run(plan).code == 0);
    const bool secret =
        (fs::status(folder.path / "plan/stack.yml").permissions() & fs::perms::group_read) == fs::perms::none;
    folder.write("plan/stack.yml", "");
    plan.insert(plan.end(), {"--check", "--diff"});
    CHECK((run(plan).out.find("hidden") == std::string::npos) == secret);
    return secret;
  };
  const mode_t mask = umask(022);
  CHECK(is_secret("[services.api]\nimage = \"box:1\"\nreplicas = 1\nenv = { DB_PASSWORD = \"hidden$1\" }\n", ""));
  for (const std::string entry :
       {"DB_PASSWORD=hidden", "SECRET_KEY=hidden", "DB_PASS=hidden", "URL=postgres://u:hidden@db/x"})
    CHECK_MESSAGE(is_secret("", "environment: [\"" + entry + "\"]"), entry);
  for (const std::string entry : {"LEVEL=hidden", "DB_PASSWORD_FILE=/hidden", "URL=postgres://u:${P}@hidden/x",
                                  "URL=http://hidden:80/a@b", "PROXY_PASS=http://hidden"})
    CHECK_MESSAGE(!is_secret("", "environment: [\"" + entry + "\"]"), entry);
  umask(mask);
}

TEST_CASE("an edit that is saved while a plan is written stays, and nothing else changes") {
  const TemporaryFolder folder;
  write_artifacts(folder.path.string(), kFirst, false);
  {
    Transaction transaction(folder.path);
    transaction.write("report.txt", kTwo, {}, kOne);
    transaction.write("labels.sh", kScript + "true\n", {}, kScript);
    folder.write("labels.sh", "my edit\n");
    CHECK_THROWS_AS(transaction.commit(), Error);
  }
  CHECK(read_file(folder.path / "labels.sh") == "my edit\n");
  CHECK(read_file(folder.path / "report.txt") == kOne);
}

TEST_CASE("an edit that is saved after a file was read stays") {
  const TemporaryFolder folder;
  const std::string file = folder.write("spec.toml", "old\n# my edit\n");
  CHECK_THROWS_AS(rewrite_file(file, "old\n", "new\n"), Error);
  CHECK(read_file(file) == "old\n# my edit\n");
  CHECK(listing(folder.path) == std::vector<std::string>{"spec.toml"});
}

TEST_CASE("a journal that came with a repository neither removes nor replaces nor adds a file of the user") {
  const std::string spec = "[fra]\na = { managers = 1 }\n";
  for (const char* name :
       {"create:notes", "replace:notes", "create:../outside", "replace:../outside", "replace:.git"}) {
    CAPTURE(name);
    const TemporaryFolder folder;
    const std::string notes = folder.write("project/notes", "mine\n"), outside = folder.write("outside", "mine\n");
    const struct stat info = look_at(outside).value();
    folder.write("project/.swarmplan-journal/.list",
                 fmt::format("{} {} {} {} {}\n", planner::text::sha1_of("mine\n"), info.st_ino,
                             time_of_change(info).tv_sec, time_of_change(info).tv_nsec, name));
    folder.write("project/.swarmplan-journal/.others", "..\n");
    for (const char* kept : {"notes.swap", ".git.old"})
      folder.write("project/.swarmplan-journal/" + std::string(kept), "x");
    run({"fmt", "--write", folder.write("project/spec.toml", spec)});
    CHECK(read_file(notes) == "mine\n");
    CHECK(read_file(outside) == "mine\n");
    CHECK_FALSE(fs::exists(folder.path / "project/.git"));
  }
}

TEST_CASE("the journal of an interrupted plan of 0.9.0 is undone") {
  const TemporaryFolder folder;
  write_artifacts(folder.path.string(), kFirst, false);
  folder.write("report.txt", kTwo);  // It has changed places with the old file, and labels.sh has not.
  folder.write(".swarmplan-journal/report.txt", kOne);
  folder.write(".swarmplan-journal/labels.sh", kNext[1].content);
  folder.write(".swarmplan-journal/.list",
               fmt::format("{} 7 1 1 report.txt\n{} 8 1 1 labels.sh\n", planner::text::sha1_of(kTwo),
                           planner::text::sha1_of(kNext[1].content)));
  const Written written = write_artifacts(folder.path.string(), kNext, false);
  CHECK(written.recovered);
  CHECK(written.changed.at(0).before == kOne);
  CHECK(compare_artifacts(folder.path.string(), kNext).changed.empty());
  CHECK(listing(folder.path) == std::vector<std::string>{".swarmplan-manifest", "labels.sh", "report.txt"});
}

TEST_CASE("a stack file whose name changes only in case is not removed where both names are one file") {
  const TemporaryFolder folder;
  const std::string content = "# Generated by swarmplan\n";
  write_artifacts(folder.path.string(), std::vector<Artifact>{{"stacks/Shop.yml", content}}, false);
  std::error_code exists;  // A hard link stands in for a disk that ignores case.
  std::filesystem::create_hard_link(folder.file("stacks/Shop.yml"), folder.file("stacks/shop.yml"), exists);
  const std::vector<Artifact> renamed{{"stacks/shop.yml", content}}, other{{"stacks/wiki.yml", content}};
  CHECK(write_artifacts(folder.path.string(), renamed, true).removed.empty());
  CHECK(write_artifacts(folder.path.string(), other, true).removed == std::vector<std::string>{"stacks/shop.yml"});
}

TEST_CASE("a file that the shell has opened is written through its descriptor") {
  const TemporaryFolder folder;
  const std::string file = folder.write("log", "first\n");
  const OpenFile appending(open(file.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
  write_output("/dev/fd/" + std::to_string(appending.number), "second\n");
  CHECK(read_file(file) == "first\nsecond\n");
}

TEST_CASE("a file that is replaced keeps its extended attributes") {
  const TemporaryFolder folder;
  const std::string file = folder.write("spec.toml", "old\n");
  if (!add_attribute(file)) {
    MESSAGE("not tried: this file system or this build has no extended attributes");
    return;
  }
  rewrite_file(file, "old\n", "new\n");
  CHECK(read_file(file) == "new\n");
  CHECK(has_attribute(file));
}

}  // namespace cli::test::output_files_test
