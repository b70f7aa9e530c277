// Sections about the whole cluster.
#include <array>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {
namespace {

constexpr std::string_view kTopologies[] = {"centralized", "decentralized"};
constexpr std::string_view kHostings[] = {"managed", "self"};
constexpr std::string_view kFailovers[] = {"automatic", "manual"};
constexpr std::string_view kUses[] = {"files", "builds", "deployments"};

bool is_swarm_id(std::string_view text) {
  constexpr std::size_t kLength = 25;
  return text.size() == kLength && text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789") == text.npos;
}

const Grammar kSwarmId{is_swarm_id, "the 25 letters and digits that docker info prints as ClusterID", "^[a-z0-9]{25}$"};

const Field kClusterFields[] = {
    field<&ClusterSpec::name>("name", Shape::text, "Name of the stack and the plan.",
                              {.fallback = "the file name without its extension", .grammar = &kClusterName}),
    field<&ClusterSpec::topology>("topology", Shape::text,
                                  "centralized: one Swarm; decentralized: every host of role service runs the whole "
                                  "stack on its own.",
                                  {.fallback = "inferred from the roles used", .choices = kTopologies}),
    field<&ClusterSpec::hostname>(
        "hostname", Shape::text, "Pattern for the host names of counted nodes.",
        {.fallback = "{zone}-{role}-{index}, inside a rack {rack}-{role}-{index}", .grammar = &kHostPattern}),
    field<&ClusterSpec::engine>("engine", Shape::text, "Lowest Docker Engine version in the Swarm.",
                                {.fallback = "unset", .grammar = &kVersion}),
    field<&ClusterSpec::swarm_id>("swarm_id", Shape::text,
                                  "The ClusterID that `docker info` prints on a manager. swarmplan and its scripts "
                                  "refuse to change any other Swarm. `extends` does not pass it on.",
                                  {.fallback = "unset", .grammar = &kSwarmId}),
    field<&ClusterSpec::autolock>("autolock", Shape::boolean,
                                  "Managers ask for the unlock key after each restart of Docker.",
                                  {.fallback = "false"}),
    field<&ClusterSpec::place_labels>("place_labels", Shape::boolean,
                                      "Label every node with its location and role. false: nodes have only the "
                                      "labels that this spec gives them, as in a Swarm that you labelled yourself. "
                                      "Services then spread over zones by default only if some node has that label.",
                                      {.fallback = "true"}),
    field<&ClusterSpec::labels>("labels", Shape::text_list_map,
                                "Labels for single nodes, also counted ones, by their host names: "
                                "\"etcd=true\" = [\"eu-a-worker-1\", \"eu-b-worker-1\"]."),
};
const Record kClusterRecord{
    "cluster", "The cluster as a whole.",
    R"([cluster]
name = "shop"
engine = "28.5")",
    kClusterFields};

const Field kDefaultsFields[] = {
    field<&DefaultsSpec::managers>("managers", Shape::record, "Defaults of managers.", {.record = &kDefaultRecord}),
    field<&DefaultsSpec::loadbalancer>("loadbalancer", Shape::record, "Defaults of load balancers.",
                                       {.record = &kDefaultRecord}),
    field<&DefaultsSpec::loadbalancers>("loadbalancers", Shape::record, "Another spelling of `loadbalancer`.",
                                        {.record = &kDefaultRecord}),
    field<&DefaultsSpec::workers>("workers", Shape::record, "Defaults of workers.", {.record = &kDefaultRecord}),
    field<&DefaultsSpec::services>("services", Shape::record, "Defaults of service hosts.",
                                   {.record = &kDefaultRecord}),
};
const Record kDefaultsRecord{
    "defaults", "Default values for the pools and nodes of each role.",
    R"([defaults]
managers = { memory = "4GiB" }
workers = { memory = "16GiB" })",
    kDefaultsFields};

void add_loss(void* object, Decoded&& value) {
  static_cast<LossSpec*>(object)->counts.push_back({std::move(value.key), {value.integer, value.where}});
}
const Field kLossCount{
    "KIND",   Shape::integer, "Number of nodes, zones or other failure domains that fail.", {.min = 1, .max = 1e6},
    add_loss, nullptr};
