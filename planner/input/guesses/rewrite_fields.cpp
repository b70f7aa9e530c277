// Walks a draft along the declarations of the spec, and gives each key its name and each value its type.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "planner/input/guesses/other_words.hpp"
#include "planner/input/guesses/rewrites.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/units.hpp"

namespace planner::guesses {
namespace {

using layout::Shape;

/// A machine may have 128 GiB, and a task 128 MiB.
double most_gibibytes(const std::string& path) { return path.starts_with("services") ? 32 : 255; }

/// Reads "2", Kubernetes' "250m", and "76ms" where the unit is milliseconds.
std::optional<Value> number_meant(const layout::Field& field, const Value& value) {
  if (!value.is_text()) return std::nullopt;
  const std::size_t end = std::min(value.text.find_first_not_of("0123456789."), value.text.size());
  const std::optional<double> number = text_value(value.text.substr(0, end)).number();
  std::string unit = value.text.substr(end);
  std::erase(unit, ' ');
  if (!number) return std::nullopt;
  if (field.name == "cpus" && unit == "m") return plain_value(fmt::format("{}", *number / 1000));
  const bool fits = unit.empty() || (unit == "ms" && field.extra.unit == "milliseconds") ||
                    (unit == "%" && field.extra.unit == "percent") || (unit == "s" && field.extra.unit == "seconds");
  return fits ? std::optional(plain_value(fmt::format("{}", *number))) : std::nullopt;
}

std::optional<Value> text_meant(const layout::Field& field, const Value& value) {
  if (value.is_list() && value.items.size() == 1 && value.items.front().is_text()) return value.items.front();
  if (const std::string_view choice = choice_meant(field, value.text); !choice.empty())
    return choice == value.text ? std::nullopt : std::optional(text_value(std::string(choice)));
  if (value.kind != Value::Kind::plain || !value.number()) return std::nullopt;
  return text_value(value.text);
}

std::optional<Value> labels_meant(const Value& value) {
  if (value.is_table()) return std::nullopt;
  Value labels;
  for (const Value& each : list_value(value).items) {
    if (!each.is_text()) return std::nullopt;
    const std::size_t equals = each.text.find('=');
    labels.put(each.text.substr(0, equals),
               text_value(equals == std::string::npos ? "true" : each.text.substr(equals + 1)));
  }
  return labels;
}

/// `healthcheck = "curl …"` stands for the first key of its table.
std::optional<Value> table_meant(const layout::Field& field, const Value& value) {
  if (value.is_table() || field.name != "healthcheck") return std::nullopt;
  Value table;
  table.put(field.extra.record->fields.front().name, value);
  return table;
}

/// Returns the value in the form of the field, or nullopt if it has that form or shows no meaning.
std::optional<Value> value_meant(const layout::Field& field, const Value& value, const std::string& path) {
  const bool scalar = !value.is_list() && !value.is_table();
  switch (field.shape) {
    case Shape::text: return text_meant(field, value);
    case Shape::text_or_texts: return scalar ? text_meant(field, value) : std::nullopt;
    case Shape::integer:
    case Shape::number:
    case Shape::integer_or_integers:
    case Shape::number_or_numbers: return number_meant(field, value);
    case Shape::boolean:
      if (!value.is_text() || !is_among(value.text, "true false yes no")) return std::nullopt;
      return plain_value(is_among(value.text, "true yes") ? "true" : "false");
    case Shape::duration:
      if (!value.number()) return std::nullopt;
      return text_value(value.text + (is_among(field.name, "commit_latency edge_rtt") ? "ms" : "s"));
    case Shape::size: {
      Value size = size_meant(value, most_gibibytes(path));
      return size.text == value.text ? std::nullopt : std::optional(std::move(size));
    }
    case Shape::texts: return value.is_text() ? std::optional(list_value(value)) : std::nullopt;
    case Shape::records: return value.is_list() ? std::nullopt : std::optional(list_value(value));
    case Shape::record_or_records: return field.extra.shorthand_integer ? number_meant(field, value) : std::nullopt;
    case Shape::text_map: return labels_meant(value);
    case Shape::record: return table_meant(field, value);
    default: return std::nullopt;
  }
}

std::string_view kind_words(const Value& value) {
  if (value.kind == Value::Kind::plain) return value.number() ? "a number" : "true or false";
  return value.is_text() ? "a string" : value.is_list() ? "an array" : "a table";
}

bool is_of_compose(const layout::Record& record, const Value& entry) {
  return &record == &layout::kServiceRecord && layout::direct_compose_key(entry.key) != nullptr;
}

/// `told` says that the value is part of a mistake that has been noted, so that its lines are shown already.
struct FieldWalk {
  Draft& draft;

