#pragma once
// The streams of a command, whether they are terminals, and what else it may assume of its process.
#include <iosfwd>
#include <optional>

namespace cli::inline console {

struct Streams {
  std::istream& in;
  std::ostream& out;        // only the artifact
  std::ostream& err;        // everything else
  bool colour_out = false;  // print in colour
  bool colour_err = false;
  bool terminal_err = false;            // a terminal: a line may be rewritten
  std::optional<int> columns_out = {};  // width of text on a terminal; none: a file or a pipe
  std::optional<int> columns_err = {};
  bool may_give_up_rights = false;  // the process does nothing else
  bool links_out = false;           // a terminal that knows links
};

}  // namespace cli::inline console