const Record kLossRecord{
    "loss", "Failures at the same time. The example loses one zone, and one node outside that zone.",
    R"([goals]
survive_together = [{ zone = 1, node = 1 }]  # needs more than three managers)",
    {}, &kLossCount};

/// "zone" stands for { zone = 1 }.
constexpr Extra kLosses{.min = 1, .max = 1e6, .shorthand_text = true};

const Field kGoalsFields[] = {
    field<&GoalsSpec::survive>("survive", Shape::integer_map,
                               "The managers keep their quorum after the loss of any N nodes, racks, zones, regions "
                               "or other failure domains: { zone = 1 }. Each key is checked separately.",
                               kLosses),
    field<&GoalsSpec::survive_together>("survive_together", Shape::records,
                                        "The managers keep their quorum if all of these fail at the same time.",
                                        {.record = &kLossRecord}),
    field<&GoalsSpec::application>(
        "application", Shape::integer_map,
        "Every component of the application works or recovers after such a loss: { zone = 1 }.", kLosses),
    field<&GoalsSpec::max_managers>("max_managers", Shape::integer, "Maximum number of managers.",
                                    {.min = 1, .max = 1e6}),
    field<&GoalsSpec::capacity>("capacity", Shape::integer_map,
                                "All tasks fit on the remaining nodes after such a loss: { zone = 1 }.", kLosses),
    field<&GoalsSpec::commit_latency>("commit_latency", Shape::duration,
                                      "Longest acceptable time to commit a change, with any manager as the leader.",
                                      {.min = 0}),
    field<&GoalsSpec::downtime>("downtime", Shape::duration,
                                "Longest acceptable expected time without a quorum of managers, per year.", {.min = 0}),
    field<&GoalsSpec::availability>("availability", Shape::number, "Minimum uptime of the application, such as 99.95.",
                                    {.unit = "percent", .min = 0, .max = 100}),
    field<&GoalsSpec::edges>("edges", Shape::integer_map,
                             "Every edge still has a home region after such a loss: { region = 1 }.", kLosses),
    field<&GoalsSpec::edge_rtt>("edge_rtt", Shape::duration,
                                "Longest acceptable round trip between an edge and the home that serves it.",
                                {.min = 0}),
};
const Record kGoalsRecord{
    "goals", "What the layout must achieve. A missed goal is an error. `\"zone\"` is short for `{ zone = 1 }`.",
    R"([goals]
survive = { zone = 1 }
application = { zone = 1 })",
    kGoalsFields};

const Field kFailureFields[] = {
    field<&FailureSpec::p>("p", Shape::number, "Unavailability: the fraction of time that it is down.",
                           {.min = 0, .max = 1}),
    field<&FailureSpec::mtbf>("mtbf", Shape::duration, "Mean time between failures.", {.unit = "seconds", .min = 0}),
    field<&FailureSpec::mttr>("mttr", Shape::duration, "Mean time to repair.", {.unit = "seconds", .min = 0}),
};

const Field kFailureOfLevel = field<&AvailabilitySpec::levels>(
    "KIND", Shape::record,
    "Applies to every node, rack, zone, region, group, or custom failure domain of this kind. `shared_storage` "
    "applies to each file server that is not a node.",
    {.record = &kFailureRecord});
const Field kAvailabilityFields[] = {
    field<&AvailabilitySpec::domains>("domains", Shape::record_map,
                                      "Applies to one custom failure domain, by its name in quotes.",
                                      {.record = &kFailureRecord}),
    field<&AvailabilitySpec::places>("places", Shape::record_map, "Applies to one location, by its name in quotes.",
                                     {.record = &kFailureRecord}),
};
const Record kAvailabilityRecord{
    "availability", "How often things fail. Anything without a figure never fails.",
    R"([availability]
node = { mtbf = "180d", mttr = "2h" }
zone = { p = 0.0001 })",
    kAvailabilityFields, &kFailureOfLevel};

