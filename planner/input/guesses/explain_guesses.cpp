#include "planner/input/guesses/explain_guesses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/guesses/related_keys.hpp"
#include "planner/input/layout/decode.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::guesses {
namespace {

/// The pool has a name, so that its machines keep their host names when the other pool grows.
std::string pool_with_gpus(const toml::table& zone, std::string_view key, int count) {
  const toml::node* workers = zone.get("workers");
  if (workers != nullptr && !workers->is_integer()) return "";
  const std::string pool =
      fmt::format(R"({{ count = {}, name = "gpu", generic = {{ gpu = 1 }}, labels = {{ gpu = "true" }} }})", count);
  if (workers == nullptr)
    return fmt::format("for {} with a GPU, replace `{}` with:\nworkers = {}", text::counted(count, "worker"), key,
                       pool);
  return fmt::format("to add {} with a GPU, replace `workers` and `{}` with:\nworkers = [{}, {}]",
                     text::counted(count, "worker"), key, workers->value_or(std::int64_t{0}), pool);
}

std::string for_service(const toml::table& service, const layout::Item& unknown, int number) {
  if (unknown.key == "port" && number > 0 && !service.contains("ports"))
    return fmt::format(
        "other services reach the port without this key. To publish the port, replace it with:\nports = [\"{0}:{0}\"]",
        number);
  const auto has = [&](std::string_view keys) {
    return std::ranges::any_of(layout::items_of(service),
                               [&](const layout::Item& each) { return text::is_listed(each.key, keys); });
  };
  if (unknown.key == "gpu" && unknown.value->value_or(false) && !has(" reserve reservations resources deploy "))
    return fmt::format("to reserve {} for each task, replace it with:\nreserve = {{ generic = {{ gpu = {} }} }}",
                       text::counted(std::max(number, 1), "GPU"), std::max(number, 1));
  const std::string host = unknown.value->value_or(std::string());
  if (text::is_listed(unknown.key, " node host ") && layout::is_host_name(host) &&
      !has(" where constraints placement deploy "))
    return fmt::format("to run it only on the node {0}, replace it with:\nwhere = \"node.hostname == {0}\"", host);
  return "";
}

/// Returns a sentence and, below it, the line to paste. Returns an empty string if the key has no rewrite. `table` has
/// the key, and `record` declares that table.
std::string replacement_for(const layout::Record& record, const toml::table& table, const layout::Item& unknown) {
  const int number = unknown.value->is_integer() ? unknown.value->value_or(std::uint16_t{0}) : 0;
  if (&record == &layout::kServiceRecord) return for_service(table, unknown, number);
  const bool is_zone = &record == &layout::kPlaceRecord && (table.contains("workers") || table.contains("managers"));
  if (is_zone && number > 0 && text::is_listed(unknown.key, " gpu gpus gpu_workers gpu_nodes "))
    return pool_with_gpus(table, unknown.key, number);
  return "";
}

/// Returns the same for machines that are written as [nodes.NAME]. `path` is that of `nodes`, which has only tables.
std::string list_of_nodes(std::string_view path, const toml::table& nodes) {
  if (path == fmt::format("{}.a.nodes", layout::kMainRegion)) path = "nodes";
  const layout::Item first = layout::items_of(nodes).front();
  const bool has_name = first.value->as_table()->contains("hostname") || first.value->as_table()->contains("name");
  return fmt::format("replace the header of {} with the following, and do the same for each other node:\n[[{}]]{}",
                     first.key, path, has_name ? "" : fmt::format("\nhostname = \"{}\"", first.key));
}

using layout::Field;
using layout::Item;
using layout::Record;

const Field* field_named(const Record& record, std::string_view key) {
  const auto found = std::ranges::find(record.fields, key, &Field::name);
  return found == record.fields.end() ? record.rest : &*found;
}

/// A table that is about the same thing as some unknown keys.
struct Topic {
  const Record* record = nullptr;
  std::string_view keys;
  std::string_view advice;
};

std::optional<Topic> topic_of(const Record& record, const Item& unknown) {
  const std::array<Topic, 6> topics{{
      {&layout::kServiceRecord, " app apps service ", "write one table [services.NAME] for each service"},
      {&layout::kMachineRecord, " host hosts machine machines node nodes server servers ",
       "list the machines in the zones where they are"},
      {&layout::kPoolRecord, " gpu gpus gpu_nodes gpu_workers node_pools pool pools ",
       "list the pools under their role, in each zone"},
      {field_named(layout::kSpecRecord, "network")->extra.record, " ssh ", "write the settings of SSH under [network]"},
      {field_named(layout::kSpecRecord, "goals")->extra.record, " ha requirements resilience sla slo targets ",
       "write what the Swarm must survive under [goals]"},
      {&layout::kPlaceRecord, " azs region regions zone zones ",
       "write one table [REGION.ZONE] for each zone, with the number of nodes in that zone"},
  }};
  if (&record == &layout::kServiceRecord) return std::nullopt;
  if (unknown.value->is_table() && unknown.value->as_table()->contains("image")) return topics.front();
  for (const Topic& topic : topics)
    if (text::is_listed(unknown.key, topic.keys)) return topic;
  return std::nullopt;
}

/// Returns true for a table such as [swarm], most of whose keys [cluster] takes.
bool stands_for_cluster(const toml::node& node) {
  if (!node.is_table()) return false;
  const auto loose = std::ranges::count_if(
      layout::loose_keys(), [&](const layout::LooseKey& key) { return node.as_table()->contains(key.field->name); });
  return 2 * loose > std::ssize(*node.as_table());
}

void replace_fix(text::Finding& finding, std::string help) {
  finding.message = finding.message.without_guess();
  finding.has_lines = help.find('\n') != std::string::npos;
  finding.help = std::move(help);
}

class Examples {
 public:
  explicit Examples(std::vector<text::Finding>& findings) {
    for (text::Finding& finding : findings) findings_.emplace(finding.where, &finding);
  }

