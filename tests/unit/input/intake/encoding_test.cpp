// Every reader refuses a text that is not UTF-8, and prints a command after which it reads the file.
#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>

#include "tests/support/dumps.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/repository.hpp"
#include "tests/support/saved_forms.hpp"

namespace cli::test::encoding_test {
namespace {

const std::string kNodes = "[fra]\n# Zürich\na = { managers = 1, workers = 1 }\n";
const std::string kStack =
    "services:\n  web:\n    image: 'a:1'\n    command: München\n    env_file: web.env\n    deploy: {mode: global}\n";
const std::string kTable =
    "ID     HOSTNAME   STATUS   AVAILABILITY   MANAGER STATUS   ENGINE VERSION\n"
    "aaaaaaaaaaaaaaaaaaaaaaaaa *   m1   Ready   Active   Leader      28.5.1\njörg@m1:~$ \n";

const std::map<std::string, std::string> kProject{
    {"spec/base.toml", kNodes},
    {"spec/cluster.toml",
     "# Köln\nextends = \"base.toml\"\n[stack]\ncompose = \"../app/my stack.yml\"\nenv_file = \"values.env\"\n"},
    {"spec/values.env", "COLOUR=grün\nLEVEL=2\n"},
    {"app/my stack.yml", kStack},
    {"app/web.env", "CITY=Köln\nLEVEL=2\n"},
    {"live/nodes.txt", kTable},
    {"places.csv", "host,zone\nm1,Köln\n"},
    {"known.txt", "# Findings that swarmplan lint --baseline passes over\n# grün\n"},
    {"settings.toml", "# grün\n[lint]\nignore = [\"all\"]\n"}};

/// Returns the line of the output that converts a file, or an empty string unless there is exactly one.
std::string conversion_in(const std::string& output) {
  const std::size_t end = output.find("t=$(mktemp)");
  if (end == std::string::npos || end != output.rfind("t=$(mktemp)")) return "";
  const std::size_t begin = output.rfind('\n', end) + 1;
  return output.substr(begin, output.find('\n', end) - begin);
}

/// Checks that `command` refuses `file` in each encoding, and prints its usual result after the conversion.
void check_conversion(const std::string& file, const std::vector<std::string>& command) {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  for (const auto& [name, text] : kProject) folder.write(name, text);
  const Outcome usual = run(command);
  REQUIRE_MESSAGE(usual.code < 2, usual.out, usual.err);
  for (const auto& form : refused_forms(kProject.at(file))) {
    folder.write(file, form.second);
    std::filesystem::permissions(file, std::filesystem::perms(0600));
    const Outcome refused = run(command);
    INFO(command[0], " ", command[1], " with ", file, " as ", form.first, ":\n", refused.out, refused.err);
    CHECK(refused.code > 0);
    const std::string conversion = conversion_in(refused.out + refused.err);
    CHECK(!conversion.empty());
    CHECK(std::system(conversion.c_str()) == 0);
    CHECK(run(command).out == usual.out);
    const std::string once = planner::test::read_file(file);
    CHECK(std::system(conversion.c_str()) >= 0);
    CHECK(planner::test::read_file(file) == once);
    CHECK(std::filesystem::status(file).permissions() == std::filesystem::perms(0600));
  }
}

TEST_CASE("a file on the command line must be UTF-8") {
  check_conversion("spec/base.toml", {"fmt", "spec/base.toml"});
  check_conversion("app/my stack.yml", {"report", "app/my stack.yml"});
  check_conversion("live/nodes.txt", {"import", "live/nodes.txt"});
  check_conversion("places.csv", {"import", "live/nodes.txt", "--places", "places.csv"});
  check_conversion("known.txt", {"lint", "app", "--baseline", "known.txt"});
  check_conversion("settings.toml", {"lint", "app", "--config", "settings.toml"});
  check_conversion("spec/values.env", {"lint", "app", "--env-file", "spec/values.env"});
}

TEST_CASE("a file that a spec or a stack file names must be UTF-8") {
  for (const char* file : {"spec/base.toml", "spec/values.env", "app/my stack.yml", "app/web.env"})
    check_conversion(file, {"stack", "spec/cluster.toml", "--values"});
  check_conversion("app/web.env", {"lint", "app/my stack.yml"});
}

TEST_CASE("the search of a folder passes over no file for its encoding") {
  for (const char* command : {"lint", "report"}) check_conversion("app/my stack.yml", {command, "app"});
  check_conversion("spec/cluster.toml", {"lint", "spec"});
  check_conversion("live/nodes.txt", {"lint", "live"});

  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  for (const auto& form : refused_forms(kStack)) {
    folder.write("stack.yml", form.second);
    CHECK_MESSAGE(!conversion_in(run({"init"}).err).empty(), form.first);
    CHECK_FALSE(std::filesystem::exists("cluster.toml"));
  }
}

TEST_CASE("standard input gets a filter, also if it is too large to be read whole") {
  const std::string dump = planner::test::dump_of({{"m1", true}});
  for (const std::string& text : {dump + "\n", dump + std::string(std::size_t{33} << 20, '\n')}) {
    const Outcome refused = run({"report", "-"}, converted("\xEF\xBB\xBF" + text, "UTF-16LE"));
    CHECK(refused.code == 2);
    CHECK_MESSAGE(refused.err.ends_with("pipe it through:\n  iconv -f UTF-16 -t UTF-8\n"), refused.err);
  }
}

TEST_CASE("a config may have any encoding") {
  const TemporaryFolder folder;
  folder.write("app.yml", "services:\n  web: {image: 'a:1', configs: [site]}\nconfigs:\n  site: {file: site.conf}\n");
  const std::string spec = folder.write("cluster.toml", kNodes + "[stack]\ncompose = \"app.yml\"\n");
  for (const auto& form : refused_forms("München\nKöln\n")) {
    folder.write("site.conf", form.second);
    CHECK_MESSAGE(run({"stack", spec}).code == 0, form.first);
  }
}

TEST_CASE("a .env that docker stack deploy does not read is reported in any encoding") {
  const TemporaryFolder folder;
  folder.write("app.yml",
               "services:\n  db:\n    image: postgres:16\n    volumes: ['${V:-dd}:/var/lib/postgresql/data']\n"
               "volumes: {dd: {}, ee: {}}\n");
  const std::string spec = folder.write("cluster.toml", kNodes + "[stack]\ncompose = \"app.yml\"\n");
  for (const auto& form : refused_forms("# grün\nV=ee\n")) {
    folder.write(".env", form.second);
    for (const std::string& file : {spec, folder.file("app.yml")})
      CHECK_MESSAGE(run({"lint", file}).out.find("[dot-env-unread]") != std::string::npos, form.first, " ", file);
    CHECK_MESSAGE(run({"stack", spec}).code == 1, form.first);
  }
}

TEST_CASE("each byte of a config that is not UTF-8 counts for its name") {
  const TemporaryFolder folder;
  folder.write("app.yml", "services:\n  web: {image: 'a:1', configs: [site]}\nconfigs:\n  site: {file: site.bin}\n");
  const std::string spec = folder.write("cluster.toml", kNodes + "[stack]\ncompose = \"app.yml\"\n");
  std::set<std::string> stacks;
  for (const char* content : {"\x80", "\x81", "a\x80", "a\x81", "a\rb", "a\nb"}) {
    folder.write("site.bin", content);
    const Outcome outcome = run({"stack", spec});
    CHECK_MESSAGE(outcome.code == 0, outcome.err);
    CHECK(stacks.insert(outcome.out).second);
  }
}

TEST_CASE("a file that is partly UTF-8 gets no command, which would damage that part") {
  const TemporaryFolder folder;
  for (const std::string first : {"# grün\n", "\xEF\xBB\xBF# green\n"}) {
    const Outcome refused = run({"report", folder.write("cluster.toml", first + "# caf\xE9\n")});
    CHECK(refused.code == 2);
    CHECK_MESSAGE(refused.err.find("retype the character in line 2") != std::string::npos, refused.err);
    CHECK(refused.err.find("iconv") == std::string::npos);
  }
}

TEST_CASE("a binary file with one zero in its first two bytes is not called UTF-16") {
  const TemporaryFolder folder;
  for (const std::string& start : {std::string("\0\1", 2), std::string("\1\0", 2)}) {
    const Outcome refused = run({"report", folder.write("font.ttf", start + "\x80")});
    CHECK_MESSAGE(refused.err.find("this is a binary file") != std::string::npos, refused.err);
  }
}

}  // namespace
}  // namespace cli::test::encoding_test