const Field kLinkFields[] = {
    field<&LinkSpec::between>("between", Shape::texts, "Two or more locations; each pair is linked."),
    field<&LinkSpec::from>("from", Shape::text, "Centre of a star."),
    field<&LinkSpec::to>("to", Shape::texts, "Outer locations of a star."),
    field<&LinkSpec::rtt_ms>("rtt_ms", Shape::number_or_numbers,
                             "Round-trip time. A star also takes an array with one value for each location in `to`.",
                             {.unit = "milliseconds", .min = 0, .max = 1e6}),
    field<&LinkSpec::mtu>("mtu", Shape::integer, "Maximum packet size.", {.unit = "bytes", .min = 576, .max = 65535}),
    field<&LinkSpec::loss>("loss", Shape::number,
                           "The fraction of packets lost in each direction. Used by `rehearse --distance`.",
                           {.min = 0, .max = 1}),
    field<&LinkSpec::jitter_ms>("jitter_ms", Shape::number,
                                "A round trip takes up to this much longer. Used by `rehearse --distance`.",
                                {.unit = "milliseconds", .min = 0, .max = 1e4}),
    field<&LinkSpec::mbit>("mbit", Shape::number, "Bandwidth in each direction. Used by `rehearse --distance`.",
                           {.unit = "Mbit/s", .min = 0.1, .max = 1e6}),
    field<&LinkSpec::p>("p", Shape::number, "Unavailability: the fraction of time that the link is down.",
                        {.min = 0, .max = 1}),
    field<&LinkSpec::mtbf>("mtbf", Shape::duration, "Mean time between failures.", {.unit = "seconds", .min = 0}),
    field<&LinkSpec::mttr>("mttr", Shape::duration, "Mean time to repair.", {.unit = "seconds", .min = 0}),
};
const Record kLinkRecord{
    "link", "Private routing between locations. Without links, all locations reach each other.",
    R"([[links]]
between = ["eu.west.a", "eu.west.b", "eu.west.c"]
rtt_ms = 2)",
    kLinkFields};

constexpr std::string_view kVariableTimes[] = {"plan", "deploy"};
const Grammar kStackVariable{docker::is_variable_name, "the name of a variable, such as \"STACK_NAME\"",
                             "^[A-Za-z_][A-Za-z0-9_]*$"};

const Field kStackFields[] = {
    field<&StackSpec::compose>(
        "compose", Shape::text_or_texts,
        "Compose files that define the services, merged in this order; [services.NAME] places them.",
        {.grammar = &kNotEmpty}),
    field<&StackSpec::as_configs>(
        "as_configs", Shape::text_or_texts,
        "Files and folders whose bind mounts in the Compose files of every stack become configs, so that no node "
        "needs them. A file with a password becomes a secret.",
        {.grammar = &kNotEmpty}),
    field<&StackSpec::env_file>("env_file", Shape::text_or_texts,
                                "Values for the variables of every stack. A stack's own env_file wins. [] says "
                                "that a .env beside the Compose files is not meant.",
                                {.grammar = &kNotEmpty}),
    field<&StackSpec::on>(
        "on", Shape::text_or_texts,
        "The default of `on` for all services. If it has manager, the managers stay active beside workers.",
        {.fallback = "worker where the spec has workers, else manager", .choices = kRoles}),
    field<&StackSpec::name_variable>("name_variable", Shape::text,
                                     "A variable that holds the name of each stack in its files. It wins over the "
                                     "shell and the env files.",
                                     {.grammar = &kStackVariable}),
    field<&StackSpec::after>("after", Shape::text_or_texts,
                             "Stacks to deploy before the one that has the name of the cluster.",
                             {.grammar = &kClusterName}),
    field<&StackSpec::variables>("variables", Shape::text,
                                 "What a $ means in the services of the spec. plan: it is text. deploy: it starts a "
                                 "variable, which swarmplan deploy fills in.",
                                 {.fallback = "required if a $ makes a difference", .choices = kVariableTimes}),
    field<&StackSpec::shared>(
        "shared", Shape::text_or_texts,
        "Paths under which all nodes see the same files, because you mount network storage there.",
        {.grammar = &kAbsolutePath}),
};
const Record kStackRecord{
    "stack", "Where the services come from, and the storage that their nodes share.",
    R"([stack]
compose = "compose.yaml"
variables = "deploy")",
    kStackFields};

