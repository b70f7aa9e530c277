// Prints the reference page from the declaration of the spec's fields.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <vector>

#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_names.hpp"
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

/// The schema keeps the name "place", which other schemas may refer to.
std::string_view title_of(const layout::Record& record) {
  return &record == &layout::kPlaceRecord ? "zone" : record.name;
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
    doc += fmt::format(" {} be {}.", field.shape == layout::Shape::record_map ? "NAME must" : "Must",
                       field.extra.grammar->words);
  if (field.has_implied_unit()) doc += fmt::format(" In {}.", field.extra.unit);
  if (!field.extra.also.empty()) doc += fmt::format(" Also written `{}`.", field.extra.also);
  const std::string_view fallback = field.extra.required ? "**required**" : field.extra.fallback;
  page += fmt::format("| `{}` | {} | {} | {} |\n", field.name, escape(type_of(field)), escape(fallback), escape(doc));
}

void add_short_names(std::string& page) {
  page += "\nThese short names stand for keys of Compose:\n\n| key | in Compose | remark |\n|---|---|---|\n";
  for (const layout::ShortName& each : layout::kShortNames)
    page += fmt::format("| `{}` | `{}` | {} |\n", each.name, each.path, each.remark);
}

void section(std::string& page, const layout::Record& record, std::set<const layout::Record*>& seen) {
  if (!seen.insert(&record).second) return;
  page += fmt::format("\n## {}\n\n{}\n\n```toml\n{}\n```\n\n| key | value | default | meaning |\n|---|---|---|---|\n",
                      title_of(record), record.doc, record.example);
  std::vector<layout::Field> fields(record.fields.begin(), record.fields.end());
  if (record.rest) fields.push_back(*record.rest);
  if (&record == &layout::kPlaceRecord)
    std::stable_partition(fields.begin(), fields.end(),
                          [](const layout::Field& field) { return layout::is_role_key(field.name); });
  for (const layout::Field& field : fields) row(page, field);
  if (&record == &layout::kServiceRecord) add_short_names(page);
  for (const layout::Field& field : fields)
    if (field.extra.record) section(page, *field.extra.record, seen);
}

}  // namespace

std::string emit_spec_reference() {
  std::string page =
      "# Spec reference\n\n"
      "A spec is the TOML file that describes your cluster. This page lists every key. To write your first spec, see\n"
      "[Describe your cluster](cluster.md) and [Add your services](services.md). The first example below is a\n"
      "complete spec, and the others show what you can add to it. An inline table may have several lines, as in TOML "
      "1.1.\n\n"
      "`swarmplan schema reference` prints this page. `swarmplan schema` prints a JSON Schema, with which an editor\n"
      "marks most misspelt keys. `swarmplan lint` finds them all.\n";
  std::set<const layout::Record*> seen;
  section(page, layout::kPlaceRecord, seen);
  section(page, layout::kSpecRecord, seen);
  return page;
}

}  // namespace planner::reference
