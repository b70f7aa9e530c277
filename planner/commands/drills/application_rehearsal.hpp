#pragma once
// This file defines the plan and the results of a rehearsal of the user's own application. A rehearsal deploys the
// stack on a test Swarm on this machine, causes failures (drills), and compares the effects with the predictions of
// `swarmplan report`. Two test clients use the application: the probe sends HTTP requests (--probe), and the writer
// stores numbers (--write) that are read back later (--read). The types that end in "Seen" hold observations.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::drills {

/// DeployedFile holds one stack file for `docker stack deploy`.
struct DeployedFile {
  std::string text;
  /// `for_old_client` holds the same file with `version: "3.9"`. It is empty if all Docker clients accept the version
  /// of `text`.
  std::string for_old_client = {};
};

/// Deployment describes one call of `docker stack deploy`.
struct Deployment {
  std::string stack;
  /// Relative paths in the files start from this folder.
  std::string folder;
  std::vector<DeployedFile> files;
  /// The deploy runs with these variables, such as "TAG=1.4".
  std::vector<std::string> environment = {};
};

/// ExternalObject describes a secret, a config or a network that must exist before the deploy.
struct ExternalObject {
  /// The kind is "secret", "config" or "network", as in Docker's commands.
  std::string kind;
  std::string name;
  /// `file` names the file with the value. Without a file, a secret or config gets `content`, or else a random value.
  std::string file = {};
  std::string content = {};
};

/// Sharing says which nodes see the same files in a mount.
enum class Sharing { node, zone, region, all };

/// PlannedMount says how the rehearsal provides the mount at the container path `target`.
struct PlannedMount {
  std::string target;
  Sharing sharing = Sharing::node;
  /// `copy_of` holds the source if it is a relative path, which is copied to the nodes. Otherwise the string is empty.
  std::string copy_of = {};
  /// `server` names the server of a volume on network storage, if the volume's options give one.
  std::string server = {};
};

struct ApplicationService {
  /// The report uses this name.
  std::string name;
  /// Swarm uses this name, such as "shop_api".
  std::string deployed;
  /// If true, the application does not work without a task of this service.
  bool needed = false;
  /// If true, some drill should kill a task of the service, because it is needed or is a member of a needed data
  /// cluster.
  bool is_drill_target = false;
  /// If true, a task that moves to another node leaves its data behind.
  bool has_local_data = false;
  /// If true, the service may store writes, perhaps only in memory, so a restart may lose them.
  bool may_hold_writes = false;
  /// If true, the service is meant to finish and exit, as a database migration does.
  bool is_job = false;
  /// If true, the service publishes a port or runs a data store, so it is down after it has exited, even with exit code
  /// 0. A job is never a server. A service may be neither, such as a queue worker.
  bool is_server = false;
  std::vector<PlannedMount> mounts = {};
  /// If set, these constraints replace the original ones, which may name node IDs, addresses or CPU architectures.
  std::optional<std::vector<std::string>> constraints = {};
};

/// WantedImage names an image that a service needs.
struct WantedImage {
  /// The stack file has this reference.
  std::string written;
  /// This reference has a tag and no digest, because `docker save` does not keep digests.
  std::string tagged;
};

/// Probe describes the HTTP request of --probe.
struct Probe {
  /// The value is sent as the Host header. If it is empty, the node's address is sent.
  std::string host;
  int port = 0;
  std::string path;
  /// If true, the routing mesh opens the port on every node. Otherwise only nodes with a task have it.
  bool on_mesh = true;
  bool is_https = false;
};

/// RehearsedApplication holds everything that is needed to deploy and test the application.
struct RehearsedApplication {
  std::vector<Deployment> deployments;
  std::vector<ExternalObject> externals;
  std::vector<ApplicationService> services;
  std::vector<WantedImage> images;
  /// Each node gets a copy of these files and folders, which are collected from all PlannedMount::copy_of.
  std::vector<std::string> copied;
  /// All tasks together are expected to need this many bytes.
  std::int64_t memory = 0;

