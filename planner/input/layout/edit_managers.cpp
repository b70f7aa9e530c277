#include "planner/input/layout/edit_managers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <span>

#include "planner/base/text/index.hpp"
#include "planner/base/text/text_edit.hpp"
#include "planner/base/toml_text/entries.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::layout {
namespace {

using toml_text::Entry;
using KeyPath = toml_text::Path;
/// Each table describes one pool, as a list of "key = value" strings.
using Tables = std::vector<std::vector<std::string>>;

std::string inline_tables(const Tables& tables, const std::string& between = ", ") {
  std::string text;
  for (const std::vector<std::string>& keys : tables)
    text += fmt::format("{}{{ {} }}", text.empty() ? "" : between, fmt::join(keys, ", "));
  return text;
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

bool is_below(const KeyPath& path, const KeyPath& outer) {
  return path.size() > outer.size() && std::equal(outer.begin(), outer.end(), path.begin());
}

class ManagerEditor {
 public:
  explicit ManagerEditor(std::string_view spec)
      : spec_(spec), newline_(spec.find("\r\n") == std::string_view::npos ? "\n" : "\r\n"), written_(spec) {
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

  bool set_role(const std::string& host, std::string_view role) {
    const auto node = hosts_.find(host);
    const Entry* written = node == hosts_.end() ? nullptr : find(path_with(node->second, "role"));
    if (written == nullptr) return false;
    replace({written->value.begin + 1, written->value.end - 1}, std::string(role));
    if (has(path_with(node->second, "defaults")) || machine_defaults("managers") == machine_defaults("workers"))
      return true;
    const std::string key = fmt::format("defaults = \"{}\"", role == "manager" ? "workers" : "managers");
    if (written->form == Entry::Form::in_braces)
      insert(written->value.end, ", " + key);
    else
      insert(written->start, key + std::string(newline_) + std::string(indent_of(*written)));
    return true;
  }

  /// Counted machines are named by their position. So a lower count removes only the last machines, and a new machine
  /// would get the name of a removed one.
  bool change_place(const PlaceManagers& change, bool name_new) {
    const KeyPath place = written_place(change.place);
    const std::vector<KeyPath> pools = pools_of(place);
    const auto first_gone = std::ranges::find(change.today, false, &CountedManager::stays);
    const bool shifts = std::any_of(first_gone, change.today.end(), [](const auto& each) { return each.stays; });
    const bool named = name_new || first_gone != change.today.end();
    Tables tables;
    for (const NewManagers& added : change.added)
      if (named || change.added.size() > 1 || !grow(pools, added)) add_tables(added, named, tables);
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
    return tables.empty() || write_pools(place, pools, tables);
  }

  std::string finish() {
    for (const auto& [pool, more] : counted_) replace(count_entry(pool)->value, std::to_string(count_of(pool) + more));
    return text::apply_edits(spec_, std::move(edits_));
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
    for (auto each = entries_.upper_bound(path); each != entries_.end() && is_below(each->first, path); ++each)
      found.push_back(&each->second);
    std::ranges::sort(found, {}, &Entry::start);
    return found;
  }
  bool has(const KeyPath& path) const { return find(path) != nullptr || !below(path).empty(); }
  bool is_number(const Entry* entry) const {
    return entry != nullptr && value_of(*entry).front() != '[' && value_of(*entry).front() != '{';
  }
  void replace(toml_text::ByteRange where, std::string text) {
    edits_.push_back({where.begin, where.end - where.begin, std::move(text)});
  }
  void insert(std::size_t where, std::string text) { replace({where, where}, std::move(text)); }

  std::vector<KeyPath> items_of(const KeyPath& list) const {
    std::vector<KeyPath> items;
    while (has(path_with(list, fmt::format("#{}", items.size()))))
      items.push_back(path_with(list, fmt::format("#{}", items.size())));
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
    if (is_one_machine(pool))
      return find(pool)->form == Entry::Form::item ? drop_item(*find(pool)) : replace(find(pool)->value, "0");
    counted_[pool] -= fewer;
    for (const char* key : {"address", "public"}) {
      const Entry* list = find(path_with(pool, key));
      if (list == nullptr) continue;
      const std::vector<KeyPath> items = items_of(list->path);
      if (std::ssize(items) <= fewer) {
        replace(list->value, "[]");
        continue;
      }
      for (std::size_t i = items.size() - at(fewer); i < items.size(); ++i) drop_item(*find(items[i]));
      const std::size_t end = find(items[items.size() - at(fewer) - 1])->value.end;
      if (spec_[end] == ',' && value_of(*list).find('\n') == std::string_view::npos) replace({end, end + 1}, "");
    }
  }

  /// Removes a list item with the blanks before it and the comma after it. A comment stays.
  void drop_item(const Entry& item) {
    const std::size_t next = spec_.find_first_not_of(" \t", item.value.end);
    replace({spec_.find_last_not_of(" \t", item.start - 1) + 1, spec_[next] == ',' ? next + 1 : item.value.end}, "");
  }

  std::string_view indent_of(const Entry& entry) const {
    const std::size_t line = spec_.find_last_not_of(" \t", entry.start - 1) + 1;
    return entry.start == 0 ? "" : spec_.substr(line, entry.start - line);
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
          drop_item(*entry);
  }

  /// Raises the count of the last pool, unless that pool has settings for particular machines.
  bool grow(const std::vector<KeyPath>& pools, const NewManagers& added) {
    if (pools.empty() || !added.domains.empty() || count_of(pools.back()) < 0) return false;
    if (is_one_machine(pools.back())) return false;
    for (const char* key : {"address", "public", "domains", "hostname", "labels"})
      if (has(path_with(pools.back(), key))) return false;
    counted_[pools.back()] += static_cast<int>(added.names.size());
    return true;
  }

  static void add_tables(const NewManagers& added, bool named, Tables& tables) {
    std::vector<std::string> ids;
    for (const std::string& id : added.domains) ids.push_back(toml_text::TomlLanguage::quote(id));
    const auto add = [&](std::vector<std::string> keys) {
      if (!ids.empty()) keys.push_back(fmt::format("domains = [{}]", fmt::join(ids, ", ")));
      tables.push_back(std::move(keys));
    };
    if (!named) return add({fmt::format("count = {}", added.names.size())});
    for (const std::string& name : added.names) add({"count = 1", fmt::format("hostname = \"{}\"", name)});
  }

  /// Returns the table that describes one machine of a pool as a pool of its own, with an explicit name.
  std::vector<std::string> table_of(const KeyPath& pool, int number, const std::string& name) const {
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
          key == "address" || key == "public" ? find(path_with(entry->path, fmt::format("#{}", number))) : nullptr;
      std::vector<std::string> names;
      for (const std::string& each : std::span(entry->path).subspan(pool.size()))
        names.push_back(toml_text::toml_key(each).text());
      keys.push_back(fmt::format("{} = {}", fmt::join(names, "."),
                                 own != nullptr ? fmt::format("[{}]", value_of(*own)) : std::string(value_of(*entry))));
    }
    return keys;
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
      if (tables.empty()) tables.push_back({"count = 0"});
      const bool item = entry->form == Entry::Form::item;
      const bool own_line = item && spec_[entry->start - indent_of(*entry).size() - 1] == '\n';
      const std::string text =
          inline_tables(tables, own_line ? fmt::format(",{}{}", newline_, indent_of(*entry)) : ", ");
      replace(entry->value, item ? text : "[" + text + "]");
    }
    if (!appended.empty()) append_pools(place, *find(pools.front()), appended);
    return true;
  }

  /// If the existing pools have table headers, further pools can be appended at the end of the text.
  void append_pools(const KeyPath& place, const Entry& first, const Tables& tables) {
    if (!value_of(first).starts_with("[[")) replace(first.value, fmt::format("[{}]", value_of(first)));
    std::string text = spec_.ends_with('\n') ? "" : std::string(newline_);
    for (const std::vector<std::string>& keys : tables)
      text += fmt::format("{0}[[{1}]]{0}{2}{0}", newline_, fmt::join(path_with(place, "managers"), "."),
                          fmt::join(keys, newline_));
    insert(spec_.size(), std::move(text));
  }

  bool write_pools(const KeyPath& place, const std::vector<KeyPath>& pools, const Tables& added) {
    const Entry* managers = find(path_with(place, "managers"));
    const Entry* first = pools.empty() ? nullptr : find(pools.front());
    const std::string tables = inline_tables(added);
    if (!pools.empty() && first == nullptr) return false;
    if (first != nullptr && first->form == Entry::Form::header) {
      append_pools(place, *first, added);
    } else if (managers == nullptr) {
      const std::string& count = added.front().front();
      const bool number = added.size() == 1 && added.front().size() == 1;
      write_key(place, number ? count.substr(count.rfind(' ') + 1) : "[" + tables + "]");
    } else if (value_of(*managers).front() != '[') {
      const bool is_count = is_number(managers) && !is_one_machine(managers->path);
      insert(managers->value.begin, is_count ? "[{ count = " : "[");
      insert(managers->value.end, fmt::format("{}, {}]", is_count ? " }" : "", tables));
    } else if (pools.empty()) {
      insert(managers->value.begin + 1, tables);
    } else {
      insert(find(pools.back())->value.end, ", " + tables);
    }
    return true;
  }

  /// Writes `managers` before the first key of the place, in the same form.
  void write_key(const KeyPath& place, const std::string& value) {
    if (below(place).empty())  // Only the machines of [[nodes]] name this zone.
      return insert(spec_.size(), fmt::format("{1}[{0}]{1}managers = {2}{1}", fmt::join(place, "."), newline_, value));
    const Entry& first = *below(place).front();
    const std::size_t own = first.parts[first.parts.size() - (first.path.size() - place.size())];
    const std::string_view prefix = spec_.substr(first.parts.front(), own - first.parts.front());
    if (first.form == Entry::Form::in_braces)
      return insert(first.start, fmt::format("{}managers = {}, ", prefix, value));
    if (first.form == Entry::Form::line)
      return insert(first.start, fmt::format("{}managers = {}{}{}", prefix, value, newline_, indent_of(first)));
    if (const Entry* header = find(place))
      return insert(spec_.find(newline_, header->value.end), fmt::format("{}managers = {}", newline_, value));
    insert(first.start, fmt::format("[{0}]{1}managers = {2}{1}{1}", fmt::join(place, "."), newline_, value));
  }

  std::string_view spec_;
  std::string_view newline_;
  WrittenPaths written_;
  std::map<KeyPath, Entry> entries_;
  std::map<std::string, KeyPath> hosts_;
  std::map<KeyPath, int> counted_;  // Maps each pool to the change in its number of managers.
  std::vector<text::TextEdit> edits_;
};

}  // namespace

EditedSpec edit_managers(std::string_view spec, const ManagerEdits& edits) {
  ManagerEditor editor(spec);
  for (const auto& [hosts, role] : {std::pair(&edits.promote, "manager"), std::pair(&edits.demote, "worker")})
    for (const std::string& host : *hosts)
      if (!editor.set_role(host, role)) return {"", fmt::format("the role of {} is not written in it", host)};
  for (const PlaceManagers& change : edits.places)
    if (!editor.change_place(change, edits.name_new))
      return {"", fmt::format("the managers of {} are written with dotted keys; write them as a table", change.place)};
  return {editor.finish(), ""};
}

std::set<std::string> named_hosts(std::string_view spec) {
  const ManagerEditor editor(spec);
  std::set<std::string> names;
  for (const auto& [host, path] : editor.hosts()) names.insert(host);
  return names;
}

}  // namespace planner::layout
