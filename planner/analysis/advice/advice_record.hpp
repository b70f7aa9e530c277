#pragma once
// Defines the record of one piece of advice. Each kind of advice is worded once, where it is found. The reports, the
// JSON and the findings of `lint` print some or all of its fields, and never look into their words.
#include <string>

#include "planner/analysis/advice/edit.hpp"

namespace planner::advice {

/// Each text starts in lower case, has no final full stop, and may be empty. Every report prints the action, the
/// alternative and the caution, so whatever the user must not miss belongs in these.
struct Advice {
  /// The text says what to do: "run two replicas of web, if it can run twice".
  std::string action = {};
  /// The text says what to do instead if the action does not apply: "if it runs once, give it the label …".
  std::string alternative = {};
  /// The text says what the action needs first, or what it can cost: "those nodes need /etc/api too".
  std::string caution = {};
  /// The one-screen report omits these reasons and further hints.
  std::string details = {};
  /// If not empty, this text can stand for the action and the alternative of several parts, whose names replace its {}.
  std::string for_several = {};
  /// This change carries out the action. It is empty if swarmplan has no lines for that.
  Edit edit = {};
};

/// Adds the texts and the edit of `more`, for advice that takes both.
void add_advice(Advice& advice, const Advice& more);

/// Joins the action, the alternative and the caution.
std::string in_short(const Advice& advice);

/// Appends the details to in_short.
std::string in_full(const Advice& advice);

/// Joins two such texts as consecutive sentences. Either text may be empty.
std::string then(const std::string& first, const std::string& second);

}  // namespace planner::advice