const Field kNamedStackFields[] = {
    field<&NamedStackSpec::files>("files", Shape::text_or_texts,
                                  "Stack files that are checked and deployed as written, as by docker stack deploy -c.",
                                  {.grammar = &kNotEmpty}),
    field<&NamedStackSpec::compose>("compose", Shape::text_or_texts,
                                    "Compose files, which the plan converts and spreads. Not with `files`.",
                                    {.grammar = &kNotEmpty}),
    field<&NamedStackSpec::as_configs>("as_configs", Shape::text_or_texts,
                                       "More paths, for this stack. Requires `compose`.", {.grammar = &kNotEmpty}),
    field<&NamedStackSpec::services>("services", Shape::record_map, "As [services.NAME]. Not with `files`.",
                                     {.grammar = &kServiceName, .record = &kServiceRecord}),
    field<&NamedStackSpec::env_file>("env_file", Shape::text_or_texts,
                                     "Values for the variables of this stack. --env-file wins.",
                                     {.grammar = &kNotEmpty}),
    field<&NamedStackSpec::name_variable>("name_variable", Shape::text, "A variable that holds its name in its files.",
                                          {.grammar = &kStackVariable}),
    field<&NamedStackSpec::after>("after", Shape::text_or_texts,
                                  "Stacks to deploy first, besides those whose networks this one joins.",
                                  {.grammar = &kClusterName}),
    field<&NamedStackSpec::optional>("optional", Shape::boolean, "The goals do not cover this stack.",
                                     {.fallback = "false"}),
};
const Record kNamedStackRecord{
    "stacks",
    "One of several stacks, under its name in Docker. Without `files`, it also takes the tables `networks`, "
    "`volumes`, `secrets` and `configs` of Compose.",
    R"([stacks.shop]
compose = "compose.yaml"

[stacks.monitoring]
files = "monitoring.yml"
optional = true)",
    kNamedStackFields};

const Field kNetworkFields[] = {
    field<&NetworkSpec::address_pool>(
        "address_pool", Shape::text_or_texts,
        "Address ranges for overlay networks. Set at init; cannot be changed later.",
        {.fallback = "10.0.0.0/8, or the next private network without a node in it", .grammar = &kCidr}),
    field<&NetworkSpec::mask>("mask", Shape::integer, "Prefix length of each overlay network.",
                              {.fallback = "24", .unit = "bits", .min = 1, .max = 29}),
    field<&NetworkSpec::data_path_port>("data_path_port", Shape::integer, "UDP port for overlay traffic.",
                                        {.fallback = "4789", .min = 1024, .max = 49151}),
    field<&NetworkSpec::mtu>("mtu", Shape::integer, "Maximum packet size of the network that carries the overlays.",
                             {.fallback = "1500", .unit = "bytes", .min = 576, .max = 65535}),
    field<&NetworkSpec::wireguard_port>(
        "wireguard_port", Shape::integer,
        "UDP port on which the nodes reach each other through WireGuard tunnels, from `public` to `public` address. "
        "`address` is then a node's address inside the tunnels. Without it, swarmplan plans no tunnels.",
        {.min = 1, .max = 65535}),
    field<&NetworkSpec::own_balancer>(
        "own_balancer", Shape::boolean,
        "You run a proxy on the load balancers, outside the Swarm, that forwards requests to the services.",
        {.fallback = "false"}),
    field<&NetworkSpec::proxy_protocol>(
        "proxy_protocol", Shape::integer_or_integers,
        "Published TCP ports on which the generated HAProxy sends the client's address with the PROXY protocol. The "
        "proxy behind it must accept that, and NEXT.md lists the addresses to trust.",
        {.fallback = "none", .min = 1, .max = 65535}),
    field<&NetworkSpec::ssh_from>("ssh_from", Shape::text_or_texts,
                                  "Networks from which the nodes accept ssh; the firewall refuses all others.",
                                  {.fallback = "every address", .grammar = &kNetwork}),
    field<&NetworkSpec::ssh_keys>("ssh_keys", Shape::text_or_texts,
                                  "Public keys, as in id_ed25519.pub, that cloud-init.yaml gives to ssh_user.",
                                  {.fallback = "the keys that the provider installs", .grammar = &kPublicKey}),
    field<&NetworkSpec::ssh_user>("ssh_user", Shape::text, "The user as whom swarmplan and its scripts log in.",
                                  {.fallback = "swarm if there are ssh_keys, else as ssh is configured",
                                   .grammar = &kUserName}),
    field<&NetworkSpec::dispatcher_heartbeat>(
        "dispatcher_heartbeat", Shape::duration,
        "Period of the heartbeat that each node sends to a manager. A node is down after three missed heartbeats.",
        {.fallback = "5s", .min = 1, .max = 3600}),
    field<&NetworkSpec::heartbeat_rtts>("heartbeat_rtts", Shape::number,
                                        "Warn when fewer of the longest round trips than this fit into a dispatcher "
                                        "heartbeat. Real engines needed 5; the default leaves a margin.",
                                        {.fallback = "10", .min = 1, .max = 1e6}),
};
const Record kNetworkRecord{"network", "Options of `docker swarm init`, tunnels, firewall and load balancers.",
                            R"([network]
address_pool = "10.77.0.0/16"
mtu = 1450
ssh_user = "deploy")",
                            kNetworkFields};

