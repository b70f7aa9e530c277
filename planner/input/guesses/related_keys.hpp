#pragma once
// Finds the keys that an unknown key may stand for: by its words, by its value, or because another table has it.
#include <string>

#include "planner/input/layout/decode.hpp"

namespace planner::guesses {

/// The declarations of a table and of the table around it.
struct Scope {
  const layout::Record& record;
  const layout::Record* outer = nullptr;

  /// Returns true for the top level and for [cluster], which also take the keys of other tables.
  bool takes_loose_keys() const;
};

/// Returns a sentence and, below it, each key with its meaning. Returns an empty string if no key is related.
/// With `same_name_only`, it only looks for the key in other tables.
std::string related_keys(const Scope& scope, const layout::Item& unknown, bool same_name_only);

}  // namespace planner::guesses
