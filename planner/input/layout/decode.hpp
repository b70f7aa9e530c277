#pragma once
// Reads TOML tables into structures, as their fields declare. Every mistake becomes a finding; only a spec that is too
// large ends the reading.
#include <toml++/toml.h>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/layout/field.hpp"

namespace planner::layout {

/// The decoder's position in the spec's tables: a linked list on the stack, printed only for messages.
struct Path {
  const Path* parent = nullptr;
  std::string_view name;
  int index = -1;  // of an element of an array, from 0

  /// "us.west.az-1.workers[2].cpus", with elements counted from 1; empty for the whole spec.
  std::string text() const {
    std::string result = parent ? parent->text() : std::string();
    if (!name.empty()) {
      if (!result.empty()) result += '.';
      result += name;
    }
    if (index >= 0) result += '[' + std::to_string(index + 1) + ']';
    return result;
  }
};

/// Thrown by Decoder::refuse. read_spec and read_cluster catch it, and return the findings.
struct TooLarge {};

struct Decoder {
  std::string file;
  std::vector<text::Finding> findings;
  bool complete = true;                 // false: the text was truncated, so do not report missing keys
  std::set<text::SourceRange> damaged;  // tables with a rejected value: do not report missing keys there
  std::map<text::SourceRange, std::string> empty_places{};     // They are probably the regions of the zones below them.
  std::size_t records = 0, copied_bytes = 0, error_bytes = 0;  // so far

  void error(std::string_view rule, text::SourceRange where, text::Statement message, std::string help = {});

  /// Reports too-large and ends the reading.
  [[noreturn]] void refuse(text::SourceRange where, std::string message, std::string help);

  /// Call these before the memory is taken; they refuse what exceeds a limit. A copy is of something that the spec
  /// writes once, such as a default.
  void count_record(text::SourceRange where);
  void count_copy(text::SourceRange where, std::size_t bytes);
};

/// A key of a table with its position; keys are in order of position.
struct Item {
  std::string_view key;
  text::SourceRange where;
  const toml::node* value;
};

std::vector<Item> items_of(const toml::table& table);

text::SourceRange range_of(const toml::node& node);

/// "a string", "an integer", "a table" …
std::string_view type_of(const toml::node& node);

/// Reads all fields of a record. Reports unknown keys, wrong types and missing required fields.
void decode_record(Decoder& decoder, const Record& record, const toml::table& table, void* object, const Path& path,
                   text::SourceRange where);

/// Reads the value of one field into its structure.
void decode_field(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path);

/// Reads a scalar or list by its shape. Reports an invalid one and returns false.
bool decode_value(Decoder& decoder, const Field& field, const Item& item, const Path& path, Decoded& decoded);

/// Reports "unknown key golas in us.west; did you mean goals?", with the valid keys as help.
void report_unknown_key(Decoder& decoder, const Item& item, const std::string& table,
                        const std::vector<std::string_view>& known);

/// The same for the second half of an id with a dot and without quotes.
void report_unquoted(Decoder& decoder, const Item& item, const Path& path);

/// Returns the field that an unknown key probably means, unless the table has that one too or another is close. Its
/// value is then checked as that field's, so that its errors do not wait for the next run.
const Field* misspelt_field(const Record& record, const toml::table& table, std::string_view key);

}  // namespace planner::layout
