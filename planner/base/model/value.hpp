#pragma once
// Defines Value, which holds one setting of a service: its value if that is known, its text as written, and its
// position in the file. A setting of a stack file can be missing, invalid, or dependent on a variable.
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "planner/base/text/source_range.hpp"

namespace planner::text {
struct OpenText;
}

namespace planner::model {

/// Says how a file gives a value.
enum class Given : std::uint8_t {
  no,          // The setting is missing.
  fixed,       // The setting is a literal.
  by_default,  // The default of a variable is taken as the value: "${PORT:-80}".
  at_deploy,   // Only the shell that deploys knows the value: "${PORT}".
  invalid,     // The text has the wrong form, such as "many" for a number.
};

/// Works like std::optional, and converts to true if the value is known. Dereferencing is always safe: it gives Swarm's
/// default for a missing value, and the written text for a string whose value is not known.
template <class T>
class Value {
 public:
  Value() = default;
  // NOLINTNEXTLINE(google-explicit-constructor): a plain value is a fixed one
  Value(T value, text::SourceRange at = {}, Given how = Given::fixed)
      : where(at), value_(std::move(value)), how_(how) {}
  // NOLINTNEXTLINE(google-explicit-constructor): so is a string literal
  Value(const char* value) requires std::is_same_v<T, std::string> : Value(std::string(value)) {}

  /// Returns a missing setting for which Swarm's default is `value`.
  static Value with_default(T value) { return {std::move(value), {}, Given::no}; }

  explicit operator bool() const { return how_ == Given::fixed || how_ == Given::by_default; }
  const T& operator*() const { return value_; }
  const T* operator->() const { return &value_; }
  T value_or(T other) const { return *this ? value_ : other; }
  /// Compares the result of dereferencing, even if the value is not known.
  bool operator==(std::conditional_t<std::is_same_v<T, std::string>, std::string_view, T> other) const {
    return value_ == other;
  }

  Given how() const { return how_; }
  bool is_given() const { return how_ != Given::no; }
  /// Returns true if the value is the default of a variable, which the shell that deploys may override.
  bool is_assumed() const { return how_ == Given::by_default; }
  bool has_variable() const { return how_ == Given::by_default || how_ == Given::at_deploy; }
  /// Returns true if a written stack has a variable here, even if its value is known now.
  bool is_open() const { return has_variable() || open != nullptr; }

  std::string written;  // The text has the syntax of a stack file. It may be empty for a fixed value.
  text::SourceRange where;
  std::shared_ptr<const text::OpenText> open;  // as in yaml::YamlValue
  bool withheld = false;                       // A snapshot has left the value out, so it only seems empty.

 private:
  T value_{};
  Given how_ = Given::no;
};

/// Holds a string as Swarm receives it: `$$` in a file is one dollar sign here.
using Text = Value<std::string>;
using Count = Value<std::int64_t>;

/// Returns whether the text is missing, or is empty whatever the variables are.
inline bool is_blank(const Text& text) { return text->empty() && !text.has_variable(); }

}  // namespace planner::model
