// No command exits with 0 without an answer.
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/support/given_stack.hpp"

namespace cli::test::exit_codes_test {
namespace {

const std::string kNodes =
    "[ams]\nx = { managers = 1, workers = 1 }\ny = { managers = 1, workers = 1 }\nz = { managers = 1, workers = 1 }\n";
const std::string kGoal = "[goals]\napplication = { zone = 1 }\n";
const std::string kWeb = "[services.web]\nimage = 'nginx:1.27'\nreplicas = 3\n";
const std::string kFiles =
    "[cluster.labels]\n'files=true' = ['ams-x-worker-1']\n[services.files]\nimage = 'files:1'\n"
    "volumes = ['data:/data']\nwhere = 'node.labels.files == true'\n";
const std::string kUnpinned =
    "services:\n  files: {image: 'files:1', volumes: ['data:/data'], deploy: {replicas: 1}}\nvolumes: {data: {}}\n";

struct Folder : TemporaryFolder {
  WorkingFolder working{path};
};

}  // namespace

TEST_CASE("a command that needs the services exits with 2 if one stack cannot be read") {
  const Folder folder;
  folder.write("good.yml", "services: {web: {image: 'nginx:1.27'}}");
  folder.write("broken.yml", "services: {web: [");
  for (const std::string stacks : {"[stack]\ncompose = 'broken.yml'", "[stack]\ncompose = 'absent.yml'",
                                   "[stacks.a]\ncompose = 'good.yml'\n[stacks.b]\nfiles = 'broken.yml'"}) {
    INFO(stacks);
    folder.write("cluster.toml", kNodes + stacks);
    for (const char* command : {"report", "suggest", "diagram", "labels", "maintain", "simulate"})
      CHECK_MESSAGE(run({command, "cluster.toml"}).code == 2, std::string(command));
    for (const char* format : {"text", "json", "markdown", "html"}) {
      const Outcome report = run({"report", "--format", format});
      CHECK(report.code == 2);
      CHECK(has(report.out, "managers"));
    }
  }
}

TEST_CASE("simulate exits with 1 if the result is unknown") {
  const Folder folder;
  const auto code_with = [&](const std::string& volume) {
    folder.write("stack.yml", "services: {files: {image: 'files:1', volumes: ['data:/data']}}\nvolumes: " + volume);
    return run({"simulate", folder.write("cluster.toml", kNodes), "stack.yml", "--fail", "ams.x"}).code;
  };
  CHECK(code_with("{data: {driver: other/plugin}}") == 1);
  CHECK(code_with("{data: {driver_opts: {type: nfs, o: 'addr=nas', device: ':/data'}}}") == 0);
}

TEST_CASE("lint exits with 2 in a folder with nothing to check") {
  const Folder folder;
  CHECK(run({"lint", "."}).code == 2);
  CHECK(run({"lint", ".", "--diff"}).code == 2);
}

TEST_CASE("a spec under another file name is worse if that renames a stack with local data") {
  const Folder folder;
  const auto code_after_rename = [&](const std::string& spec) {
    folder.write("before.json", run({"report", folder.write("one.toml", spec), "--format", "json"}).out);
    return run({"report", folder.write("two.toml", spec), "--against", "before.json"}).code;
  };
  CHECK(code_after_rename(kNodes + kFiles) == 1);
  CHECK(code_after_rename(kNodes + kWeb) == 0);
  CHECK(code_after_rename("[cluster]\nname = 'shop'\n" + kNodes + kFiles) == 0);

  folder.write("before.json", run({"report", "-", "--format", "json"}, kNodes + kFiles).out);
  CHECK(run({"report", folder.write("two.toml", kNodes + kFiles), "--against", "before.json"}).code == 0);
}

TEST_CASE("for migrate, a spec without a name has that of the new spec") {
  const Folder folder;
  const std::string spec = kNodes + kFiles, more = "[ams.w]\nworkers = 1\n", named = "[cluster]\nname = 'shop'\n";
  const auto steps = [&](const std::string& from, const std::string& to) {
    return GivenStack::words({"migrate", folder.write("copy.toml", from), folder.write("now.toml", to + more)});
  };
  CHECK_FALSE(has(steps(spec, spec), "empty volumes"));
  CHECK_FALSE(has(steps(spec, named + spec), "empty volumes"));
  const std::string without_its_node = steps(spec, "[ams.x]\nmanagers = 1\n");
  CHECK(has(without_its_node, "now_files"));
  CHECK_FALSE(has(without_its_node, "copy_files"));
  CHECK(has(steps(named + spec, spec), "write name = \"shop\""));
}

TEST_CASE("the report on a folder misses the goal that lint misses") {
  const Folder folder;
  folder.write("stack.yml", kUnpinned);
  for (const char* spec : {"prod.toml", "cluster.toml"}) {
    folder.write(spec, kGoal + kNodes);
    CHECK(has(run({"lint", "."}).out, "[application-goal-missed]"));
    CHECK(has(run({"report", "."}).out, "GOAL MISSED"));
    CHECK(run({"report", ".", "--quiet", "--fail-on", "error"}).code == 1);
    std::filesystem::remove(spec);
  }

  SUBCASE("a spec with services has to list the file") {
    folder.write("cluster.toml", kGoal + kNodes + kWeb);
    const Outcome refused = run({"report", "."});
    CHECK(refused.code == 2);
    CHECK(has(refused.err, "files = [\"stack.yml\"] under [stacks.NAME]"));
    folder.write("cluster.toml", kGoal + kNodes + kWeb + "[stacks.more]\nfiles = [\"stack.yml\"]\n");
    CHECK(has(run({"report", "."}).out, "GOAL MISSED"));
  }
  SUBCASE("the spec's own stack, and that of another spec, are no further stacks") {
    folder.write("cluster.toml", kGoal + kNodes + kWeb);
    folder.write("stack.yml", run({"stack"}).out);
    std::filesystem::create_directory("lab");
    folder.write("lab/cluster.toml", kNodes);
    folder.write("lab/stack.yml", kUnpinned);
    CHECK(run({"report", ".", "--fail-on", "error"}).code == 0);
  }
}

TEST_CASE("report --fix names the command for the advice that it leaves") {
  const Folder folder;
  folder.write("cluster.toml", "[ams]\nx = { managers = 3, workers = 2 }\ny.workers = 2\nz.workers = 2\n");
  CHECK(has(GivenStack::words({"report", "--fix"}), "run `swarmplan suggest cluster.toml --write`"));
  REQUIRE(run({"suggest", "cluster.toml", "--write"}).code == 0);
  CHECK_FALSE(has(GivenStack::words({"report", "--fix"}), "suggest"));
}

}  // namespace cli::test::exit_codes_test
