// A dump that is read in pieces says the same, at the same positions, as one that is read whole.
#include "planner/input/intake/large_dump.hpp"

#include <doctest/doctest.h>

#include "planner/input/intake/take_in.hpp"
#include "planner/input/live/read_dump.hpp"
#include "tests/support/saved_forms.hpp"

namespace planner::test::large_dump_test {
namespace {

const std::string kTask = R"({
    "ID": "t1", "Labels": {},
    "Spec": {"ContainerSpec": {"Args": ["}\\", "\"{", "Zürich 🚢"], "Init": false, "Image": "a"}, "ForceUpdate": -1.5e3},
    "ServiceID": "s", "Slot": 2, "NodeID": "n",
    "Status": {"State": "failed", "Err": "no \"ü\" 🚢", "PortStatus": {"Ports": [{}, null]}},
    "DesiredState": "running", "NetworksAttachments": [[]]
  })";
const std::string kNode = R"({"ID": "n", "Spec": {"Labels": {"zone": "a"}}, "Description": {"Hostname": "m"}})";

std::string in_pieces(std::string_view bytes, std::size_t piece) {
  intake::LargeDump large;
  REQUIRE(large.add(bytes.substr(0, 16)));
  for (std::size_t at = 16; at < bytes.size(); at += piece) REQUIRE(large.add(bytes.substr(at, piece)));
  return intake::take_in(large.finish()).text;
}

TEST_CASE("a large dump keeps what is read of its tasks, and the positions of all else") {
  std::string flat = kTask;
  std::erase(flat, '\n');
  for (const std::string& dump : {"me@m1:~$ dump {all}\n[\n  " + kTask + ",\n  " + kNode + "\n]\n",
                                  "[" + kTask + ", " + kNode + "]", "[" + flat + "," + flat + "," + kNode + "]"}) {
    const live::Swarm whole = *live::read_dump(intake::take_in(dump).text, "d.json").dump;
    for (const std::string& bytes : {dump, cli::test::utf8_forms(dump)["BOM and CRLF"]})
      for (const std::size_t piece : {1U, 7U, 4096U}) {
        const std::string text = in_pieces(bytes, piece);
        CHECK(text.find(R"("Spec":{"ContainerSpec":{"Image":"a"},"ForceUpdate":-1.5e3},)") != std::string::npos);
        const live::DumpReading reading = live::read_dump(text, "d.json");
        REQUIRE_MESSAGE(reading.dump, text);
        CHECK(reading.dump->nodes.at(0).where == whole.nodes.at(0).where);
        const live::Task& task = *live::all_tasks(*reading.dump).at(0);
        CHECK((task.id == "t1" && task.slot == 2 && task.node == "n" && task.error == "no \"ü\" 🚢"));
      }
  }
}

TEST_CASE("a mistake in a task of a large dump is reported at its position") {
  for (const char* part : {"\"Init\"", "\"Slot\"", "false", "[[]]"}) {
    std::string broken = kTask;
    broken.erase(broken.find(part), 1);
    const std::string dump = "[" + kNode + ",\n" + kTask + ",\n" + broken + ",\n" + kTask + "]";
    CHECK(live::read_dump(in_pieces(dump, 50), "d").findings.at(0).where ==
          live::read_dump(dump, "d").findings.at(0).where);
  }
}

}  // namespace
}  // namespace planner::test::large_dump_test
