// Places, pools and named machines.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/size_limits.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {
namespace {

constexpr std::string_view kAvailabilities[] = {"active", "pause", "drain"};
constexpr std::string_view kDefaultTables[] = {"managers", "workers"};
constexpr std::string_view kPlaceKinds[] = {"edge"};
constexpr std::string_view kSystems[] = {"linux", "windows"};

/// A string is a pool of one machine, which has that address or that host name.
std::string pool_from(void* object, const Decoded& value) {
  PoolSpec& pool = *static_cast<PoolSpec*>(object);
  pool.count = {value.text.empty() ? value.integer : 1, value.where};
  if (value.text.empty()) return {};
  if (is_address(value.text))
    pool.address = {{value.text, value.where}};
  else if (is_host_name(value.text) && value.text.find_first_not_of("0123456789.") != std::string::npos)
    pool.hostname = {value.text, value.where};
  else
    return fmt::format("\"{}\" is neither an IP address nor a host name", value.text);
  return {};
}

constexpr Field kCpus = field<&PoolSpec::cpus>("cpus", Shape::number, "Processors of each node.",
                                               {.fallback = "unbounded", .min = 0.001, .max = 1e5});
constexpr Field kMemory = field<&PoolSpec::memory>("memory", Shape::size, "Memory of each node.",
                                                   {.fallback = "unbounded", .unit = "bytes", .min = 1});
constexpr Field kArch = field<&PoolSpec::arch>("arch", Shape::text, "Processor architecture, such as amd64 or arm64.",
                                               {.fallback = "any", .grammar = &kArchitecture});
constexpr Field kOs = field<&PoolSpec::os>("os", Shape::text, "Operating system. The scripts of a plan need linux.",
                                           {.fallback = "linux", .choices = kSystems});
constexpr Field kGeneric = field<&PoolSpec::generic>(
    "generic", Shape::integer_map, "Generic resources of each node: { gpu = 2 }.", {.min = 0, .max = 1e9});
constexpr Field kInstanceType = field<&PoolSpec::instance_type>(
    "instance_type", Shape::text, "The provider's name for the kind of machine. `swarmplan machines` passes it on.",
    {.grammar = &kNotEmpty});
constexpr Field kLabels = field<&PoolSpec::labels>("labels", Shape::text_map, "Node labels: { disk = \"ssd\" }.");
constexpr Field kAvailability = field<&PoolSpec::availability>(
    "availability", Shape::text,
    "active: runs tasks; pause: keeps its tasks and gets no new ones; drain: runs no tasks.",
    {.fallback = "active; drain for managers if the layout has workers, unless `on` under [stack] has manager",
     .choices = kAvailabilities});
constexpr Field kEngine =
    field<&PoolSpec::engine>("engine", Shape::text, "Docker Engine version.",
                             {.fallback = "engine of the location, else of [cluster]", .grammar = &kVersion});
constexpr Field kDomains =
    field<&PoolSpec::domains>("domains", Shape::texts, "Custom failure domains that these nodes belong to.");
constexpr Field kWeight = field<&PoolSpec::weight>(
    "weight", Shape::integer,
    "Of a load balancer: the share of its region's clients that DNS sends to it, compared with the others there.",
    {.fallback = "1", .min = 1, .max = 100});
constexpr Field kRequests = field<&PoolSpec::requests>(
    "requests", Shape::integer, "Requests per second that each node can answer, or pass on as a load balancer.",
    {.fallback = "unknown, so the load is not checked", .min = 1, .max = 1e9});
constexpr Field kPattern = field<&PoolSpec::hostname>("hostname", Shape::text, "Pattern of the host names.",
                                                      {.fallback = "hostname of [cluster]", .grammar = &kHostPattern});

const Field kDefaultFields[] = {kPattern,  kInstanceType, kCpus,   kMemory,       kArch,   kOs,
                                kRequests, kGeneric,      kLabels, kAvailability, kEngine, kDomains};

const Field kPoolFields[] = {
    field<&PoolSpec::count>("count", Shape::integer, "Number of nodes.",
                            {.fallback = "required unless min is set", .min = 0, .max = text::kMostNodes}),
    field<&PoolSpec::name>("name", Shape::text,
                           "Replaces the role in host names, so that the nodes of the pool are numbered separately.",
                           {.grammar = &kPlaceName}),
    field<&PoolSpec::min>("min", Shape::integer, "Lower limit of a pool that an autoscaler resizes.",
                          {.min = 0, .max = text::kMostNodes}),
    field<&PoolSpec::max>("max", Shape::integer, "Upper limit of a pool that an autoscaler resizes.",
                          {.min = 0, .max = text::kMostNodes}),
    field<&PoolSpec::match>("match", Shape::text,
                            "Selects the nodes of an autoscaled pool: a network of node addresses, or "
                            "engine.labels.KEY=VALUE.",
                            {.grammar = &kNotEmpty}),
    field<&PoolSpec::address>("address", Shape::texts, "Addresses that other nodes connect to, one for each node.",
                              {.grammar = &kAddress}),
    field<&PoolSpec::public_address>("public", Shape::texts, "Addresses that clients connect to, one for each node.",
                                     {.grammar = &kServerName}),
    kWeight,
    kRequests,
    kPattern,
    kInstanceType,
    kCpus,
    kMemory,
    kArch,
    kOs,
    kGeneric,
    kLabels,
    kAvailability,
    kEngine,
    kDomains,
};

const Field kMachineFields[] = {
    field<&PoolSpec::hostname>("hostname", Shape::text, "Unique host name of the node.",
                               {.grammar = &kHostName, .required = true, .also = "name"}),
    field<&PoolSpec::role>("role", Shape::text, "Role of the node.", {.choices = kRoles, .required = true}),
    field<&PoolSpec::defaults>("defaults", Shape::text,
                               "The table of [defaults] that describes this machine, for one that has changed its "
                               "role. The availability follows the role.",
                               {.fallback = "that of its role", .choices = kDefaultTables}),
    field<&PoolSpec::address>("address", Shape::text_or_texts, "Address that other nodes connect to.",
                              {.grammar = &kAddress, .also = "ip"}),
    field<&PoolSpec::public_address>(
        "public", Shape::text_or_texts,
        "Address that clients connect to, or one of IPv4 and one of IPv6. Tunnels and ssh use the first.",
        {.grammar = &kServerName}),
    kWeight,
    kRequests,
    kInstanceType,
    kCpus,
    kMemory,
    kArch,
    kOs,
    kGeneric,
    kLabels,
    kAvailability,
    kEngine,
    kDomains,
};

const Field kLocationFields[] = {
    field<&LocationSpec::lat>("lat", Shape::number, "Latitude.",
                              {.unit = "degrees", .min = -90, .max = 90, .required = true}),
    field<&LocationSpec::lon>("lon", Shape::number, "Longitude.",
                              {.unit = "degrees", .min = -180, .max = 180, .required = true}),
};
const Record kLocationRecord{
    "location", "Geographic coordinates.",
    R"([eu.west]
location = { lat = 53.3, lon = -6.3 })",
    kLocationFields};

