#pragma once
// A document with numbered steps, which is written from top to bottom.
#include "planner/output/languages/markdown_part.hpp"

namespace planner::emit {

struct Guide {
  Markdown text = {};
  int last_step = 0;

  template <class Part, class... Values>
  void add(Part part, const Values&... values) {
    text += fill_in(part, values...);
  }

  /// Adds a part that begins the next step, and fills in its `{number}`.
  template <class Part, class... Values>
  void add_step(Part part, const Values&... values) {
    add(part, "number"_is(++last_step), values...);
  }
};

}  // namespace planner::emit
