#include "planner/input/guesses/explain_guesses.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "planner/base/text/word_list.hpp"
#include "planner/input/guesses/replacements.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::guesses {
namespace {

using layout::Field;
using layout::Item;
using layout::Record;

const Field* field_named(const Record& record, std::string_view key) {
  const auto found = std::ranges::find(record.fields, key, &Field::name);
  return found == record.fields.end() ? record.rest : &*found;
}

/// Returns the table that is about the same thing as an unknown key, or null. It only chooses the example.
const Record* topic_of(const Record& record, std::string_view key) {
  const std::array<std::pair<const Record*, std::string_view>, 5> topics{{
      {&layout::kMachineRecord, " host hosts machine machines node nodes server servers "},
      {&layout::kPoolRecord, " gpu gpus gpu_nodes gpu_workers node_pools pool pools "},
      {&layout::kServiceRecord, " app apps service "},
      {field_named(layout::kSpecRecord, "network")->extra.record, " ssh "},
      {&layout::kPlaceRecord, " azs region regions zone zones "},
  }};
  if (&record == &layout::kServiceRecord) return nullptr;
  for (const auto& [topic, words] : topics)
    if (text::is_listed(key, words)) return topic;
  return nullptr;
}

class Examples {
 public:
  explicit Examples(std::vector<text::Finding>& findings) {
    for (text::Finding& finding : findings) findings_.emplace(finding.where, &finding);
  }

  void add_to_table(const Record& record, const toml::table& table) {
    const bool has_places = &record == &layout::kSpecRecord || &record == &layout::kPlaceRecord;
    for (const Item& item : layout::items_of(table)) {
      const Field* field = field_named(record, item.key);
      if (field != nullptr)
        add_to_value(record, *field, *item.value);
      else if (!add_to_unknown_key(record, table, item) && has_places && item.value->is_table())
        add_to_table(layout::kPlaceRecord, *item.value->as_table());
    }
  }

 private:
  text::Finding* finding_at(text::SourceRange where, std::string_view rules) const {
    for (auto [each, end] = findings_.equal_range(where); each != end; ++each)
      if (text::is_listed(each->second->rule, rules)) return each->second;
    return nullptr;
  }

  /// Each example is printed once.
  void add_example(text::Finding& finding, const Record& record) {
    if (!shown_.insert(&record).second) return;
    finding.help += finding.help.ends_with('.') ? " For example:\n" : ". For example:\n";
    finding.help += record.example;
    finding.has_lines = true;
  }

  /// Returns false if the key is not reported, as for a place.
  bool add_to_unknown_key(const Record& record, const toml::table& table, const Item& item) {
    const bool is_place = item.value->is_table() && layout::yields_role(*item.value->as_table());
    text::Finding* finding = finding_at(item.where, is_place ? " unknown-key " : " unknown-key invalid-place ");
    if (finding == nullptr) return false;
    if (std::string replacement = replacement_for(record, table, item); !replacement.empty()) {
      finding->message = finding->message.substr(0, finding->message.find("; did you mean"));
      finding->help = std::move(replacement);
      finding->has_lines = true;
    } else if (const Record* topic = topic_of(record, item.key)) {
      add_example(*finding, *topic);
    } else if (finding->help.starts_with("remove it")) {  // Any other fix already says what to write.
      if (&record != &layout::kSpecRecord)
        add_example(*finding, record);
      else if (item.value->is_table() || layout::is_role_key(item.key))
        add_example(*finding, layout::kPlaceRecord);
    }
    return true;
  }

  void add_to_value(const Record& record, const Field& field, const toml::node& value) {
    const Record* inner = field.extra.record;
    if (text::Finding* finding = finding_at(layout::range_of(value), " wrong-type ");
        finding && finding->help.empty()) {
      finding->help = std::string(field.doc);
      if (inner != nullptr || record.example.find("\n" + std::string(field.name) + " = ") != std::string_view::npos)
        add_example(*finding, inner != nullptr ? *inner : record);
    }
    if (const toml::array* list = value.as_array())
      for (const toml::node& each : *list) add_to_value(record, field, each);
    const toml::table* table = value.as_table();
    if (table == nullptr) return;
    if (inner != nullptr && field.shape != layout::Shape::record_map) return add_to_table(*inner, *table);
    for (const Item& each : layout::items_of(*table))
      if (inner != nullptr && each.value->is_table())
        add_to_table(*inner, *each.value->as_table());
      else
        add_to_value(record, field, *each.value);
  }

  std::multimap<text::SourceRange, text::Finding*> findings_;
  std::set<const Record*> shown_;
};

}  // namespace

layout::Reading read_spec_with_advice(std::string_view text, std::string_view file, const model::FileLookup& read) {
  layout::Reading reading = layout::read_cluster(text, file, read);
  if (reading.cluster || std::ranges::count(reading.findings, "too-large", &text::Finding::rule) > 0) return reading;
  toml_text::TomlReading written = toml_text::read_toml(text, file);
  layout::expand_settings(written, file);
  layout::expand_nodes(written.table, written.findings, file);
  Examples(reading.findings).add_to_table(layout::kSpecRecord, written.table);
  return reading;
}

}  // namespace planner::guesses
