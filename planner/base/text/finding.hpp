#pragma once
// A message about a position in a user's file.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/source_range.hpp"
#include "planner/base/text/statement.hpp"

namespace planner::text {

enum class Severity { info, warning, error };

/// "info", "warning" or "error": the words of the JSON contract.
constexpr std::string_view name_of(Severity severity) {
  switch (severity) {
    case Severity::info: return "info";
    case Severity::warning: return "warning";
    case Severity::error: break;
  }
  return "error";
}

/// What a finding means for the verdict on the application. It counts only for the rules that state a harm.
struct Bearing {
  enum class Kind {
    by_severity,  // an error is certain, and any other finding is a condition
    none,
    condition,  // the harm depends on something outside the input
    doubt,      // it depends on what Swarm does
    certain,
  };
  Kind kind = Kind::by_severity;
  std::string clause = {};  // of a condition, in place of the rule's; else the reason, in place of the message
  std::vector<std::string> things = {};    // for the {} in the clause of a condition; empty: the services
  std::vector<std::string> services = {};  // those that it harms; empty: the one in Finding::place
  std::vector<std::string> subject = {};   // as in model::Condition
  double amount = 0;                       // the same
};

/// A setting through which a finding does its harm.
struct HarmfulSetting {
  /// Says when the deploy of a service that runs already does a harm that the service does not have yet.
  enum class When {
    changed,    // The deploy changes the setting.
    restarted,  // It replaces the tasks.
    created,    // It creates the service.
    spread,     // It lets a task move to another node, which only the running Swarm shows.
    split,      // It lets the tasks run on several nodes, even if each stays where it is.
    unmounted,  // The running service has a mount for its data, or has no data that must last.
    joined,     // It joins an unencrypted network between public addresses, which the deploy finds by itself.
    published,  // The running service does not publish the container's port with the number in `path`.
    exposed,    // The same, and the Internet reaches a node of the running Swarm.
  };
  std::string stack;    // its name in Docker; empty: the one whose file the finding is about
  std::string service;  // its key in the stack; empty: any
  std::string path;     // below the service: "image", "environment.DB_HOST"; empty: any
  When when = When::changed;
};

struct Finding {
  std::string rule{};  // "quorum-lost-with-domain"
  Severity severity = Severity::error;
  Statement message{};  // the thing, the numbers, the consequence
  std::string file{};   // as the user named it
  SourceRange where{};
  std::string place{};  // id of the place, node, domain or service; may be empty
  Statement help{};     // the cure; may be empty for a syntax error
  std::span<const std::string_view>
      same_as{};  // rules whose warning or error says the same, at `place` if there is one
  Bearing bearing{};
  bool has_lines = false;    // each line of `help` after the first is text to paste
  bool names_cause = false;  // The message is final: nobody needs to look for a pasted character that explains it.
  /// These services are affected, if `place` does not say that. The first one is the subject.
  std::vector<std::string> services{};
  std::string key{};             // The texts call the service in `place` by this key. Empty: by that name.
  bool among_stacks = false;     // Each of the stacks can be deployed by itself.
  bool for_compose_too = false;  // It is also a mistake for docker compose, although its rule is about Swarm.
  bool guessed = false;  // It is about files that may not be deployed together, so by default it fails no check.
  std::vector<HarmfulSetting> settings{};  // Every finding that stops a stack has some.
  bool has_general_fix = false;            // The fix only says where to look, so a closer guess may replace it.
  bool about_layout = false;               // It is about the layout as a whole, so the line at `where` is not wrong.
};

struct Mistake {
  std::size_t at = 0;
  std::size_t length = 1;  // bytes to underline
  std::string message;
  std::string help;
};

}  // namespace planner::text
