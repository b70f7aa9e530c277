#pragma once
// The streams of a command, whether they are terminals, and what else it may assume of its process.
#include <iosfwd>
#include <optional>
#include <string_view>

#include "cli/console/message.hpp"
#include "planner/base/text/terminal_text.hpp"

namespace cli::inline console {

struct Streams;
enum class Look;

/// Standard output or standard error. It takes only text that is safe on a terminal, and what the functions of
/// colours.hpp make so.
class Stream {
 public:
  Stream(std::ostream& to) : to_(to) {}

  void write(const Message& message) { put(message.text()); }
  void write(const planner::text::Terminal& text) { put(text); }

  /// Needs no memory.
  template <std::size_t size>
  void write_literal(const char (&literal)[size]) {
    put(literal);
  }
  template <std::size_t size>
  void write_literal(char (&buffer)[size]) = delete;

  /// Returns whether all was written.
  bool flush();

 private:
  friend void print(Streams& streams, std::string_view text, Look look);
  friend void print_with_links(Streams& streams, const planner::text::Terminal& findings);
  friend void tell(Streams& streams, const Message& message);

  void put(std::string_view bytes);

  std::ostream& to_;
};

struct Streams {
  std::istream& in;
  Stream out;               // only the artifact
  Stream err;               // everything else
  bool colour_out = false;  // print in colour
  bool colour_err = false;
  bool terminal_err = false;            // a terminal: a line may be rewritten
  std::optional<int> columns_out = {};  // width of text on a terminal; none: a file or a pipe
  std::optional<int> columns_err = {};
  bool may_give_up_rights = false;  // the process does nothing else
  bool links_out = false;           // a terminal that knows links
  bool may_limit_memory = false;    // the process does nothing else, and has no sanitizer
  bool terminal_in = false;         // somebody can answer a question
};

}  // namespace cli::inline console
