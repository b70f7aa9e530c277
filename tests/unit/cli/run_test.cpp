// The whole program: arguments, streams, exit codes.
#include "cli/run.hpp"

#include <doctest/doctest.h>

#include <ostream>
#include <sstream>

#include "cli/arguments/help.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::run_test {
namespace {

constexpr const char* kZone = "[fra.a]\nmanagers = 1\nworkers = 2\n";

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("--version, --help, no argument") {
  CHECK(run({"--version"}).out.rfind("swarmplan ", 0) == 0);
  CHECK(run({"--version"}).code == 0);
  for (const auto& arguments : {std::vector<std::string>{"--help"}, {}}) {
    const Outcome outcome = run(arguments);
    CHECK(outcome.code == 0);
    CHECK(contains(outcome.out, "bootstrap"));
    CHECK(outcome.err.empty());
  }
}

TEST_CASE("--help and the manual page list every command under its job, and name the running Swarm") {
  const std::string help = run({"--help"}).out, manual = run({"schema", "man"}).out;
  for (const CommandDescription& command : describe_program().commands) {
    CAPTURE(command.name);
    const std::size_t heading = help.find("\n" + command.job + ":\n");
    REQUIRE(heading != std::string::npos);
    const std::string group = help.substr(heading, help.find("\n\n", heading) + 1 - heading);
    CHECK(contains(group, "\n  " + command.name + " "));
    CHECK(contains(group, command.summary + "\n"));  // on one line
    CHECK(contains(manual, ".TP\n" + command.job + "\n"));
  }
  CHECK(contains(help, "--live"));
  CHECK(contains(manual, "A running Swarm works in place of a spec"));
  CHECK(std::ranges::count(help, '\n') <= 50);
  CHECK(describe_program().commands.size() == 24);
}

TEST_CASE("plan, report and lint read cluster.toml if no file is named") {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  for (const char* command : {"plan", "report", "lint"}) {
    const Outcome refused = run({command});
    CHECK(refused.code == 2);
    CHECK(refused.out.empty());
    CHECK(refused.err.starts_with("swarmplan: no file was given, and this folder has no cluster.toml"));
    CHECK(contains(refused.err, "\n  fix: name a"));
  }
  CHECK(std::filesystem::is_empty(folder.path));
  folder.write("cluster.toml", kZone);
  for (const char* command : {"plan", "report", "lint"}) {
    CAPTURE(command);
    const Outcome taken = run({command, "--fail-on", "warning"});
    if (command == std::string_view("plan")) std::filesystem::remove_all("plan");  // A second plan prints less.
    const Outcome named = run({command, "cluster.toml"});
    CHECK(taken.code == 1);
    CHECK(taken.out == named.out);
    CHECK(taken.err.starts_with("reading cluster.toml\n"));
    CHECK_FALSE(contains(named.err, "reading "));
    CHECK(run({command, ""}).code == 2);
  }
  CHECK(run({"plan", "--check"}).code == 0);
  CHECK(run({"lint", "--quiet"}).err.empty());
  CHECK(run({"report", "--context", ""}).code == 2);
  CHECK(run({"stack"}).out == run({"stack", "cluster.toml"}).out);
  const Outcome merged = run({"lint", "-c", folder.write("stack.yml", "services:\n  api:\n    image: box:1\n")});
  CHECK_FALSE(contains(merged.out + merged.err, "cluster.toml"));
}

TEST_CASE("wrong arguments give exit code 2 and a suggestion") {
  const Outcome mistyped = run({"repotr", "x.toml"});
  CHECK(mistyped.code == 2);
  CHECK(contains(mistyped.err, "did you mean report?"));
  CHECK(run({"simulate"}).code == 2);
  CHECK(run({"report", "a.toml", "--format", "yaml"}).code == 2);
  CHECK(run({"plan", "a.toml", "--fail-on", "sometimes"}).code == 2);
  CHECK(run({"plan", "a.toml", "b.toml"}).code == 2);
  CHECK(run({"--colour"}).code == 2);
}

TEST_CASE("a command after -- runs") {
  const Outcome outcome = run({"--", "lint", "absent.yml"});
  CHECK(outcome.code == 2);
  CHECK(contains(outcome.err, "absent.yml"));
}

TEST_CASE("a wrong value in a variable is refused unless an option replaces it, and an empty list is accepted") {
  setenv("SWARMPLAN_FAIL_ON", "warn", 1);
  setenv("SWARMPLAN_IGNORE", ",", 1);
  const Outcome refused = run({"lint", "-"}, kZone), replaced = run({"lint", "-", "--fail-on", "never"}, kZone);
  unsetenv("SWARMPLAN_FAIL_ON");
  unsetenv("SWARMPLAN_IGNORE");
  CHECK(refused.code == 2);
  CHECK(contains(refused.err, "did you mean warning?"));
  CHECK(replaced.code == 0);
}

TEST_CASE("help and version in the forms that people try") {
  CHECK(run({"help"}).out == run({"--help"}).out);
  CHECK(run({"help", "simulate"}).out == run({"simulate", "--help"}).out);
  CHECK(run({"-V"}).out == run({"--version"}).out);
  CHECK(run({"help", "nonsense"}).code == 2);
}

TEST_CASE("unknown commands, options, choices and files get the nearest name") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml", kZone);
  const std::vector<std::pair<std::vector<std::string>, std::string>> cases{
      {{"check", spec}, "there is no command check; did you mean lint?"},
      {{"validate", spec}, "did you mean lint?"},
      {{"version"}, "did you mean --version?"},
      {{"simulate", spec, "--fial", "fra"}, "there is no option --fial; did you mean --fail?"},
      {{"deploy", spec, "--strict"}, "there is no option --strict; if an earlier release had it, upgrading.md in"},
      {{"lint", spec, "--failon=error"}, "there is no option --failon; did you mean --fail-on?"},
      {{"plan", spec, "--output", "x"}, "did you mean --out?"},
      {{"plan", spec, "--out=", "--check"}, "--out= has no value"},
      {{"plan", spec, "-o", "--check"}, "-o has no value"},
      {{"report", spec, "--format"}, "--format has no value"},
      {{"report", spec, "--root", ".", "--root=."}, "--root takes one value, but is given 2 times"},
      {{"report", spec, "--within", "1,5"}, "\"1,5\" is not a whole number from 1 to 1000000"},
      {{"report", spec, "--within", "true"}, "\"true\" is not a whole number"},
      {{"report", spec, "--within", "1000001"}, "\"1000001\" is not a whole number"},
      {{"report", spec, "--shared", "[/a,/b]"}, "\"[/a,/b]\" is not a path"},
      {{"plan", "--", "--out=", "--check"}, "unexpected argument"},
      {{"plan", spec, "other.toml"}, "unexpected argument other.toml"},
      {{"lint", spec, "--fail-on", "warn"}, "warn is not one of error, warning, info, never; did you mean warning?"},
      {{"report", spec, "--format", "md"}, "did you mean markdown?"},
      {{"report", folder.file("cluster")}, "there is no such file; did you mean " + spec + "?"},
      {{"report", folder.file("clutser.toml")}, "did you mean " + spec + "?"},
  };
  for (const auto& [arguments, expected] : cases) {
    const std::string& answer = expected;
    CAPTURE(answer);
    const Outcome outcome = run(arguments);
    CHECK(outcome.code == 2);
    CHECK(outcome.out.empty());
    CHECK_MESSAGE(contains(outcome.err, answer), outcome.err);
  }
}

