// Checks how a run on a model of a Swarm ends.
#pragma once

#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

#include "tests/unit/cli/applying/model_machines.hpp"

namespace cli::swarm_model {

struct Situation : Machines {
  using Machines::Machines;

  /// The runs may have done this harm, and no other.
  std::set<std::string> accepted_harm;

  /// Checks the exit code, and that the output has the text.
  void expect(int code, const Words& arguments, const std::string& text = "") {
    const Ended ended = run(arguments);
    INFO(ended.output);
    REQUIRE(ended.code == code);
    CHECK_MESSAGE(ended.output.find(text) != std::string::npos, text);
    for (const std::string& harm : swarm.harm) CHECK_MESSAGE(accepted_harm.contains(harm), harm);
    CHECK(swarm.harm.size() == accepted_harm.size());
  }

  void kill_after(const std::string& change, const Words& arguments) {
    after_change = [&](const std::string& entry) { return entry == change; };
    expect(kKilled, arguments);
    after_change = [](const std::string&) { return false; };
  }

  void set_up(const std::string& name, bool is_up) {
    swarm.by_others([&] { swarm.node(name).up = is_up; });
  }

  void set_availability(const std::string& name, const std::string& availability) {
    swarm.by_others([&] { swarm.node(name).availability = availability; });
  }

  static void keep_starting(Task& task) {
    task.state = "starting";
    task.since = kNever;
  }
};

inline Words with(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

inline const Words kReboot{"maintain", "--reboot"}, kCheckedReboot = with(kReboot, {"--ready", "synced"});

}  // namespace cli::swarm_model
