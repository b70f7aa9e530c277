#include "planner/input/layout/edit_managers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <span>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/index.hpp"
#include "planner/base/toml_text/change_toml.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::layout {
namespace {

using toml_text::Entry;
using KeyPath = toml_text::Path;
using EditKind = toml_text::KeyChange::Kind;
/// Each element describes one pool as an inline table.
using Tables = std::vector<std::string>;

std::string inline_table(const std::vector<std::string>& keys) {
  return fmt::format("{{ {} }}", fmt::join(keys, ", "));
}

std::string inline_list(const std::vector<std::string>& items) { return fmt::format("[{}]", fmt::join(items, ", ")); }

std::string list_of_strings(std::vector<std::string> texts) {
  for (std::string& text : texts) text = toml_text::TomlLanguage::quote(text);
  return inline_list(texts);
}

KeyPath path_with(KeyPath path, std::string name) {
  path.push_back(std::move(name));
  return path;
}

KeyPath path_of_place(std::string_view id, bool rack) {
  KeyPath path(1);
  for (const char letter : id) {
    if (letter == '.')
      path.emplace_back();
    else
      path.back() += letter;
  }
  if (rack) path.insert(path.end() - 1, "racks");
  return path;
}

/// Decides which keys change. It reads the entries of the spec, because values are copied as they are written.
class ManagerChanges {
 public:
  explicit ManagerChanges(std::string_view spec) : spec_(text::without_byte_order_mark(spec)), written_(spec) {
    for (Entry& entry : toml_text::entries_of(spec)) {
      const KeyPath& path = entry.path;
      const bool is_listed =
          path.size() > 2 && path[path.size() - 3] == "nodes" && path[path.size() - 2].starts_with('#');
      if (is_listed && (path.back() == "hostname" || path.back() == "name"))
        hosts_[std::string(value_of(entry).substr(1, value_of(entry).size() - 2))] = {path.begin(), path.end() - 1};
      entries_.emplace(path, std::move(entry));
    }
  }

  const std::map<std::string, KeyPath>& hosts() const { return hosts_; }
  const std::vector<toml_text::KeyChange>& changes() const { return changes_; }

  bool set_role(const std::string& host, std::string_view role) {
    const auto node = hosts_.find(host);
    const Entry* written = node == hosts_.end() ? nullptr : find(path_with(node->second, "role"));
    if (written == nullptr) return false;
    set(written->path, fmt::format("{0}{1}{0}", value_of(*written).front(), role));
    if (has(path_with(node->second, "defaults")) || machine_defaults("managers") == machine_defaults("workers"))
      return true;
    // The key stands beside the role that it qualifies: after it in braces, and otherwise above it.
    const std::size_t from = written->form == Entry::Form::in_braces ? written->value.end : written->start;
    set(path_with(node->second, "defaults"), role == "manager" ? "\"workers\"" : "\"managers\"",
        first_key(node->second, from));
    return true;
  }

  /// Counted nodes are named by their position. So a lower count removes only the last nodes, and a new node
  /// would get the name of a removed one.
  bool change_place(const PlaceManagers& change, bool name_new) {
    const KeyPath place = written_place(change.place);
    const std::vector<KeyPath> pools = pools_of(place);
    const auto first_gone = std::ranges::find(change.today, false, &CountedManager::stays);
    const bool shifts = std::any_of(first_gone, change.today.end(), [](const auto& each) { return each.stays; });
    const bool named = name_new || first_gone != change.today.end();
    if (!named && change.added.size() == 1 && add_by_count(place, pools, change.added.front())) return true;
    Tables tables;
    for (const NewManagers& added : change.added) add_tables(added, named, tables);
    for (const CountedManager& manager : change.today)
      if (!manager.stays) forget(manager.name);
    if (shifts || (first_gone != change.today.end() && !tables.empty()))
      return write_out(place, pools, change.today, tables);
    std::span<const CountedManager> rest = change.today;
    for (const KeyPath& pool : first_gone == change.today.end() ? std::vector<KeyPath>() : pools) {
      if (count_of(pool) < 0) return false;
      const auto gone = std::ranges::count(rest.first(at(count_of(pool))), false, &CountedManager::stays);
      rest = rest.subspan(at(count_of(pool)));
      if (gone > 0) shrink(pool, static_cast<int>(gone));
    }
    return tables.empty() || add_pools(place, pools, tables);
  }