const Field kCheckFields[] = {
    field<&CheckSpec::path>("path", Shape::text, "HTTP path to request. It must answer with status 200.",
                            {.fallback = "a TCP connection is enough", .grammar = &kUrlPath}),
    field<&CheckSpec::port>("port", Shape::integer, "Port to check; 443 means HTTPS.",
                            {.fallback = "443, 80 or the lowest published port", .min = 1, .max = 65535}),
    field<&CheckSpec::interval>("interval", Shape::duration, "Time between checks.",
                                {.fallback = "10s", .min = 1, .max = 86400}),
    field<&CheckSpec::timeout>("timeout", Shape::duration, "Time after which a check fails.",
                               {.fallback = "10s", .min = 1, .max = 86400}),
    field<&CheckSpec::threshold>("threshold", Shape::integer, "Number of consecutive failures after which it is down.",
                                 {.fallback = "3", .min = 1, .max = 1000}),
};
const Record kCheckRecord{
    "check", "Health check of a load balancer.",
    R"([dns]
zone = "shop.example"
check = { path = "/health", port = 443 })",
    kCheckFields};

std::string override_from(void* object, const Decoded& value) {
  static_cast<DnsOverrideSpec*>(object)->first = value.texts;
  return {};
}
const Field kDnsOverrideFields[] = {
    field<&DnsOverrideSpec::first>("first", Shape::texts, "Regions, or groups of regions.", {.required = true}),
};
const Record kDnsOverrideRecord{
    "override", "The regions that answer first: an array, or this table.",
    R"([dns]
zone = "shop.example"
overrides = { FR = { first = ["eu.west"] } })",
    kDnsOverrideFields, nullptr, override_from};

const Field kDnsFields[] = {
    field<&DnsSpec::domain>("domain", Shape::text, "A name that clients resolve, in addition to `records`.",
                            {.grammar = &kZoneName}),
    field<&DnsSpec::zone>("zone", Shape::text, "DNS zone that holds the records.",
                          {.fallback = "`domain`", .grammar = &kZoneName}),
    field<&DnsSpec::records>("records", Shape::text_or_texts, "Names that clients resolve.",
                             {.fallback = "www, unless there is a `domain`", .grammar = &kDnsName}),
    field<&DnsSpec::domains>("domains", Shape::text_map,
                             "Domains of your users, each with the region that runs its requests, or \"nearest\": "
                             "{ \"shop.example\" = \"nearest\" }. Only with edges."),
    field<&DnsSpec::overrides>(
        "overrides", Shape::record_map,
        "Regions that answer a country, continent or network before the nearest ones: { FR = "
        "[\"eu.par\"], africa = [\"eu\"], \"203.0.113.0/24\" = [\"us.iad\"] }. The others follow by "
        "distance; for a network, by distance from the first.",
        {.record = &kDnsOverrideRecord, .shorthand_texts = true}),
    field<&DnsSpec::users>("users", Shape::integer_map,
                           "Where your users are: shares of countries and continents, { DE = 6, north-america = 3 }. A "
                           "country counts once, with the narrowest name.",
                           {.fallback = "as many in each country as use the internet there", .min = 1, .max = 1e6}),
    field<&DnsSpec::requests>("requests", Shape::integer, "Requests per second of all users at the busiest time.",
                              {.fallback = "unknown, so the load is not checked", .min = 1, .max = 1e12}),
    field<&DnsSpec::ttl>("ttl", Shape::integer, "How long a client may cache an answer.",
                         {.fallback = "60", .unit = "seconds", .min = 0, .max = 2147483647}),
    field<&DnsSpec::providers>("providers", Shape::text_or_texts,
                               "DNS servers and providers to write configuration for.",
                               {.fallback = "all", .also = "provider"}),
    field<&DnsSpec::servers>("servers", Shape::text_or_texts,
                             "Your own DNS servers for the zone, each by public address or name.",
                             {.fallback = "a load balancer in each of up to three regions", .grammar = &kServerName}),
    field<&DnsSpec::caa>(
        "caa", Shape::text_or_texts,
        "Certificate authorities that may issue certificates for names in the zone, as in CAA records: "
        "letsencrypt.org.",
        {.fallback = "any, without CAA records", .grammar = &kZoneName}),
    field<&DnsSpec::check>("check", Shape::record, "Health check.", {.record = &kCheckRecord}),
};
const Record kDnsRecord{
    "dns", "Sends clients to the nearest load balancer; `swarmplan dns resolve` prints which one.",
    R"([dns]
zone = "shop.example"
records = ["www", "api"])",
    kDnsFields};

