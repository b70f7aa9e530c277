#pragma once
// Declares a field of the spec once. The decoder, the JSON
// Schema and the reference page all use the declaration.
#include <cstdint>
#include <deque>
#include <span>
#include <string_view>
#include <type_traits>

#include "planner/input/layout/located.hpp"

namespace planner::layout {

struct Record;

/// The shape of a TOML value. Once decoded, durations are in seconds and sizes in bytes.
enum class Shape {
  text,
  integer,
  number,
  boolean,
  duration,
  size,
  texts,          // array of strings
  text_or_texts,  // an array of strings, or one string
  number_or_numbers,
  integer_or_integers,
  text_map,           // table of strings; also accepts integers and booleans
  integer_map,        // table of integers
  number_table,       // table of tables of numbers
  record,             // table with the fields of `record`
  records,            // array of such tables
  record_or_records,  // an array of tables, or one table
  record_map,         // table of NAME → such a table
  text_list_map,      // table of NAME → array of strings, or of NAME → such a table, one level deep
};

/// The syntax of a string, with a description.
struct Grammar {
  bool (*accepts)(std::string_view text) = nullptr;
  std::string_view words;    // "1 to 40 of A-Z a-z 0-9 _ -, the first a letter or digit"
  std::string_view pattern;  // the same as a regular expression, for the JSON Schema; may be empty
};

/// A decoded scalar or list, before it is assigned to its structure.
struct Decoded {
  Located<std::string> key;
  text::SourceRange where;
  std::string text;
  std::int64_t integer = 0;
  double number = 0;
  bool boolean = false;
  Texts texts;
  Numbers numbers;
  Integers integers;
  TextMap text_map;
  IntegerMap integer_map;
  TextListMap text_list_map;
  NumberTable number_table;
};

struct Extra {
  std::string_view fallback = {};  // the default, in words
  std::string_view unit = {};
  double min = -1e300;
  double max = 1e300;
  std::span<const std::string_view> choices = {};
  const Grammar* grammar = nullptr;  // of the string, or of each string in a list
  const Record* record = nullptr;
  bool shorthand_integer = false;  // a record may be given as one integer …
  bool shorthand_text = false;     // … or, in an array, as one string; a table of integers as one of its keys
  bool shorthand_texts = false;    // … or as an array of strings
  bool required = false;
  std::string_view also = {};  // another spelling of the key
};

struct Field {
  std::string_view name;
  Shape shape = Shape::text;
  std::string_view doc;  // one line
  Extra extra;
  void (*store)(void* object, Decoded&& value) = nullptr;
  /// Returns the structure that a table of this field fills; for lists and maps, appends an element.
  void* (*open)(void* object, std::string_view key, text::SourceRange where) = nullptr;

  /// Returns true if the value is a plain number in `extra.unit`. A size or a duration is written with its own unit.
  bool has_implied_unit() const { return !extra.unit.empty() && shape != Shape::size && shape != Shape::duration; }
};

/// A table: its fields, and a field for all other keys, if any.
struct Record {
  std::string_view name;  // "pool"
  std::string_view doc;
  std::string_view example;  // TOML that is valid together with the example of kPlaceRecord
  std::span<const Field> fields;
  const Field* rest = nullptr;
  /// Fills the structure from a shorthand. Returns the mistake, or an empty string.
  std::string (*shorthand)(void* object, const Decoded& value) = nullptr;
  bool names_a_reference = false;  // its key is an id; a table in it is then an id without quotes
};

namespace field_detail {

template <class C, class T>
C class_of(T C::*);

template <auto Member>
auto& member_in(void* object) {
  return static_cast<decltype(class_of(Member))*>(object)->*Member;
}

inline void assign(Text& to, Decoded&& v) { to = {std::move(v.text), v.where}; }
inline void assign(Integer& to, Decoded&& v) { to = {v.integer, v.where}; }
inline void assign(Number& to, Decoded&& v) { to = {v.number, v.where}; }
inline void assign(Flag& to, Decoded&& v) { to = {v.boolean, v.where}; }
inline void assign(Texts& to, Decoded&& v) { to = std::move(v.texts); }
inline void assign(Numbers& to, Decoded&& v) { to = std::move(v.numbers); }
inline void assign(Integers& to, Decoded&& v) { to = std::move(v.integers); }
inline void assign(std::optional<TextList>& to, Decoded&& v) { to = {std::move(v.texts), v.where}; }
inline void assign(TextMap& to, Decoded&& v) { to = std::move(v.text_map); }
inline void assign(IntegerMap& to, Decoded&& v) { to = std::move(v.integer_map); }
inline void assign(TextListMap& to, Decoded&& v) { to = std::move(v.text_list_map); }
inline void assign(NumberTable& to, Decoded&& v) { to = std::move(v.number_table); }

template <class R>
R* start(R& record, std::string_view key, text::SourceRange where) {
  if constexpr (requires { record.where; }) record.where = where;
  if constexpr (requires { record.key; }) record.key = key;
  return &record;
}
template <class R>
void* open(std::optional<R>& to, std::string_view key, text::SourceRange where) {
  if (!to) to.emplace();
  return start(*to, key, where);
}
template <class R>
void* open(std::vector<R>& to, std::string_view key, text::SourceRange where) {
  return start(to.emplace_back(), key, where);
}
template <class R>
void* open(std::deque<R>& to, std::string_view key, text::SourceRange where) {
  return start(to.emplace_back(), key, where);
}

}  // namespace field_detail

/// Declares the field of a member: `field<&ClusterSpec::name>("name", Shape::text, "…")`.
template <auto Member>
constexpr Field field(std::string_view name, Shape shape, std::string_view doc, Extra extra = {}) {
  using T = decltype(field_detail::member_in<Member>(nullptr));
  Field result{name, shape, doc, extra, nullptr, nullptr};
  if constexpr (requires(T to, Decoded v) { field_detail::assign(to, std::move(v)); }) {
    result.store = [](void* object, Decoded&& value) {
      field_detail::assign(field_detail::member_in<Member>(object), std::move(value));
    };
  } else {
    result.open = [](void* object, std::string_view key, text::SourceRange where) {
      return field_detail::open(field_detail::member_in<Member>(object), key, where);
    };
  }
  return result;
}

}  // namespace planner::layout
