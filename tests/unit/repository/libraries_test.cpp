// Each third-party library is used in one place. The compiler enforces which room may include which: a room finds only
// the headers of the rooms that it uses (planner/CMakeLists.txt). Libraries are on the system's include path, visible
// from everywhere, so this test searches the sources.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/support/repository.hpp"

namespace planner::test::libraries_test {

namespace fs = std::filesystem;

namespace {

struct Library {
  std::string header;
  std::vector<std::string> places;  // folders or files
};
const std::vector<Library> kLibraries{
    {"toml++/", {"planner/base/toml_text/", "planner/input/layout/decode.hpp"}},
    {"boost/graph/", {"planner/base/graph/"}},
    {"boost/asio", {}},
    {"boost/beast", {"cli/docker/http.cpp"}},
    {"boost/multiprecision/", {"planner/analysis/quorum/counting.cpp"}},
    {"yaml.h", {"planner/base/yaml/yaml_nodes.cpp"}},
    {"utf8proc.h", {"planner/base/text/utf8.cpp"}},
    {"maxminddb.h", {"cli/files/geoip_database.cpp"}},
    {"archive", {"cli/rehearse/tar_contents.cpp"}},
    {"CLI/", {"cli/arguments/arguments.cpp"}},
    {"nettle/",
     {"planner/base/text/base64.cpp", "planner/base/text/sha1.cpp", "planner/base/text/sha256.cpp",
      "planner/base/text/x509.cpp", "planner/base/text/ssh_key.cpp"}},
    {"nlohmann/",
     {"planner/output/languages/json_text.", "planner/output/report/", "planner/output/findings/",
      "planner/commands/comparison/", "planner/commands/replan/", "planner/output/page/", "planner/output/machines/",
      "planner/operations/changes/", "planner/output/runbook/no_leader.cpp", "planner/output/scripts/labels_json.cpp",
      "planner/output/scripts/record_json.cpp", "planner/output/dns/", "planner/output/reference/spec_schema.cpp",
      "planner/output/reference/schema_typos.", "planner/commands/drills/rehearsal_json.cpp", "planner/input/live/",
      "cli/rehearse/messages.cpp",
      // These read what Docker writes, or speak to its API.
      "planner/operations/deploy/", "planner/commands/drills/balancer_rules.cpp",
      "planner/commands/drills/saved_images.cpp", "planner/commands/drills/service_spec.cpp",
      "cli/docker/ask_swarm.cpp", "cli/docker/", "cli/rehearse/application_deploy.cpp", "cli/rehearse/balancer.cpp",
      "cli/rehearse/forced_update.cpp", "cli/rehearse/stack_deploy.cpp", "planner/operations/apply/",
      "cli/applying/membership.cpp"}},
};

}  // namespace

TEST_CASE("each library is used only in its room") {
  std::size_t looked_at = 0;
  for (const char* top : {"planner", "cli"})
    for (const auto& entry : fs::recursive_directory_iterator(repository(top))) {
      const std::string name = fs::relative(entry.path(), repository("")).string();
      if (!name.ends_with(".cpp") && !name.ends_with(".hpp")) continue;
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);) {
        if (!line.starts_with("#include <")) continue;
        ++looked_at;
        if (name.ends_with(".hpp"))
          CHECK(line != "#include <nlohmann/json.hpp>");  // four seconds for each that reads it
        for (const Library& library : kLibraries) {
          if (!line.substr(10).starts_with(library.header)) continue;
          CAPTURE(name);
          CAPTURE(line);
          CHECK(std::any_of(library.places.begin(), library.places.end(),
                            [&](const std::string& place) { return name.starts_with(place); }));
        }
      }
    }
  CHECK(looked_at > 500);
}

TEST_CASE("no two files of planner/ have the same name") {
  std::vector<std::string> names;
  for (const auto& entry : fs::recursive_directory_iterator(repository("planner")))
    if (entry.path().extension() == ".hpp") names.push_back(entry.path().filename().string());
  std::ranges::sort(names);
  const auto twice = std::ranges::adjacent_find(names);
  CHECK((twice == names.end() ? "" : *twice) == "");
}

}  // namespace planner::test::libraries_test
