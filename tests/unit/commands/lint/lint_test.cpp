// lint as it is called: settings from files, the environment and options, fixes, quiet output.
#include <doctest/doctest.h>
#ifdef __linux__
#include <sys/inotify.h>
#endif
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "cli/console/colours.hpp"
#include "cli/files/today.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::lint_test {
namespace {

const std::string kStack =
    "version: \"3.8\"\nservices:\n  web:\n    image: r.example/web:1\n    # why\n    environment: {DEBUG: yes}\n";

bool contains(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

struct Variable {
  const char* name;
  Variable(const char* called, const char* value) : name(called) { setenv(name, value, 1); }
  ~Variable() { unsetenv(name); }
  Variable(const Variable&) = delete;
  Variable& operator=(const Variable&) = delete;
};

TEST_CASE("options win over the environment, and that over the settings") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kStack);
  const std::string config = folder.write("own.toml", "[lint]\nignore = [\"word-read-two-ways\"]\n");
  const auto finds = [&](const std::vector<std::string>& more) {
    std::vector<std::string> arguments{"lint", stack};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return contains(run(arguments).out, "word-read-two-ways");
  };
  CHECK(finds({}));
  CHECK_FALSE(finds({"--ignore", "stackfile"}));
  CHECK_FALSE(finds({"--config", config}));
  CHECK(finds({"--config", config, "--no-config"}));
  CHECK(finds({"--config", config, "--select", "word-read-two-ways"}));
  const Variable ignore("SWARMPLAN_IGNORE", "port-clash, word-read-two-ways");
  CHECK_FALSE(finds({}));
  CHECK(finds({"--ignore", "port-clash"}));
}

TEST_CASE("an unknown rule stops the run, with the name that was meant") {
  const Outcome outcome = run({"lint", repository("examples/homelab.toml"), "--ignore", "manager-count-evn"});
  CHECK(outcome.code == 2);
  CHECK(outcome.err ==
        "swarmplan: --ignore: there is no rule or group manager-count-evn; did you mean "
        "manager-count-even?; swarmplan explain lists them\n");
  const TemporaryFolder folder;
  const std::string config = folder.write("own.toml", "[lint]\nignore = [\"manager-count-evn\"]\n");
  const Outcome wrong = run({"lint", repository("examples/homelab.toml"), "--config", config});
  CHECK(wrong.code == 2);
  CHECK(contains(wrong.err, "own.toml:2:"));
}

TEST_CASE("--shared names a path that all nodes have, and it must start with a slash") {
  const TemporaryFolder folder;
  const std::string stack =
      folder.write("stack.yml", "version: '3.8'\nservices:\n  web: {image: 'web:1', volumes: ['/mnt/pool/a:/d']}\n");
  CHECK(contains(run({"lint", stack}).out, "path-on-each-node"));
  CHECK_FALSE(contains(run({"lint", stack, "--shared", "/mnt/pool"}).out, "path-on-each-node"));
  for (const char* path : {"", "mnt/pool"}) {
    const auto refused = run({"lint", stack, "--shared", path});
    CHECK(refused.code == 2);
    CHECK(contains(refused.err, "is not a path that starts with /"));
  }
}

TEST_CASE("[lint] of a spec holds for what is judged with it") {
  const TemporaryFolder folder;
  const std::string spec =
      folder.write("cluster.toml",
                   "[lint]\nignore = [\"stackfile\", \"manager-count-low\", \"application-lost-with-domain\"]\n[fra]\n"
                   "a = { managers = 1, workers = 1 }\n");
  const std::string stack = folder.write("stack.yml", kStack);
  CHECK(run({"lint", spec, stack, "--quiet"}).out.empty());
  CHECK(contains(run({"lint", spec, stack, "--no-config"}).out, "word-read-two-ways"));
}

#ifdef __linux__  // Other systems do not report that a file is opened.
/// How often a file is opened while `act` runs.
template <class Act>
int times_opened(const std::string& file, const Act& act) {
  const int watch = inotify_init1(IN_NONBLOCK);
  REQUIRE(inotify_add_watch(watch, file.c_str(), IN_OPEN | IN_CLOSE) >= 0);  // equal events in a row count as one
  act();
  int times = 0;
  for (inotify_event event{}; read(watch, &event, sizeof event) == sizeof event;)
    times += (event.mask & IN_OPEN) != 0 ? 1 : 0;
  close(watch);
  return times;
}

