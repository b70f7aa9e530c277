#include "planner/output/comparison/earlier_wordings.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <vector>

#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/model/hazard.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::comparison {
namespace {

/// In `text`, # stands for the list of subjects, % for a number, @ for the name of a rule, and * for anything. Without
/// a #, the subject is not known. The first text that matches counts.
struct OldCondition {
  std::string_view text;
  std::string_view kinds;  // Spaces separate the kinds.
  double amount = 0;
};

// These texts are as release 0.5.0 wrote them, and must never change.
constexpr OldCondition kOldConditions[] = {
    {"the storage behind * outlives the loss", "shared-storage"},
    {"Swarm marks no healthy node Down when it loses the % managers of *", "heartbeat"},
    {"Swarm marks no healthy node Down when it loses % managers at once, *", "heartbeat"},
    {"clients follow # to its new node: *", "host-port-moves"},
    {"no client needs the port that only # publishes", "port-of-one-member"},
    {"the % member* of # that the input lacks *", "unseen-members"},
    {"the variables in the restart delay and the health check interval of # are *", "restart-variables"},
    {"the loss spares the * in #, which the spec does not have as a place", "place-outside-spec"},
    {"whatever promotes a standby of the database survives the loss too", "own-failover"},
    {"% nodes have #", "node-labels"},
    {"#, which these files name and do not define, *", "store-in-another-stack"},
    {"the application does not need the services that are not in the stack files: #", "services-not-in-files"},
    {"the unknown image*", "unknown-image"},
    {"you fix what `docker stack deploy` refuses (#)", "deploy-refused"},
    {"you fix what `swarmplan lint` reports as @", ""},
    {"no task of # exits with code 0, *", "replica-not-replaced"},
    {"earlier failures have not used up the restart attempts of #", "replica-not-replaced", 1},
    {"you replace the lost tasks of # yourself", "replica-not-replaced", 2},
    {"the tasks of # that find room can carry the load", "replicas-do-not-fit replicas-do-not-fit-after-loss"},
    {"the application can do without the tasks of # that do not run", "service-given-up service-pending"},
    {"your release of Appwrite can create its tables in #", "appwrite-database-unsupported"},
    {"no task of # announces its address in the ingress network to its peers", "member-announces-ingress"},
    {"the managers run an engine whose scheduler does not hang *", "spread-nested-on-old-engine"},
    {"the engines still accept the old API version of #", "client-too-old-for-engine"},
    {"the engines can carry the encrypted network #", "encrypted-network-on-engine"},
    {"you deploy with a docker client that is new enough for the file", "file-too-new-for-client"},
    {"the Swarm has Windows nodes for #", "credential-spec-on-linux"},
    {"the Swarm accepts the subnet of the network #", "subnet-unusable"},
    {"Swarm happens to run # on a manager, *", "docker-socket-unpinned"},
    {"clients reach # only on the managers", "swarm-asked-on-worker"},
    {"every node already has the image of #, or can still pull it from *", "image-from-own-swarm"},
    {"every node already has the image of #, or the registry login *", "registry-login-missing"},
    {"every node can pull images from #, which asks for a login", "registry-login-missing"},
    {"every node has the image *", "need-not-kept stack-key-ignored"},
    {"every node has a plugin with the name #", "driver-not-built-in"},
    {"every node has #", "path-on-each-node"},
    {"the node of * has #", "path-on-each-node"},
    {"every service host has the folders to which the program of # writes", "path-not-copied"},
    {"the daemon.json of every node has the settings that the tasks of # lack", "task-rejected"},
    {"you put # in place before you deploy", "file-not-there"},
    {"the program of # works without opening the device that it mounts", "device-not-opened"},
    {"the program of # works without the service that the plan leaves out", "service-left-out"},
    {"the program of # works without the devices, privileges or network mode *", "stack-key-ignored"},
    {"the program of # gets the values that you mean, *", "dollar-unescaped"},
    {"the program of # accepts the permissions *", "file-mode-decimal"},
    {"the application works without #, which a Swarm service cannot have", "need-not-kept"},
    {"no service sends packets that are larger than *", "network-mtu-too-large"},
    {"no client needs the port of # that leads nowhere", "port-leads-nowhere"},
    {"no client needs the ports of # that are not published", "port-not-published"},
    {"the nodes do not need the port of # themselves", "port-taken-from-host"},
    {"no client needs the router of # whose entry point Traefik lacks", "proxy-entry-point-unknown"},
    {"no client needs the route to #, which lacks the label with the port", "proxy-labels-unread"},
    {"the Traefik that serves # has the provider docker, *", "proxy-labels-unread"},
    {"no client needs the route through Traefik to #", "proxy-sees-one-node"},
    {"Traefik happens to choose a network on which it reaches #", "proxy-network-unknown"},
    {"no client outside the Swarm has to reach #",
     "port-leads-nowhere port-taken-from-host proxy-entry-point-unknown proxy-labels-unread proxy-sees-one-node"},
    {"you restore the data and the membership of a lost task of # yourself",
     "member-identity-changes rabbitmq-name-changes sentinel-behind-virtual-ip"},
    {"you set the variables whose default Docker refuses", "default-unusable"},
    {"you set the variables whose default `swarmplan lint` warns of",
     "cluster-volume-missing constraint-never-met content-refused default-unusable env-file-refused "
     "healthcheck-not-run "
     "label-missing mode-contradicted mount-contradicted mount-target-unusable network-refused object-undefined "
     "object-without-content port-clash port-leads-nowhere port-taken-from-host replicas-beyond-memory "
     "service-unplaceable stack-unplaceable swarm-asked-on-worker target-twice"},
    {"*, in *", "cluster-settings"},
};

/// Release 0.8.0 did not check for these kinds of conditions.
constexpr std::string_view kKindsOfRevision1[] = {model::kBuiltCondition, model::kClosedCondition,
                                                  "loadbalancer-unanswered"};

/// Release 0.7.0 did not check for these kinds of conditions.
constexpr std::string_view kKindsOfFirstDay[] = {model::kFolderCondition, model::kWaitingCondition,
                                                 "loopback-address",      "only-port-dropped",
                                                 "proxy-without-docker",  "volume-users-apart"};

/// Release 0.6.0 did not check for these kinds of conditions.
constexpr std::string_view kLatestKinds[] = {"generic-resource-on-old-engine", "image-withdrawn",
                                             "overlay-holds-node-address", "proxy-asks-one-manager",
                                             "release-not-known"};

/// Release 0.5.0 did not check for these kinds of conditions.
constexpr std::string_view kLaterKinds[] = {
    "data-folder-not-mounted", "database-without-password",
    "dollar-unescaped",  // Release 0.5.0 found it in only one of the services that share an anchor.
    "empty-primary",           "host-network-combined",     "local-image",           "major-version",
    "member-founds-cluster",   "no-common-network",         "node-labels",           "own-node-used",
    "proxy-flag-refused",      "proxy-name-unresolved",     "proxy-network-missing", "proxy-router-defined-twice",
    "proxy-rule-refused",      "replicas-not-supported",    "required-variables",    "sentinel-wait",
    "settings-left-over",      "sqlite-on-network-storage", "store-turned-off",      "volume-never-written"};

/// Returns what stands in the place of each wildcard of the pattern, or nullopt if the text does not match.
std::optional<std::map<char, std::string_view>> wildcards_in(std::string_view text, std::string_view pattern) {
  std::map<char, std::string_view> found;
  char gap = 0;  // This wildcard precedes the next fixed words.
  while (true) {
    const std::size_t next = pattern.find_first_of("#%@*");
    const std::string_view fixed = pattern.substr(0, next);
    const bool last = next == std::string_view::npos;
    const std::size_t at = last ? text.rfind(fixed) : text.find(fixed);
    if (at == std::string_view::npos || (gap == 0 && at > 0)) return std::nullopt;
    found[gap] = text.substr(0, at);
    text.remove_prefix(at + fixed.size());
    if (last) break;
    gap = pattern[next];
    pattern.remove_prefix(next + 1);
  }
  const bool lacks_number = found.contains('%') && found['%'].find_first_not_of("0123456789") != std::string_view::npos;
  if (!text.empty() || lacks_number) return std::nullopt;
  return found;
}

/// Reads "a, b and c". The result is empty for a long list, which ends like "g and 3 more" and so hides some names.
std::vector<std::string> names_in(std::string_view list) {
  if (list.ends_with(" more")) return {};
  std::vector<std::string> names;
  while (true) {
    const std::size_t comma = list.find(", "), end = std::min(comma, list.find(" and "));
    names.emplace_back(list.substr(0, end));
    if (end == std::string_view::npos) return names;
    list.remove_prefix(end + std::string_view(end == comma ? ", " : " and ").size());
  }
}

}  // namespace

