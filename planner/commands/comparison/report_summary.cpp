#include "planner/commands/comparison/report_summary.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "planner/output/languages/json_text.hpp"

namespace planner::comparison {
namespace {

using application::State;

/// `last` is the last value of the enumeration.
template <class Enum>
Enum value_named(const Json& name, Enum last) {
  for (int number = 0; number <= static_cast<int>(last); ++number)
    if (name.get<std::string>() == name_of(static_cast<Enum>(number))) return static_cast<Enum>(number);
  throw std::invalid_argument("an unknown value");
}

/// Returns the value of the key, or a JSON null if the object lacks the key.
const Json& optional_at(const Json& object, const char* key) {
  static const Json kNull;
  return object.is_object() && object.contains(key) ? object.at(key) : kNull;
}

/// A report has about 8 levels, and copying a value needs the stack for each. The parser has a callback that could
/// count them, but with it the time grows with the square of the length of a list.
bool is_too_deep(std::string_view json) {
  constexpr int kDeepest = 64;
  int depth = 0;
  bool in_string = false;
  for (std::size_t i = 0; i < json.size() && depth <= kDeepest; ++i) {
    const char sign = json[i];
    if (sign == '\\') ++i;
    if (sign == '"') in_string = !in_string;
    if (in_string) continue;
    if (sign == '[' || sign == '{') ++depth;
    if (sign == ']' || sign == '}') --depth;
  }
  return depth > kDeepest;
}

ManagersSummary read_managers(const Json& quorum) {
  ManagersSummary managers{quorum.value("managers", 0), quorum.value("majority", 0), {}, {}};
  for (const auto& [level, count] : optional_at(quorum, "survives").items()) managers.survive[level] = count.get<int>();
  for (const auto& [level, cuts] : optional_at(quorum, "cut_sets").items())
    if (const Json& sets = optional_at(cuts, "sets"); !sets.empty())
      managers.fatal_losses[level] = sets.at(0).get<std::vector<std::string>>();
  return managers;
}

DowntimeSummary read_downtime(const Json& availability) {
  DowntimeSummary downtime{availability.at("minutes_per_year").get<double>(), {}, {}};
  for (const Json& part : optional_at(availability, "by_part"))
    downtime.by_part[{part.value("kind", "service"), part.at("id").get<std::string>()}] =
        part.at("minutes_per_year").get<double>();
  for (const Json& rate : optional_at(availability, "rates"))
    downtime.rates[rate.at("of").get<std::string>()] = rate.at("p").get<double>();
  return downtime;
}

StoredData read_stored_data(const Json& json) {
  StoredData data{.mounts = {},
                  .constraints = json.at("constraints").get<std::vector<std::string>>(),
                  .data_folder = json.value("data_folder", ""),
                  .nodes = json.value("nodes", std::set<std::string>()),
                  .places = json.value("places", std::set<std::string>()),
                  .on_each_node = json.value("on_each_node", false),
                  .disposable = json.value("disposable", false),
                  .postgres_major = json.value("postgres_major", 0)};
  for (const Json& mount : json.at("mounts"))
    data.mounts.push_back({mount.at("target").get<std::string>(),
                           mount.at("reach").get<std::string>(),
                           {mount.value("volume", ""), mount.value("of_stack", false), mount.value("location", ""),
                            mount.value("driver", ""), mount.value("subpath", "")}});
  return data;
}

void read_reasons(const Json& json, PartSummary& part) {
  part.data_lost_because = json.value("data_lost_because", "");
  for (const auto& [level, reason] : optional_at(json, "reasons").items()) {
    part.reasons[level] = reason.at("text").get<std::string>();
    if (const Json& restart = optional_at(reason, "restart"); !restart.is_null())
      part.restarts[level] = {restart.at("seconds").get<double>(), restart.at("delay_s").get<double>(),
                              restart.at("health_check_s").get<double>()};
  }
}

/// A topic counts only from the release that wrote all its keys, because a missing key would be taken for a change.
ReportTopics topics_of(const Json& application) {
  const auto has_states = [](const Json& part) { return part.contains("states"); };
  // The kinds of conditions, the failure rates and the restart times came with `stored_data`, in 0.6.0. That lacked the
  // subpaths of volumes at first, and is known to be whole only in reports with a revision, from 0.9.0 on.
  return {.parts = std::ranges::all_of(application.at("parts"), has_states),
          .conditions = application.contains("stored_data"),
          .downtime = application.contains("stored_data"),
          .stored_data = application.contains("checks_revision")};
}

class SummaryReader {
 public:
  explicit SummaryReader(const Json& report) : report_(report), application_(report.at("application")) {}

