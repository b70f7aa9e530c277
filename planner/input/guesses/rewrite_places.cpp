// Rewrites the keys inside regions and zones: other words for roles, named machines, and the sizes of machines.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/input/guesses/rewrites.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"

namespace planner::guesses {
namespace {

constexpr std::string_view kNameKeys = "hostname name host fqdn";

bool is_inner_place(const Value& value) {
  return holds_nodes(value) && role_meant(value.key).empty() && !is_among(value.key, "nodes services labels");
}

void rename_roles(Draft& draft, Value& place, const std::string& path) {
  for (Value& entry : place.items) {
    const bool is_count = entry.key == "nodes" && entry.count();
    const bool is_list = entry.is_list() && is_among(entry.key, "hosts servers machines node");
    const std::string_view role = is_count ? "workers" : is_list ? "nodes" : role_meant(entry.key);
    if (role.empty() || entry.key == role || entry.key == "loadbalancers" ||
        std::ranges::count(place.items, role, &Value::key) > 0)
      continue;
    if (entry.marks.empty() && place.marks.empty())
      entry.marks.insert(draft.note("role " + entry.key, "unknown-key", entry,
                                    fmt::format("unknown key {} in {}; did you mean {}?", entry.key, path, role),
                                    fmt::format("use `{}`", role)));
    entry.key = role;
  }
}

/// Returns the machines of a role that is written as names, or as tables with a name. It is empty for pools.
std::vector<Value> named_machines(Value& role) {
  std::vector<Value> machines;
  const auto is_by_name = [](const Value& each) {
    return (each.is_text() && layout::is_address(each.text) && !is_among(each.key, "ip address public")) ||
           (each.is_table() && !is_among(each.key, "labels generic"));
  };
  if (role.is_table() && !role.items.empty() && std::ranges::all_of(role.items, is_by_name)) {
    for (const Value& each : role.items) {
      Value& machine = machines.emplace_back(Value{.where = each.where});
      machine.put("hostname", text_value(each.key));
      if (each.is_text()) machine.put("address", each);
      machine.items.insert(machine.items.end(), each.items.begin(), each.items.end());
    }
    return machines;
  }
  for (Value& each : list_value(role).items) {
    const bool has_name = each.find(kNameKeys) != nullptr && each.find("count min") == nullptr;
    if (!has_name && (!each.is_text() || each.count() || layout::is_address(each.text))) return {};
    Value& machine = machines.emplace_back(Value{.where = each.where});
    machine.put("hostname", has_name ? *each.take(kNameKeys) : each);
    machine.items.insert(machine.items.end(), each.items.begin(), each.items.end());
  }
  return machines;
}

void list_machines(Draft& draft, Value& zone, const std::string& path) {
  for (std::size_t i = 0; i < zone.items.size(); ++i) {
    Value& role = zone.items[i];
    const std::string_view key = role_meant(role.key);
    if (key.empty()) continue;
    const auto is_address = [](const Value& each) { return each.is_text() && layout::is_address(each.text); };
    if (role.is_list() && !role.items.empty() && std::ranges::all_of(role.items, is_address)) {
      Value pool{.key = role.key};
      pool.put("count", count_value(static_cast<int>(role.items.size())));
      pool.put("address", role);
      role = marked(pool, role,
                    draft.wrong_form("addresses", role, path, "expected a number or a pool, found addresses",
                                     "give the number and the addresses in one table"));
    }
    std::vector<Value> machines = named_machines(role);
    if (machines.empty()) continue;
    const Value old = zone.take_at(i--);
    const Mark mark = !zone.marks.empty() ? *zone.marks.begin()
                                          : draft.wrong_form("named machines", old, path,
                                                             "expected a number or a pool, found named machines",
                                                             "list named machines in `nodes`, each with its role");
    for (Value& machine : machines) {
      Value word = text_value(std::string(key.substr(0, key.size() - (key.ends_with('s') ? 1 : 0))));
      machine.take("role");
      machine.items.insert(machine.items.begin() + 1, std::move(word))->key = "role";
      zone.list("nodes").items.push_back(marked(machine, machine, mark));
    }
  }
}

/// Gives a setting to each pool and named machine of `role` in or below the place, or to all if `role` is empty.
void set_for_machines(Value& place, std::string_view role, const Value& setting) {
  for (Value& entry : place.items) {
    const std::string_view own = role_meant(entry.key);
    if (is_inner_place(entry) || entry.key == "racks") set_for_machines(entry, role, setting);
    if ((own.empty() && entry.key != "nodes") || entry.count() == 0) continue;
    if (!own.empty() && !role.empty() && own != role) continue;
    if (entry.count()) {
      const Value count = std::exchange(entry, {.key = entry.key, .where = entry.where, .marks = entry.marks});
      entry.put("count", count);
    }
    const auto set = [&](Value& machines) {
      const Value* named = machines.find("role");
      if (machines.is_table() && (role.empty() || named == nullptr || role_meant(named->text) == role) &&
          machines.find(setting.key) == nullptr)
        machines.items.push_back(setting);
    };
    if (entry.is_list()) std::ranges::for_each(entry.items, set);
    set(entry);
  }
}

/// Splits a key such as "worker_type" into its role and the rest. The role is empty if the key names none.
std::pair<std::string_view, std::string> split_role(std::string_view key) {
  const std::string plain = plain_key(key);
  const std::size_t gap = plain.find('_');
  const std::string_view role = gap == std::string::npos ? "" : role_meant(plain.substr(0, gap));
  return {role, role.empty() ? plain : plain.substr(gap + 1)};
}

bool move_machine_key(Draft& draft, Value& place, const Value& entry, const std::string& path) {
  auto [role, key] = split_role(entry.key);
  // Among the counts of roles, `gpu = 1` counts machines too.
  const Value* workers = place.find("workers");
  const bool counts_machines = is_among(entry.key, "gpu_workers gpu_nodes") ||
                               (is_among(entry.key, "gpu gpus") && workers != nullptr && !workers->is_table());
  if (counts_machines && entry.count() > 0) {
    Value pool;
    pool.put("count", entry);
    pool.put("gpu", count_value(1));
    const Mark mark = draft.unknown("pool of GPUs", entry, path,
                                    "write a second pool of workers for the machines with a GPU. If every worker has "
                                    "one, give its keys to the first pool instead");
    place.list("workers").items.push_back(marked(pool, entry, mark));
    return true;
  }
  const std::string_view meant = machine_key_meant(key);
  if (meant.empty()) return false;
  if (meant == "gpu" && role.empty() && place.find("workers") != nullptr) role = "workers";
  Value setting = marked(entry, entry,
                         draft.unknown("machine key", entry, path, "describe the machines in the table of their role"));
  setting.key = meant == "memory" || meant == "gpu" ? key : meant;
  set_for_machines(place, role, setting);
  return true;
}

bool has_workers(const Value& table) {
  return std::ranges::any_of(table.items, [](const Value& each) {
    return (role_meant(each.key) == "workers" && each.count() != 0) ||
           (each.key == "role" && role_meant(each.text) == "workers") || has_workers(each);
  });
}

bool drain_witness(Draft& draft, Value& place, const Value& entry, const std::string& path) {
  const bool by_value = is_among(entry.key, "role type kind availability") && entry.is_text() &&
                        is_among(entry.text, "witness tiebreaker arbiter drain drained quorum");
  if (!by_value && !is_among(entry.key,
                             "witness tiebreaker arbiter drain drained drain_managers manager_only managers_only "
                             "quorum_only vote_only voting_only schedulable run_tasks"))
    return false;
  if (has_workers(draft.root)) {
    draft.unknown("witness", entry, path, "remove it: managers are drained already, because the spec has workers");
    return true;
  }
  Value setting = marked(text_value("drain"), entry, draft.unknown("witness", entry, path, "drain those managers"));
  setting.key = "availability";
  set_for_machines(place, "managers", setting);
  return true;
}

/// What a place says of other places belongs to a section. `moved` collects it, because a new section would move the
/// places in memory.
bool move_to_section(Draft& draft, const Value& entry, const std::string& path, Value& moved) {
  if (is_among(entry.key, "provider cloud vendor hoster") && entry.is_text()) {
    const Mark mark = draft.unknown("provider", entry, path, "remove it, and declare the provider as a failure domain");
    moved.table("domains")
        .table("provider", true)
        .list(entry.text)
        .items.push_back(marked(text_value(path), entry, mark));
    return true;
  }
  if (!is_among(entry.key, "latency latency_ms rtt rtt_ms") || !entry.is_table()) return false;
  moved.table("latency").put(
      path,
      marked(entry, entry, draft.unknown("round trips", entry, path, "remove it, and give round trips in [latency]")));
  return true;
}

void rewrite_place(Draft& draft, Value& place, const std::string& path, Value& moved) {
  rename_roles(draft, place, path);
  list_machines(draft, place, path);
  for (Value& inner : place.items)
    if (is_inner_place(inner)) rewrite_place(draft, inner, path_to(path, inner.key), moved);
  for (std::size_t i = 0; i < place.items.size(); ++i) {
    if (is_inner_place(place.items[i]) || layout::is_role_key(place.items[i].key)) continue;
    Value entry = place.take_at(i);
    if (drain_witness(draft, place, entry, path) || move_machine_key(draft, place, entry, path) ||
        move_to_section(draft, entry, path, moved))
      --i;
    else
      place.items.insert(place.items.begin() + static_cast<std::ptrdiff_t>(i), std::move(entry));
  }
}

}  // namespace

void rewrite_places(Draft& draft) {
  Value moved;
  for (Value& place : draft.root.items)
    if (!is_section(place.key) && is_inner_place(place)) rewrite_place(draft, place, place.key, moved);
  for (const Value& section : moved.items)
    for (const Value& entry : section.items) draft.section(section.key).add(entry.key, entry);
}

}  // namespace planner::guesses
