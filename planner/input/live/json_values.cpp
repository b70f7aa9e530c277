// Reads JSON as a stream of events, since the library's own values have no positions. The lexer reads a string up to
// its closing quote, so at the event of a key or text, the text read so far ends with it.
#include "planner/input/live/json_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <nlohmann/json.hpp>

#include "planner/base/text/size_limits.hpp"

namespace planner::live {
namespace {

constexpr std::size_t kDeepest = 64;  // a dump has about 10 levels

/// Counts the characters that the parser has read.
struct CountedText {
  using iterator_category = std::forward_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  const char* at = nullptr;
  const char** read = nullptr;

  const char& operator*() const { return *at; }
  CountedText& operator++() {
    *read = ++at;
    return *this;
  }
  CountedText operator++(int) {
    CountedText before = *this;
    ++*this;
    return before;
  }
  friend bool operator==(const CountedText& a, const CountedText& b) { return a.at == b.at; }
};

/// Offset of the quote that opens the string which ends before `end`.
std::size_t opening_quote(std::string_view text, std::size_t end) {
  std::size_t at = end - 1;
  while (at > 0) {
    --at;
    if (text[at] != '"') continue;
    std::size_t escapes = 0;
    while (escapes < at && text[at - escapes - 1] == '\\') ++escapes;
    if (escapes % 2 == 0) return at;
  }
  return 0;
}

/// Handles the parser's events; nlohmann defines the names.
struct Events {
  std::string_view text;
  const std::function<void(JsonValue&&)>& take;
  const char* read = nullptr;
  std::vector<JsonValue> open{};  // the lists and objects around the current value, outermost first
  std::size_t value_at = 0;       // offset of the current top-level value
  std::optional<JsonError> error{};
  std::size_t values = 0;  // since the last one that was given to `take`

  std::size_t offset() const { return static_cast<std::size_t>(read - text.data()); }
  Span string_span() const {
    const std::size_t from = opening_quote(text, offset());
    return {from, offset() - from};
  }

  bool add(JsonValue&& value) {
    if (++values > text::kMostJsonValues) {
      error = JsonError{
          offset() - 1,
          fmt::format("one object of this JSON has more than {} values: that many are not read", text::kMostJsonValues),
          true};
      return false;
    }
    if (open.empty() || (open.size() == 1 && open[0].kind == JsonValue::Kind::list)) {
      values = 0;
      take(std::move(value));
    } else if (open.back().kind == JsonValue::Kind::list) {
      open.back().items.push_back(std::move(value));
    } else {
      open.back().members.back().value = std::move(value);
    }
    return true;
  }
  bool start(JsonValue::Kind kind) {
    if (open.size() >= kDeepest) {
      error = JsonError{offset(), fmt::format("more than {} levels deep", kDeepest)};
      return false;
    }
    open.push_back({.kind = kind, .span = {offset() - 1, 1}});
    return true;
  }
  bool end() {
    JsonValue value = std::move(open.back());
    open.pop_back();
    value.source = text.substr(value.span.at, offset() - value.span.at);
    return (open.empty() && value.kind == JsonValue::Kind::list) || add(std::move(value));
  }

  bool null() { return add({}); }
  bool boolean(bool value) { return add({.kind = JsonValue::Kind::boolean, .number = value ? 1 : 0}); }
  bool number_integer(std::int64_t value) { return add({.kind = JsonValue::Kind::number, .number = value}); }
  bool number_unsigned(std::uint64_t value) {
    constexpr std::uint64_t most = std::numeric_limits<std::int64_t>::max();
    return number_integer(static_cast<std::int64_t>(std::min(value, most)));
  }
  bool number_float(double value, const std::string& digits) {
    constexpr double most = 9e18;
    return add({.kind = JsonValue::Kind::number,
                .text = digits,
                .number = static_cast<std::int64_t>(std::clamp(value, -most, most))});
  }
  bool string(std::string& value) {
    return add({.kind = JsonValue::Kind::text, .text = std::move(value), .span = string_span()});
  }
  bool binary(nlohmann::json::binary_t&) { return true; }
  bool key(std::string& name) {
    constexpr std::size_t kUsualMembers = 8;
    if (open.back().members.size() == 1) open.back().members.reserve(kUsualMembers);
    open.back().members.push_back({std::move(name), string_span(), {}});
    return true;
  }
  bool start_object(std::size_t) { return start(JsonValue::Kind::object); }
  bool end_object() { return end(); }
  bool start_array(std::size_t) { return start(JsonValue::Kind::list); }
  bool end_array() { return end(); }
  bool parse_error(std::size_t position, const std::string&, const nlohmann::json::exception& exception) {
    const std::string_view what = exception.what();
    const std::size_t dash = what.find(" - ");
    error = JsonError{value_at + (position > 0 ? position - 1 : 0),  // the end of the unexpected text
                      std::string(dash == std::string_view::npos ? what : what.substr(dash + 3))};
    return false;
  }
};

const JsonValue nothing{};

}  // namespace

const JsonValue& JsonValue::operator[](std::string_view key) const {
  const auto found = std::find_if(members.rbegin(), members.rend(), [&](const JsonMember& m) { return m.key == key; });
  return found == members.rend() ? nothing : found->value;
}

bool JsonValue::has(std::string_view key) const {
  return std::ranges::any_of(members, [&](const JsonMember& member) { return member.key == key; });
}

std::vector<std::string> texts_in(const JsonValue& list, std::string_view key) {
  std::vector<std::string> result;
  for (const JsonValue& item : list.items) result.push_back(key.empty() ? item.text : item[key].text);
  return result;
}

std::vector<std::pair<std::string, std::string>> pairs_in(const JsonValue& object) {
  std::vector<std::pair<std::string, std::string>> result;
  for (const JsonMember& member : object.members) result.emplace_back(member.key, member.value.text);
  std::ranges::sort(result);
  return result;
}

int count_in(const JsonValue& value) {
  constexpr std::int64_t most = 1'000'000'000;
  return static_cast<int>(std::clamp<std::int64_t>(value.number, 0, most));
}

std::optional<JsonError> read_json(std::string_view text, const std::function<void(JsonValue&&)>& take) {
  Events events{text, take, text.data()};
  const char* const last = text.data() + text.size();
  do {
    events.value_at = events.offset();
    const CountedText from{events.read, &events.read}, end{last, &events.read};
    if (!nlohmann::json::sax_parse(from, end, &events, nlohmann::json::input_format_t::json, false))
      return events.error;
    events.read =
        std::find_if(events.read, last, [](char c) { return c != ' ' && c != '\t' && c != '\r' && c != '\n'; });
  } while (events.read != last);
  return std::nullopt;
}

}  // namespace planner::live
