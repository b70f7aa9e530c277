#include "planner/operations/apply/member_state.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <vector>

#include "planner/input/live/spec_json.hpp"

namespace planner::apply {
namespace {

constexpr std::int64_t kBytesPerMebibyte = std::int64_t{1} << 20;
constexpr std::int64_t kLargestLag = 16 * kBytesPerMebibyte;  // A busy store is never without lag.

using OutputLines = std::vector<std::string>;
using StatusFields = std::map<std::string, std::string>;

OutputLines lines_of_output(const std::string& output) {
  OutputLines lines;
  std::istringstream stream(output);
  for (std::string line; std::getline(stream, line);) lines.push_back(line.substr(0, line.find('\r')));
  return lines;
}

StatusFields status_fields(const std::string& text, char separator) {
  StatusFields fields;
  for (const std::string& line : lines_of_output(text))
    if (const std::size_t end = line.find(separator); end != std::string::npos)
      fields[line.substr(0, end)] = line.substr(end + 1);
  return fields;
}

std::string fault_of_lag(std::int64_t bytes) {
  return bytes < kLargestLag ? "" : fmt::format("it is {} MiB behind the primary", bytes / kBytesPerMebibyte);
}

/// Returns null if Patroni's list has no such member.
const live::Spec* patroni_member(const live::Spec& cluster, const char* key, const std::string& value) {
  for (const live::Spec& each : live::list_at(cluster, "members"))
    if (live::text_at(each, key) == value) return &each;
  return nullptr;
}

/// The list comes from etcd, and may be some seconds old. So the server's own answer counts where it has one.
std::string fault_of_standby(const live::Spec& own, const live::Spec& listed, const live::Spec& leader) {
  if (live::text_at(own, "replication_state") != "streaming") return "it does not stream from the primary";
  const std::int64_t timeline = live::number_at(own, "timeline"), newest = live::number_at(leader, "timeline");
  if (timeline != newest) return fmt::format("it is on timeline {}, and the primary on {}", timeline, newest);
  if (!live::at(listed, "lag").is_number()) return "Patroni does not know its lag";
  for (const std::string tag : {"nosync", "nofailover"})
    if (live::at(listed, "tags/" + tag) == true) return "it has the tag " + tag;
  const std::int64_t unreplayed =
      live::number_at(own, "xlog/received_location") - live::number_at(own, "xlog/replayed_location");
  return fault_of_lag(live::number_at(listed, "lag") + std::max<std::int64_t>(unreplayed, 0));
}

/// Maps the flags in Sentinel's lists to the addresses that have them. A healthy entry has only its role as a flag.
std::map<std::string, std::set<std::string>> addresses_by_flags(const std::string& lists) {
  std::map<std::string, std::set<std::string>> addresses;
  std::string key, address;
  for (const std::string& line : lines_of_output(lists)) {
    if (key == "ip") address = line;
    if (key == "flags") addresses[line].insert(address);
    key = line;
  }
  return addresses;
}

/// A primary has a field such as "slave0:ip=10.0.1.5,port=6380,state=online,offset=80,lag=0" for each replica.
std::vector<std::string> online_replicas(const StatusFields& primary) {
  constexpr std::string_view kStart = "ip=";
  std::vector<std::string> addresses;
  for (const auto& [key, value] : primary)
    if (value.starts_with(kStart) && value.find(",state=online,") != std::string::npos)
      addresses.push_back(value.substr(kStart.size(), value.find(',') - kStart.size()));
  return addresses;
}

std::int64_t offset_of(const std::string& digits) {
  std::int64_t offset = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), offset);
  return offset;
}

std::string fault_of_redis_server(StatusFields own, StatusFields primary) {
  if (primary["role"] != "master") return "its Sentinel names a primary that is a replica";
  if (own["role"] != "master" && own["master_link_status"] != "up") return "it has no link to the primary";
  if (own["master_replid"] != primary["master_replid"]) return "its server and its Sentinel have different primaries";
  if (online_replicas(primary).empty()) return "the primary has no replica";
  return fault_of_lag(offset_of(primary["master_repl_offset"]) - offset_of(own["master_repl_offset"]));
}

}  // namespace

/// Only a synchronous standby may take over.
std::string fault_of_patroni(const std::string& output) {
  const OutputLines lines = lines_of_output(output);
  if (lines.size() != 2) return "Patroni's answer cannot be read";
  const live::Spec own = live::parse_spec(lines.front()), cluster = live::parse_spec(lines.back());
  if (const std::string state = live::text_at(own, "state"); state != "running")
    return "its server is " + (state.empty() ? "in an unknown state" : state);
  if (live::at(cluster, "pause") == true) return "Patroni is paused, so it would not fail over";
  const live::Spec* leader = patroni_member(cluster, "role", "leader");
  const live::Spec* listed = patroni_member(cluster, "name", live::text_at(own, "patroni/name"));
  if (leader == nullptr) return "the cluster has no leader";
  if (listed == nullptr) return "Patroni does not list it";
  if (listed == leader && live::text_at(own, "role") != "primary") return "it leads, but is not promoted yet";
  if (listed != leader)
    if (std::string fault = fault_of_standby(own, *listed, *leader); !fault.empty()) return fault;
  const live::Spec* standby = patroni_member(cluster, "role", "sync_standby");
  if (standby == nullptr) standby = patroni_member(cluster, "role", "quorum_standby");
  const bool has_standby = standby != nullptr && live::text_at(*standby, "state") == "streaming";
  return has_standby ? "" : "the cluster has no synchronous standby";
}

/// A member also takes clients while it is a donor, and its queue of writes grows.
std::string fault_of_galera(const std::string& output) {
  StatusFields status = status_fields(output, '\t');
  if (status["wsrep_cluster_status"] != "Primary") return "it is not in a cluster with a majority";
  if (const std::string& state = status["wsrep_local_state_comment"]; state != "Synced")
    return fmt::format("its state is {}, not Synced", state);
  return output.starts_with("ready ") ? "" : "it takes no clients yet";
}

/// A Sentinel promotes only a replica that it knows, and needs the vote of another Sentinel.
std::string fault_of_redis(const std::string& output) {
  constexpr std::string_view kHeading = "# Replication";
  const std::size_t first = output.find(kHeading), second = output.rfind(kHeading);
  if (first == second) return "the answers of its server and its Sentinel cannot be read";
  const StatusFields primary = status_fields(output.substr(first, second - first), ':');
  if (std::string fault = fault_of_redis_server(status_fields(output.substr(second), ':'), primary); !fault.empty())
    return fault;

  auto known = addresses_by_flags(output.substr(0, first));
  if (known["master"].empty()) return "its Sentinel does not reach the primary, or is replacing it";
  const std::vector<std::string> replicas = online_replicas(primary);
  std::size_t sentinels = known["sentinel"].count(*known["master"].begin());
  for (const std::string& address : replicas) {
    if (!known["slave"].contains(address)) return "its Sentinel does not reach the replica at " + address;
    sentinels += known["sentinel"].count(address);
  }
  if (sentinels >= replicas.size()) return "";
  return fmt::format("its Sentinel reaches {} of the {} others", sentinels, replicas.size());
}

}  // namespace planner::apply