TEST_CASE("a compose file is read once, whoever names it") {
  const TemporaryFolder folder;
  const std::string zone = "[fra]\na = { managers = 1, workers = 1 }\n[stack]\ncompose = \"";
  const std::string a = folder.write("a.toml", zone + "stack.yml\"\n");
  const std::string b = folder.write("b.toml", zone + "./stack.yml\"\n");
  const std::string stack = folder.write("stack.yml", "services:\n  web:\n    image: x:1\n    privileged: true\n");
  const auto quotes_stack = [](const std::vector<std::string>& arguments) {
    return contains(run(arguments).out, "\n      privileged: true\n");
  };
  for (const std::vector<std::string>& arguments :
       std::vector<std::vector<std::string>>{{"lint", a, b}, {"lint", a, stack}, {"lint", folder.path.string()}}) {
    CAPTURE(arguments.size());
    CHECK(times_opened(stack, [&] { CHECK(quotes_stack(arguments)); }) == 1);
  }
}
#endif

TEST_CASE("--diff prints what --fix writes, and --fix leaves nothing to do") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kStack);
  const Outcome diff = run({"lint", stack, "--diff"});
  CHECK(diff.code == 1);
  CHECK(contains(diff.out, "-    environment: {DEBUG: yes}\n+    environment: {DEBUG: \"yes\"}\n"));
  CHECK(read_file(stack) == kStack);
  const Outcome fixed = run({"lint", stack, "--fix"});
  CHECK(fixed.code == 0);
  CHECK(fixed.out == "no findings\n");
  CHECK(fixed.err == "wrote " + stack + ": 1 finding fixed\n");
  std::string after = kStack;
  after.replace(after.find("yes"), 3, "\"yes\"");
  CHECK(read_file(stack) == after);
  CHECK(run({"lint", stack, "--diff"}).code == 0);
}

TEST_CASE("a rule that is off changes nothing") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kStack);
  CHECK(run({"lint", stack, "--fix", "--ignore", "word-read-two-ways"}).err.empty());
  CHECK(read_file(stack) == kStack);
}

TEST_CASE("a restart stays where another file may win over it") {
  const std::string base = "version: \"3.8\"\nservices:\n  web:\n    image: r.example/web:1\n    restart: \"no\"\n";
  const TemporaryFolder folder;
  const std::string first = folder.write("docker-compose.yml", base);
  CHECK_FALSE(run({"lint", first, "--diff", "--unsafe"}).out.empty());
  const std::string second =
      folder.write("docker-compose.prod.yml", "version: \"3.8\"\nservices:\n  web:\n    restart: always\n");
  CHECK(run({"lint", folder.path.string(), "--diff", "--unsafe"}).out.empty());
  CHECK(run({"lint", "-c", first, "-c", second, "--diff", "--unsafe"}).out.empty());
}

TEST_CASE("a diff into a file is one for patch") {
  const TemporaryFolder folder;
  const std::string stack = folder.write(
      "stack.yml",
      "version: \"3.8\"\r\nservices:\r\n  web:\r\n    image: r.example/web:1\r\n    environment: {A:\tyes}\r\n");
  CHECK(contains(run({"lint", stack, "--diff"}).out, "\n-    environment: {A:\tyes}\r\n"));
}

TEST_CASE("a tab ends a name with blanks in a diff") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("my stack.yml", kStack);
  CHECK(run({"lint", stack, "--diff"}).out.starts_with("--- " + stack + "\t\n+++ " + stack + "\t\n"));
}

TEST_CASE("markdown counts what comments allow") {
  const TemporaryFolder folder;
  const std::string stack = folder.write(
      "stack.yml", kStack + "    restart: \"no\"  # swarmplan: allow restart-not-obeyed because of the move\n");
  CHECK(run({"lint", stack, "--format", "markdown"})
            .out.starts_with("swarmplan lint: 1 finding; 1 allowed by comments\n\n|"));
}

