// Every kind of input gives the same result however it was saved or pasted, and loses nothing when it is rewritten.
#include <doctest/doctest.h>

#include "tests/support/dumps.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/saved_forms.hpp"

namespace cli::test::saved_inputs_test {
namespace {

bool contains(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

const std::string kSpec = "[fra]\n# Zürich 🚢\na = { managers = 2 }\nb = { managers = 1, workers = 1 }\n";
const std::string kStack = "services:\n  web:\n    image: nginx:1.27\n    environment: {A: yes, B: München 🚢}\n";
const std::string kNodes = planner::test::dump_of({{"m1", true}, {"m2", true}, {"m3", true}}) + "\n";

struct InFolder {
  TemporaryFolder folder;
  WorkingFolder working{folder.path};

  /// Checks that the command prints the same output for each of `forms` as for `text`.
  void check_same(const std::vector<std::string>& command, const std::string& name, const std::string& text,
                  const SavedForms& forms, std::string_view expected) const {
    folder.write(name, text);
    const Outcome clean = run(command);
    CHECK_MESSAGE(contains(clean.out + clean.err, expected), clean.out, clean.err);
    for (const auto& form : forms) {
      folder.write(name, form.second);
      const Outcome outcome = run(command);
      CHECK_MESSAGE(outcome.out == clean.out, form.first, ": ", outcome.err);
      CHECK(outcome.code == clean.code);
    }
  }
};

TEST_CASE_FIXTURE(InFolder, "specs, dumps and the files beside them are read in every form") {
  check_same({"report", "c.toml"}, "c.toml", kSpec, all_forms(kSpec), "fra.a");
  check_same({"import", "n.json"}, "n.json", kNodes, all_forms(kNodes), "managers");
  folder.write("n.json", kNodes);
  const std::string table = "host,zone\nm1,Köln\nm2,Köln\nm3,b\n";
  check_same({"report", "n.json", "--places", "p.csv"}, "p.csv", table, all_forms(table), "Köln");
  folder.write("c.toml", kSpec + "[stack]\ncompose = \"app.yml\"\n");
  check_same({"stack", "c.toml"}, "app.yml", kStack, all_forms(kStack), "München 🚢");
  const std::string variables = "CITY=München\nLEVEL=2\n";
  folder.write("app.yml", "services:\n  web: {image: 'a:1', env_file: a.env}\n");
  check_same({"stack", "c.toml", "--values"}, "a.env", variables, all_forms(variables), "München");
  folder.write("app.yml", "services:\n  web: {image: 'a:1', command: '${CITY}'}\n");
  check_same({"stack", "c.toml", "--values", "--env-file", "a.env"}, "a.env", variables, all_forms(variables),
             "München");
}

TEST_CASE_FIXTURE(InFolder, "lint reads stack files, baselines and settings in every form") {
  const std::string stack = kStack + "    container_name: front\n";
  check_same({"lint", ".", "--verbose"}, "stack.yml", stack, utf8_forms(stack), "stack.yml:5:5: info");
  run({"lint", "stack.yml", "--write-baseline", "known.txt"});
  const std::string known = read_file("known.txt"), settings = "[lint]\nignore = [\"all\"]\n";
  SavedForms baselines = all_forms(known);
  baselines["blanks at the ends"] = with_ends(known, "  \n");
  check_same({"lint", "stack.yml", "--baseline", "known.txt"}, "known.txt", known, baselines, "no findings");
  check_same({"lint", "stack.yml"}, "swarmplan.toml", settings, all_forms(settings), "no findings");
}

TEST_CASE("standard input is told apart in every form, and what is passed over is said") {
  for (const std::string& text : {kSpec, kNodes}) {
    const std::string clean = run({"report", "-"}, text).out;
    for (const auto& form : all_forms(text)) CHECK_MESSAGE(run({"report", "-"}, form.second).out == clean, form.first);
    for (const auto& form : pasted_forms(text)) CHECK(contains(run({"lint", "-"}, form.second).err, "skipped line"));
  }
  CHECK(contains(run({"report", "-"}, kNodes + "Error: no such object: x\n").err, "something may be missing"));
  CHECK(run({"report", "-"}, "\xEF\xBB\xBF" + kNodes + "\xEF\xBB\xBF" + kNodes).code == 0);
}

TEST_CASE_FIXTURE(InFolder, "the table of docker node ls is a dump in every form, for every command") {
  const std::string table =
      "ID     HOSTNAME   STATUS   AVAILABILITY   MANAGER STATUS   ENGINE VERSION\n"
      "aaaaaaaaaaaaaaaaaaaaaaaaa *   m1   Ready   Active   Leader      28.5.1\n"
      "bbbbbbbbbbbbbbbbbbbbbbbbb     m2   Ready   Active   Reachable   28.5.1\n";
  for (const char* command : {"report", "simulate", "import", "diagram", "suggest"})
    check_same({command, "nodes.txt"}, "nodes.txt", table, all_forms(table), "anager");
  for (const auto& form : all_forms(table))
    CHECK_MESSAGE(contains(run({"lint", "-"}, form.second).out, "manager-count-even"), form.first);
}

TEST_CASE_FIXTURE(InFolder, "suggest --write keeps the mark and the line ends") {
  const std::string spec = "[fra.a]\nmanagers = 3\n[fra.b]\nworkers = 2\n[fra.c]\nworkers = 2\n";
  run({"suggest", "--write", folder.write("c.toml", spec)});
  const std::string better = read_file("c.toml");
  CHECK(better != spec);
  for (const auto& form : utf8_forms(spec)) {
    run({"suggest", "--write", folder.write("c.toml", form.second)});
    CHECK_MESSAGE(read_file("c.toml") == utf8_forms(better)[form.first], form.first);
  }
}

TEST_CASE("lines keep their numbers, and what may be content is never passed over") {
  CHECK(contains(run({"report", "-"}, "Look:\n```toml\n[fra]\na = { manager = }\n```\n").err, "<stdin>:4:"));
  CHECK(contains(run({"report", "-"}, "Welcome\n\n[\n{\"ID\" 3}]\n").err, "<stdin>:4:7:"));
  const Outcome twice = run({"report", "-"}, "```\n" + kSpec + "```\nand\n```\n[ams]\nc = { managers = 2 }\n```\n");
  CHECK(contains(twice.err, "<stdin>:6:1: error: this line is a code fence, and more content follows it"));
  for (const std::string& text : {"managers 3\n" + kSpec, kSpec + "workers 2\n", kSpec + "$ ls\nc = { managers = 2 }\n",
                                  "  \"Spec\": {}\n},\n" + kNodes.substr(1), kNodes.substr(0, kNodes.size() - 8)})
    CHECK_MESSAGE(run({"report", "-"}, text).code == 2, text);
  for (const std::string text : {"a = \"\"\"\n```\n$ ls\n\"\"\"\n", "a = '''\nme@m1:~$ ls\n'''\n"}) {
    const Outcome formatted = run({"fmt", "-"}, text);
    CHECK((formatted.code == 0 && formatted.err.empty() && contains(formatted.out, "$ ls")));
  }
}

TEST_CASE_FIXTURE(InFolder, "what Docker refuses in the saving of a file is a finding") {
  const std::string stack = "services:\n  web: {image: 'a:1', env_file: a.env}\n";
  folder.write("a.env", "A=b\n");
  for (const auto& form : pasted_forms(stack)) {
    folder.write("stack.yml", form.second);
    for (const char* path : {"stack.yml", "."}) {
      const Outcome outcome = run({"lint", path});
      CHECK_MESSAGE((outcome.code == 1 && contains(outcome.out, "[stack-refused]")), form.first, outcome.out);
    }
  }
}

TEST_CASE_FIXTURE(InFolder, "fmt and lint --fix keep the mark and the line ends, or change nothing") {
  const std::string loose = "[fra]\n# Zürich 🚢\na={managers=3}\n", canonical = run({"fmt", "-"}, loose).out;
  for (const auto& form : utf8_forms(loose)) {
    folder.write("c.toml", form.second);
    CHECK(run({"fmt", "--write", "c.toml"}).code == 0);
    CHECK_MESSAGE(read_file("c.toml") == utf8_forms(canonical)[form.first], form.first);
    CHECK(run({"fmt", "--check", "c.toml"}).code == 0);
  }
  const std::string fixed = std::string(kStack).replace(kStack.find("yes"), 3, "\"yes\"");
  for (const auto& form : utf8_forms(kStack)) {
    folder.write("stack.yml", form.second);
    run({"lint", "--fix", "stack.yml"});
    CHECK_MESSAGE(read_file("stack.yml") == utf8_forms(fixed)[form.first], form.first);
  }
  for (const auto& form : pasted_forms(loose)) {
    folder.write("c.toml", form.second);
    folder.write("stack.yml", pasted_forms(kStack)[form.first]);
    CHECK(run({"fmt", "--write", "c.toml"}).code == 2);
    CHECK(contains(run({"lint", "--fix", "stack.yml"}).err, "stack.yml: was not changed, because"));
    CHECK(read_file("c.toml") == form.second);
    CHECK(read_file("stack.yml") == pasted_forms(kStack)[form.first]);
  }
}

TEST_CASE_FIXTURE(InFolder, "no-break spaces and curly quotes are named in YAML and JSON") {
  folder.write("stack.yml",
               "services:\n\u00A0\u00A0web:\n\u00A0\u00A0\u00A0\u00A0image: a\n\u00A0\u00A0\u00A0\u00A0ports:\n"
               "\u00A0\u00A0\u00A0\u00A0\u00A0\u00A0- 80\n");
  CHECK(contains(run({"lint", "stack.yml"}).out, "stack.yml:2:1: error: no-break space U+00A0"));
  folder.write("stack.yml", "services:\n\u00A0\u00A0web:\n\u00A0\u00A0\u00A0\u00A0image: a\n");
  CHECK(contains(run({"lint", "."}).out, "no-break space U+00A0"));
  folder.write("stack.yml", "version: “3.8”\n" + kStack);
  CHECK(contains(run({"lint", "stack.yml"}).out, "column 10 has a curly quote “ U+201C"));
  CHECK(contains(run({"report", "-"}, "[{\"ID\": “a”}]").err, "1:9: error: curly quote"));
  CHECK(contains(run({"report", "-"}, "[\n\u00A0 {\n\u00A0 \"ID\": \"a\"}]").err, "no-break space"));
}

}  // namespace
}  // namespace cli::test::saved_inputs_test
