// Checks statement by statement: headers, and keys with their values, each on a line of its own. A syntax error ends
// the check, since the meaning of the rest is unclear. On a one-line zone it does not, since the end of that line is
// certain.
#include "planner/toml_text/check_toml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>

#include "planner/text/size_limits.hpp"
#include "planner/toml_text/character.hpp"
#include "planner/toml_text/toml_grammar.hpp"

namespace planner::toml_text {
namespace {

constexpr std::size_t kNone = std::string_view::npos;

struct Statements {
  Grammar grammar;
  TomlCheck result;
  const Notation& notation;
  std::size_t next_zone = 0;        // in its zone_ends
  int table = 0;                    // the header that keys belong to
  std::size_t astray_from = kNone;  // the duplicate header that contains the current keys
};

std::size_t line_end(std::string_view text, std::size_t at) { return std::min(text.find('\n', at), text.size()); }

int depth_of(const Statements& state) {
  return state.grammar.declared.tree.declarations[static_cast<std::size_t>(state.table)].depth;
}

// The brace that the notation pass added at the end of the one-line zone that begins here; 0 if there is none.
std::size_t zone_end_at(Statements& state, std::size_t begin) {
  const std::vector<std::size_t>& ends = state.notation.zone_ends;
  while (state.next_zone < ends.size() && ends[state.next_zone] < begin) ++state.next_zone;
  if (state.next_zone == ends.size() || line_end(state.grammar.text, begin) < ends[state.next_zone]) return 0;
  return ends[state.next_zone];
}

bool read_closing(Grammar& grammar, std::size_t open, bool list) {
  const std::string_view close = list ? "]]" : "]";
  if (grammar.text.substr(grammar.at, close.size()) == close) {
    grammar.at += close.size();
    return true;
  }
  if (begins_key(grammar))
    return fail_here(grammar, "a blank inside a name", "join the words with - or _, or put a dot between two names");
  if (here(grammar) == ']' || at_line_end(grammar) || here(grammar) == '#')
    return fail(grammar, open, grammar.at - open, fmt::format("{} is missing at the end of this header", close));
  return fail_here(grammar, fmt::format("{} in a header in place of {}", found(grammar), close));
}

bool read_header(Statements& state) {
  Grammar& grammar = state.grammar;
  const std::size_t begin = grammar.at;
  const bool list = peek(grammar.text, begin + 1) == '[';
  grammar.at += list ? 2 : 1;
  skip_blanks(grammar);
  if (here(grammar) == ']' || at_line_end(grammar))
    return fail(grammar, begin, grammar.at - begin, "a header without a name");
  if (!read_key(grammar) || !read_closing(grammar, begin, list)) return false;
  if (state.astray_from != kNone) state.result.unreadable.push_back({state.astray_from, begin});
  state.astray_from = kNone;
  grammar.values += grammar.key.size();
  KeyPlace place = declare_header(grammar.declared, grammar.key, list);
  state.table = place.index;
  if (depth_of(state) > kDeepest) return fail(grammar, begin, 1, fmt::format("more than {} tables deep", kDeepest));
  if (place.mistake) {
    grammar.clashes.push_back(std::move(*place.mistake));
    state.astray_from = begin;
  }
  return true;
}

// Returns whether `name =` begins here: a second key on one line.
bool at_second_key(Grammar& grammar) {
  const std::size_t at = grammar.at;
  const bool second = begins_key(grammar) && read_key(grammar) && here(grammar) == '=';
  grammar.at = at;
  return second;
}

bool read_line_end(Grammar& grammar, bool header) {
  skip_blanks(grammar);
  if (here(grammar) == '#' && !read_comment(grammar)) return false;
  if (at_line_end(grammar)) return true;
  const bool key = begins_key(grammar);
  if (header)
    return fail_here(grammar, fmt::format("{} follows a header", key ? "a key" : found(grammar)),
                     "write keys on the lines below it");
  const std::string_view alone = "write each key on its own line";
  if (here(grammar) == ',') return fail_here(grammar, "a comma follows the value", std::string(alone));
  if (at_second_key(grammar)) return fail_here(grammar, "a second key on one line", std::string(alone));
  return fail_here(grammar, fmt::format("{} follows the value of a key", found(grammar)),
                   fmt::format("{}; text needs quotes", alone));
}

bool read_statement(Statements& state) {
  Grammar& grammar = state.grammar;
  const bool header = here(grammar) == '[';
  if (header) {
    if (!read_header(state)) return false;
  } else if (here(grammar) == ']' || here(grammar) == '}') {
    return fail_here(grammar, fmt::format("{} closes nothing", here(grammar)));
  } else if (here(grammar) == ';' || here(grammar) == '/') {
    return fail_here(grammar, fmt::format("{} cannot begin a line", here(grammar)), "a comment begins with #");
  } else if (!read_key(grammar) || !read_assignment(grammar, state.table, depth_of(state))) {
    return false;
  }
  return read_line_end(grammar, header);
}

// Returns false at a syntax error, or after enough mistakes.
bool settle(Statements& state, std::size_t begin, bool read) {
  Grammar& grammar = state.grammar;
  std::vector<text::Mistake>& mistakes = state.result.mistakes;
  const bool clashed = !grammar.clashes.empty();
  std::move(grammar.clashes.begin(), grammar.clashes.end(), std::back_inserter(mistakes));
  grammar.clashes.clear();
  if (!read) mistakes.push_back(std::move(*grammar.mistake));
  grammar.mistake.reset();
  if ((!read && grammar.zone_end == 0) || mistakes.size() >= kMostMistakes) {
    state.result.readable = begin;
    return false;
  }
  if (!read) grammar.at = line_end(grammar.text, begin);
  if ((clashed || !read) && state.astray_from == kNone) state.result.unreadable.push_back({begin, grammar.at});
  return true;
}

// Moves to the next statement. Returns false at the end of the text, or at a control character in a comment.
bool to_next_statement(Grammar& grammar) {
  for (;;) {
    skip_blanks(grammar);
    if (here(grammar) == '#' && !read_comment(grammar)) return false;
    if (!at_line_end(grammar)) return true;
    if (grammar.at >= grammar.text.size()) return false;
    grammar.at += here(grammar) == '\r' ? 2u : 1u;
  }
}

}  // namespace

TomlCheck check_toml(const Notation& notation) {
  Statements state{{}, {}, notation};
  state.grammar.text = notation.toml;
  state.grammar.declared.text = notation.toml;
  state.grammar.declared.zone_lines = &notation.zone_lines;
  state.result.readable = notation.toml.size();
  state.grammar.values = notation.comments.size();
  if (state.grammar.values > text::kMostTomlValues) return {{}, {}, 0, std::size_t{0}};
  while (to_next_statement(state.grammar)) {
    const std::size_t begin = state.grammar.at;
    state.grammar.zone_end = zone_end_at(state, begin);
    const bool read = read_statement(state);
    if (state.grammar.values > text::kMostTomlValues) return {{}, {}, 0, state.grammar.at};
    if (!settle(state, begin, read)) break;
  }
  if (state.grammar.mistake) {
    state.result.readable = state.grammar.at;
    state.result.mistakes.push_back(std::move(*state.grammar.mistake));
  }
  if (state.astray_from != kNone) state.result.unreadable.push_back({state.astray_from, state.result.readable});
  return state.result;
}

}  // namespace planner::toml_text