const Field kStorageFields[] = {
    field<&StorageSpec::driver>(
        "driver", Shape::text,
        "Provider of the object storage. s3-compatible: any S3 endpoint, including your own. local: "
        "the disk of the node that runs the task.",
        {.fallback = "unset", .choices = catalogue::storage_driver_names()}),
    field<&StorageSpec::bucket>("bucket", Shape::text, "Name of the bucket.",
                                {.fallback = "a variable at deploy time"}),
    field<&StorageSpec::regions>("regions", Shape::text_or_texts,
                                 "Provider regions that hold the data; the first one takes the writes.",
                                 {.fallback = "one", .also = "region"}),
    field<&StorageSpec::endpoint>("endpoint", Shape::text,
                                  "Address. Required for r2 and s3-compatible. `{bucket}` in its host name stands "
                                  "for the bucket, as in `https://{bucket}.example`.",
                                  {.fallback = "the driver's own"}),
    field<&StorageSpec::uses>("uses", Shape::texts, "What is stored there.",
                              {.fallback = "files, builds and deployments", .choices = kUses}),
};
const Record kStorageRecord{
    "storage", "Where files are stored.",
    R"([storage]
driver = "s3"
bucket = "shop-files")",
    kStorageFields};

const Field kDatabaseFields[] = {
    field<&DatabaseSpec::engine>("engine", Shape::text, "Database engine.",
                                 {.fallback = "unset", .choices = catalogue::database_engine_names()}),
    field<&DatabaseSpec::hosting>("hosting", Shape::text, "managed: a provider runs it; self: you run it.",
                                  {.fallback = "unset", .choices = kHostings}),
    field<&DatabaseSpec::regions>("regions", Shape::text_or_texts,
                                  "Zones or regions that hold the data; the first one has the primary.",
                                  {.fallback = "one region, which is not checked", .also = "region"}),
    field<&DatabaseSpec::failover>(
        "failover", Shape::text,
        "automatic: a standby takes over by itself when the primary is lost; manual: the database stops with it.",
        {.fallback = "unknown", .choices = kFailovers}),
    field<&DatabaseSpec::backups>("backups", Shape::text_or_texts, "Regions that hold its backups."),
    field<&DatabaseSpec::host>("host", Shape::text, "Address of the database.",
                               {.fallback = "a variable at deploy time"}),
    field<&DatabaseSpec::port>("port", Shape::integer, "Port of the database.",
                               {.fallback = "the engine's usual one", .min = 1, .max = 65535}),
    field<&DatabaseSpec::user>("user", Shape::text, "User name. The password is always a variable at deploy time.",
                               {.fallback = "a variable at deploy time"}),
};
const Record kDatabaseRecord{
    "database", "Where database records are stored.",
    R"([database]
engine = "postgresql"
hosting = "managed"
regions = ["eu.west.a", "eu.west.b"]
failover = "automatic")",
    kDatabaseFields};

