#pragma once
// Text for standard error. Names and texts from outside can neither begin a line nor move the cursor nor colour
// anything: what goes into a Message is made visible, and the compiler takes nothing else.
#include <fmt/format.h>

#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "planner/base/text/visible_text.hpp"

namespace cli::inline console {

class Message;

/// The output of another program, which has lines of its own.
struct Lines {
  std::string_view text;
};

std::string visible_lines(Lines lines);

/// What becomes of a part of a message: a Message stays, text is made visible, a number is a number.
template <typename Part>
auto visible_part(const Part& part) {
  if constexpr (std::is_same_v<Part, Message>) {
    return std::string(part.text());
  } else if constexpr (std::is_same_v<Part, Lines>) {
    return visible_lines(part);
  } else if constexpr (std::is_convertible_v<const Part&, std::string_view>) {
    return planner::text::visible_text(part);
  } else {
    static_assert(std::is_arithmetic_v<Part>, "a message is made of texts, numbers and messages");
    return part;
  }
}

template <typename Part>
using Visible = decltype(visible_part(std::declval<const Part&>()));

class Message {
 public:
  Message() = default;
  /// As fmt::format: `words` is a literal.
  template <typename... Parts>
  explicit Message(fmt::format_string<Visible<Parts>...> words, const Parts&... parts)
      : text_(fmt::format(words, visible_part(parts)...)) {}

  Message& operator+=(const Message& more) {
    text_ += more.text_;
    return *this;
  }
  const std::string& text() const { return text_; }
  bool empty() const { return text_.empty(); }

 private:
  std::string text_;
};

}  // namespace cli::inline console
