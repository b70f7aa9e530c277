#pragma once
// A service, whether it comes from a spec, a compose file, a stack file or a running Swarm.
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/model/derived_facts.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/base/model/value.hpp"
#include "planner/base/text/source_range.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::model {

/// An environment variable, a label or an option. The value is missing if only the name is given.
struct Pair {
  Text name{}, value{};

  /// A variable that is only named, or is empty, shows nothing about its service.
  bool has_value() const { return !value->empty() || value.withheld; }
};

struct PortMapping {
  Value<int> target{};
  Value<int> published{};                     // missing: Swarm chooses one
  Text protocol = Text::with_default("tcp");  // tcp, udp, sctp
  Text mode = Text::with_default("ingress");  // ingress, host
  int count = 1;  // of published ports: more than one for a range, which starts at `published`
  text::SourceRange where{};
  bool may_be_public = false;  // The user has written the address 0.0.0.0, which the stack itself does not have.

  bool is_host() const { return mode == "host"; }
  int last_published() const { return *published + count - 1; }
  /// True if it depends on the default of a variable which ports of the nodes are taken.
  bool is_assumed() const { return published.is_assumed() || protocol.is_assumed() || mode.is_assumed(); }
  bool has_variable() const;
  bool is_open() const { return target.is_open() || published.is_open() || protocol.is_open() || mode.is_open(); }
  /// Firewalls are planned only for such ports, and load balancers and DNS checks only for those of TCP.
  bool is_fixed() const { return published && !has_variable(); }
  bool is_fixed_tcp() const { return is_fixed() && protocol == "tcp"; }
};

struct Mount {
  Text type = Text::with_default("volume");  // volume, bind, tmpfs, npipe, cluster
  Text source{};                             // a volume or a path on the node; empty for a tmpfs or an anonymous volume
  Text target{};
  Value<bool> read_only{};
  std::string short_form{};                   // the whole entry, if it is written as "data:/var/lib/data:ro"
  std::vector<std::string> options{};         // of the short form: "ro", "nocopy"
  std::vector<yaml::YamlField> other_keys{};  // of the long form: bind, volume, tmpfs and consistency
  text::SourceRange where{};
  Text source_before_join{};  // Joining stacks replaces the key in `source` with the name that Docker uses.
  std::shared_ptr<const text::OpenText> open{};  // of the whole entry, if it was written in the short form
};

/// A secret or config that a service uses.
struct FileGrant {
  Text source{};
  Text target{};  // missing: the source
  Text uid{}, gid{};
  Value<int> mode{};  // permission bits
  text::SourceRange where{};
  Text source_before_join{};  // as in Mount
};

/// A network that a service joins.
struct Attachment {
  Text name{};
  std::vector<Text> aliases{};
};

struct Healthcheck {
  std::vector<Text> test{};                    // ["CMD", …], ["CMD-SHELL", …] or ["NONE"]
  Text interval{}, timeout{}, start_period{};  // Docker durations
  Value<int> retries{};
};

struct GenericResource {
  Text kind{};
  Count amount{};
};

struct Resources {
  Value<double> cpus{};
  Count memory{};                          // bytes
  Count pids{};                            // limits only
  std::vector<GenericResource> generic{};  // reservations only

  std::int64_t nano_cpus() const;
  /// The generic resources whose kind and amount are known.
  std::vector<std::pair<std::string, std::int64_t>> generic_amounts() const;
  bool has_variable() const;
};

struct RestartPolicy {
  Text condition{};  // none, on-failure, any
  Text delay{}, window{};
  Count max_attempts{};  // has the position of its key
  text::SourceRange where{};
};

/// Also of a rollback.
struct UpdatePolicy {
  Count parallelism{};
  Text delay{}, failure_action{}, monitor{}, order{};
  Value<double> max_failure_ratio{};
  text::SourceRange where{};
};

/// A table [services.NAME] of the spec in the language of Compose.
struct ComposeKeys {
  yaml::YamlValue tree{};  // It has the form of a service in a compose file, and positions in the spec.
  /// Maps a setting, such as "deploy.replicas", to the keys by which the spec writes it, such as "per_zone".
  std::map<std::string, std::vector<std::string>, std::less<>> written{};

  /// Returns true if the spec writes the setting with this key, directly in the table of the service.
  bool is_written_as(std::string_view setting, std::string_view key) const {
    const auto found = written.find(setting);
    return found != written.end() && found->second.size() == 1 && found->second.front() == key;
  }
};

struct Service {
  std::string name{};
  text::SourceRange where{};

  // What runs.
  Text image{};
  std::vector<Text> command{}, entrypoint{};
  bool command_is_shell = false;  // given as one string
  bool entrypoint_is_shell = false;
  std::vector<Pair> env{};
  Text working_dir{};  // only for the analysis: other_keys has it too, and stacks are written from there
  std::optional<Healthcheck> healthcheck{};
  Text stop_grace_period{};
  std::vector<PortMapping> ports{};
  std::vector<Text> local_ports{};     // Without a Swarm, only some addresses of its host have these: "8080:80".
  std::vector<Attachment> networks{};  // empty: the stack's default network
  std::vector<Mount> volumes{};
  std::vector<FileGrant> secrets{}, configs{};
  std::vector<std::string> depends_on{};  // services that `depends_on` and `links` name; Swarm ignores both
  std::vector<Text> awaited{};            // those of them that Compose lets finish first
  bool built = false;                     // Compose builds its image, which a deploy does not
  /// The keys of a stack file that have no field here, such as `user` and `logging`: a mapping, or null. A key that has
  /// a field is never in it. The services of a StackFile leave it null, because the file has their keys.
  yaml::YamlValue other_keys{};

