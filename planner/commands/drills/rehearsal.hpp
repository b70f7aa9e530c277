#pragma once
// The data of a rehearsal: the engines, the drills, the predictions and the observations.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/topology.hpp"
#include "planner/base/text/index.hpp"
#include "planner/commands/drills/application_rehearsal.hpp"
#include "planner/output/runbook/runbook_step.hpp"

namespace planner::drills {

using EngineIndex = Index<struct RehearsedEngine>;

/// A booted machine, which is one node of the Swarm.
struct RehearsedEngine {
  std::string name;     // its host name
  std::string address;  // IPv4; from the spec, or generated
  bool address_given = true;
  std::string zone;
  model::Role role = model::Role::worker;
  std::string region = {};
  std::vector<std::string> engine_labels = {};   // "disk=ssd"
  std::vector<std::string> assumed_labels = {};  // of the node, where the input does not show its labels
};

using RehearsedEngines = IndexedVector<EngineIndex, RehearsedEngine>;

enum class DrillKind { fail, stop, cut, drain, one_way, slow, lossy, flap, update };

/// What is predicted of a link that works badly.
enum class LinkEffect {
  none,     // the leader stays, no node is Down, no task restarts
  nodes,    // these may happen, but changes are committed: the quorum does not need the link
  unknown,  // only that the Swarm recovers afterwards
};

/// A link that works badly, in both directions.
struct PoorLink {
  std::vector<std::pair<std::size_t, std::size_t>> zones;  // its ends, by RehearsalPlan::zones
  std::optional<double> rtt_ms;                            // replaces their round trip
  double loss = 0;                                         // share of the packets
  double flap = 0;                                         // seconds that it is down, and then up; 0: always up
  LinkEffect effect = LinkEffect::unknown;
};

/// After a partial cut: the engines of the leader's side that are marked Down if one of these leads. Both sorted.
struct DownUnder {
  std::vector<EngineIndex> leaders, down;
};

/// Engines that are up and reach each other.
struct DrillSide {
  std::vector<EngineIndex> engines;   // sorted
  std::vector<EngineIndex> managers;  // the managers among `engines`
  bool kept = true;                   // it has a majority
  bool meshed = true;                 // all its engines reach each other; otherwise the result depends on the leader
};

/// The fewest and the most tasks predicted for a zone.
struct TaskSpan {
  int least = 0;
  int most = 0;
};

/// The predicted tasks of one service by zone, at each moment of a drill. Empty if there is no prediction.
struct ServicePrediction {
  std::vector<TaskSpan> before, after, returned;
  std::vector<TaskSpan> mended;  // after the force-updates of Drill::mend
};

/// A service of the spec. If it is deployed as one service per zone, this combines them.
struct RehearsedService {
  std::string name;
  std::vector<std::string> deployed;  // "shop_api"
};

/// One drill and its prediction.
struct Drill {
  std::string title;               // "us.west fails"
  std::vector<std::string> names;  // what fails: "us.west"
  DrillKind kind = DrillKind::fail;
  std::vector<EngineIndex> down;     // killed or stopped; sorted
  std::vector<EngineIndex> drained;  // sorted
  std::vector<std::pair<EngineIndex, EngineIndex>>
      parted;  // no traffic passes between them; one_way: from first to second
  int managers = 0;
  int majority = 0;
  int left = 0;                             // managers up on the side with most of them
  bool kept = true;                         // whether the quorum is kept
  std::vector<DrillSide> sides;             // most managers first; empty if nothing is left
  bool for_good = false;                    // the failed engines never return
  EngineIndex survivor{};                   // if for_good: the engine that takes over, or any manager if kept
  std::string force_command;                // if for_good: the decisive command
  std::vector<EngineIndex> promoted;        // if for_good: workers to promote, so that the number of managers is odd
  std::vector<ServicePrediction> services;  // in the order of RehearsalPlan::services; empty if there is no prediction
  std::vector<std::string> mend;            // commands that spread the tasks again after the return, in this order
  std::vector<DownUnder> by_leader = {};
  std::optional<PoorLink> link = {};  // of slow, lossy and flap
  std::optional<ApplicationPrediction> application = {};
  std::optional<double> heartbeat_needed = {};  // seconds, if the Swarm's is too short for the managers that are lost
};

/// The links from one zone to another, taken together.
struct ZoneWay {
  model::LinkQuality quality;
  int narrowest = 0;  // a number for its narrowest link and the direction; such ways share the bandwidth
};

/// Round trips between zones.
struct ZoneDistances {
  std::vector<std::vector<double>> ms;          // by RehearsalPlan::zones; infinity: no traffic passes
  bool estimated = false;                       // some are estimated from coordinates
  std::vector<std::string> sources = {};        // those that were used of "latency", "links", "coordinates"
  std::vector<std::vector<ZoneWay>> ways = {};  // as `ms`; empty if no link has loss, jitter or bandwidth
};

/// Everything that a rehearsal does.
struct RehearsalPlan {
  std::string name;  // name of the cluster and of the stack
  std::string file;  // the spec's path as the user wrote it
  RehearsedEngines engines;
  std::vector<Drill> drills;
  std::string bootstrap;                       // the output of `swarmplan bootstrap`
  std::string hosts;                           // for bootstrap.sh --hosts: addresses that the spec lacks
  runbook::StepsByHeading runbook_steps;       // the part of RUNBOOK.md on lost managers
  std::string stack;                           // the output of `swarmplan stack`; empty if no service is rehearsed
  std::vector<std::string> stack_environment;  // "APP_IMAGE=rehearsal"
  std::vector<std::string> images;             // images that the stack names; sorted
  std::vector<std::string> secrets, configs, networks;  // objects that must exist before the deploy
  std::vector<RehearsedService> services;
  std::vector<std::string> zones;          // zones with an engine, in place order
  bool autolock = false;                   // managers ask for the unlock key after a restart
  std::vector<std::string> notes;          // sentences on what differs from the spec
  std::optional<ZoneDistances> distances;  // nullopt: the zones have no distance
  std::optional<RehearsedApplication> application;  // nullopt: `stack` runs placeholders
};

/// A layout with fewer nodes per zone.
struct SmallerLayout {
  std::vector<std::pair<model::Role, int>> at_most;
  std::size_t engines = 0;
};

/// The observation of one side.
struct SideSeen {
  bool kept = false;  // it committed a change
  int reachable = 0;  // managers that the side lists as reachable; 0 if it does not answer
  std::string words;  // the engine's message if it refused
};

/// The observed containers of one service, by zone.
struct ServiceSeen {
  std::vector<int> before, after, returned;
  std::vector<int> mended;  // only if the drill has force-updates
};

/// What happened while a link worked badly.
struct LinkSeen {
  int new_leaders = 0;
  std::vector<double> changes_ms = {};  // asked of the leader
  int refused = 0;
  int tasks_restarted = 0;
};

/// The observation of one drill. Times are in seconds.
struct DrillSeen {
  std::vector<SideSeen> sides;              // in the order of Drill::sides
  std::vector<EngineIndex> called_down;     // shown as Down by the side with the quorum; sorted
  std::vector<EngineIndex> called_drained;  // shown as drained there, but not before the drill; sorted
  std::vector<EngineIndex> were_drained;    // drained before the drill; sorted
  std::optional<double> noticed;            // until the Swarm showed the predicted state
  std::optional<double> recovered;          // from the return of all engines until the Swarm had recovered
  int started = 0;                          // managers started first after a lost quorum: as many as were missing
  std::optional<double> led_again;          // from their start until a change was committed
  std::optional<double> forced;             // for a permanent loss: until one survivor had taken over
  std::optional<double> rejoined;           // from the command until the other survivors were managers again
  std::optional<double> odd_again;          // from the command until the promoted workers were managers
  std::vector<ServiceSeen> services;        // in the order of RehearsalPlan::services
  std::optional<double> mended;             // duration of the force-updates
  int moved = 0;                            // containers that survived the loss, but stopped when the engines returned
  std::string trouble;                      // other errors; empty if there were none
  int restarted = 0;         // for a permanent loss: engines restarted because their Swarm state was "error"
  int joined_anew = 0;       // promoted workers that became managers only after they had left and joined again
  int unlocked = 0;          // managers that asked for the unlock key when they were back
  int without_networks = 0;  // unlocked managers that lacked their overlay networks
  std::optional<EngineIndex> leader = {};  // at the end of the drill
  LinkSeen link = {};                      // with Drill::link; called_down then has all that were Down at any time
  std::optional<ApplicationSeen> application = {};
  std::vector<EngineIndex> ever_down = {};  // marked Down at any time of the drill, however briefly; sorted
  bool lost_leader = false;                 // the drill took the leader, or parted it from some engines
};

/// How long the Swarm took for changes that one manager was asked for.
struct ChangesSeen {
  EngineIndex asked{};
  bool leads = false;
  std::vector<double> alone_ms;     // of each change when the Swarm had nothing else to do
  std::vector<double> in_a_row_ms;  // of each change when it followed another at once
  int refused = 0;
};

/// The switch that gives distance.
struct SwitchSeen {
  std::uint64_t frames = 0;
  std::uint64_t lost = 0;  // frames that a full machine did not take
  double late_ms = 0;      // 99 of 100 frames were at most this much later than their distance
  std::uint64_t peak = 0;  // most frames in one second
  double processor = 0;    // seconds that it used
};

struct RehearsalSeen {
  std::string engine, client;  // versions
  double booted = 0;           // seconds
  double formed = 0;           // seconds from bare machines to a labelled Swarm
  std::vector<DrillSeen> drills;
  std::vector<ChangesSeen> changes;  // with distance: the leader first, then a manager of each other zone
  std::optional<SwitchSeen> frames;  // with distance
  std::string trouble;               // why it ended early; empty if it did not
  // Of the user's own application.
  std::optional<double> started = {};  // seconds from the start of the rehearsal until the application answered
  std::string never_up = {};  // why it did not come up, at first or after a drill: a sentence, then lines on its tasks
  bool cannot_count = false;  // `never_up` says instead why --read and --write do not agree
  std::vector<std::size_t> chosen = {};  // the drills that were begun, by RehearsalPlan::drills
  std::vector<std::string> notes = {};   // sentences on what differs from the stack file
  bool too_busy = false;                 // the load on the machine may have caused `trouble`
};

}  // namespace planner::drills