 private:
  /// Returns the path of the table that has the managers of a zone or rack, or that gets them.
  KeyPath written_place(std::string_view id) const {
    for (const bool rack : {false, true}) {
      KeyPath place = written_.path_of(path_with(path_of_place(id, rack), "managers"));
      place.pop_back();
      if (!below(place).empty()) return place;
    }
    return path_of_place(id, false);
  }
  std::string_view value_of(const Entry& entry) const {
    return spec_.substr(entry.value.begin, entry.value.end - entry.value.begin);
  }
  const Entry* find(const KeyPath& path) const {
    const auto found = entries_.find(path);
    return found == entries_.end() ? nullptr : &found->second;
  }
  /// Returns the entries below `path`, in the order of the text.
  std::vector<const Entry*> below(const KeyPath& path) const {
    std::vector<const Entry*> found;
    for (auto each = entries_.upper_bound(path); each != entries_.end() && toml_text::is_within(each->first, path);
         ++each)
      found.push_back(&each->second);
    std::ranges::sort(found, {}, &Entry::start);
    return found;
  }
  bool has(const KeyPath& path) const { return find(path) != nullptr || !below(path).empty(); }
  bool is_number(const Entry* entry) const {
    return entry != nullptr && value_of(*entry).front() != '[' && value_of(*entry).front() != '{';
  }
  /// Returns the first key of the table that is written at or after an offset, or an empty string.
  std::string first_key(const KeyPath& table, std::size_t from = 0) const {
    for (const Entry* entry : below(table))
      if (entry->start >= from) return entry->path[table.size()];
    return "";
  }
  void set(KeyPath path, std::string value, std::string before = {}) {
    changes_.push_back({EditKind::set, std::move(path), {std::move(value)}, std::move(before)});
  }
  void remove(KeyPath path) { changes_.push_back({EditKind::remove, std::move(path)}); }

  std::vector<KeyPath> items_of(const KeyPath& list) const {
    std::vector<KeyPath> items;
    while (has(path_with(list, toml_text::item_key(items.size()))))
      items.push_back(path_with(list, toml_text::item_key(items.size())));
    return items;
  }
  std::vector<KeyPath> pools_of(const KeyPath& place) const {
    const KeyPath managers = path_with(place, "managers");
    std::vector<KeyPath> items = items_of(managers);
    if (items.empty() && (is_number(find(managers)) || !below(managers).empty())) return {managers};
    return items;
  }
  /// Returns true if the pool is a host name or an address, which stands for one machine.
  bool is_one_machine(const KeyPath& pool) const {
    const Entry* entry = find(pool);
    return entry != nullptr && (value_of(*entry).front() == '"' || value_of(*entry).front() == '\'');
  }
  const Entry* count_entry(const KeyPath& pool) const {
    return is_number(find(pool)) ? find(pool) : find(path_with(pool, "count"));
  }
  /// Returns -1 if the count is not written in decimal digits.
  int count_of(const KeyPath& pool) const {
    if (is_one_machine(pool)) return 1;
    const Entry* entry = count_entry(pool);
    if (entry == nullptr) return -1;
    const std::string_view digits = value_of(*entry);
    int count = -1;
    return std::from_chars(digits.data(), digits.data() + digits.size(), count).ptr == digits.data() + digits.size()
               ? count
               : -1;
  }

  /// Lowers the count of a pool, and removes as many items from the end of its lists of addresses.
  void shrink(const KeyPath& pool, int fewer) {
    if (is_one_machine(pool)) return find(pool)->form == Entry::Form::item ? remove(pool) : set(pool, "0");
    set(count_entry(pool)->path, std::to_string(count_of(pool) - fewer));
    for (const char* key : {"address", "public"}) {
      const KeyPath list = path_with(pool, key);
      const std::vector<KeyPath> items = items_of(list);
      if (items.empty() && has(list)) set(list, "[]");
      for (const KeyPath& item : std::span(items).last(std::min(items.size(), at(fewer)))) remove(item);
    }
  }