TEST_CASE("a spec from standard input") {
  const Outcome outcome = run({"report", "-"}, kZone);
  CHECK(outcome.code == 0);
  CHECK(outcome.out.starts_with("swarm "));
  CHECK(contains(outcome.out, "only one manager"));
}

TEST_CASE("an unreadable file gives exit code 2 and is named") {
  const TemporaryFolder folder;
  for (const std::string& path : {folder.file("missing.toml"), folder.path.string()}) {
    for (const char* command : {"plan", "report", "lint", "stack", "labels", "bootstrap", "diagram", "fmt"}) {
      CAPTURE(command);
      const Outcome outcome = run({command, path});
      CHECK(outcome.code == 2);
      CHECK(outcome.out.empty());
      CHECK(contains(outcome.err, path));
    }
  }
}

TEST_CASE("a file over the size limit is refused in one line") {
  const TemporaryFolder folder;
  const std::string path = folder.write("big.toml", "");
  std::filesystem::resize_file(path, 100 << 20);
  const Outcome outcome = run({"report", path});
  CHECK(outcome.code == 2);
  CHECK(contains(outcome.err, "100 MiB"));
  CHECK(outcome.err.find('\n') == outcome.err.size() - 1);
}

TEST_CASE("lint reports the findings of readable files and returns 2 if one is unreadable") {
  const TemporaryFolder folder;
  const std::string good = folder.write("good.toml", kZone);
  const std::string bad = folder.write("bad.toml", "[fra.a]\nmanagers = x\n");
  const Outcome outcome = run({"lint", folder.file("missing.toml"), good, bad});
  CHECK(outcome.code == 2);
  CHECK(contains(outcome.err, "missing.toml"));
  CHECK(contains(outcome.out, "manager-count-low"));
  CHECK(contains(outcome.out, "bad.toml:2"));
}

