// A setting touches replication or votes if its name has one of a few words. Stores often get the variables of the
// whole application, so a variable counts only if its name begins like those of the system.
//
// Example: for Kafka, KAFKA_REMOTE_LOG_METADATA_TOPIC_REPLICATION_FACTOR counts. KAFKA_REPLICA_LAG_TIME_MAX_MS is a
// time, and CELERY_PRIORITY is for another program.
#include "planner/input/systems/unread_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/pieces.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/nested_settings.hpp"

namespace planner::systems {
namespace {

/// These words mark a setting for replication or voting in every system.
constexpr std::string_view kMarks =
    "quorum majority vote votes voter voters voting weight weights priority failover promote election arbiter "
    "arbitrator witness learner learners observer observers standby standbys replica replicas replicate replication "
    "replications synchronous consistency isr parity erasure";

/// A setting with one of these words in its name is a credential, a port, a time or a performance option.
constexpr std::string_view kSideMatters =
    "user username password passwd pass secret token auth authentication ssl tls sasl port listen listener timeout "
    "interval period delay ttl lag ms seconds backoff retries bytes buffer threads workers";

/// A setting whose name ends with one of these words only says where something is.
constexpr std::string_view kWhereabouts = "name host hosts address addr ip url key file dir path";

/// Variables that begin with these words are meant for whatever program runs in the container.
constexpr std::string_view kAnyProgram = "cluster node member min max num default sync";

bool is_variable_for(const System& system, const Setting& setting) {
  const std::string first = setting.key.substr(0, setting.key.find('_'));
  return contains_any(setting.written, {"."}) ||
         std::ranges::any_of(Words{system.images, system.settings.prefixes, kAnyProgram, kMarks},
                             [&](std::string_view list) { return has_listed_word(first, list); });
}

/// Returns the flags of a server, the variables that are meant for its system, and the settings nested in both.
std::vector<Setting> own_settings(const model::Service& service) {
  const System& system = *server_of(service)->system;
  const ProgramSettings& all = settings_of(service);
  std::vector<Setting> own;
  const auto add_nested = [&](Setting nested) {
    // An empty value would look like one that a snapshot has left out.
    if (nested.value.empty()) nested.value = "section";
    own.push_back(std::move(nested));
  };
  for (const Setting& setting : all.settings) {
    if (!setting.is_flag() && !is_variable_for(system, setting)) continue;
    own.push_back(setting);
    const std::vector<Setting> nested = settings_within(setting.value);
    if (!nested.empty() && !has_listed_word(setting.key, kSideMatters)) std::ranges::for_each(nested, add_nested);
  }
  for (Setting& setting : settings_within(all.command))  // A key of a single word is more often part of a message.
    if (contains_any(setting.key, {"_"}) && is_variable_for(system, setting)) add_nested(std::move(setting));
  return own;
}

bool has_value(const Setting& setting, std::string_view value) {
  if (value == "off") return setting.is_off();
  if (value == "on") return setting.is_true();
  return setting.value == value;
}

/// `list` is a field of SettingWords.
bool is_listed(const Setting& setting, std::string_view list) {
  const auto matches = [&](std::string_view entry) {
    if (entry.ends_with('*')) return has_word(setting.key, {entry.substr(0, entry.size() - 1)});
    const std::size_t equals = entry.find('=');
    return setting.has_key(entry.substr(0, equals)) &&
           (equals == std::string_view::npos || has_value(setting, entry.substr(equals + 1)));
  };
  static constexpr text::Separators kBetweenEntries(" ");
  bool found = false;
  kBetweenEntries.for_each_piece(list, [&](std::string_view entry) { found = found || matches(entry); });
  return found;
}

bool touches_replication(const System& system, const Setting& setting) {
  if (has_listed_word(setting.key, system.settings.marks)) return true;
  const std::string last = setting.key.substr(setting.key.rfind('_') + 1);
  return has_listed_word(setting.key, kMarks) && !has_listed_word(setting.key, kSideMatters) &&
         !has_listed_word(last, kWhereabouts);
}

bool is_read(const System& system, const Setting& setting) {
  return is_listed(setting, system.settings.read) || is_listed(setting, system.copies.keys);
}

std::optional<Setting> first_not_understood(const model::Service& server) {
  const System& system = *server_of(server)->system;
  for (const Setting& setting : server.fact<own_settings>())
    if (is_read(system, setting)
            ? !setting.is_shown()
            : touches_replication(system, setting) && !is_listed(setting, system.settings.harmless))
      return setting;
  return std::nullopt;
}

std::string uncertainty_about(const System& system, const std::string& service, const Setting& setting) {
  if (is_read(system, setting)) return value_not_shown(setting);
  return fmt::format("{} has the setting {}, and swarmplan does not know how that changes what {} survives", service,
                     text::shortened(setting.written), system.name);
}

/// A member without the setting has its default, which is one more value.
std::string uncertainty_about_sites(const System& system, const std::map<std::string, const model::Service*>& members) {
  for (const std::string& key : split_at(system.settings.alike, " ")) {
    std::set<std::string> values;
    std::string written;
    for (const auto& [name, service] : members) {
      const std::vector<Setting>& settings = service->fact<own_settings>();
      const auto found = std::ranges::find_if(settings, [&](const Setting& each) { return each.has_key(key); });
      values.insert(found == settings.end() ? "" : found->value);
      if (found != settings.end() && written.empty()) written = found->written;
    }
    const bool by_template = contains_any(*values.begin(), {"{{"});
    if (values.size() > 1 || by_template)
      return fmt::format(
          "its members differ in the setting {}, and swarmplan does not know how that changes what {} survives",
          text::shortened(written), system.name);
  }
  return "";
}

}  // namespace

std::string setting_not_understood(const System& system, const std::vector<Member>& group) {
  // The members are sorted by name, so the order of the file does not matter.
  std::map<std::string, const model::Service*> members;
  for (const Member& member : group) members.emplace(member.named->service->name, member.named->service);
  for (const auto& [name, service] : members)
    if (const std::optional<Setting>& setting = service->fact<first_not_understood>())
      return uncertainty_about(system, name, *setting);
  return uncertainty_about_sites(system, members);
}

}  // namespace planner::systems