  /// Returns the settings that [defaults] gives to the machines of a role.
  std::map<KeyPath, std::string_view> machine_defaults(const std::string& role) const {
    std::map<KeyPath, std::string_view> values;
    for (const Entry* entry : below({"defaults", role}))
      if (entry->form != Entry::Form::header && entry->path[2] != "availability" && entry->path[2] != "hostname")
        values.emplace(KeyPath(entry->path.begin() + 2, entry->path.end()), value_of(*entry));
    return values;
  }

  /// Removes a machine from the lists of domains and labels.
  void forget(const std::string& host) {
    for (const KeyPath& lists : {KeyPath{"domains"}, written_.path_of({"cluster", "labels"})})
      for (const Entry* entry : below(lists))
        if (const std::string_view value = value_of(*entry);
            entry->form == Entry::Form::item && value.size() > 2 && value.substr(1, value.size() - 2) == host)
          remove(entry->path);
  }

  /// Writes or raises a count. Returns false if the last pool or the new managers have settings for particular nodes.
  bool add_by_count(const KeyPath& place, const std::vector<KeyPath>& pools, const NewManagers& added) {
    if (!added.domains.empty()) return false;
    if (const KeyPath managers = path_with(place, "managers"); !has(managers)) {
      set(managers, std::to_string(added.names.size()), first_key(place));
      return true;
    }
    if (pools.empty() || count_of(pools.back()) < 0 || is_one_machine(pools.back())) return false;
    for (const char* key : {"address", "public", "domains", "hostname", "labels"})
      if (has(path_with(pools.back(), key))) return false;
    set(count_entry(pools.back())->path, std::to_string(count_of(pools.back()) + std::ssize(added.names)));
    return true;
  }

  static void add_tables(const NewManagers& added, bool named, Tables& tables) {
    const auto add = [&](std::vector<std::string> keys) {
      if (!added.domains.empty()) keys.push_back("domains = " + list_of_strings(added.domains));
      tables.push_back(inline_table(keys));
    };
    if (!named) return add({fmt::format("count = {}", added.names.size())});
    for (const std::string& name : added.names) add({"count = 1", fmt::format("hostname = \"{}\"", name)});
  }

  /// Returns the table that describes one machine of a pool as a pool of its own, with an explicit name.
  std::string table_of(const KeyPath& pool, int number, const std::string& name) const {
    std::vector<std::string> keys{"count = 1", fmt::format("hostname = \"{}\"", name)};
    if (const std::string_view machine = is_one_machine(pool) ? value_of(*find(pool)) : "''";
        is_address(machine.substr(1, machine.size() - 2)))
      keys.push_back(fmt::format("address = [{}]", machine));
    for (const Entry* entry : below(pool)) {
      const std::string& key = entry->path[pool.size()];
      if (entry->form == Entry::Form::item || entry->form == Entry::Form::header || key == "count" ||
          key == "hostname" ||
          (entry->form == Entry::Form::in_braces && entry->path.size() != pool.size() + entry->parts.size()))
        continue;
      const Entry* own =
          key == "address" || key == "public" ? find(path_with(entry->path, toml_text::item_key(at(number)))) : nullptr;
      std::vector<std::string> names;
      for (const std::string& each : std::span(entry->path).subspan(pool.size()))
        names.push_back(toml_text::toml_key(each).text());
      keys.push_back(fmt::format("{} = {}", fmt::join(names, "."),
                                 own != nullptr ? fmt::format("[{}]", value_of(*own)) : std::string(value_of(*entry))));
    }
    return inline_table(keys);
  }

