// Rehearsals raise and restore the limits of the ARP table. A temporary folder stands in for the kernel's settings.
#include "cli/rehearse/arp_limits.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <vector>

#include "tests/support/outcome.hpp"

namespace planner::test::arp_limits_test {

using Limits = std::vector<long>;

struct Machine {
  cli::test::TemporaryFolder folder;
  cli::ArpFiles on_host{.record = folder.file("record"), .settings = folder.path.string()};
  cli::ArpFiles in_namespace{.record = on_host.record, .settings = folder.file("absent")};
  Limits before{0, 512, 1024};

  Machine() {
    folder.write("gc_thresh1", "0\n");
    folder.write("gc_thresh2", "512\n");
    folder.write("gc_thresh3", "1024\n");
  }

  Limits limits() const {
    Limits values;
    for (const char* name : {"gc_thresh1", "gc_thresh2", "gc_thresh3"})
      std::ifstream(folder.file(name)) >> values.emplace_back(-1);
    return values;
  }
};

TEST_CASE_FIXTURE(Machine, "the ARP limits of concurrent rehearsals add up, and the first ones return") {
  cli::raise_arp_limits(on_host, 3);
  cli::raise_arp_limits(on_host, 1);
  CHECK(limits() == Limits{20, 532, 1044});
  cli::restore_arp_limits(on_host);
  CHECK(limits() == before);
  CHECK(!std::filesystem::exists(on_host.record));
}

TEST_CASE_FIXTURE(Machine, "a rehearsal that cannot read the ARP limits records none") {
  cli::raise_arp_limits(in_namespace, 3);
  CHECK(!std::filesystem::exists(on_host.record));
  cli::raise_arp_limits(on_host, 3);
  cli::restore_arp_limits(on_host);
  CHECK(limits() == before);
}

TEST_CASE_FIXTURE(Machine, "a rehearsal that cannot restore the ARP limits leaves that to the next") {
  cli::raise_arp_limits(on_host, 3);
  cli::restore_arp_limits(in_namespace);
  cli::restore_arp_limits(on_host);
  CHECK(limits() == before);
}

TEST_CASE_FIXTURE(Machine, "a record with zeros or with missing lines does not become the ARP limits") {
  for (const char* record : {"0\n0\n0\n", "128\n5", ""}) {
    CAPTURE(record);
    folder.write("record", record);
    cli::restore_arp_limits(on_host);
    CHECK(limits() == before);

    folder.write("record", record);
    cli::raise_arp_limits(on_host, 3);
    cli::restore_arp_limits(on_host);
    CHECK(limits() == before);
  }
}

}  // namespace planner::test::arp_limits_test