constexpr Extra kPools{.record = &kPoolRecord, .shorthand_integer = true, .shorthand_text = true};

const Field kPlaceFields[] = {
    field<&PlaceSpec::location>("location", Shape::record, "Geographic coordinates.", {.record = &kLocationRecord}),
    field<&PlaceSpec::kind>("kind", Shape::text, "edge: close to users, stateless, outside the Swarm.",
                            {.fallback = "an ordinary location", .choices = kPlaceKinds}),
    field<&PlaceSpec::home>("home", Shape::texts, "Regions that an edge depends on, in failover order."),
    field<&PlaceSpec::labels>("labels", Shape::text_map, "Labels for all nodes in this location."),
    field<&PlaceSpec::availability>("availability", Shape::record, "How often the location fails.",
                                    {.record = &kFailureRecord}),
    field<&PlaceSpec::domains>("domains", Shape::texts,
                               "Custom failure domains that all nodes in this location belong to."),
    field<&PlaceSpec::endpoint>("endpoint", Shape::text,
                                "Address of a managed load balancer that serves every zone in this location.",
                                {.grammar = &kServerName}),
    field<&PlaceSpec::engine>("engine", Shape::text, "Docker Engine version of all nodes in this location.",
                              {.grammar = &kVersion}),
    field<&PlaceSpec::mtu>("mtu", Shape::integer, "Maximum packet size of its network. Not checked yet.",
                           {.unit = "bytes", .min = 576, .max = 65535}),
    field<&PlaceSpec::subnet>("subnet", Shape::text, "IP network that holds the `address` of each of its nodes.",
                              {.grammar = &kCidr}),
    field<&PlaceSpec::cpus>("cpus", Shape::number,
                            "Processors of each node in this location, unless its pool says otherwise.", kCpus.extra),
    field<&PlaceSpec::memory>("memory", Shape::size,
                              "Memory of each node in this location, unless its pool says otherwise.", kMemory.extra),
    field<&PlaceSpec::arch>("arch", Shape::text,
                            "Architecture of each node in this location, unless its pool says otherwise.", kArch.extra),
    field<&PlaceSpec::instance_type>("instance_type", Shape::text,
                                     "The provider's kind of machine in this location, unless a pool says otherwise.",
                                     kInstanceType.extra),
    field<&PlaceSpec::managers>("managers", Shape::record_or_records, "Managers: the members of the Raft group.",
                                kPools),
    field<&PlaceSpec::loadbalancer>("loadbalancer", Shape::record_or_records, "Load balancers.", kPools),
    field<&PlaceSpec::loadbalancers>("loadbalancers", Shape::record_or_records, "Another spelling of `loadbalancer`.",
                                     kPools),
    field<&PlaceSpec::workers>("workers", Shape::record_or_records, "Nodes that run services.", kPools),
    field<&PlaceSpec::services>("services", Shape::record_or_records,
                                "Hosts that each run the whole stack on their own (decentralized plans and edges).",
                                kPools),
    field<&PlaceSpec::nodes>("nodes", Shape::records, "Named machines, in addition to the counts.",
                             {.record = &kMachineRecord}),
};

}  // namespace