  /// From the first pool that loses a machine on, each machine that stays gets a pool with its name.
  bool write_out(const KeyPath& place, const std::vector<KeyPath>& pools, std::span<const CountedManager> managers,
                 const Tables& added) {
    bool begun = false;
    Tables appended;
    for (const KeyPath& pool : pools) {
      const Entry* entry = find(pool);
      if (entry == nullptr || count_of(pool) < 0) return false;
      const bool header = entry->form == Entry::Form::header;
      Tables tables;
      // A table with a header keeps the machines before the first removed one. `moved` counts the others.
      int moved = 0;
      for (int number = 0; number < count_of(pool); ++number, managers = managers.subspan(1)) {
        begun = begun || !managers.front().stays;
        moved += begun ? 1 : 0;
        if (managers.front().stays && (begun || !header))
          tables.push_back(table_of(pool, number, managers.front().name));
      }
      if (!begun) continue;
      if (&pool == &pools.back()) tables.insert(tables.end(), added.begin(), added.end());
      if (header) {
        if (moved > 0) shrink(pool, moved);
        appended.insert(appended.end(), tables.begin(), tables.end());
        continue;
      }
      if (tables.empty()) tables.push_back(inline_table({"count = 0"}));
      changes_.push_back(
          {EditKind::set, pool, entry->form == Entry::Form::item ? tables : Tables{inline_list(tables)}});
    }
    return appended.empty() || add_pools(place, pools, appended);
  }

  /// Returns false if the only pool is written with dotted keys, which cannot be an item of a list.
  bool add_pools(const KeyPath& place, const std::vector<KeyPath>& pools, Tables tables) {
    if (!pools.empty() && find(pools.front()) == nullptr) return false;
    const KeyPath managers = path_with(place, "managers");
    const Entry* written = find(managers);
    if (!has(managers)) {
      set(managers, inline_list(tables), first_key(place));
    } else if (written == nullptr || value_of(*written).front() == '[') {  // The pools are in a list, or have headers.
      changes_.push_back({EditKind::append, managers, std::move(tables)});
    } else {
      const std::string pool(value_of(*written));
      const bool is_count = is_number(written) && !is_one_machine(managers);
      tables.insert(tables.begin(), is_count ? inline_table({"count = " + pool}) : pool);
      set(managers, inline_list(tables));
    }
    return true;
  }

  std::string_view spec_;
  WrittenPaths written_;
  std::map<KeyPath, Entry> entries_;
  std::map<std::string, KeyPath> hosts_;
  std::vector<toml_text::KeyChange> changes_;
};

EditedSpec edited_spec(std::string_view spec, std::span<const toml_text::KeyChange> changes) {
  std::optional<std::string> text = toml_text::with_changes(spec, changes);
  if (!text) return {"", "swarmplan cannot make that edit in it without changing more"};
  return {std::move(*text), ""};
}

}  // namespace

EditedSpec edit_managers(std::string_view spec, const ManagerEdits& edits) {
  ManagerChanges wanted(spec);
  for (const auto& [hosts, role] : {std::pair(&edits.promote, "manager"), std::pair(&edits.demote, "worker")})
    for (const std::string& host : *hosts)
      if (!wanted.set_role(host, role)) return {"", fmt::format("the role of {} is not written in it", host)};
  for (const PlaceManagers& change : edits.places)
    if (!wanted.change_place(change, edits.name_new))
      return {"", fmt::format("the managers of {} are written with dotted keys; write them as a table", change.place)};
  return edited_spec(spec, wanted.changes());
}

EditedSpec add_site(std::string_view spec, const std::string& zone, int managers,
                    const std::vector<std::string>& linked_regions) {
  std::vector<toml_text::KeyChange> changes{
      {EditKind::set, path_with(path_of_place(zone, false), "managers"), {std::to_string(managers)}}};
  if (!linked_regions.empty()) {
    const std::string from = toml_text::TomlLanguage::quote(zone.substr(0, zone.rfind('.')));
    changes.push_back(
        {EditKind::append, {"links"}, {inline_table({"from = " + from, "to = " + list_of_strings(linked_regions)})}});
  }
  return edited_spec(spec, changes);
}

std::set<std::string> named_hosts(std::string_view spec) {
  const ManagerChanges wanted(spec);
  std::set<std::string> names;
  for (const auto& [host, path] : wanted.hosts()) names.insert(host);
  return names;
}

}  // namespace planner::layout