  ReportSummary read() {
    summary_.name = report_.at("cluster").at("name").get<std::string>();
    summary_.checks_revision = application_.value("checks_revision", 0);
    summary_.topics = topics_of(application_);
    read_levels();
    if (summary_.topics.parts) read_parts();
    if (optional_at(report_, "quorum").is_object()) summary_.managers = read_managers(report_.at("quorum"));
    if (application_.contains("availability")) summary_.downtime = read_downtime(application_.at("availability"));
    if (application_.contains("heartbeat")) summary_.heartbeat_s = application_.at("heartbeat").value("seconds", 0.0);
    const Json& stored = optional_at(application_, "stored_data");
    summary_.names_stack = !optional_at(stored, "stack").is_null();
    summary_.named_after_file = !optional_at(stored, "stack_named_after_file").is_null();
    for (const Json& each : optional_at(report_, "stacks")) summary_.stacks.insert(each.at("name").get<std::string>());
    for (const Json& each : optional_at(stored, "missing_hosts"))
      summary_.missing_hosts[each.at("service").get<std::string>()] = each.at("hosts").get<std::set<std::string>>();
    for (const Json& each : optional_at(stored, "services"))
      summary_.stored_data.emplace(each.at("service").get<std::string>(), read_stored_data(each));
    for (const char* key : {"jobs_without_replicas", "turned_off"})
      summary_.without_replicas.merge(application_.value(key, std::set<std::string>()));
    if (summary_.topics.conditions) read_conditions();
    for (const Json& each : optional_at(report_, "findings")) add_finding(each);
    return std::move(summary_);
  }

 private:
  void read_levels() {
    for (const auto& [level, state] : application_.at("verdict").items()) {
      summary_.levels.push_back(level);
      summary_.verdict[level] = value_named(state, State::stops);
    }
    for (const std::string level : {"group", "region", "zone", "rack"})
      if (report_.at("cluster").value(level + "s", 0) == 1) summary_.single.insert(level);
  }

  void read_parts() {
    for (const Json& part : application_.at("parts")) add_part(part, true);
    for (const Json& part : optional_at(application_, "not_checked")) add_part(part, false);
    for (PartSummary& part : summary_.parts)
      if (part.kind == "quorum" && without_volume_.contains(part.id)) part.data_place = DataPlace::task;
  }

  void add_finding(const Json& json) {
    if (json.at("severity") == "info") return;
    summary_.findings.push_back(
        {.rule = json.at("rule").get<std::string>(),
         .severity = json.at("severity") == "error" ? text::Severity::error : text::Severity::warning,
         .message = json.at("message").get<std::string>(),
         .place = json.value("place", "")});
  }

  void read_conditions() {
    for (const Json& each : application_.at("only_if")) {
      const Json& part = each.at("part");
      summary_.conditions.push_back({part.is_null() ? "" : part.get<std::string>(), each.at("text").get<std::string>(),
                                     each.at("kind").get<std::string>(),
                                     each.at("subject").get<std::vector<std::string>>(), each.value("amount", 0.0)});
    }
  }

  void add_part(const Json& json, bool checked) {
    PartSummary part;
    part.id = json.at("id").get<std::string>();
    part.kind = json.at("kind").get<std::string>();
    part.required = json.value("required", false);
    if (json.value("restarts_empty", false)) part.data_place = DataPlace::left_behind;
    if (json.value("data_without_volume", false)) part.data_place = DataPlace::task;
    if (part.data_place == DataPlace::task && json.contains("member_of"))
      without_volume_.insert(json.at("member_of").get<std::string>());
    if (part.kind == "service") summary_.services[part.id] = json.value("member_of", "");
    if (json.value("unread", false)) {
      summary_.services_unread = true;
      return;
    }
    if (!part.required && (!checked || json.contains("member_of"))) return;
    part.runs = json.value("runs", true);
    part.why_not = json.value("why", "");
    part.uses = json.value("uses", std::vector<std::string>());
    for (const std::string& level : summary_.levels)
      part.states[level] = value_named(json.at("states").at(level), State::stops);
    for (const auto& [level, lost] : optional_at(json, "data_lost").items())
      part.data_lost[level] = value_named(lost, application::DataLost::all);
    part.checked = part.why_not.empty();
    part.has_data = !part.data_lost.empty();
    read_reasons(json, part);
    summary_.parts.push_back(std::move(part));
  }

  const Json& report_;
  const Json& application_;
  ReportSummary summary_;
  std::set<std::string> without_volume_;  // These quorums have a member without a volume.
};

}  // namespace

SummaryReading read_report(std::string_view json) {
  if (json.find_first_not_of(" \t\r\n") == std::string_view::npos) return {std::nullopt, "it is empty"};
  const Json report = Json::parse(is_too_deep(json) ? std::string_view() : json, nullptr, false);
  if (report.is_discarded()) return {std::nullopt, "it is not JSON, or it is cut off"};
  if (optional_at(report, "application").contains("state")) return {std::nullopt, "it is the output of simulate"};
  if (!optional_at(report, "application").contains("verdict"))
    return {std::nullopt, "it has no verdict on the application, as reports have from 0.4.0 on"};
  try {
    return {SummaryReader(report).read(), ""};
  } catch (const std::exception&) {  // A key is missing, or has a value of another type.
    return {std::nullopt, "some of its keys are missing or have other values than swarmplan writes"};
  }
}

}  // namespace planner::comparison
