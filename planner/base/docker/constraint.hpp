#pragma once
// Swarm's grammar of placement constraints and of the labels in them.
// Source: github.com/moby/swarmkit manager/constraint/constraint.go (the same in engines 20.10 to 29).
#include <optional>
#include <string>
#include <string_view>

namespace planner::docker {

/// `[A-Za-z_][A-Za-z0-9._-]+`: at least two characters, no "/".
bool is_label_key(std::string_view text);

/// One or more of `A-Za-z0-9 : - _ . * ( ) ? + [ ] \ ^ $ | /` and white space. There are no wildcards.
bool is_label_value(std::string_view text);

struct Constraint {
  std::string key;    // "node.labels.zone"
  bool equal = true;  // == or !=
  std::string value;
};

/// Reads "KEY == VALUE" or "KEY != VALUE", with or without blanks around the operator. Returns nullopt if Swarm refuses
/// it.
std::optional<Constraint> parse_constraint(std::string_view text);

/// True for node.platform.os == windows, in any case.
bool asks_for_windows(std::string_view constraint);

/// Compares the whole value and ignores case. A missing value equals an empty one.
bool holds(const Constraint& constraint, std::string_view actual);

}  // namespace planner::docker