TEST_CASE("plan says what changed, --diff shows it, --check writes nothing") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("c.toml", kZone), out = folder.file("plan");
  const Outcome missing = run({"plan", spec, "-o", out, "--check"});
  CHECK(missing.code == 1);
  CHECK(missing.out.empty());
  CHECK(contains(missing.err, "/stack.yml: missing\n"));
  CHECK_FALSE(std::filesystem::exists(out));
  CHECK(contains(run({"plan", spec, "-o", out}).err, "Wrote 15 files to "));
  CHECK(run({"plan", spec, "-o", out, "--check"}).code == 0);
  CHECK(run({"plan", spec, "-o", out, "--check", "--fail-on", "warning"}).code == 1);
  folder.write("c.toml", std::string(kZone) + "[services.web]\nimage = \"nginx:1.27\"\nreplicas = 2\n");
  run({"plan", spec, "-o", out});
  folder.write("c.toml", std::string(kZone) + "[services.web]\nimage = \"nginx:1.27\"\nreplicas = 4\n");
  const Outcome outdated = run({"plan", spec, "-o", out, "--check", "--diff"});
  CHECK(outdated.code == 1);
  CHECK(contains(outdated.err, "/stack.yml: 1 line differs"));
  CHECK(contains(outdated.out, "-      replicas: 2\n+      replicas: 4\n"));
  const Outcome planned = run({"plan", spec, "-o", out, "--diff"});
  CHECK(planned.code == 0);
  CHECK(planned.out == outdated.out);
  CHECK(contains(planned.err, " of 15 files to "));
  CHECK(run({"plan", spec, "-o", out, "--diff"}).out.empty());
}

TEST_CASE("stack and plan ask for labels.sh where the stack spreads over a label that is not a level") {
  const std::string zones = "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\n";
  const std::string witness = zones + "c = { managers = 1 }\n", even = zones + "c = { managers = 1, workers = 2 }\n";
  const std::string web = "[services.web]\nimage = \"nginx:1.27\"\n", four = web + "replicas = 4\n";
  const std::vector<std::pair<std::string, std::string>> cases{
      {witness + four, "worker-zone"},
      {even + four + "where = \"node.labels.zone != fra.c\"\n", "zone-of-web"},
      {even + four, ""},
      {witness + web + "global = true\n", ""},
      {even + four + "spread = [\"row-of-racks\"]\n", ""}};
  for (const auto& [text, label] : cases) {
    const TemporaryFolder folder;
    run({"plan", folder.write("c.toml", zones), "-o", folder.file("plan")});
    const std::string spec = folder.write("c.toml", text);
    const Outcome stack = run({"stack", spec}), plan = run({"plan", spec, "-o", folder.file("plan")});
    CAPTURE(stack.err);
    for (const char* same_or_first : {"plan", "first"})
      CHECK_FALSE(contains(run({"plan", spec, "-o", folder.file(same_or_first)}).err, "labels.sh before you deploy"));
    CHECK(stack.code == 0);
    CHECK(plan.code == 0);
    CHECK(stack.out == read_file(folder.file("plan/stack.yml")));
    CHECK(contains(stack.err, "swarmplan labels " + spec + " --apply") != label.empty());
    CHECK(contains(plan.err, "labels.sh before you deploy") != label.empty());
    CHECK(run({"labels", spec}).err.empty());
    for (const std::string& said : {stack.err, plan.err})
      CHECK(contains(said, "node label " + label) == !label.empty());
  }
}

TEST_CASE("the plan of another spec is not replaced unless forced") {
  const TemporaryFolder folder;
  const std::string one = folder.write("one.toml", kZone), two = folder.write("deep/two.toml", kZone);
  const std::string out = folder.file("plan");
  CHECK(run({"plan", one, "-o", out}).code == 0);
  const Outcome refused = run({"plan", two, "-o", out});
  CHECK(refused.code == 3);
  CHECK(contains(refused.err, "holds the plan of " + one));
  CHECK(run({"plan", two, "-o", out, "--force"}).code == 0);
  CHECK(run({"plan", two, "-o", out}).code == 0);
  std::filesystem::rename(two, folder.file("moved.toml"));
  CHECK(run({"plan", one, "-o", out}).code == 3);
  CHECK(run({"plan", one, "-o", out, "--force"}).code == 0);
}

