#pragma once
// A setting of a service: its value if that is known, the text as written, and its position.
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "planner/base/text/source_range.hpp"

namespace planner::model {

/// How a file gives a value.
enum class Given : std::uint8_t {
  no,
  fixed,
  by_default,  // "${PORT:-80}": the default of the variable is the value
  at_deploy,   // "${PORT}": only the shell that deploys knows the value
  invalid,     // "many" where a number is needed
};

/// Reads like std::optional, and is true if the value is known. `*` is always safe. It gives Swarm's default for a
/// missing value, and the written text for a text that is not known.
template <class T>
class Value {
 public:
  Value() = default;
  // NOLINTNEXTLINE(google-explicit-constructor): a plain value is a fixed one
  Value(T value, text::SourceRange at = {}, Given how = Given::fixed)
      : where(at), value_(std::move(value)), how_(how) {}
  // NOLINTNEXTLINE(google-explicit-constructor): so is a string literal
  Value(const char* value) requires std::is_same_v<T, std::string> : Value(std::string(value)) {}

  /// A missing value for which Swarm uses `value`.
  static Value usually(T value) { return {std::move(value), {}, Given::no}; }

  explicit operator bool() const { return how_ == Given::fixed || how_ == Given::by_default; }
  const T& operator*() const { return value_; }
  const T* operator->() const { return &value_; }
  T value_or(T other) const { return *this ? value_ : other; }
  bool operator==(std::conditional_t<std::is_same_v<T, std::string>, std::string_view, T> other) const {
    return value_ == other;
  }

  Given how() const { return how_; }
  bool is_given() const { return how_ != Given::no; }
  bool is_assumed() const { return how_ == Given::by_default; }
  bool has_variable() const { return how_ == Given::by_default || how_ == Given::at_deploy; }

  std::string written;  // in the syntax of a stack file; may be empty for a fixed value
  text::SourceRange where;

 private:
  T value_{};
  Given how_ = Given::no;
};

/// The value is what reaches the Swarm: `$$` in a file is one dollar sign here.
using Text = Value<std::string>;
using Count = Value<std::int64_t>;

/// True for a text that is missing, or empty whatever the variables are.
inline bool is_blank(const Text& text) { return text->empty() && !text.has_variable(); }

}  // namespace planner::model
