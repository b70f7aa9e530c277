// Prints the reference page from the declaration of the spec's fields.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/output/reference/reference_texts.hpp"

namespace planner::reference {
namespace {

std::string escape(std::string_view text) {
  std::string result;
  for (char c : text) {
    if (c == '|') result += '\\';
    result += c;
  }
  return result;
}

std::string range_of(const layout::Extra& extra) {
  const bool low = extra.min > -1e299, high = extra.max < 1e299;
  if (low && high) return fmt::format(", {} to {}", extra.min, extra.max);
  if (low && extra.min > 0) return fmt::format(", at least {}", extra.min);
  return "";
}

std::string link(const layout::Record& record) {
  std::string anchor(record.name);
  for (char& c : anchor)
    if (c == ' ') c = '-';
  return fmt::format("[{}](#{})", record.name, anchor);
}

std::string type_of(const layout::Field& field) {
  const layout::Extra& extra = field.extra;
  std::string text = extra.choices.empty() ? "string" : fmt::format("one of `{}`", fmt::join(extra.choices, "` `"));
  std::string record = extra.record ? link(*extra.record) : "";
  if (extra.shorthand_integer) record = "integer or " + record;
  if (extra.shorthand_text) record = "string or " + record;
  if (extra.shorthand_texts) record = "array of strings, or " + record;
  switch (field.shape) {
    case layout::Shape::text: return text;
    case layout::Shape::integer: return "integer" + range_of(extra);
    case layout::Shape::number: return "number" + range_of(extra);
    case layout::Shape::boolean: return "true or false";
    case layout::Shape::duration: return "duration (`ms s m h d w y`)";
    case layout::Shape::size: return "size (`512MiB`, `32GB`)";
    case layout::Shape::texts: return "array of: " + text;
    case layout::Shape::text_or_texts: return text + ", or an array of these";
    case layout::Shape::number_or_numbers: return "number, or an array of numbers" + range_of(extra);
    case layout::Shape::integer_or_integers: return "integer, or an array of integers" + range_of(extra);
    case layout::Shape::text_map: return "table of strings";
    case layout::Shape::text_map_or_texts: return "table of strings, or an array of `\"NAME=VALUE\"`";
    case layout::Shape::integer_map: return "table of integers" + range_of(extra);
    case layout::Shape::number_table: return "table of tables of numbers";
    case layout::Shape::record: return record;
    case layout::Shape::records: return "array of: " + record;
    case layout::Shape::record_or_records: return record + ", or an array of these";
    case layout::Shape::record_map: return "table of NAME = " + record;
    case layout::Shape::text_list_map: return "table of NAME = array of strings, or KIND = table of these";
  }
  return "";
}

void row(std::string& page, const layout::Field& field) {
  std::string doc(field.doc);
  if (field.extra.grammar != nullptr && field.extra.grammar != &layout::kNotEmpty)
    doc += fmt::format(" Must be {}.", field.extra.grammar->words);
  if (field.has_implied_unit()) doc += fmt::format(" In {}.", field.extra.unit);
  const std::string_view fallback = field.extra.required ? "**required**" : field.extra.fallback;
  page += fmt::format("| `{}` | {} | {} | {} |\n", field.name, escape(type_of(field)), escape(fallback), escape(doc));
}

void section(std::string& page, const layout::Record& record, std::set<const layout::Record*>& seen) {
  if (!seen.insert(&record).second) return;
  page +=
      fmt::format("\n## {}\n\n{}\n\n| key | value | default | meaning |\n|---|---|---|---|\n", record.name, record.doc);
  for (const layout::Field& field : record.fields) row(page, field);
  if (record.rest) row(page, *record.rest);
  const auto follow = [&](const layout::Field& field) {
    if (field.extra.record) section(page, *field.extra.record, seen);
  };
  for (const layout::Field& field : record.fields) follow(field);
  if (record.rest) follow(*record.rest);
}

}  // namespace

std::string emit_spec_reference() {
  std::string page =
      "# Spec reference\n\n"
      "`swarmplan schema reference` prints this page. [guide.md](guide.md) explains how to write a spec;\n"
      "[glossary.md](glossary.md) defines the terms. The same declarations produce the decoder and\n"
      "`schemas/cluster.schema.json`, which `swarmplan schema` prints for editors. An editor then marks most misspelt\n"
      "keys. Only `swarmplan lint` finds them all, and checks references.\n";
  std::set<const layout::Record*> seen;
  section(page, layout::kSpecRecord, seen);
  section(page, layout::kPlaceRecord, seen);
  return page;
}

}  // namespace planner::reference
