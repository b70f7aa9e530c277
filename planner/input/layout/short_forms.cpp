#include "planner/input/layout/short_forms.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/nearest.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/layout/records.hpp"

namespace planner::layout {
namespace {

using TomlPath = toml_text::Path;

constexpr std::string_view kOnlyZone = "a";

TomlPath joined_path(TomlPath path, std::string_view key) {
  path.emplace_back(key);
  return path;
}

std::vector<std::string> keys_in(const toml::table& table) {
  std::vector<std::string> keys;
  for (const Item& item : items_of(table)) keys.emplace_back(item.key);
  return keys;
}

/// A place may have the name of any key that is not a section.
bool holds_role(const toml::node& node) { return node.is_table() && yields_role(*node.as_table()); }

bool is_zone_table(const toml::node& node) {
  return node.is_table() &&
         std::ranges::any_of(items_of(*node.as_table()), [](const Item& each) { return is_role_key(each.key); });
}

/// Returns the id of the zone that a machine at the top level names, or an empty path if it names none.
TomlPath zone_named_by(const toml::table& machine, bool has_other_places) {
  const std::string region = machine["region"].value_or(std::string());
  std::string id = machine["zone"].value_or(std::string(kOnlyZone));
  if (region.empty() && has_other_places) return {};
  if (region.empty() && id.find('.') == std::string::npos) id = fmt::format("{}.{}", kMainRegion, id);
  if (!region.empty() && !id.starts_with(region + ".")) id = fmt::format("{}.{}", region, id);

  TomlPath path(1);
  for (const char letter : id) {
    if (letter == '.')
      path.emplace_back();
    else
      path.back() += letter;
  }
  return path;
}

class KeyMover {
 public:
  KeyMover(toml::table& spec, std::vector<text::Finding>& findings, std::string_view file)
      : spec_(spec), findings_(findings), file_(file) {}

  void move_settings() {
    for (const std::string& key : keys_in(spec_)) move_to_section(spec_, {key});
    toml::table* cluster = spec_.get_as<toml::table>("cluster");
    for (const std::string& key : cluster == nullptr ? std::vector<std::string>() : keys_in(*cluster)) {
      if (is_loose_key_of_zone(key) && !holds_role(*cluster->get(key)))
        move_key(*cluster, {"cluster", key}, spec_, {key});
      else
        move_to_section(*cluster, {"cluster", key});
    }
    respell(kSpecRecord, spec_, {});
  }

  /// Beside a layout, a number at the top level may be meant as a total, so it stays an error there.
  void move_nodes() {
    const std::vector<std::string_view> sections = section_names();
    const bool has_other_places = std::ranges::any_of(items_of(spec_), [&](const Item& each) {
      return holds_role(*each.value) && each.key != kMainRegion && std::ranges::count(sections, each.key) == 0;
    });
    move_machines(has_other_places);
    if (has_other_places) return;

    std::vector<std::string> keys = keys_in(spec_);
    std::erase_if(keys,
                  [&](const std::string& key) { return !is_loose_key_of_zone(key) || holds_role(*spec_.get(key)); });
    if (std::ranges::none_of(keys, is_role_key)) return;
    const TomlPath zone{std::string(kMainRegion), std::string(kOnlyZone)};
    for (const std::string& key : keys)
      if (toml::table* table = table_at(zone, spec_.find(key)->first.source()))
        move_key(spec_, {key}, *table, joined_path(zone, key));
  }

  const std::vector<MovedKey>& moves() const { return moves_; }

 private:
  /// Makes the tables that are missing, at the position `where`. Returns null if the path has another kind of value.
  toml::table* table_at(const TomlPath& path, const toml::source_region& where) {
    toml::table* table = &spec_;
    for (const std::string& key : path) {
      table->insert(toml::key(key, where), toml::table());
      table = table->get_as<toml::table>(key);
      if (table == nullptr) break;
    }
    return table;
  }

  /// The paths end with the key, and lead to it from the top level. A copy of the value would lose its position.
  void move_key(toml::table& from, const TomlPath& from_path, toml::table& to, const TomlPath& to_path) {
    const auto entry = from.find(from_path.back());
    if (to.contains(to_path.back()))
      findings_.push_back({.rule = "conflicting-keys",
                           .message = fmt::format("{} and {} are two keys for one setting", fmt::join(from_path, "."),
                                                  fmt::join(to_path, ".")),
                           .file = std::string(file_),
                           .where = range_of(entry->second),
                           .help = "keep one of them"});
    entry->second.visit(
        [&](auto& value) { to.insert(toml::key(to_path.back(), entry->first.source()), std::move(value)); });
    from.erase(entry);
    moves_.push_back({from_path, to_path});
  }

  void move_to_section(toml::table& table, const TomlPath& path) {
    const std::string& key = path.back();
    const toml::node& value = *table.get(key);
    const auto loose = std::ranges::find(loose_keys(), key, [](const LooseKey& each) { return each.field->name; });
    if (loose == loose_keys().end() || loose->section == path.front() || holds_role(value)) return;
    if (value.is_table() && std::ranges::count(section_names(), key) > 0) return;  // [availability] is also a goal.
    const TomlPath section{std::string(loose->section)};
    if (toml::table* to = table_at(section, table.find(key)->first.source()))
      move_key(table, path, *to, joined_path(section, key));
  }