  void add_to_table(const Record& record, const toml::table& table, const Record* outer = nullptr) {
    const bool has_places = &record == &layout::kSpecRecord || &record == &layout::kPlaceRecord;
    for (const Item& item : layout::items_of(table)) {
      const Field* field = field_named(record, item.key);
      if (field != nullptr)
        add_to_value(record, *field, *item.value);
      else if (!add_to_unknown_key({record, outer}, table, item) && has_places && item.value->is_table())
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
  bool add_to_unknown_key(const Scope& scope, const toml::table& table, const Item& item) {
    const bool is_place = item.value->is_table() && layout::yields_role(*item.value->as_table());
    text::Finding* finding = finding_at(item.where, is_place ? " unknown-key " : " unknown-key invalid-place ");
    if (finding == nullptr) return false;
    const Record& record = scope.record;
    const bool is_top = &record == &layout::kSpecRecord;
    const bool is_open = finding->has_general_fix;
    if (std::string replacement = replacement_for(record, table, item); !replacement.empty()) {
      replace_fix(*finding, std::move(replacement));
    } else if (const std::optional<Topic> topic = topic_of(record, item)) {
      if (is_open && (scope.takes_loose_keys() || &record == &layout::kPlaceRecord))
        finding->help = std::string(topic->advice);
      add_example(*finding, *topic->record);
    } else if (is_open && is_top && stands_for_cluster(*item.value)) {
      finding->help = "write its keys under [cluster]";
    } else if (std::string related = related_keys(scope, item, !is_open); !related.empty()) {
      replace_fix(*finding, std::move(related));
    } else if (is_open && (!is_top || item.value->is_table())) {
      add_example(*finding, is_top ? layout::kPlaceRecord : record);
    }
    return true;
  }

  void add_to_wrong_type(text::Finding& finding, const Record& record, const Field& field, const toml::node& value) {
    const Record* inner = field.extra.record;
    if (inner == &layout::kMachineRecord && value.is_table() && value.is_homogeneous(toml::node_type::table))
      return replace_fix(finding, list_of_nodes(finding.message.head(), *value.as_table()));
    finding.help = std::string(field.doc);
    if (inner != nullptr || record.example.find("\n" + std::string(field.name) + " = ") != std::string_view::npos)
      add_example(finding, inner != nullptr ? *inner : record);
  }

  void add_to_value(const Record& record, const Field& field, const toml::node& value) {
    const Record* inner = field.extra.record;
    if (text::Finding* finding = finding_at(layout::range_of(value), " wrong-type "); finding && finding->help.empty())
      add_to_wrong_type(*finding, record, field, value);
    if (text::Finding* finding = finding_at(layout::range_of(value), " invalid-value ");
        finding && &record == &layout::kServiceRecord && field.name == "on" && finding->message.guess().empty())
      finding->help = "`on` takes roles. For locations, use the key `regions` instead";
    if (const toml::array* list = value.as_array())
      for (const toml::node& each : *list) add_to_value(record, field, each);
    const toml::table* table = value.as_table();
    if (table == nullptr) return;
    if (inner != nullptr && field.shape != layout::Shape::record_map) return add_to_table(*inner, *table, &record);
    for (const Item& each : layout::items_of(*table))
      if (inner != nullptr && each.value->is_table())
        add_to_table(*inner, *each.value->as_table(), &record);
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
