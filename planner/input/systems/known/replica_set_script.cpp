#include "planner/input/systems/known/replica_set_script.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/ascii.hpp"

namespace planner::systems {
namespace {

/// Returns false for a variable of the shell or of the script.
bool is_literal(std::string_view value) {
  return value.empty() || text::is_digit(value.front()) || value.starts_with("true") || value.starts_with("false");
}

}  // namespace

std::string without_tags(std::string_view script) {
  std::string rest;
  for (std::size_t open = script.find('{'); open != std::string_view::npos; open = script.find('{')) {
    const std::string_view before = script.substr(0, open);
    const std::string_view key = before.substr(0, before.find_last_not_of(" \t\r\n\\\"':") + 1);
    const bool inner = has_word(key.substr(key.find_last_of(" \t\r\n,\"'") + 1), {"tags", "horizons"});
    rest += script.substr(0, inner ? open : open + 1);
    script.remove_prefix(inner ? std::min(script.find('}', open), script.size() - 1) + 1 : open + 1);
  }
  return rest += script;
}

std::string with_plain_numbers(std::string script) {
  for (const std::string_view call : {"numberint(", "numberlong("})
    for (std::size_t at = script.find(call); at != std::string::npos; at = script.find(call, at))
      script.replace(at, call.size(), call.size(), ' ');
  return script;
}

void add_member_settings(const ProgramSettings& member, MemberConfig& config) {
  const auto is_zero = [&](std::string_view key) {
    const std::string value = member.value({key});
    return value.starts_with('0') && value.find_first_of("123456789") == std::string::npos;
  };
  if (is_zero("votes")) config.weight = 0;
  if (member.value({"arbiteronly"}) == "true") config.holds_data = false;
  if (is_zero("priority") || member.value({"hidden"}) == "true") config.may_lead = false;
  for (const std::string_view key : {"votes", "arbiteronly", "priority"})
    if (const std::string value = member.value({key}); !is_literal(value))
      config.uncertainty = value_not_shown(*member.find({key}));
  if (const Setting* delay = member.find({"secondarydelaysecs", "slavedelay"});
      delay != nullptr && !delay->is_off() && config.weight > 0)
    config.uncertainty =
        fmt::format("a member that votes has the setting {}, so writes may wait for it", delay->written);
}

std::string_view change_not_read(std::string_view script) {
  constexpr std::pair<std::string_view, std::string_view> kChanges[] = {
      {"].priority", "members[].priority"},
      {"].votes", "members[].votes"},
      {"].arbiteronly", "members[].arbiterOnly"},
      {"defaultwriteconcern", "defaultWriteConcern"},
      {"getlasterrordefaults", "getLastErrorDefaults"}};
  for (const auto& [words, name] : kChanges)
    if (has_word(script, {words})) return name;
  return "";
}

}  // namespace planner::systems
