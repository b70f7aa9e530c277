#pragma once
// Text in one language (a shell script, Markdown, XML, …) in which everything from outside is quoted.
//
//   Shell line("docker node rm {}\n", node.id);  // quotes the name
//   line += node.id;                             // does not compile
//
// Every emitter returns such a text. It consists of string literals, numbers, and what the functions of its language
// return. The literal chooses the place of a value: put none inside quotes of your own.
#include <fmt/format.h>

#include <compare>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace planner::text {

/// `Language` has `static std::string quote(std::string_view)`. Its members alone can call `unchecked`.
template <class Language>
class Quoted {
  template <class Part>
  using Printed = std::conditional_t<std::is_arithmetic_v<Part>, Part, std::string_view>;

 public:
  Quoted() = default;
  template <std::size_t size>
  Quoted(const char (&literal)[size]) : text_(literal, size - 1) {}
  template <std::size_t size>
  Quoted(char (&buffer)[size]) = delete;

  /// As fmt::format. Quotes each part that is neither a number nor of this language.
  template <class First, class... Rest>
  Quoted(fmt::format_string<Printed<First>, Printed<Rest>...> literal, const First& first, const Rest&... rest)
      : text_(fmt::format(literal, Printed<First>(printed(first)), Printed<Rest>(printed(rest))...)) {}

  static Quoted of(std::string_view value) { return unchecked(Language::quote(value)); }

  /// As the constructor, for the placeholders of an embedded template. Call it through fill_in, which checks the names.
  template <class... Values>
  static Quoted with_names(std::string_view literal, const Values&... values) {
    return unchecked(fmt::format(fmt::runtime(literal), fmt::arg(values.name, printed(values.value))...));
  }

  /// "a, b and c" for ", " and " and ".
  template <class Parts>
  static Quoted join(const Parts& parts, const Quoted& between, const Quoted& before_last = {}) {
    Quoted all;
    std::size_t left = parts.size();
    for (const auto& part : parts) {
      all.text_ += printed(part);
      if (--left > 0) all += left == 1 && !before_last.empty() ? before_last : between;
    }
    return all;
  }

  Quoted& operator+=(const Quoted& more) {
    text_ += more.text_;
    return *this;
  }
  friend Quoted operator+(Quoted first, const Quoted& second) { return std::move(first += second); }
  auto operator<=>(const Quoted&) const = default;

  bool empty() const { return text_.empty(); }
  std::size_t size() const { return text_.size(); }
  void reserve(std::size_t bytes) { text_.reserve(bytes); }
  const std::string& text() const& { return text_; }
  std::string text() && { return std::move(text_); }
  operator const std::string&() const { return text_; }
  operator std::string_view() const { return text_; }

 private:
  friend Language;

  static Quoted unchecked(std::string text) {
    Quoted quoted;
    quoted.text_ = std::move(text);
    return quoted;
  }

  template <class Part>
  static auto printed(const Part& part) {
    static_assert(!std::is_same_v<Part, char>, "a character is text: pass it as a string");
    if constexpr (std::is_arithmetic_v<Part>)
      return part;
    else if constexpr (std::is_same_v<Part, Quoted>)
      return std::string_view(part.text_);
    else
      return Language::quote(part);
  }

  std::string text_;
};

}  // namespace planner::text