const Record kDefaultRecord{
    "role defaults", "Default values for pools and nodes.",
    R"([defaults.workers]
cpus = 4
memory = "16GiB")",
    kDefaultFields};
const Record kPoolRecord{
    "pool",
    "A set of identical nodes: a number, this table, or an array of such tables. In an array, a host name or an "
    "address stands for one node, as in `workers = [\"alpha\", \"10.0.0.12\"]`. One address needs no array.",
    R"([eu.west.d]
workers = [{ count = 2 }, { count = 1, name = "gpu", generic = { gpu = 1 }, labels = { gpu = "true" } }])",
    kPoolFields,
    nullptr,
    pool_from};
const Record kMachineRecord{
    "node", "One machine. It may also stand in `[[nodes]]` at the top level, with the keys `region` and `zone`.",
    R"([eu.west.d]
nodes = [{ hostname = "db-1", role = "worker", address = "10.0.4.11" }])",
    kMachineFields};
const Record kPlaceRecord{
    "place",
    "A table with nodes is a zone. A table of zones is a region, and a table of regions is a group, such as a "
    "continent. A zone may have racks, such as `[eu.west.a.racks.r1]`. All of these locations take the same keys. "
    "A zone may also stand on one line, as in `[az-1] managers = 1, workers = 10`, which `swarmplan fmt` turns into "
    "valid TOML. Zones that come before the first region are in the region `main`. A spec without locations may have "
    "`managers` and `workers` at the top level, which is then the zone `main.a`.",
    R"([eu.west.a]  # zone a of the region eu.west
managers = 1
workers = 2

[eu.west.b]
managers = 1
workers = 2

[eu.west.c]
managers = 1
workers = 2)",
    kPlaceFields};

bool is_machine_key(std::string_view key) {
  return key == "cpus" || key == "memory" || key == "arch" || key == "instance_type";
}

bool is_role_key(std::string_view key) {
  constexpr std::string_view kKeys[] = {"managers", "loadbalancer", "loadbalancers", "workers",
                                        "services", "nodes",        "racks"};
  return std::find(std::begin(kKeys), std::end(kKeys), key) != std::end(kKeys);
}

}  // namespace planner::layout