  // How Swarm runs it: the keys below `deploy`.
  Text mode = Text::with_default("replicated");  // replicated, global, replicated-job, global-job
  Count replicas = Count::with_default(1);       // has the position of its key
  std::vector<Text> constraints{};
  std::vector<Text> preferences{};  // "node.labels.zone", outermost first
  Count max_per_node{};             // 0: no limit
  std::optional<Resources> reserve{}, limit{};
  std::optional<RestartPolicy> restart{};
  std::optional<UpdatePolicy> update{}, rollback{};
  Text endpoint_mode{};
  std::vector<Pair> labels{};

  // What only a spec can say. stackfile/swarm_terms.hpp converts it to constraints, preferences and parts.
  std::vector<Role> on{};           // runs on nodes of any of these roles
  std::vector<std::string> arch{};  // amd64, arm64 …; empty: any
  bool on_written = false;          // false: `on` is the default
  bool spread_written = false;      // false: `preferences` is the default
  bool per_zone = false;            // `replicas` counts in each zone
  bool strict_zone = false;
  bool edge = false;                        // also runs at every edge
  bool as_written = false;                  // its files are deployed as they are
  bool placeholder = false;                 // ours, because the spec has no services; never linted
  std::optional<std::vector<Text>> uses{};  // as written, with positions; it wins over the label swarmplan.uses
  std::shared_ptr<const ComposeKeys> compose_keys{};  // of its table in the spec; compose::read_compose reads them

  // Of a running Swarm that is known only in part.
  bool listed = false;             // only a table of its tasks has it: all but name, image and replicas is unknown
  bool placement_unknown = false;  // it is listed, or its placement depends on what the dump lacks of the nodes

  /// `name` is that of a service in this stack, such as shop for shop_web. It is the StackSource::prefix of its stack,
  /// or what a dump shows. service_origin.hpp has the name in the Swarm.
  std::string stack{};

  // Of a part of a service that is split into zones.
  std::string part_of{};   // the name of that service, which the part has as an alias
  bool per_place = false;  // others answer for it: the tasks of a lost place need not be replaced

  DerivedFacts derived{};

  /// Returns `Derive(*this)`, which is computed once. derived_facts.hpp says what it may read.
  template <auto Derive>
  const auto& fact() const {
    return derived.of<Derive>(*this);
  }

  bool is_global() const { return mode->starts_with("global"); }
  bool is_job() const { return mode->ends_with("-job"); }
  /// The number of replicas that the analysis uses: 1 if it is not known.
  int count() const;
  /// The name that the user wrote.
  const std::string& declared_name() const { return part_of.empty() ? name : part_of; }
  /// The node labels of `preferences`: "zone".
  std::vector<std::string> spread() const;
  /// The value of a label of the service; empty if it has none.
  std::string_view label(std::string_view key) const;
  /// Returns the key under `services`: "web" for shop_web.
  std::string key() const;
  /// Returns the same for `declared_name`.
  std::string declared_key() const;
  /// Returns the source as the service's own stack knows it: "data" for the volume shop_data of the stack shop.
  Text source_in_stack(const Mount& mount) const;
  Text source_in_stack(const FileGrant& grant) const;

  // Each of these is empty if the part that holds it is missing.
  const Resources& reserved() const;
  const Text& restart_condition() const;
  const Text& update_order() const;
};

// The labels that tell swarmplan about a service. The keys `uses`, `optional` and `data` of a spec set theirs.
inline constexpr std::string_view kUsesLabel = "swarmplan.uses", kOptionalLabel = "swarmplan.optional";
inline constexpr std::string_view kQuorumLabel = "swarmplan.quorum", kNeedsLabel = "swarmplan.needs";
inline constexpr std::string_view kDataLabel = "swarmplan.data", kProductLabel = "swarmplan.product";
inline constexpr std::string_view kOnceLabel = "swarmplan.once";  // "true": the service runs once, and must end with 0
inline constexpr std::string_view kDataValues[] = {"node", "zone", "region", "all", "disposable"};

/// The label with which `docker stack deploy` marks the services of a stack.
inline constexpr std::string_view kStackLabel = "com.docker.stack.namespace";

/// Returns true if the service has a job mode, or the label swarmplan.once=true.
bool is_run_once(const Service& service);

inline constexpr std::string_view kScheduledLabel = "swarmplan.scheduled";

/// Returns true if a label says that the service belongs to a scheduler such as swarm-cronjob, which sets its replicas
/// for each run.
bool is_scheduled(const Service& service);

/// The value of `deploy.mode`.
std::string mode_of(bool global, bool job);

/// The preference that spreads tasks over the values of a node label.
Text spread_over(const std::string& label, text::SourceRange where = {});

/// The number as an int, or the largest int if it does not fit.
int bounded(std::int64_t number);

std::vector<std::string> values_of(const std::vector<Text>& texts);

}  // namespace planner::model