  void walk_record(const layout::Record& record, Value& table, const std::string& path, bool told);
  void walk_field(const layout::Field& field, Value& value, const std::string& path, bool told);
  void rename(const layout::Record& record, Value& table, const std::string& path, bool told);
  void make_generic(const layout::Record& record, Value& table, const std::string& path, bool told);
};

void FieldWalk::walk_field(const layout::Field& field, Value& value, const std::string& path, bool told) {
  told = told || !value.marks.empty();
  if (std::optional<Value> meant = value_meant(field, value, path)) {
    meant->marks = value.marks;
    const bool same_kind = meant->kind == value.kind;
    if (!told)
      meant->marks.insert(draft.note(
          fmt::format("form of {}", field.name), same_kind ? "invalid-value" : "wrong-type", value,
          same_kind ? fmt::format("{}: \"{}\" is not a value of this key", path_to(path, value.key), value.text)
                    : fmt::format("{}: expected {}, found {}", path_to(path, value.key), kind_words(*meant),
                                  kind_words(value)),
          "write it this way"));
    std::tie(meant->key, meant->where) = std::pair(value.key, value.where);
    value = std::move(*meant);
    told = true;
  }
  const std::string inner = path_to(path, value.key);
  if (field.shape == Shape::number_table)
    for (Value& row : value.items)
      for (Value& cell : row.items)
        walk_field({"latency", Shape::number, "", field.extra}, cell, path_to(inner, row.key),
                   told || !row.marks.empty());
  if (field.extra.record == nullptr) return;
  if (value.is_table() && field.shape != Shape::record_map) return walk_record(*field.extra.record, value, inner, told);
  for (Value& each : value.items)
    if (each.is_table())
      walk_record(*field.extra.record, each, value.is_list() ? inner : path_to(inner, each.key), told);
}

void FieldWalk::rename(const layout::Record& record, Value& table, const std::string& path, bool told) {
  for (std::size_t i = 0; i < table.items.size(); ++i) {
    Value& entry = table.items[i];
    if (std::ranges::count(record.fields, entry.key, &layout::Field::name) > 0 ||
        (&record == &layout::kPlaceRecord && holds_nodes(entry)) || is_of_compose(record, entry))
      continue;
    const layout::Field* field = field_meant(record, entry.key);
    if (const std::string_view why = why_not_needed(record, entry.key); field == nullptr && !why.empty()) {
      draft.unknown("unused " + entry.key, entry, path, fmt::format("remove it: {}", why));
      table.take_at(i--);
    }
    if (field == nullptr) continue;
    const auto same = std::ranges::find(table.items, field->name, &Value::key);
    if (same != table.items.end() && !(same->is_table() && entry.is_table())) continue;
    if (!told && entry.marks.empty())
      entry.marks.insert(draft.note("key " + entry.key, "unknown-key", entry,
                                    fmt::format("unknown key {} in {}; did you mean {}?", entry.key, path, field->name),
                                    fmt::format("use `{}`", field->name)));
    if (field->shape == Shape::size) entry = size_meant(std::move(entry), most_gibibytes(path));
    entry.key = field->name;
    if (same == table.items.end()) continue;
    for (const Value& each : entry.items) same->put(each.key, each);
    same->marks.insert(entry.marks.begin(), entry.marks.end());
    table.take_at(i--);
  }
}

/// A machine with a GPU also gets a label, because constraints cannot name a resource.
void FieldWalk::make_generic(const layout::Record& record, Value& table, const std::string& path, bool told) {
  if (field_meant(record, "generic") == nullptr) return;
  const std::optional<Value> old = table.take("gpu gpus gpu_count");
  if (!old) return;
  Value count = count_value(old->count().value_or(old->text == "false" ? 0 : 1));
  count.marks = old->marks;
  if (!told && old->marks.empty()) count.marks.insert(draft.unknown("gpu", *old, path, "a GPU is a generic resource"));
  if (count.text == "0") return;
  table.table("generic").put("gpu", count);
  if (const Value* labels = table.find("labels");
      field_meant(record, "labels") != nullptr && (labels == nullptr || labels->is_table()))
    table.table("labels").put("gpu", {.kind = Value::Kind::text, .text = "true", .marks = count.marks});
}

void FieldWalk::walk_record(const layout::Record& record, Value& table, const std::string& path, bool told) {
  told = told || !table.marks.empty();
  if (record.rest == nullptr) rename(record, table, path, told);
  make_generic(record, table, path, told);
  for (Value& entry : table.items) {
    if (is_of_compose(record, entry) && !told && entry.marks.empty() && !draft.has_error(entry)) continue;
    const auto field = std::ranges::find(record.fields, entry.key, &layout::Field::name);
    if (field != record.fields.end())
      walk_field(*field, entry, path, told);
    else if (&record == &layout::kPlaceRecord && holds_nodes(entry))
      walk_record(record, entry, path_to(path, entry.key), told);
  }
}

}  // namespace

Value size_meant(Value value, double most_gibibytes) {
  constexpr double kFewestBytes = 1 << 20;
  const std::string key = plain_key(value.key);
  if (const std::optional<double> number = value.number()) {
    const bool gibibytes = key.ends_with("_gb") || key.ends_with("_gib") ||
                           (*number <= most_gibibytes && !key.ends_with("_mb") && !key.ends_with("_mib"));
    value.kind = Value::Kind::text;
    value.text += gibibytes ? "GiB" : *number < kFewestBytes ? "MiB" : "B";
  } else if (value.text.ends_with('i') && layout::parse_spec_size(value.text + "B") &&
             !layout::parse_spec_size(value.text)) {
    value.text += "B";
  }
  return value;
}

void rewrite_fields(Draft& draft) {
  FieldWalk walk{draft};
  for (Value& entry : draft.root.items) {
    const auto field = std::ranges::find(layout::kSpecRecord.fields, entry.key, &layout::Field::name);
    if (field != layout::kSpecRecord.fields.end())
      walk.walk_field(*field, entry, "", false);
    else if (holds_nodes(entry))
      walk.walk_record(layout::kPlaceRecord, entry, entry.key, false);
  }
}

}  // namespace planner::guesses