TEST_CASE("--diff refuses what it would not do") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kStack);
  const std::vector<std::vector<std::string>> useless{
      {"--format", "sarif=" + folder.file("a.sarif")}, {"--write-baseline", folder.file("known.txt")}, {"-"}};
  for (const std::vector<std::string>& more : useless) {
    std::vector<std::string> arguments{"lint", stack, "--diff"};
    arguments.insert(arguments.end(), more.begin(), more.end());
    const Outcome outcome = run(arguments);
    CHECK(outcome.code == 2);
    CHECK(outcome.err.find('\n') == outcome.err.size() - 1);
    CHECK(outcome.out.empty());
  }
}

TEST_CASE("findings of the baseline are not fixed, and those of a rule that is off are not mended") {
  const TemporaryFolder folder;
  const std::string stack = folder.write("stack.yml", kStack), known = folder.file("known.txt");
  run({"lint", stack, "--write-baseline", known});
  const Outcome diff = run({"lint", stack, "--diff", "--baseline", known});
  CHECK(diff.code == 0);
  CHECK(diff.out.empty());
  run({"lint", stack, "--fix", "--baseline", known});
  CHECK(read_file(stack) == kStack);
  CHECK(run({"lint", stack, "--baseline", known, "--strict-baseline", "--ignore", "all"}).code == 0);
  folder.write("stack.yml", "version: \"3.8\"\nservices: {web: {image: r.example/web:1}}\n");
  CHECK(run({"lint", stack, "--baseline", known, "--strict-baseline"}).code == 1);
}

TEST_CASE("settings are no spec") {
  const TemporaryFolder folder;
  const std::string settings = folder.write("swarmplan.toml", "[lint]\nignore = [\"practice\"]\n");
  const Outcome outcome = run({"lint", settings});
  CHECK(outcome.code == 0);
  CHECK(outcome.out.empty());
  CHECK(outcome.err == settings + ": settings of lint, without a mistake\n");
  folder.write("swarmplan.toml", "[lint]\nignore = [\"practise\"]\n");
  CHECK(run({"lint", settings}).code == 2);
}

TEST_CASE("an expired comment does not keep a finding from being fixed") {
  const TemporaryFolder folder;
  const std::string allow = "  # swarmplan: allow word-read-two-ways because of a move until 2020-06-30\n";
  const std::string head = "version: \"3.8\"\nservices:\n  web:\n    image: r.example/web:1\n    environment:\n";
  const std::string stack = folder.write("stack.yml", head + "      A: yes" + allow);
  run({"lint", stack, "--fix"});
  CHECK(read_file(stack) == head + "      A: \"yes\"" + allow);
}

TEST_CASE("comments end on their day, and the summary counts what they allow") {
  const TemporaryFolder folder;
  const std::string stack =
      folder.write("stack.yml", kStack +
                                    "    # swarmplan: allow restart-not-obeyed because of the move until 2020-06-30\n"
                                    "    restart: \"no\"\n");
  {
    const Variable day("SOURCE_DATE_EPOCH", "1593561599");  // 2020-06-30 23:59:59
    CHECK(today() == "2020-06-30");
    CHECK(contains(run({"lint", stack}).out, "\n1 warning; 1 allowed by comments\n"));
  }
  const Variable next("SOURCE_DATE_EPOCH", "1593561600");
  const Outcome outcome = run({"lint", stack});
  CHECK(contains(outcome.out, "[allow-expired]"));
  CHECK(contains(outcome.out, "[restart-not-obeyed]"));
  CHECK(contains(outcome.out, "\n3 warnings\n"));
}

TEST_CASE("--quiet prints findings alone") {
  const TemporaryFolder folder;
  const std::string clean = folder.write("a.yml", "version: \"3.8\"\nservices: {web: {image: r.example/web:1}}\n");
  const Outcome quiet = run({"lint", clean, "--quiet"});
  CHECK(quiet.out.empty());
  CHECK(quiet.err.empty());
}

TEST_CASE("NO_COLOR and FORCE_COLOR") {
  CHECK(wants_colour(nullptr, nullptr, true));
  CHECK_FALSE(wants_colour(nullptr, nullptr, false));
  CHECK_FALSE(wants_colour("1", nullptr, true));
  CHECK(wants_colour("", "", true));
  CHECK(wants_colour(nullptr, "1", false));
  CHECK(wants_colour("1", "1", false));
  CHECK_FALSE(wants_colour(nullptr, "0", true));
}

}  // namespace
}  // namespace cli::test::lint_test
