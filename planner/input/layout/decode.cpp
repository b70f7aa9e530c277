#include "planner/input/layout/decode.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/nearest.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/typed_number.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_names.hpp"

namespace planner::layout {
namespace {

constexpr std::string_view kLookUp =
    "look up the setting in `swarmplan schema reference`, and remove the key only if there is none. These are ";

text::SourceRange region_range(const toml::source_region& region) {
  text::SourceRange range{static_cast<int>(region.begin.line), static_cast<int>(region.begin.column), 1};
  if (region.end.line == region.begin.line && region.end.column > region.begin.column)
    range.length = static_cast<int>(region.end.column - region.begin.column);
  if (region.path && !region.path->empty()) range.file = std::stoi(*region.path);  // see extend_spec.hpp
  return range;
}

std::vector<std::string_view> names_of(const Record& record) {
  std::vector<std::string_view> names;
  for (const Field& field : record.fields) names.push_back(field.name);
  return names;
}

const Field* find_field(const Record& record, std::string_view name) {
  for (const Field& field : record.fields)
    if (field.name == name) return &field;
  return record.rest;
}

/// The keys of Compose are too many to list, so only one that is near is named.
void report_unknown_service_key(Decoder& decoder, const Item& item, const Path& path) {
  std::vector<std::string_view> known = names_of(kServiceRecord);
  for (const ShortName& each : kShortNames) known.push_back(each.name);
  std::vector<std::string_view> all = known;
  for (const docker::KeyBranch* key : direct_compose_keys()) all.push_back(key->name);
  if (const std::string_view near = text::nearest(item.key, all); !near.empty() && std::ranges::count(known, near) == 0)
    known.push_back(near);
  known.emplace_back("and the keys of Compose");
  report_unknown_key(decoder, item, path.text(), known);
}

/// A host name stands for a machine only in an array, because `workers = "ten"` names none.
bool has_shorthand(const Field& field, const toml::node& node, const Path& path) {
  if (const std::string text = node.value_or(std::string()); !text.empty())
    return field.extra.shorthand_text && (path.index >= 0 || is_address(text));
  return (field.extra.shorthand_integer && node.is_number()) || (field.extra.shorthand_texts && node.is_array());
}

/// A record given as one integer, string or array, such as `workers = 10`. The integer has the limits of the first
/// field.
void decode_shorthand(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path) {
  Field scalar = field.extra.record->fields.front();
  scalar.shape = item.value->is_string() ? Shape::text : item.value->is_array() ? Shape::texts : Shape::integer;
  Decoded decoded;
  if (!decode_value(decoder, scalar, item, path, decoded)) return;
  void* opened = field.open(object, item.key, item.where);
  const std::string wrong = field.extra.record->shorthand(opened, decoded);
  if (!wrong.empty()) decoder.error("invalid-value", decoded.where, fmt::format("{}: {}", path.text(), wrong));
}

std::string expected(const Field& field) {
  if (field.extra.shorthand_text)
    return "a whole number, an IP address, a table, or an array of host names, addresses or tables";
  std::vector<std::string_view> forms;
  if (field.extra.shorthand_integer) forms.push_back("a whole number");
  if (field.extra.shorthand_texts) forms.push_back("an array of strings");
  if (field.shape == Shape::records)
    return forms.empty() ? "an array of tables" : fmt::format("an array, each {} or a table", fmt::join(forms, " or "));
  forms.push_back("a table");
  if (field.shape == Shape::record_or_records) forms.push_back("an array of tables");
  return fmt::format("{}", fmt::join(forms, " or "));
}

/// For a table that is written as one value, such as a failure rate or the name of a machine.
std::string form_to_write(const Field& field, const toml::node& value) {
  if (const std::string host = value.value_or(std::string()); field.extra.shorthand_text && is_host_name(host))
    return host.find_first_not_of("0123456789.") == std::string::npos
               ? "write a number without quotes, or a whole IP address"
               : fmt::format("write a number, or for one machine with this name: {} = [\"{}\"]", field.name, host);
  if (field.name == "stacks")
    return "write [stacks.NAME] for each stack, and below it a line such as files = \"stack.yml\"";
  if (field.extra.record != &kFailureRecord) return "";
  const std::string typed = value.is_number() ? fmt::format("{}", value.value_or(0.0)) : value.value_or(std::string());
  const std::string number = toml_text::number_to_write("p", typed);
  // Someone who writes zone = 1 means a goal, and not that zones never fail.
  if (number == "0" || number == "1")
    return "for a failure rate, write { p = 0.001 }. To survive such a loss, write survive under [goals]";
  return number.empty() ? "" : fmt::format("write {{ p = {} }}", number);
}

void decode_one(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path) {
  decoder.count_record(item.where);
  if (has_shorthand(field, *item.value, path)) return decode_shorthand(decoder, field, item, object, path);
  const toml::table* table = item.value->as_table();
  if (!table) {
    decoder.error("wrong-type", range_of(*item.value),
                  {path.text(), fmt::format("expected {}, found {}", expected(field), type_of(*item.value))},
                  form_to_write(field, *item.value));
    return;
  }
  const text::SourceRange where = item.where;
  decode_record(decoder, *field.extra.record, *table, field.open(object, item.key, where), path, where);
}

void decode_list(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path) {
  const toml::array& array = *item.value->as_array();
  for (std::size_t i = 0; i < array.size(); ++i) {
    const Path element{path.parent, path.name, static_cast<int>(i)};
    decode_one(decoder, field, {item.key, region_range(array[i].source()), &array[i]}, object, element);
  }
}

void decode_map(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path) {
  const toml::table* table = item.value->as_table();
  if (!table) {
    decoder.error("wrong-type", range_of(*item.value),
                  fmt::format("{}: expected a table, found {}", path.text(), type_of(*item.value)),
                  form_to_write(field, *item.value));
    return;
  }
  for (const Item& entry : items_of(*table)) {
    const Path inner{&path, entry.key};
    if (field.extra.grammar && !field.extra.grammar->accepts(entry.key)) {
      decoder.error("invalid-name", entry.where,
                    fmt::format("{}: \"{}\" is not {}", path.text(), entry.key, field.extra.grammar->words));
    }
    decode_one(decoder, field, entry, object, inner);
  }
}

}  // namespace

void Decoder::error(std::string_view rule, text::SourceRange where, text::Statement message, std::string help) {
  error_bytes += message.size() + help.size();
  if (findings.size() >= text::kMostSpecErrors || error_bytes > text::kMostCopiedBytes)
    refuse(where, fmt::format("the spec has more than {} errors: the rest is not read", findings.size()),
           "fix these first");
  findings.push_back({std::string(rule), text::Severity::error, std::move(message), file, where, {}, std::move(help)});
}

void Decoder::refuse(text::SourceRange where, std::string message, std::string help) {
  findings.push_back({"too-large", text::Severity::error, std::move(message), file, where, {}, std::move(help)});
  throw TooLarge{};
}

void Decoder::count_record(text::SourceRange where) {
  if (++records > text::kMostRecords)
    refuse(where,
           fmt::format("the spec has more than {} locations, pools, named nodes, links and per-zone services: that "
                       "many are not planned",
                       text::kMostRecords),
           "write counts (workers = 1000) instead of single nodes");
}

void Decoder::count_copy(text::SourceRange where, std::size_t bytes) {
  copied_bytes += bytes;
  if (copied_bytes > text::kMostCopiedBytes)
    refuse(where,
           fmt::format("the labels, defaults and names of the spec take more than {} MB, counted wherever they apply",
                       text::kMostCopiedBytes / 1'000'000),
           "write counts (workers = 1000) instead of single nodes, and fewer or shorter labels");
}

text::SourceRange range_of(const toml::node& node) { return region_range(node.source()); }

std::vector<Item> items_of(const toml::table& table) {
  std::vector<Item> items;
  items.reserve(table.size());
  for (const auto& [key, value] : table) items.push_back({key.str(), region_range(key.source()), &value});
  std::stable_sort(items.begin(), items.end(), [](const Item& a, const Item& b) {
    return std::tie(a.where.file, a.where) < std::tie(b.where.file, b.where);
  });
  return items;
}

std::string_view type_of(const toml::node& node) {
  switch (node.type()) {
    case toml::node_type::table: return "a table";
    case toml::node_type::array: return "an array";
    case toml::node_type::string: return "a string";
    case toml::node_type::integer: return "a whole number";
    case toml::node_type::floating_point: return "a number with a fraction";
    case toml::node_type::boolean: return "true or false";
    default: return "a date or time";
  }
}

void decode_field(Decoder& decoder, const Field& field, const Item& item, void* object, const Path& path) {
  switch (field.shape) {
    case Shape::record: return decode_one(decoder, field, item, object, path);
    case Shape::records:
    case Shape::record_or_records:
      if (item.value->is_array()) return decode_list(decoder, field, item, object, path);
      if (field.shape == Shape::record_or_records) return decode_one(decoder, field, item, object, path);
      decoder.error("wrong-type", range_of(*item.value),
                    {path.text(), fmt::format("expected {}, found {}", expected(field), type_of(*item.value))});
      return;
    case Shape::record_map: return decode_map(decoder, field, item, object, path);
    default: {
      Decoded decoded;
      decoded.key = {std::string(item.key), item.where};
      const bool good = decode_value(decoder, field, item, path, decoded);
      if ((good || field.shape == Shape::text_list_map) && field.store) field.store(object, std::move(decoded));
      if (good && field.open) field.open(object, item.key, item.where);
    }
  }
}

void report_unknown_key(Decoder& decoder, const Item& item, const std::string& table,
                        const std::vector<std::string_view>& known) {
  const std::string_view near = text::nearest(item.key, known);
  const std::string where = table.empty() ? "at the top level" : "in " + table;
  const std::string unknown = fmt::format("unknown key {} {}", item.key, where);
  const bool may_mean_base = table.empty() || table == "cluster" || item.key.starts_with("extend");
  if (const std::string path = item.value->value_or(std::string()); may_mean_base && path.ends_with(".toml"))
    return decoder.error(
        "unknown-key", item.where, unknown,
        fmt::format("to build on another spec, write extends = \"{}\" as the first line, above all tables",
                    text::shortened(path)));
  if (table == "stack" && item.key == "services")
    return decoder.error("unknown-key", item.where, unknown, "write each service as a table [services.NAME]");
  if (table == "stack" && item.value->is_table())
    return decoder.error("unknown-key", item.where, unknown,
                         fmt::format("for one of several stacks, write [stacks.{}]", item.key));
  decoder.error("unknown-key", item.where, text::Statement(unknown).with_guess(near),
                fmt::format("{}possible here: {}", near.empty() ? kLookUp : "", fmt::join(known, ", ")));
  decoder.findings.back().has_general_fix = near.empty();
}

const Field* misspelt_field(const Record& record, const toml::table& table, std::string_view key) {
  std::vector<std::string_view> names = names_of(record);
  const std::string_view near = text::nearest(key, names);
  std::erase(names, near);
  return near.empty() || table.contains(near) || !text::nearest(key, names).empty() ? nullptr
                                                                                    : find_field(record, near);
}

void report_unquoted(Decoder& decoder, const Item& item, const Path& path) {
  decoder.error(
      "unknown-key", item.where,
      fmt::format("{0}.{1} without quotes is a table {0} that holds {1}, not the name {0}.{1}", path.name, item.key),
      fmt::format("write it in quotes: \"{}.{}\" = …", path.name, item.key));
}

void decode_record(Decoder& decoder, const Record& record, const toml::table& table, void* object, const Path& path,
                   text::SourceRange where) {
  std::vector<std::string_view> seen;
  for (const Item& item : items_of(table)) {
    const Field* field = find_field(record, item.key);
    if (!field) {
      // The table may only hold numbers: the user forgot the quotes around an id with a dot.
      const bool is_unquoted = record.names_a_reference && item.value->is_table();
      if (is_unquoted)
        report_unquoted(decoder, item, path);
      else if (&record == &kServiceRecord)
        report_unknown_service_key(decoder, item, path);
      else
        report_unknown_key(decoder, item, path.text(), names_of(record));
      decoder.damaged.insert(where);
      // An unknown key of a service may also mean one of Compose, which is not in the record.
      field = is_unquoted || &record == &kServiceRecord ? nullptr : misspelt_field(record, table, item.key);
      if (!field) continue;
    }
    seen.push_back(field == record.rest ? item.key : field->name);
    const Path inner{&path, item.key};
    const std::size_t before = decoder.findings.size();
    decode_field(decoder, *field, item, object, inner);
    if (decoder.findings.size() > before) decoder.damaged.insert(where);
  }
  for (const Field& field : record.fields) {
    if (!field.extra.required || !decoder.complete || std::find(seen.begin(), seen.end(), field.name) != seen.end())
      continue;
    decoder.error("missing-key", where, fmt::format("{}: {} is missing", path.text(), field.name),
                  fmt::format("{}: {}", field.name, field.doc));
    decoder.damaged.insert(where);
  }
}

}  // namespace planner::layout
