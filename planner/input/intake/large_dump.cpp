// No finding points into a task. So a task loses its blanks and the members that repeat its service and its networks,
// and is followed by as many line ends as it had. What is not valid JSON is kept as it is, so that the reader of dumps
// reports the mistake at its true position.
#include "planner/input/intake/large_dump.hpp"

#include <algorithm>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/live/json_values.hpp"

namespace planner::intake {
namespace {

constexpr std::size_t kMostBytesStreamed = std::size_t{4} << 30;  // A pipe may never end.
constexpr int kDeepestTask = 32;

/// Checks one object, and copies it without blanks and without the members that no reader of tasks looks at.
struct ObjectScan {
  const char* at;
  const char* end;
  std::string copy{};
  bool is_task = false, in_spec = false;

  char next() {
    while (at != end && (*at == ' ' || *at == '\n' || *at == '\r' || *at == '\t')) ++at;
    return at == end ? '\0' : *at;
  }
  bool take(char wanted, bool copied) {
    if (next() != wanted) return false;
    if (copied) copy += wanted;
    ++at;
    return true;
  }
  bool skip_text() {
    for (++at; at != end && *at != '"'; ++at) {
      if (*at == '\\' && at + 1 != end) ++at;
      if (*at == '\n') return false;
    }
    if (at == end) return false;
    ++at;
    return true;
  }
  bool skip_word() {
    const char* const begin = at;
    while (at != end && (text::is_ascii_alnum(*at) || *at == '-' || *at == '+' || *at == '.')) ++at;
    const std::string_view word(begin, at);
    return word == "true" || word == "false" || word == "null" ||
           (!word.empty() && word.find_first_not_of("0123456789+-.eE") == std::string_view::npos);
  }
  bool member(int depth, bool copied) {
    if (next() != '"') return false;
    const char* const begin = at;
    if (!skip_text()) return false;
    const std::string_view key(begin, at);
    if (depth == 1) {
      is_task = is_task || key == "\"ServiceID\"";
      in_spec = key == "\"Spec\"";
      copied = key != "\"NetworksAttachments\"" && key != "\"Labels\"" && key != "\"Volumes\"";
    } else if (in_spec) {
      copied = copied && (depth == 2 ? key == "\"ContainerSpec\"" || key == "\"ForceUpdate\"" : key == "\"Image\"");
    }
    if (copied && copy.back() != '{') copy += ',';
    if (copied) copy += key;
    return take(':', copied) && value(depth, copied);
  }
  bool value(int depth, bool copied) {
    if (depth > kDeepestTask) return false;
    if (take('{', copied)) {
      if (take('}', copied)) return true;
      while (member(depth + 1, copied))
        if (!take(',', false)) return take('}', copied);
      return false;
    }
    if (take('[', copied)) {
      if (take(']', copied)) return true;
      while (value(depth + 1, copied))
        if (!take(',', copied)) return take(']', copied);
      return false;
    }
    const char* const begin = at;
    if (!(next() == '"' ? skip_text() : skip_word())) return false;
    if (copied) copy.append(begin, at);
    return true;
  }
};

std::size_t columns_of(std::string_view text) { return static_cast<std::size_t>(text::code_points(text)); }

}  // namespace

void LargeDump::append_text(std::string_view text) {
  const auto lines = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  if (text.substr(0, text.find('\n')).find_first_not_of(", ]\r") != std::string_view::npos)
    kept_.append(std::min(std::exchange(columns_owed_, 0), text::kLargestDump), ' ');
  if (lines > 0) columns_owed_ = 0;
  lines_ += lines;
  kept_ += text;
}

void LargeDump::append_task(std::string_view whole, std::string_view shortened) {
  const auto lines = static_cast<std::size_t>(std::count(whole.begin(), whole.end(), '\n'));
  kept_.append(shortened).append(lines, '\n');
  lines_ += lines;
  columns_owed_ = lines > 0 ? columns_of(whole.substr(whole.rfind('\n') + 1))
                            : columns_owed_ + columns_of(whole) - columns_of(shortened);
}

void LargeDump::scan() {
  std::string_view rest = unscanned_;
  while (!rest.empty() && kept_.size() <= text::kLargestDump) {
    const std::size_t begin = std::min(rest.find('{'), rest.size());
    append_text(rest.substr(0, begin));
    rest.remove_prefix(begin);
    ObjectScan object{rest.data(), rest.data() + rest.size()};
    const bool valid = object.value(0, true);
    if (!valid && object.at == object.end) break;  // The next piece has the rest.
    const std::string_view whole(rest.data(), object.at);
    if (valid && object.is_task)
      append_task(whole, object.copy);
    else
      append_text(whole);
    rest.remove_prefix(whole.size());
  }
  unscanned_.erase(0, unscanned_.size() - rest.size());
}

bool LargeDump::add(std::string_view bytes) {
  bytes_ += bytes.size();
  unscanned_ += bytes;
  scan();
  return kept_.size() <= text::kLargestDump && lines_ <= text::kMostDumpLines &&
         unscanned_.size() <= text::kLargestInput && bytes_ <= kMostBytesStreamed;
}

std::string LargeDump::finish() {
  append_text(unscanned_);
  kept_.shrink_to_fit();
  return std::move(kept_);
}

bool begins_like_dump(std::string_view bytes) {
  return holds_json(text::without_byte_order_mark(bytes.substr(0, 1 << 16)));
}

}  // namespace planner::intake
