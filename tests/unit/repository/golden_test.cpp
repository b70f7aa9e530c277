// Every example is a golden test: the output of `plan`, `lint` and `report` is committed under tests/data/golden and
// reviewed like code. `./dev update` rewrites it.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "cli/arguments/help.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/updating.hpp"

namespace cli::test::golden_test {

namespace fs = std::filesystem;

namespace {

/// All .toml files under a folder of the repository, as sorted relative names. A base is not a whole spec.
std::vector<std::string> specs_under(const std::string& folder) {
  std::vector<std::string> names;
  for (const auto& entry : fs::recursive_directory_iterator(repository(folder)))
    if (entry.path().extension() == ".toml" && entry.path().filename() != "base.toml")
      names.push_back(fs::relative(entry.path(), repository("")).string());
  std::sort(names.begin(), names.end());
  return names;
}

fs::path golden_folder(std::string name) {
  name = name.substr(name.find('/') + 1, name.rfind('.') - name.find('/') - 1);
  std::replace(name.begin(), name.end(), '/', '-');
  return fs::path(repository("tests/data/golden")) / name;
}

std::string with_exit_code(const Outcome& outcome) {
  return outcome.out + outcome.err + "exit " + std::to_string(outcome.code) + "\n";
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

/// Runs in the repository, so that messages have the examples' relative names.
struct InRepository : WorkingFolder {
  InRepository() : WorkingFolder(repository("")) {}
};

/// The output of an example, cut after `shown` lines. Each runs in its own folder after `init`.
std::string shown_example(const cli::ExampleDescription& example) {
  const TemporaryFolder folder;
  const WorkingFolder here(folder.path);
  std::vector<std::string> arguments;
  std::istringstream words(example.line);
  for (std::string word; words >> word;) arguments.push_back(word);
  if (arguments.front() != "init") REQUIRE(run({"init"}).code == 0);
  const Outcome outcome = run(arguments);
  CAPTURE(example.line);
  CHECK(outcome.code == 0);
  const std::vector<std::string> lines = lines_of(outcome.out + outcome.err);
  std::string text = "\n```\n$ swarmplan " + example.line + "\n";
  for (std::size_t i = 0; i < lines.size() && i < static_cast<std::size_t>(example.shown); ++i) text += lines[i] + "\n";
  return text + (lines.size() > static_cast<std::size_t>(example.shown) ? "…\n```\n" : "```\n");
}

/// A rehearsal needs root and real engines, so the page shows the output in docs/rehearsal.md.
std::string shown_rehearsal() {
  std::string text =
      "\nOn three zones with one manager each ([rehearsal.md](rehearsal.md#how-to-read-the-table)):\n\n```\n";
  bool inside = false;
  for (const std::string& line : lines_of(read_file(repository("docs/rehearsal.md")))) {
    if (line.starts_with("    m3: rehearsed")) inside = true;
    if (!inside) continue;
    if (!line.empty() && !line.starts_with("    ")) break;
    text += line.empty() ? "\n" : line.substr(4) + "\n";
  }
  REQUIRE(inside);
  while (text.ends_with("\n\n")) text.pop_back();
  return text + "```\n";
}

std::string commands_page() {
  std::string page =
      "# Commands\n\n`swarmplan --help` and `swarmplan COMMAND --help` print these texts. The examples use the "
      "`cluster.toml` that\n`swarmplan init` writes.\n\n```\n" +
      run({"--help"}).out + "```\n";
  const cli::ProgramDescription program = cli::describe_program();
  page += "\n" + program.inputs + "\n\n| exit code | when |\n|---|---|\n";
  for (const cli::ExitCodeDescription& code : program.exit_codes)
    page += "| " + std::to_string(cli::number_of(code.code)) + " | " + std::string(code.when) + " |\n";
  for (const cli::CommandDescription& command : program.commands) {
    page += "\n## " + command.name + "\n\n```\n" + run({command.name, "--help"}).out + "```\n";
    for (const cli::ExampleDescription& example : command.examples)
      if (example.shown > 0) page += shown_example(example);
    if (command.name == "rehearse") page += shown_rehearsal();
  }
  return page;
}

std::string output_of(const std::string& command) {
  FILE* const output = popen(command.c_str(), "r");
  REQUIRE(output != nullptr);
  std::string printed;
  for (int c = fgetc(output); c != EOF; c = fgetc(output)) printed += static_cast<char>(c);
  CHECK(pclose(output) == 0);
  return printed;
}

/// The one example whose scripts are kept whole. The others keep only their data: see tests/comparisons/golden/script_part.
constexpr char kWholeScripts[] = "examples/edge/network.toml";

std::string script_part(const std::string& part, const fs::path& script) {
  return output_of(planner::text::shell_word(repository("tests/comparisons/golden/script_part")) + " " + part + " " +
                   planner::text::shell_word(script.string()));
}

/// Replaces each script of a plan by its data, and checks that the rest equals that of the whole script of its kind.
void abridge_scripts(const fs::path& plan) {
  const std::vector<fs::path> files(fs::directory_iterator(plan), {});
  for (const fs::path& script : files) {
    if (script.extension() != ".sh") continue;
    CAPTURE(script);
    CHECK(planner::pipeline::has_plan_head(script.filename().string(), read_file(script)));
    if (script.filename() == "deploy.sh" || script.filename() == "labels.sh") continue;  // They have only a few lines.
    CHECK(script_part("shared", script) == script_part("shared", golden_folder(kWholeScripts) / script.filename()));
    std::ofstream(script.string() + ".data") << script_part("data", script);
    fs::remove(script);
  }
}

/// `plan` points to its report.txt, where `report` points to --details and to other commands.
std::string without_pointer(const std::string& report) {
  return std::regex_replace(report, std::regex("\n  (See the edits|The findings|Full report|[0-9]+ more steps?) .*"),
                            "");
}

/// A folder with NEXT.md keeps the whole plan. The others keep only the report and the stack.
bool keeps(const fs::path& golden, const std::string& name) {
  return fs::exists(golden / "NEXT.md") || name == "report.txt" || name.ends_with(".yml");
}

void check_files(const fs::path& golden, const fs::path& made) {
  std::set<std::string> names;
  for (const auto& entry : fs::directory_iterator(made)) {
    const std::string name = entry.path().filename().string();
    if (entry.is_directory()) check_files(golden / *names.insert(name).first, entry.path());
    if (name[0] == '.' || !keeps(golden, name)) continue;
    CAPTURE(name);
    CHECK(same_as_golden(golden / name, read_file(entry.path())));
    names.insert(name);
  }
  for (const auto& entry : fs::directory_iterator(golden)) {
    const std::string name = entry.path().filename().string();
    if (name == "lint.txt" || name == "report.md" || name == "screen.txt" || names.contains(name)) continue;
    if (updating_goldens())
      fs::remove(entry.path());
    else
      FAIL_CHECK("golden file that is no longer made: " << entry.path());
  }
}

}  // namespace

TEST_CASE("the plans of the examples are unchanged") {
  const InRepository there;
  std::vector<std::string> specs = specs_under("examples");
  // An update must write the whole scripts before it compares the others with them.
  std::stable_partition(specs.begin(), specs.end(), [](const std::string& spec) { return spec == kWholeScripts; });
  CHECK(specs.size() >= 8);
  for (const std::string& spec : specs) {
    CAPTURE(spec);
    const fs::path golden = golden_folder(spec);
    const TemporaryFolder folder;  // with a plan below its spec, the usual case
    fs::copy(repository("examples"), folder.path / "examples", fs::copy_options::recursive);
    const WorkingFolder here(folder.path);
    const std::string plan = fs::path(spec).parent_path().string() + "/plan";
    const Outcome planned = run({"plan", spec, "-o", plan});
    CAPTURE(planned.err);
    REQUIRE(planned.code == 0);
    const std::string screen = run({"report", spec}).out;
    CHECK(without_pointer(planned.out) == without_pointer(screen));
    CHECK(same_as_golden(golden / "screen.txt", screen));
    if (spec != kWholeScripts) abridge_scripts(plan);
    // The page repeats the report, and tests/comparisons/page tries it in a browser.
    CHECK(planner::pipeline::has_plan_head("report.html", read_file(plan + "/report.html")));
    fs::remove(plan + "/report.html");
    check_files(golden, plan);
    CHECK(same_as_golden(golden / "lint.txt", with_exit_code(run({"lint", spec}))));
    if (keeps(golden, "report.md"))
      CHECK(same_as_golden(golden / "report.md", run({"report", spec, "--format", "markdown", "--details"}).out));
  }
}

TEST_CASE("the mistakes in Appwrite's manual stack are found, as README says") {
  const InRepository there;
  const Outcome linted = run({"lint", "examples/appwrite/unplanned.yml", "--verbose"});
  CHECK(same_as_golden(repository("tests/data/golden/appwrite-unplanned.txt"), with_exit_code(linted)));
  const std::string readme = read_file("examples/appwrite/README.md");
  for (const char* rule : {"volume-left-behind", "hostname-pinned", "docker-socket-unpinned", "proxy-network-unknown",
                           "stack-key-ignored"}) {
    CAPTURE(rule);
    CHECK(linted.out.find(std::string("[") + rule + "]") != std::string::npos);
    CHECK(readme.find(rule) != std::string::npos);
  }
}

TEST_CASE("the messages on broken specs are unchanged") {
  const InRepository there;
  const std::vector<std::string> specs = specs_under("tests/data/golden/errors");
  CHECK(specs.size() >= 5);
  for (const std::string& spec : specs) {
    CAPTURE(spec);
    const TemporaryFolder folder;
    const Outcome planned = run({"plan", spec, "-o", folder.file("plan")});
    CHECK(planned.code == 2);
    CHECK(planned.out.empty());
    CHECK_FALSE(fs::exists(folder.path / "plan"));
    CHECK(same_as_golden(repository(spec.substr(0, spec.rfind('.')) + ".txt"), planned.err));
  }
}

TEST_CASE("the answers to selected what-ifs are unchanged") {
  const InRepository there;
  const std::vector<std::string> specs = specs_under("tests/data/golden/simulate");
  CHECK(specs.size() >= 8);
  for (const std::string& spec : specs) {
    CAPTURE(spec);
    std::string reported;
    for (const std::string& line : lines_of(read_file(spec))) {
      const std::string mark = "# simulate: ";
      if (line.rfind(mark, 0) != 0) continue;
      std::vector<std::string> arguments{"simulate", spec};
      std::istringstream words(line.substr(mark.size()));
      for (std::string word; words >> word;) arguments.push_back(word);
      reported += "$ swarmplan simulate " + line.substr(mark.size()) + "\n" + with_exit_code(run(arguments)) + "\n";
    }
    CHECK(same_as_golden(repository(spec.substr(0, spec.rfind('.')) + ".txt"), reported));
  }
}

TEST_CASE("running Swarms are judged as before") {
  const InRepository there;
  std::vector<std::string> dumps;
  for (const auto& entry : fs::directory_iterator("tests/data/golden/live"))
    if (entry.path().extension() == ".json") dumps.push_back(entry.path().string());
  std::ranges::sort(dumps);
  CHECK(dumps.size() >= 3);
  for (const std::string& dump : dumps) {
    CAPTURE(dump);
    std::string reported;
    for (const std::vector<std::string>& command :
         std::vector<std::vector<std::string>>{{"report", dump},
                                               {"report", dump, "--details"},
                                               {"lint", dump},
                                               {"simulate", dump, "--fail", "a"},
                                               {"simulate", dump, "--max", "node"},
                                               {"import", dump},
                                               {"rebalance", dump}})
      reported += with_exit_code(run(command)) + "\n";
    CHECK(same_as_golden(repository(dump.substr(0, dump.rfind('.')) + ".txt"), reported));
  }
}

TEST_CASE("generated pages and schemas equal those in the repository") {
  CHECK(same_as_golden(repository("schemas/cluster.schema.json"), run({"schema"}).out));
  CHECK(same_as_golden(repository("schemas/report.schema.json"), run({"schema", "report"}).out));
  CHECK(same_as_golden(repository("schemas/simulate.schema.json"), run({"schema", "simulate"}).out));
  CHECK(same_as_golden(repository("schemas/rehearse.schema.json"), run({"schema", "rehearse"}).out));
  CHECK(same_as_golden(repository("schemas/lint.schema.json"), run({"schema", "lint"}).out));
  CHECK(same_as_golden(repository("schemas/drift.schema.json"), run({"schema", "drift"}).out));
  CHECK(same_as_golden(repository("docs/spec.md"), run({"schema", "reference"}).out));
  CHECK(same_as_golden(repository("docs/compose.md"), run({"schema", "compose"}).out));
  CHECK(same_as_golden(repository("docs/engines.md"), run({"explain", "engines", "--format", "markdown"}).out));
  const InRepository there;
  for (const std::string name : {"docs/diagram", "docs/diagram-12", "docs/diagram-1000"})
    CHECK(same_as_golden(name + ".svg", run({"diagram", name + ".toml", "--format", "svg"}).out));
  const std::string commands = commands_page();
  CHECK(same_as_golden(repository("docs/commands.md"), commands));
}

namespace {

/// What a command of a page prints: swarmplan, or a script of the example's plan.
std::string answer_to(const std::string& command) {
  std::istringstream words(command);
  std::vector<std::string> arguments{std::istream_iterator<std::string>(words), {}};
  const std::string program = arguments.front();
  if (program == "swarmplan") return run({arguments.begin() + 1, arguments.end()}).out;
  REQUIRE(program.starts_with("./"));
  return output_of("bash tests/data/golden/edge-network/" + command.substr(2));
}

}  // namespace

TEST_CASE("the example of regions and edges has lines of the current answers") {
  const InRepository there;
  const std::string begin = "```text\n$ ", cut = "\n…\n", end = "…\n```";
  const std::string page = read_file("examples/edge/README.md");
  int found = 0;
  for (std::size_t at = page.find(begin); at != std::string::npos; at = page.find(begin, at + 1), ++found) {
    const std::size_t from = page.find(cut, at), to = page.find(end, from + cut.size());
    REQUIRE(to != std::string::npos);
    const std::string command = page.substr(at + begin.size(), from - at - begin.size());
    const std::string excerpt = page.substr(from + cut.size(), to - from - cut.size());
    CAPTURE(command);
    CHECK(excerpt.size() > 50);
    CHECK(answer_to(command).find(excerpt) != std::string::npos);
  }
  CHECK(found == 7);
}

TEST_CASE("the page on clusters links every common layout") {
  const std::string page = read_file(repository("docs/cluster.md"));
  const std::vector<std::string> specs = specs_under("examples/recipes");
  CHECK(specs.size() >= 5);
  for (const std::string& spec : specs) CHECK_MESSAGE(page.find("(../" + spec + ")") != std::string::npos, spec);
}

}  // namespace cli::test::golden_test
