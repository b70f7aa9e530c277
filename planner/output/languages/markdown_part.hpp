#pragma once
// Fills in the parts of the Markdown templates that the build embeds; planner/cmake/embed_file.cmake has their syntax.
//
//   <!-- [title] -->
//   # {cluster}: what to do next
//
//   fill_in(embedded::next_md::title, "cluster"_is(cluster.name));  // quotes the name
//   fill_in(embedded::next_md::title);                              // does not compile
//
// fmt checks named arguments only at run time on Clang 14, so the names are part of the types here.
#include <algorithm>
#include <string_view>
#include <type_traits>
#include <utility>

#include "planner/output/languages/markdown_text.hpp"

namespace planner {
inline namespace languages {

/// `Needed` are the placeholders in the text.
template <class... Needed>
struct MarkdownPart {
  std::string_view text;

  /// A part without placeholders is complete.
  operator Markdown() const requires(sizeof...(Needed) == 0) { return Markdown::with_names(text); }
};

/// A string literal as the argument of a template.
template <std::size_t size>
struct PlaceholderName {
  constexpr PlaceholderName(const char (&literal)[size]) { std::copy_n(literal, size, letters); }
  char letters[size] = {};
};

template <class Name, class Value>
struct NamedValue {
  const char* name;
  Value value;
};

template <PlaceholderName name>
struct Placeholder {
  template <class Value>
  NamedValue<Placeholder, Value> operator()(Value value) const {
    return {name.letters, std::move(value)};
  }
  NamedValue<Placeholder, Markdown> operator()(MarkdownPart<> part) const { return {name.letters, part}; }
};

/// `"count"_is(3)` is the value for `{count}`.
template <PlaceholderName name>
constexpr Placeholder<name> operator""_is() {
  return {};
}

template <class Needed, class... Given>
inline constexpr bool kHasValue = (std::is_same_v<Needed, Given> || ...);

/// Quotes each value that is neither a number nor a `Text`. Ignores values for which the part has no placeholder.
template <class Text = Markdown, class... Needed, class... Given, class... Values>
Text fill_in(MarkdownPart<Needed...> part,
             const NamedValue<Given, Values>&... values) requires(kHasValue<Needed, Given...>&&...) {
  return Text::with_names(part.text, values...);
}

/// Returns the heading with which a part begins, without its number, so that other parts can refer to it.
template <class... Needed>
constexpr std::string_view heading_of(MarkdownPart<Needed...> part) {
  constexpr std::string_view kNumber = "{number}. ";
  std::string_view line = part.text.substr(0, part.text.find('\n'));
  line.remove_prefix(line.find_first_not_of("# "));
  return line.starts_with(kNumber) ? line.substr(kNumber.size()) : line;
}

}  // namespace languages
}  // namespace planner
