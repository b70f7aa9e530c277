#pragma once
// JSON as values with positions. A dump is read one object at a time, so that only the size of each matters.
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace planner::live {

/// Bytes in the text, with quotes.
struct Span {
  std::size_t at = 0;
  std::size_t bytes = 0;
};

/// A template, for it holds a value and a value holds members: Clang 14 wants both complete.
template <typename Value>
struct Member {
  std::string key;
  Span span;  // of the key
  Value value;
};

struct JsonValue;
using JsonMember = Member<JsonValue>;

struct JsonValue {
  enum class Kind { null, boolean, number, text, list, object };

  Kind kind = Kind::null;
  std::string text{};                 // of a text; of a number with a fraction its digits
  std::int64_t number = 0;            // of a number, rounded towards 0; of a boolean 0 or 1
  std::vector<JsonValue> items{};     // of a list
  std::vector<JsonMember> members{};  // of an object, in the order of the text
  Span span{};                        // of a text; of a list or an object its opening bracket
  std::string_view source{};          // all of a list or an object, within the text that was read

  bool is_object() const { return kind == Kind::object; }
  bool has(std::string_view key) const;

  /// The member with that key; a null value if there is none or this is not an object.
  const JsonValue& operator[](std::string_view key) const;
};

struct JsonError {
  std::size_t at = 0;  // offset
  std::string message;
  bool too_large = false;  // else it is no JSON
};

/// The texts of a list, or of the member `key` of each item.
std::vector<std::string> texts_in(const JsonValue& list, std::string_view key = {});

/// The members of an object whose values are texts, sorted.
std::vector<std::pair<std::string, std::string>> pairs_in(const JsonValue& object);

/// 0 for a negative number and for everything that is none; at most a billion.
int count_in(const JsonValue& value);

/// Gives every top-level value to `take`, and every item of a top-level list instead of the list. The text may have
/// several values in a row. Returns the first error.
std::optional<JsonError> read_json(std::string_view text, const std::function<void(JsonValue&&)>& take);

}  // namespace planner::live
