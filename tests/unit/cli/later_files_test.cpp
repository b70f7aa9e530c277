// A file that a release adds to the plan must not make an earlier call of `plan` fail.
#include <doctest/doctest.h>

#include <filesystem>
#include <set>
#include <sstream>

#include "planner/output/emit/emitter.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::later_files_test {
namespace {

namespace fs = std::filesystem;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

const std::string kOwn = "#cloud-config\n# mine\n";

/// Returns specs whose plans together must contain every file of `later_files`.
std::vector<std::string> specs() {
  return {repository("examples/three-zones.toml"), repository("examples/balanced.toml")};
}

/// Returns the files of a plan that 0.3.0 did not write. The file of a new emitter is included automatically.
std::set<std::string> later_files() {
  std::set<std::string> names;
  for (const planner::emit::Emitter& emitter : planner::emit::all_emitters())
    if (!emitter.file.empty()) names.emplace(emitter.file);
  std::istringstream earlier(
      "report.txt report.json report.html stack.yml compose.yml edge.yml services.sh labels.sh bootstrap.sh "
      "wireguard.sh firewall.sh haproxy.sh dns.json dns.csv gdnsd.conf gdnsd.zone powerdns.zone route53.json "
      "octodns.yaml bunny.json diagram.svg diagram.mmd RUNBOOK.md NEXT.md");
  for (std::string name; earlier >> name;) names.erase(name);
  return names;
}

/// Checks that the text names the file once, and calls it the user's own.
void check_called_own(const std::string& text, const std::string& name) {
  std::istringstream lines(text);
  int mentions = 0;
  for (std::string line; std::getline(lines, line);) {
    if (!has(line, name)) continue;
    ++mentions;
    CHECK_MESSAGE(has(line, "your own file"), line);
  }
  CHECK(mentions == 1);
}

void check_kept(const TemporaryFolder& folder, const std::string& spec, const std::string& name) {
  for (int call = 0; call < 2; ++call) {
    const Outcome planned = run({"plan", spec, "-o", folder.path.string()});
    REQUIRE_MESSAGE(planned.code == 0, planned.err);
    CHECK(read_file(folder.path / name) == kOwn);
    check_called_own(planned.out + planned.err, name);
    check_called_own(read_file(folder.path / "NEXT.md"), name);
    CHECK_FALSE(has(read_file(folder.path / ".swarmplan-manifest"), name));
  }
  CHECK(run({"plan", spec, "-o", folder.path.string(), "--check"}).code == 0);
}

}  // namespace

TEST_CASE("the user's own file is kept under the name of every file that 0.3.0 did not write") {
  std::set<std::string> tried;
  for (const std::string& spec : specs())
    for (const std::string& name : later_files()) {
      CAPTURE(name);
      const TemporaryFolder replaced, before;
      REQUIRE(run({"plan", spec, "-o", replaced.path.string()}).code == 0);
      if (!fs::exists(replaced.path / name)) continue;
      tried.insert(name);
      const std::string of_plan = read_file(replaced.path / name);
      replaced.write(name, kOwn);
      check_kept(replaced, spec, name);
      before.write(name, kOwn);
      check_kept(before, spec, name);
      fs::remove(before.path / name);
      CHECK(run({"plan", spec, "-o", before.path.string()}).code == 0);
      CHECK(read_file(before.path / name) == of_plan);
    }
  CHECK(tried.contains("cloud-init.yaml"));
  CHECK_MESSAGE(tried == later_files(), "add a spec whose plan has the new file");
}

TEST_CASE("a folder or a link under the name of a later file is kept too") {
  const TemporaryFolder folder;
  fs::create_directory(folder.path / "cloud-init.yaml");
  fs::create_symlink("elsewhere", folder.path / "machines.auto.tfvars.json");
  CHECK(run({"plan", specs().front(), "-o", folder.path.string()}).code == 0);
  CHECK(fs::is_symlink(folder.path / "machines.auto.tfvars.json"));
  CHECK(run({"plan", specs().front(), "-o", folder.path.string(), "--force"}).code == 0);
  CHECK(fs::is_directory(folder.path / "cloud-init.yaml"));
  CHECK(fs::is_symlink(folder.path / "machines.auto.tfvars.json"));
}

TEST_CASE("the user's own stack.yml, and an edit of the plan's cloud-init.yaml, stop the run without --force") {
  const TemporaryFolder folder;
  const std::vector<std::string> plan{"plan", specs().front(), "-o", folder.path.string()};
  folder.write("stack.yml", kOwn);
  CHECK(run(plan).code == 3);
  fs::remove(folder.path / "stack.yml");
  REQUIRE(run(plan).code == 0);
  const std::string of_plan = read_file(folder.path / "cloud-init.yaml");
  folder.write("cloud-init.yaml", of_plan + "hostname: a\n");
  CHECK(run(plan).code == 3);
  CHECK(run({"plan", specs().front(), "-o", folder.path.string(), "--force"}).code == 0);
  CHECK(read_file(folder.path / "cloud-init.yaml") == of_plan);
}

}  // namespace cli::test::later_files_test