bool was_looked_for(const ReportSummary& report, std::string_view kind) {
  if (report.checks_revision < 1 && std::ranges::count(kKindsOfRevision1, kind) > 0) return false;
  if (!report.shows_state_before_loss && std::ranges::count(kKindsOfFirstDay, kind) > 0) return false;
  if (!report.shows_workers && std::ranges::count(kLatestKinds, kind) > 0) return false;
  return report.shows_data || std::ranges::count(kLaterKinds, kind) == 0;
}

void identify_old_condition(ConditionSummary& condition) {
  for (const OldCondition& old : kOldConditions) {
    std::optional<std::map<char, std::string_view>> found = wildcards_in(condition.text, old.text);
    if (!found) continue;
    condition.other_kinds = systems::split_at(old.kinds.empty() ? found->at('@') : old.kinds, " ");
    if (condition.other_kinds.empty()) return;
    condition.kind = condition.other_kinds.back();
    condition.other_kinds.pop_back();
    if (found->contains('#')) condition.subject = names_in(found->at('#'));
    condition.any_subject = condition.subject.empty();
    int number = 0;
    const std::string_view digits = (*found)['%'];
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    condition.amount = condition.kind == model::kHeartbeatCondition
                           ? docker::heartbeat_for(std::min(number, text::kMostManagers))
                           : std::max<double>(old.amount, number);
    return;
  }
}

}  // namespace planner::comparison
