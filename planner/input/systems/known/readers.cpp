#include "planner/input/systems/known/readers.hpp"

#include <algorithm>

namespace planner::systems::known {

std::string_view configured(std::string_view text, std::string_view key) {
  std::string_view rest = after(text, key);
  rest.remove_prefix(std::min(rest.find_first_not_of(" \\\"':="), rest.size()));
  return rest.substr(0, rest.starts_with('[') ? rest.find(']') : rest.find_first_of(" \\\"',}\n"));
}

std::vector<std::string> entries_of(std::string_view list, std::string_view mark) {
  std::vector<std::string> entries;
  for (std::string& entry : split_at(list, ", ;\t\r\n")) {
    if (contains_any(entry, {mark}))
      entries.push_back(std::move(entry));
    else if (entry.starts_with('$'))
      return {};
  }
  return entries;
}

model::Replication replication_with(const Setting* commit) {
  if (commit == nullptr) return model::Replication::standbys;
  if (!commit->is_shown()) return model::Replication::unknown;
  return commit->is_off() || commit->value == "local" ? model::Replication::asynchronous : model::Replication::standbys;
}

}  // namespace planner::systems::known