const Field kQuorumFields[] = {
    field<&QuorumSpec::services>("services", Shape::text_or_texts,
                                 "Services of the stack. Every task of these services is a member."),
    field<&QuorumSpec::members>("members", Shape::texts,
                                "Members outside the stack: a location or host for each vote. Repeat a location that "
                                "has several."),
    field<&QuorumSpec::needs>("needs", Shape::integer,
                              "Number of members that must be up. 1 says that these services are not a quorum.",
                              {.fallback = "a majority", .min = 1, .max = 1e6}),
};
const Record kQuorumRecord{
    "quorum",
    "Members of which a certain number must be up, such as the servers of etcd. It replaces what swarmplan assumes of "
    "these services.",
    R"([quorums.etcd]
members = ["eu.west.a", "eu.west.b", "eu.west.c"])",
    kQuorumFields};

std::string residency_from(void* object, const Decoded& value) {
  static_cast<ServiceResidencySpec*>(object)->data = value.texts;
  return {};
}
const Field kServiceResidencyFields[] = {
    field<&ServiceResidencySpec::data>("data", Shape::texts, "Where it may keep data.", {.required = true}),
    field<&ServiceResidencySpec::because>("because", Shape::text,
                                          "Why it may keep data outside `data` of [residency]. Required in that case.",
                                          {.grammar = &kNotEmpty}),
};
const Record kServiceResidencyRecord{
    "residency of a service", "Where one service or data store may keep data: an array of locations, or this table.",
    R"([services.web]
image = "nginx:1.27"

[residency]
services.web = { data = ["eu.west"] })",
    kServiceResidencyFields, nullptr, residency_from};

const Field kResidencyFields[] = {
    field<&ResidencySpec::data>("data", Shape::texts, "Regions or other locations where data may be.",
                                {.fallback = "required unless another key names locations"}),
    field<&ResidencySpec::logs>("logs", Shape::texts,
                                "Locations where logs may be. Docker keeps them on the node that runs the task, unless "
                                "a log driver sends them away.",
                                {.fallback = "those of `data`, and only logs that are sent away are checked"}),
    field<&ResidencySpec::users>(
        "users", Shape::text_or_texts,
        "Countries and continents whose users' requests may end in the locations of `data` only: DNS "
        "gives them no other region, even if none of these is left.",
        {.fallback = "none: DNS knows distances only"}),
    field<&ResidencySpec::services>("services", Shape::record_map, "Services with their own locations, by name.",
                                    {.record = &kServiceResidencyRecord, .shorthand_texts = true}),
    field<&ResidencySpec::volumes>("volumes", Shape::record_map, "The same for volumes, by name.",
                                   {.record = &kServiceResidencyRecord, .shorthand_texts = true}),
    field<&ResidencySpec::stores>("stores", Shape::record_map,
                                  "The same for `storage`, `database` and `backups`: the buckets of [storage], the "
                                  "regions of [database] and its backups.",
                                  {.record = &kServiceResidencyRecord, .shorthand_texts = true}),
};
const Record kResidencyRecord{
    "residency", "Where data may be.",
    R"([residency]
data = ["eu"])",
    kResidencyFields};

constexpr std::string_view kSelectDoc = "Rules to turn on: names of rules or of groups, such as practice, or all.";
constexpr std::string_view kIgnoreDoc =
    "Rules to turn off, in the same way. A rule's own name counts more than its group.";
constexpr std::string_view kSeverityDoc =
    "Severity of the findings of a rule or group: { port-clash = \"error\" }, one of error, warning, info.";

const Field kLintPathsFields[] = {
    field<&LintPathsSpec::files>("files", Shape::texts,
                                 "Patterns as in .gitignore, relative to the folder of this file; a pattern with ! in "
                                 "front takes files out again.",
                                 {.grammar = &kNotEmpty, .required = true}),
    field<&LintPathsSpec::select>("select", Shape::text_or_texts, kSelectDoc),
    field<&LintPathsSpec::ignore>("ignore", Shape::text_or_texts, kIgnoreDoc),
    field<&LintPathsSpec::severity>("severity", Shape::text_map, kSeverityDoc),
};
const Record kLintPathsRecord{
    "paths", "Settings for some files. They win over those for all files, later ones over earlier ones.",
    R"([[lint.paths]]
files = ["legacy/"]
ignore = ["all"])",
    kLintPathsFields};