  void respell(const Record& record, toml::table& table, const TomlPath& path) {
    for (const Field& field : record.fields) {
      const toml::node* other = field.extra.also.empty() ? nullptr : table.get(field.extra.also);
      if (other != nullptr && !other->is_table())
        move_key(table, joined_path(path, field.extra.also), table, joined_path(path, field.name));
    }
    const bool has_places = &record == &kSpecRecord || &record == &kPlaceRecord;
    for (auto&& [key, value] : table) {
      const auto field = std::ranges::find(record.fields, key.str(), &Field::name);
      const TomlPath inner = joined_path(path, key.str());
      if (has_places && key.str() == "nodes" && value.is_array())
        respell_each(kMachineRecord, value, inner);
      else if (field == record.fields.end() && has_places && value.is_table())
        respell(kPlaceRecord, *value.as_table(), inner);
      else if (field != record.fields.end() && field->shape == Shape::record_map)
        respell_each(*field->extra.record, value, inner);
      else if (field != record.fields.end() && field->shape == Shape::record && value.is_table())
        respell(*field->extra.record, *value.as_table(), inner);
    }
  }

  void respell_each(const Record& record, toml::node& all, const TomlPath& path) {
    if (toml::array* list = all.as_array())
      for (toml::node& each : *list)
        if (each.is_table()) respell(record, *each.as_table(), path);
    if (toml::table* table = all.as_table())
      for (auto&& [key, each] : *table)
        if (each.is_table()) respell(record, *each.as_table(), joined_path(path, key.str()));
  }

  /// A machine that names no zone stays in the list.
  void move_machines(bool has_other_places) {
    toml::array* machines = spec_.get_as<toml::array>("nodes");
    if (machines == nullptr) return;
    toml::array left;
    for (toml::node& each : *machines) {
      toml::array* list = each.is_table() ? list_for(*each.as_table(), has_other_places) : nullptr;
      each.visit([&](auto& value) { (list == nullptr ? left : *list).push_back(std::move(value)); });
    }
    if (left.empty())
      spec_.erase("nodes");
    else
      *machines = std::move(left);
  }

  /// Takes `region` and `zone` from a machine, and returns the list `nodes` of that zone, or null.
  toml::array* list_for(toml::table& machine, bool has_other_places) {
    const TomlPath path = zone_named_by(machine, has_other_places);
    const std::vector<std::string_view> sections = section_names();
    if (path.empty() || std::ranges::count(sections, path.front()) > 0 || path.front() == "nodes") return nullptr;
    toml::table* zone = table_at(path, machine.source());
    if (zone == nullptr) return nullptr;
    for (const std::string_view key : {"region", "zone"})
      if (!machine[key].value_or(std::string()).empty()) machine.erase(key);
    zone->insert(toml::key("nodes", machine.source()), toml::array());
    return zone->get_as<toml::array>("nodes");
  }

  toml::table& spec_;
  std::vector<text::Finding>& findings_;
  std::string_view file_;
  std::vector<MovedKey> moves_;
};

}  // namespace

const std::vector<LooseKey>& loose_keys() {
  static const std::vector<LooseKey> keys = [] {
    std::vector<LooseKey> all;
    for (const Field& section : kSpecRecord.fields) {
      if (section.shape != Shape::record) continue;
      // The other keys of [dns], such as `zone` and `servers`, would seem to describe the machines.
      for (const Field& field : section.extra.record->fields)
        if (text::is_listed(section.name, " cluster goals stack network ") ||
            (section.name == "dns" && field.name == "domain"))
          all.push_back({section.name, &field});
    }
    return all;
  }();
  return keys;
}

bool is_loose_key_of_zone(std::string_view key) {
  return is_machine_key(key) || (is_role_key(key) && key != "services" && key != "racks");
}

void expand_settings(toml_text::TomlReading& spec, std::string_view file) {
  KeyMover(spec.table, spec.findings, file).move_settings();
}

void expand_nodes(toml::table& spec, std::vector<text::Finding>& findings, std::string_view file) {
  KeyMover(spec, findings, file).move_nodes();
}

void gather_loose_zones(std::vector<PlaceSpec>& places) {
  const std::vector<std::string_view> sections = section_names();
  const auto is_loose = [&](const PlaceSpec& place) {
    return place.holds_roles && place.places.empty() && text::nearest(place.name, sections).empty();
  };
  const auto end = std::ranges::find_if_not(places, is_loose);
  if (end == places.begin()) return;
  std::vector<PlaceSpec> zones(std::make_move_iterator(places.begin()), std::make_move_iterator(end));
  places.erase(places.begin(), end);

  auto region = std::ranges::find(places, kMainRegion, &PlaceSpec::name);
  if (region == places.end()) {
    region = places.emplace(places.begin());
    region->name = kMainRegion;
    region->where = zones.front().where;
  }
  region->places.insert(region->places.begin(), zones.begin(), zones.end());
}

WrittenPaths::WrittenPaths(std::string_view spec) {
  toml_text::TomlReading reading = toml_text::read_toml(spec, "");
  KeyMover mover(reading.table, reading.findings, "");
  mover.move_settings();
  mover.move_nodes();
  moves_ = mover.moves();
  for (const Item& item : items_of(reading.table))
    if (is_zone_table(*item.value) && std::ranges::count(section_names(), item.key) == 0)
      moves_.push_back({{std::string(item.key)}, {std::string(kMainRegion), std::string(item.key)}});
  std::ranges::reverse(moves_);
}

toml_text::Path WrittenPaths::path_of(toml_text::Path path) const {
  for (const MovedKey& move : moves_) {
    const auto [end, rest] = std::ranges::mismatch(move.to, path);
    if (end == move.to.end()) path.insert(path.erase(path.begin(), rest), move.from.begin(), move.from.end());
  }
  return path;
}

std::optional<std::string> with_spec_changes(std::string_view spec, std::vector<toml_text::KeyChange> changes) {
  const WrittenPaths written(spec);
  for (toml_text::KeyChange& change : changes) change.path = written.path_of(std::move(change.path));
  return toml_text::with_changes(spec, changes);
}

}  // namespace planner::layout