TEST_CASE("--fail-on selects between exit codes 0 and 1") {
  const TemporaryFolder folder;
  const std::string low = folder.write("low.toml", kZone);  // a warning
  CHECK(run({"lint", low}).code == 0);
  CHECK(run({"lint", low, "--fail-on", "warning"}).code == 1);
  CHECK(run({"lint", low, "--fail-on", "info"}).code == 1);
  CHECK(run({"lint", low, "--fail-on", "never"}).code == 0);
  CHECK(run({"report", low}).code == 0);
  CHECK(run({"report", low, "--fail-on", "warning"}).code == 1);
  CHECK(run({"plan", low, "-o", folder.file("out"), "--fail-on", "warning"}).code == 1);
  const std::string none = folder.write("none.toml", "[fra.a]\nworkers = 2\n");  // an error
  CHECK(run({"lint", none}).code == 1);
  CHECK(run({"report", none}).code == 0);
}

TEST_CASE("a decentralized plan has no stack, labels or bootstrap") {
  for (const char* command : {"stack", "labels", "bootstrap"}) {
    const Outcome outcome = run({command, repository("examples/documents/decentralized.toml")});
    CHECK(outcome.code == 2);
    CHECK(outcome.out.empty());
    CHECK(contains(outcome.err, "decentralized"));
  }
}

TEST_CASE("services from a compose file replace the placeholders") {
  const std::string spec = std::string(kZone) + "[stack]\ncompose = \"docker-compose.yml\"\n";
  const TemporaryFolder folder;
  const std::string path = folder.write("c.toml", spec);
  const Outcome planned = run({"plan", path, "-o", folder.file("out")});
  CHECK(planned.code == 2);
  CHECK(contains(planned.err, "docker-compose.yml"));
  CHECK_FALSE(std::filesystem::exists(folder.path / "out"));
  CHECK(run({"stack", path}).code == 2);
  CHECK(run({"report", path}).code == 2);
  CHECK(run({"labels", path}).code == 2);
}

TEST_CASE("init writes a spec without findings, and refuses to overwrite") {
  const TemporaryFolder folder;
  const std::string path = folder.file("cluster.toml");
  CHECK(run({"init", path}).code == 0);
  const Outcome linted = run({"lint", path, "--fail-on", "info"});
  CAPTURE(linted.out);
  CHECK(linted.code == 0);
  CHECK(run({"report", path}).code == 0);
  folder.write("cluster.toml", "mine");
  CHECK(run({"init", path}).code == 3);
  CHECK(read_file(path) == "mine");
}

TEST_CASE("fmt prints, checks and writes") {
  const TemporaryFolder folder;
  const std::string path = folder.write("c.toml", "[fra]\n[a] managers=1,workers   = 2 # c\n");
  CHECK(run({"fmt", path, "--check"}).code == 1);
  const std::string printed = run({"fmt", path}).out;
  CHECK(contains(printed, "a = { managers = 1, workers = 2 }"));
  CHECK(contains(printed, "# c"));
  CHECK(run({"fmt", path, "--write"}).code == 0);
  CHECK(read_file(path) == printed);
  CHECK(run({"fmt", path, "--check"}).code == 0);
}

TEST_CASE("explain describes a rule, lists all, and suggests the nearest name") {
  CHECK(contains(run({"explain"}).out, "quorum-lost-with-domain"));
  CHECK(contains(run({"explain", "manager-count-even"}).out, "tolerate"));
  CHECK(contains(run({"explain", "manager-count-even", "--format", "markdown"}).out, "### manager-count-even\n"));
  const Outcome unknown = run({"explain", "manager-count-evn"});
  CHECK(unknown.code == 2);
  CHECK(contains(unknown.err, "manager-count-even"));
}

TEST_CASE("colour appears only on request") {
  const TemporaryFolder folder;
  const std::string low = folder.write("low.toml", kZone);
  CHECK_FALSE(contains(run({"lint", low}).out, "\x1b["));
  CHECK(contains(run({"lint", low, "--color", "always"}).out, "\x1b["));
  CHECK_FALSE(contains(run({"lint", low, "--color", "never"}).out, "\x1b["));
}

TEST_CASE("there are completion scripts for three shells") {
  for (const char* shell : {"bash", "zsh", "fish"}) {
    const Outcome outcome = run({"completion", shell});
    CHECK(outcome.code == 0);
    CHECK(outcome.out.starts_with(shell == std::string("zsh") ? "#compdef swarmplan\n" : "# " + std::string(shell)));
  }
  CHECK(run({"completion", "tcsh"}).code == 2);
}

TEST_CASE("an unwritable standard output gives exit code 3") {
  struct Full : std::streambuf {};  // accepts no output
  Full full;
  std::istringstream in;
  std::ostringstream err;
  std::ostream out(&full);
  CHECK(cli::run({"report", repository("examples/three-zones.toml")}, {in, out, err}) == 3);
  CHECK(contains(err.str(), "standard output"));
}

}  // namespace cli::test::run_test
