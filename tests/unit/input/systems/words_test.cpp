// These tests check how words are found in names, and settings within a variable.
#include <doctest/doctest.h>

#include "planner/input/systems/nested_settings.hpp"

namespace planner::test::words_test {
namespace {

std::string within(std::string_view text) {
  std::string found;
  for (const systems::Setting& setting : systems::settings_within(text))
    found += setting.key + "=" + setting.value + " ";
  return found;
}

}  // namespace

TEST_CASE("a word ends where its letters or its digits end") {
  for (const char* text : {"raft", "/vault/raft1", "vault_raft-data", "draft raft"})
    CHECK_MESSAGE(systems::has_word(text, {"raft"}), text);
  for (const char* text : {"", "draft", "rafting", "minecraft"})
    CHECK_MESSAGE(!systems::has_word(text, {"raft"}), text);
  CHECK(systems::has_word("start.sh --now", {".sh"}));
  CHECK_FALSE(systems::has_word("db.shard", {".sh"}));
  CHECK_FALSE(systems::has_word("redis-10 redis-11", {"redis-1"}));
  CHECK(systems::after("nopc.weight=1;pc.weight=2", "pc.weight") == "=2");
}

TEST_CASE("settings are read from YAML, JSON, lists and lines, and not from addresses or comments") {
  CHECK(within("dcs:\n  synchronous_mode: 'on' # pause: true\n#ttl: 1") == "dcs= synchronous_mode=on ");
  CHECK(within(R"({\"votes\":0,priority:0.5})") == "votes=0 priority=0.5 ");
  CHECK(within("pc.weight = 2;gmcast.segment=1") == "pc_weight=2 gmcast_segment=1 ");
  CHECK(within("echo replica-priority 0 > a.conf") == "replica_priority=0 ");
  CHECK(within("learner=http://replica:2380 redis-replica 6379 ${standby:-a} [ $replica = 1 ]") == "");
}

}  // namespace planner::test::words_test
