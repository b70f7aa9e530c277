#include "planner/output/comparison/earlier_wordings.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "planner/input/systems/program_settings.hpp"

namespace planner::comparison {
namespace {

/// A # stands for a text that both must have, and a * for any text.
struct Rewording {
  std::string_view earlier, present;
};

constexpr Rewording kRewordings[] = {
    // The names of the volumes do not show whether their server is another one.
    {"the storage behind * outlives the loss", "the storage behind * outlives the loss"},
    {"clients follow # to its new node: it publishes a port in host mode",
     "clients can reach # at a new address, because a port in host mode moves with its task"},
    {"Swarm marks no healthy node Down when it loses the * managers of # at once, which a heartbeat of # s does not "
     "ensure",
     "you set the heartbeat to * s: with # s, the loss of # may also restart tasks on healthy nodes"},
    {"Swarm marks no healthy node Down when it loses # managers at once, which a heartbeat of # s does not ensure",
     "you set the heartbeat to * s: with # s, the loss of # managers at once may also restart tasks on healthy nodes"},
    {"no task of # exits with code 0, as it may when its node shuts down",
     "no task of # exits with code 0, which on-failure does not restart"},
    {"the tasks of # that find room can carry the load", "fewer replicas of # can carry the load"},
    {"the managers run an engine whose scheduler does not hang on two levels of spread",
     "the managers run Docker 28.3 or later"},
    {"the engines still accept the old API version of #", "your engine still accepts the old Docker API version of #"},
    {"Swarm happens to run # on a manager, or no program asks about the Swarm through that Docker socket",
     "Swarm runs # on a manager"},
    {"Swarm happens to run # on a manager, or no program asks about the Swarm through that Docker socket",
     "you can run # on a worker, whose Docker socket cannot list services"},
    {"the Swarm has no workers, because the routing mesh also sends requests to the tasks of # there",
     "no task of # runs on a worker"},
    {"every node already has the image of #, or can still pull it from #",
     "every node has the image of #, or can still pull it from #"},
    {"every node already has the image of #, or the registry login that Swarm has stored is younger than 12 hours",
     "every node has the image of #, or Swarm's registry login is under 12 hours old"},
    {"every node that may run # has the server at #, which is the task's own node",
     "the server at # runs on every node that may run #"},
    {"every service host has the folders to which the program of # writes",
     "every service host has the writable folders of #"},
    {"the program of # works without opening the device that it mounts", "you can run # without the mounted device"},
    {"the program of # works without the service that the plan leaves out",
     "you can run # without the service that the plan leaves out"},
    {"the program of # works without the devices, privileges or network mode that deploy leaves out",
     "you can run # without devices, privileged and network_mode"},
    {"the program of # gets the values that you mean, although `swarmplan lint` warns of a dollar sign",
     "the dollar signs in # do what you mean"},
    {"the program of # accepts the permissions that a mode without a leading 0 gives",
     "the decimal file modes of # do no harm"},
    {"the application works without #, which a Swarm service cannot have", "the application works without #"},
    {"the variables are such that some label defines #", "your variables make a label define #"},
    {"no service sends packets that are larger than the links between the nodes carry",
     "no packet exceeds the MTU between the nodes"},
    {"no client needs the route through # to #", "no client has to reach # through #"},
    {"no client needs the route that Traefik ignores to #", "no client has to reach # through Traefik"},
    {"the provider # of Traefik defines #", "Traefik's # provider defines #"},
    {"the variables in the restart delay and the health check interval of # are at most Docker's defaults",
     "the variables in the restart delay and the health check times of # are at most Docker's defaults"},
    {"#, in #", "#, in the cluster #"},
    {"you fix what `swarmplan lint` reports as service-pending", "the application can do without the tasks of *"},
    {"Traefik happens to choose a network on which it reaches #", "Traefik picks a network that reaches #"},
};

/// Release 0.5.0 did not check for these kinds of conditions.
constexpr std::string_view kLaterKinds[] = {
    "data-folder-not-mounted", "database-without-password",
    "dollar-unescaped",  // Release 0.5.0 found it in only one of the services that share an anchor.
    "empty-primary",           "host-network-combined",     "local-image",           "major-version",
    "member-founds-cluster",   "no-common-network",         "node-labels",           "own-node-used",
    "proxy-flag-refused",      "proxy-name-unresolved",     "proxy-network-missing", "proxy-router-defined-twice",
    "proxy-rule-refused",      "replicas-not-supported",    "required-variables",    "sentinel-wait",
    "settings-left-over",      "sqlite-on-network-storage", "store-turned-off",      "volume-never-written"};

/// Returns the sorted substrings that match the # wildcards of the pattern, or nullopt if the text does not match.
std::optional<std::vector<std::string_view>> subjects_of(std::string_view text, std::string_view pattern) {
  std::vector<std::string_view> subjects;
  char gap = 0;  // This wildcard precedes the next fixed words.
  while (true) {
    const std::size_t next = pattern.find_first_of("#*");
    const std::string_view fixed = pattern.substr(0, next);
    const bool last = next == std::string_view::npos;
    const std::size_t at = last ? text.rfind(fixed) : text.find(fixed);
    if (at == std::string_view::npos || (gap == 0 && at > 0)) return std::nullopt;
    if (gap == '#') subjects.push_back(text.substr(0, at));
    text.remove_prefix(at + fixed.size());
    if (last) break;
    gap = pattern[next];
    pattern.remove_prefix(next + 1);
  }
  if (!text.empty()) return std::nullopt;
  std::ranges::sort(subjects);
  return subjects;
}

std::set<std::string> words_in(std::string_view text) {
  const std::vector<std::string> words = systems::split_at(text, " ,");
  return {words.begin(), words.end()};
}

}  // namespace

bool was_looked_for(std::string_view kind) { return std::ranges::count(kLaterKinds, kind) == 0; }

bool asks_no_more(std::string_view earlier, std::string_view present) {
  return std::ranges::includes(words_in(earlier), words_in(present)) ||
         std::ranges::any_of(kRewordings, [&](const Rewording& each) {
           const auto subjects = subjects_of(earlier, each.earlier);
           return subjects && subjects == subjects_of(present, each.present);
         });
}

}  // namespace planner::comparison
