// Copies TOML token by token, so that comments, strings and numbers stay as written. The text must be valid, so no step
// checks its input. A list with a line break of its own keeps its line breaks between elements and gets a comma after
// the last one. All other lists are printed on one line.
#include "planner/input/layout/format_spec.hpp"

#include <algorithm>

#include "planner/base/toml_text/character.hpp"
#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/token_scan.hpp"

namespace planner::layout {
namespace {

struct Printer {
  std::string_view text;
  std::size_t at = 0;
  std::string out;
};

char here(const Printer& printer) { return toml_text::peek(printer.text, printer.at); }

void skip_blanks(Printer& printer) {
  while (toml_text::is_blank(here(printer)) || here(printer) == '\r') ++printer.at;
}

void print_string(Printer& printer) {
  const std::size_t begin = printer.at;
  printer.at = toml_text::string_extent(printer.text, begin).end;
  for (const char c : printer.text.substr(begin, printer.at - begin))
    if (c != '\r') printer.out += c;
}

void print_comment(Printer& printer) {
  const std::size_t begin = printer.at;
  std::size_t end = printer.at = std::min(printer.text.find('\n', begin), printer.text.size());
  while (toml_text::is_blank(printer.text[end - 1]) || printer.text[end - 1] == '\r') --end;
  printer.out += printer.text.substr(begin, end - begin);
}

// Copies a key up to = or ] and removes the spaces around its dots.
void print_key(Printer& printer) {
  for (skip_blanks(printer); here(printer) != '=' && here(printer) != ']'; skip_blanks(printer)) {
    if (here(printer) == '"' || here(printer) == '\'')
      print_string(printer);
    else
      printer.out += printer.text[printer.at++];
  }
}

void print_value(Printer& printer, std::size_t indent);

void print_assignment(Printer& printer, std::size_t indent) {
  print_key(printer);
  ++printer.at;
  skip_blanks(printer);
  printer.out += " = ";
  print_value(printer, indent);
}

void print_inline_table(Printer& printer, std::size_t indent) {
  ++printer.at;
  printer.out += '{';
  bool first = true;
  for (skip_blanks(printer); here(printer) != '}'; skip_blanks(printer)) {
    if (here(printer) == ',') {
      ++printer.at;
      continue;
    }
    printer.out += first ? " " : ", ";
    first = false;
    print_assignment(printer, indent);
  }
  ++printer.at;
  printer.out += first ? "}" : " }";
}

// The text between two elements of a list.
struct Gap {
  int newlines = 0;
  bool comma = false;
  bool comment = false;  // a comment follows
};

Gap skip_gap(Printer& printer) {
  Gap gap;
  for (;; ++printer.at) {
    skip_blanks(printer);
    const char c = here(printer);
    if (c == '\n')
      ++gap.newlines;
    else if (c == ',')
      gap.comma = true;
    else {
      gap.comment = c == '#';
      return gap;
    }
  }
}

// Returns whether the list or the table at `at` has a line break outside inner lists and strings.
bool spans_lines(const Printer& printer) {
  int depth = 0;
  for (std::size_t at = printer.at; at < printer.text.size();) {
    const char c = printer.text[at];
    if (c == '"' || c == '\'') {
      at = toml_text::string_extent(printer.text, at).end;
      continue;
    }
    if (depth == 1 && (c == '\n' || c == '#')) return true;
    if (c == '#') {
      at = std::min(printer.text.find('\n', at), printer.text.size());
      continue;
    }
    if (c == '[' || c == '{') ++depth;
    if (c == ']' || c == '}') --depth;
    if (depth == 0) return false;
    ++at;
  }
  return false;
}

void new_line(Printer& printer, std::size_t indent, int newlines) {
  while (toml_text::is_blank(printer.out.back())) printer.out.pop_back();
  if (newlines > 1 && printer.out.back() != '[' && printer.out.back() != '{') printer.out += '\n';
  printer.out += '\n' + std::string(indent, ' ');
}

// Prints a list or an inline table over several lines. Skips commas: each item gets its own.
void print_lines(Printer& printer, std::size_t indent) {
  const bool is_table = here(printer) == '{';
  const char closing = is_table ? '}' : ']';
  printer.out += printer.text[printer.at++];
  bool empty = true, value_before = false;
  for (Gap gap = skip_gap(printer); here(printer) != closing; gap = skip_gap(printer)) {
    const bool breaks = gap.newlines > 0 || (!gap.comment && !value_before);
    if (breaks)
      new_line(printer, indent + 2, gap.newlines);
    else
      printer.out += gap.comment ? "  " : " ";
    value_before = !gap.comment;
    empty = false;
    if (gap.comment) {
      print_comment(printer);
    } else {
      (is_table ? print_assignment : print_value)(printer, indent + 2);
      printer.out += ',';
    }
  }
  ++printer.at;
  if (!empty) new_line(printer, indent, 1);
  printer.out += closing;
}

void print_one_line(Printer& printer, std::size_t indent) {
  ++printer.at;
  printer.out += '[';
  bool first = true;
  for (skip_gap(printer); here(printer) != ']'; skip_gap(printer)) {
    if (!first) printer.out += ", ";
    first = false;
    print_value(printer, indent);
  }
  ++printer.at;
  printer.out += ']';
}

void print_value(Printer& printer, std::size_t indent) {
  const char c = here(printer);
  if (c == '"' || c == '\'') return print_string(printer);
  if (c == '{') return spans_lines(printer) ? print_lines(printer, indent) : print_inline_table(printer, indent);
  if (c == '[') return spans_lines(printer) ? print_lines(printer, indent) : print_one_line(printer, indent);
  const std::size_t end = toml_text::end_of_bare_value(printer.text, printer.at);
  printer.out += printer.text.substr(printer.at, end - printer.at);
  printer.at = end;
}

void print_header(Printer& printer) {
  const std::string_view brackets = toml_text::peek(printer.text, printer.at + 1) == '[' ? "]]" : "]";
  printer.at += brackets.size();
  printer.out.append(brackets.size(), '[');
  print_key(printer);
  printer.at += brackets.size();
  printer.out += brackets;
}

void print_statement(Printer& printer) {
  if (here(printer) == '#') return print_comment(printer);
  if (here(printer) == '[')
    print_header(printer);
  else
    print_assignment(printer, 0);
  skip_blanks(printer);
  if (here(printer) != '#') return;
  printer.out += "  ";
  print_comment(printer);
}

}  // namespace

std::string format_spec(std::string_view text) {
  const toml_text::Notation notation = toml_text::rewrite_notation(text, "");
  Printer printer{notation.toml, 0, {}};
  printer.out.reserve(text.size() + text.size() / 8);
  int newlines = 0;
  for (skip_blanks(printer); printer.at < printer.text.size(); skip_blanks(printer)) {
    if (here(printer) == '\n') {
      ++newlines;
      ++printer.at;
      continue;
    }
    if (!printer.out.empty()) printer.out.append(newlines > 1 ? 2 : 1, '\n');
    newlines = 0;
    print_statement(printer);
  }
  if (!printer.out.empty()) printer.out += '\n';
  return std::move(printer.out);
}

}  // namespace planner::layout
