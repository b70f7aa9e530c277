// These tests cover tables of places as spreadsheets save them, and places that have several spellings.
#include <doctest/doctest.h>

#include "tests/support/dumps.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::place_tables_test {
namespace {

bool contains(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

struct ThreeManagers {
  TemporaryFolder folder;
  std::string nodes = folder.write("n.json", planner::test::dump_of({{"m1", true}, {"m2", true}, {"m3", true}}));

  Outcome report(const std::string& table) const {
    return run({"report", nodes, "--places", "-", "--format", "json", "--fail-on", "error"}, table);
  }
};

TEST_CASE_FIXTURE(ThreeManagers, "a table of places gives the same result in every layout") {
  const Outcome clean = report("host,zone\nm1,hall a\nm2,hall a\nm3,c\n");
  CHECK(clean.code == 1);
  for (const char* table : {
           "ZONE;Host Name\nhall a;m1\nhall a;m2\nc;m3",
           "sep=;\nhost;zone;\n;;\nm1;hall a;\nm2;hall a\nm3;c;;\n;;\n",
           "owner,zone,box,location\n\"Doe, \"\"J\"\"\",hall a,m1,\"two\nlines\"\nx,hall a,m2,up\nx,c,m3,\n",
           "Nodes by zone\t\n\t\nnode\tAvailability Zone\nm1\thall a\nm2\thall a\nm3\tc\nTotal\t3\n",
           "\"host\", \"zone\"\n\"m1\", \"hall a\"\nM2,hall a\nm3,c\nm3,c\n3 rows\n",
           "| host | zone |\n|---|---|\n| m1 | hall a |\n| m2 | hall a |\n| m3 | c |\n",
           "host   zone\nm1  \"hall a\"\nm2  \"hall a\"\nm3  c\n",
           "host,group,zone\nm1,web,hall a\nm2,db,hall a\nm3,db,c\n",
           "host,zone\nm1,Hall A\nm2,hall a\nm3,c\n",
           "host,zone\nm1,hall a\nm2,hall a\u00A0\nm3,c\n",
           "host,zone\nm1,hall a\nm2,hall  a\nm3,c\n",
       }) {
    const Outcome outcome = report(table);
    CHECK_MESSAGE(outcome.out == clean.out, table, outcome.err);
  }
  for (const std::string same : {"MÜNCHEN-ЮГ", "mu\u0308nchen-юг", "ｍünchen–юг."})
    CHECK_MESSAGE(report("host,zone\nm1,münchen-юг\nm2," + same + "\nm3,c\n").code == 1, same);
  CHECK(report("host,zone\n").code == 2);
  CHECK(report("host,zone\nm1,\"hall, a\"\nm2,hall\nm3,c\n").code == 0);
}

TEST_CASE_FIXTURE(ThreeManagers, "an error in a table of places is at the table's own line") {
  const auto error = [&](const std::string& table) {
    return run({"report", nodes, "--places", folder.write("p.csv", table)}).err;
  };
  CHECK(contains(error("host,zone,note\nm1,a,\"b\nc\"\n\nm1,b,\n"), "p.csv:5:1: error"));
  CHECK(contains(error("host,zone\nm1,a\nm2,\"b\nm3,c\n"), "line 3 has a quote that is never closed"));
  CHECK(contains(error("host,zone\nm1,a\nm22,b\nm3,c\n"), "p.csv:3:1: error"));
}

TEST_CASE("labels that differ only in case or blanks name one place, with a warning") {
  const auto report = [](const std::string& first, const std::string& second, const std::string& third) {
    std::string dump;
    for (const std::string& label : {first, second, third})
      dump +=
          R"({"ID":"m)" + std::to_string(dump.size()) + R"(","Spec":{"Role":"manager","Labels":{)" + label + "}}}\n";
    return run({"lint", "-"}, dump).out;
  };
  const std::string upper = report(R"("Zone":"a")", R"("Zone":"a")", R"("Zone":"c")");
  CHECK((contains(upper, "quorum-lost-with-domain") && !contains(upper, "place-label-missing")));
  for (const char* second : {R"("Zone":"a")", R"("zone":"A")", R"("zone":"a ")", R"("zone":"a\u00a0")"}) {
    const std::string said = report(R"("zone":"a")", second, R"("zone":"c")");
    CHECK_MESSAGE((contains(said, "quorum-lost-with-domain") && contains(said, "place-label-missing")), said);
  }
}

}  // namespace
}  // namespace cli::test::place_tables_test