  std::optional<Probe> probe;
  /// The shell commands of --write and --read are either both set or both empty.
  std::string write, read;
  /// A program may take this many seconds from its start to its first answer (--wait). After a failure, a drill first
  /// waits for Swarm to replace the tasks, and then up to this long for the clients to get answers. Below, "the wait"
  /// means both.
  double wait_s = 0;

  /// If true, the user named no drills, so the planned ones are only candidates. The rehearsal looks where the tasks
  /// run, and picks drills until each service with `is_drill_target` has lost a task. If false, all drills run in
  /// order.
  bool chooses_drills = false;

  bool has_clients() const { return probe || !write.empty(); }
};

/// ApplicationPrediction holds the report's prediction for one drill.
struct ApplicationPrediction {
  /// The state says whether the application works, recovers by itself, has an unknown outcome, may stop, or stops. The
  /// values compare in this order.
  application::State state = application::State::unknown;
  /// Swarm should start the lost tasks of needed services on other nodes within this many seconds. The value is nullopt
  /// if the report predicts no such time.
  std::optional<double> restart_s = {};
  /// If true, a data cluster loses a member, and may pause for an election.
  bool may_fail_over = false;

  /// Returns true if the report guarantees that the application keeps working or recovers by itself.
  bool promised() const { return state <= application::State::recovers; }
};

/// ClientSeen summarises the requests of one client in a drill.
struct ClientSeen {
  int sent = 0;
  int failed = 0;
  /// The longest gap is the longest time without a successful answer, in seconds.
  double longest_gap_s = 0;
  /// If true, requests still failed at the end of the wait, before the lost nodes returned.
  bool fails_at_end = false;
  /// `last_failure` describes the last failure, such as "status 502".
  std::string last_failure = {};
  /// `missed_in_gap` counts the requests that failed in the longest gap, or waited through it.
  int missed_in_gap = 0;
  /// The resolution of the measurement is the longest time from one request to the next, in seconds.
  double resolution_s = 0;
};

/// WritesSeen counts the writes of one drill, together with those that are still stored from earlier drills.
struct WritesSeen {
  int acknowledged = 0;
  /// `lost` counts the acknowledged writes that are gone. Nullopt means that the writes could not be read.
  std::optional<int> lost = {};
  /// If true, no write from before the failure is left.
  bool all_earlier_lost = false;
  /// `read_failure` describes the last failure of --read.
  std::string read_failure = {};
};

/// ServiceHit says that a service lost `tasks_lost` of the `tasks` that it had before a drill. Both numbers are 0 if
/// the drill is a rolling update.
struct ServiceHit {
  std::string name;
  int tasks_lost = 0;
  int tasks = 0;
};

/// ApplicationSeen records the effects of a drill on the application. Services are named as in
/// ApplicationService::name.
struct ApplicationSeen {
  /// Summarises the HTTP requests. The value is set if --probe was given.
  std::optional<ClientSeen> requests = {};
  /// Summarises the runs of the --write command. The value is set if --write was given.
  std::optional<ClientSeen> writer = {};
  /// Says how many of the acknowledged writes were missing when they were read back.
  std::optional<WritesSeen> writes = {};
  /// These services lost a task, or were updated by the drill.
  std::vector<ServiceHit> hit = {};
  /// These services of `hit` are needed, and lost all their tasks. They may have got new ones afterwards.
  std::vector<std::string> interrupted = {};
  /// These needed services still had no task at the end of the wait.
  std::vector<std::string> without_task = {};
  /// These services have local data, and started on another node without it.
  std::vector<std::string> moved_data = {};
  /// Swarm took this many seconds from the failure to start all tasks that it could place. The time is measured only if
  /// `interrupted` is not empty and ApplicationPrediction::promised() is true.
  std::optional<double> restarted_s = {};
  /// If true, the application answered again once all nodes were back.
  bool came_back = true;
  /// `update_failure` says why a rolling update did not complete, and is empty otherwise.
  std::string update_failure = {};
  /// If true, the last answer to the probe was a redirect.
  bool redirected = false;
  /// If true, the machine was so busy that its load may have caused pauses and delays.
  bool machine_busy = false;

  /// Returns the client whose request counts are reported: the probe if there is one, or else the writer.
  const std::optional<ClientSeen>& main_client() const { return requests ? requests : writer; }
};

}  // namespace planner::drills