const Field kLintFields[] = {
    field<&LintSpec::select>("select", Shape::text_or_texts, kSelectDoc, {.fallback = "all but practice"}),
    field<&LintSpec::ignore>("ignore", Shape::text_or_texts, kIgnoreDoc),
    field<&LintSpec::severity>("severity", Shape::text_map, kSeverityDoc),
    field<&LintSpec::exclude>(
        "exclude", Shape::text_or_texts,
        "Files and folders that are skipped when a folder is searched: patterns as in .gitignore.",
        {.grammar = &kNotEmpty}),
    field<&LintSpec::paths>("paths", Shape::record_or_records, "Settings for some files: [[lint.paths]].",
                            {.record = &kLintPathsRecord}),
};
const Record kLintRecord{
    "lint",
    "What `swarmplan lint` reports. In a spec, it applies to all files that are checked with it. In swarmplan.toml, "
    "it applies to all files below that folder.",
    R"([lint]
select = ["practice"]
severity = { port-clash = "warning" })",
    kLintFields};

const Field kSpecFields[] = {
    field<&Spec::extends>("extends", Shape::text,
                          "Another spec that this one adds to. Tables are merged, and other values are replaced.",
                          {.grammar = &kNotEmpty}),
    field<&Spec::cluster>("cluster", Shape::record, "The cluster as a whole.", {.record = &kClusterRecord}),
    field<&Spec::defaults>("defaults", Shape::record, "Default values for the pools and nodes of each role.",
                           {.record = &kDefaultsRecord}),
    field<&Spec::goals>("goals", Shape::record, "What the layout must achieve.", {.record = &kGoalsRecord}),
    field<&Spec::domains>(
        "domains", Shape::text_list_map,
        "Custom failure domains, such as a shared power supply: NAME = [locations or hosts]. To group several, put "
        "them in a table [domains.KIND]."),
    field<&Spec::availability>("availability", Shape::record, "How often things fail.",
                               {.record = &kAvailabilityRecord}),
    field<&Spec::links>("links", Shape::record_or_records, "Private routing.", {.record = &kLinkRecord}),
    field<&Spec::services>("services", Shape::record_map, "What runs: one table for each service.",
                           {.grammar = &kServiceName, .record = &kServiceRecord}),
    field<&Spec::stack>("stack", Shape::record, "Where the services come from, and the storage that their nodes share.",
                        {.record = &kStackRecord}),
    field<&Spec::stacks>("stacks", Shape::record_map, "Several stacks: one table for each.",
                         {.grammar = &kClusterName, .record = &kNamedStackRecord}),
    field<&Spec::network>("network", Shape::record, "Options of `docker swarm init`.", {.record = &kNetworkRecord}),
    field<&Spec::latency>(
        "latency", Shape::number_table,
        "Measured round-trip times: \"eu.west\" = { \"us.east\" = 80 }. The same in both directions.",
        {.unit = "milliseconds", .min = 0, .max = 1e6}),
    field<&Spec::dns>("dns", Shape::record, "Sends clients to the nearest load balancer.", {.record = &kDnsRecord}),
    field<&Spec::storage>("storage", Shape::record, "Where files are stored.", {.record = &kStorageRecord}),
    field<&Spec::database>("database", Shape::record, "Where database records are stored.",
                           {.record = &kDatabaseRecord}),
    field<&Spec::quorums>("quorums", Shape::record_map, "Data quorums: one table for each.",
                          {.grammar = &kServiceName, .record = &kQuorumRecord}),
    field<&Spec::residency>("residency", Shape::record, "Where data may be.", {.record = &kResidencyRecord}),
    field<&Spec::lint>("lint", Shape::record, "What `swarmplan lint` reports.", {.record = &kLintRecord}),
};

}  // namespace

const Record kFailureRecord{
    "failure", "Either p, or mtbf and mttr.",
    R"([eu.west]
availability = { mtbf = "2y", mttr = "4h" })",
    kFailureFields, nullptr, nullptr, true};
const Record kSpecRecord{
    "spec",
    "The sections of a spec. `[networks]`, `[volumes]`, `[secrets]` and `[configs]` mean the same as in a Compose "
    "file. Any other top-level table is a zone, region or group. The keys of `[cluster]`, `[goals]`, `[stack]` and "
    "`[network]`, and `domain` of `[dns]`, may also stand before the first table, or in `[cluster]`.",
    R"(extends = "base.toml"

[domains]
power-1 = ["eu.west.a", "eu.west.b"])",
    kSpecFields};

}  // namespace planner::layout
