// Services, in Swarm's own terms, and their parts in Docker's short syntax.
#include <fmt/format.h>

#include <charconv>
#include <string>

#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/input/layout/field.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {
namespace {

std::optional<int> port_number(std::string_view text) {
  int value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || value < 1 || value > 65535) return std::nullopt;
  return value;
}

/// Returns a missing value if the text is neither.
model::Value<int> port_or_variable(const std::string& text, text::SourceRange where) {
  if (const std::optional<int> number = port_number(text)) return {*number, where};
  if (!text.starts_with('$')) return {};
  model::Value<int> port(0, where, model::Given::at_deploy);
  port.written = text;
  return port;
}

/// "8080:80", "80", "53:53/udp", or an integer. Fills a model::PortMapping. Each …_from function returns the
/// mistake, or an empty string.
std::string port_from(void* object, const Decoded& value) {
  auto& port = *static_cast<model::PortMapping*>(object);
  std::string_view text = value.text;
  const std::string number = fmt::format("{}", value.integer);
  if (text.empty()) text = number;
  if (const std::size_t slash = text.find('/'); slash != std::string_view::npos) {
    const std::string_view protocol = text.substr(slash + 1);
    if (protocol != "tcp" && protocol != "udp" && protocol != "sctp")
      return fmt::format("the protocol of \"{}\" is none of tcp, udp, sctp", value.text);
    port.protocol = {std::string(protocol), value.where};
    text = text.substr(0, slash);
  }
  const std::vector<std::string> parts = docker::split_template(text, ':');
  const model::Value<int> target = port_or_variable(parts.back(), value.where);
  const model::Value<int> published = port_or_variable(parts.front(), value.where);
  if (parts.size() > 2 || !target.is_given() || !published.is_given())
    return fmt::format("\"{}\" is not PORT, PUBLISHED:PORT or PUBLISHED:PORT/udp with ports of 1 to 65535",
                       value.text.empty() ? number : value.text);
  port.target = target;
  if (parts.size() == 2) port.published = published;
  return {};
}

/// "data:/var/lib/data", "/host/path:/path:ro", "/anonymous". Fills a model::Mount.
std::string mount_from(void* object, const Decoded& value) {
  auto& mount = *static_cast<model::Mount*>(object);
  std::vector<std::string> parts = docker::split_template(value.text, ':');
  if (parts.size() == 3 && (parts[2] == "ro" || parts[2] == "rw")) {
    mount.read_only = {parts[2] == "ro", value.where};
    parts.pop_back();
  }
  const std::string& target = parts.back();
  if (parts.size() > 2 || target.empty() || target[0] != '/' || parts.front().empty())
    return fmt::format("\"{}\" is not SOURCE:/TARGET, with :ro behind it or without", value.text);
  mount.target = {target, value.where};
  if (parts.size() == 2) {
    const bool is_path = parts[0][0] == '/' || parts[0][0] == '.' || parts[0][0] == '~';
    mount.type = {is_path ? "bind" : "volume", value.where};
    mount.source = {parts[0], value.where};
  }
  return {};
}

/// The name of a secret or config. Fills a model::FileGrant.
std::string grant_from(void* object, const Decoded& value) {
  static_cast<model::FileGrant*>(object)->source = {value.text, value.where};
  return {};
}

constexpr std::string_view kProtocols[] = {"tcp", "udp", "sctp"};
constexpr std::string_view kModes[] = {"ingress", "host"};
constexpr std::string_view kMountTypes[] = {"volume", "bind", "tmpfs"};
constexpr std::string_view kConditions[] = {"none", "on-failure", "any"};
constexpr std::string_view kUpdateActions[] = {"pause", "continue", "rollback"};
constexpr std::string_view kOrders[] = {"start-first", "stop-first"};

constexpr auto kOwn = &ServiceSpec::service;

/// Returns true if the words are one string. `where` is that of a bracket or an opening quote; items are after it.
bool store_words(std::vector<model::Text>& words, Decoded&& value) {
  const bool one_string = value.texts.size() == 1 && value.texts[0].where == value.where;
  field_detail::assign(words, std::move(value));
  return one_string;
}

void store_test(void* object, Decoded&& value) {
  std::vector<model::Text>& test = static_cast<model::Healthcheck*>(object)->test;
  if (store_words(test, std::move(value))) test.insert(test.begin(), "CMD-SHELL");
}

/// Works like store_words. As in Compose, a word that begins with # starts no comment.
bool store_command_line(std::vector<model::Text>& words, Decoded&& value) {
  const bool one_string = store_words(words, std::move(value));
  if (one_string) words.front() = {docker::escape_hashes(*words.front(), {}), words.front().where};
  return one_string;
}

void store_command(void* object, Decoded&& value) {
  model::Service& service = static_cast<ServiceSpec*>(object)->service;
  service.command_is_shell = store_command_line(service.command, std::move(value));
}

void store_entrypoint(void* object, Decoded&& value) {
  model::Service& service = static_cast<ServiceSpec*>(object)->service;
  service.entrypoint_is_shell = store_command_line(service.entrypoint, std::move(value));
}

const Field kPortFields[] = {
    field<&model::PortMapping::target>("target", Shape::integer, "Port inside the container.",
                                       {.min = 1, .max = 65535, .required = true}),
    field<&model::PortMapping::published>("published", Shape::integer, "Port that clients connect to.",
                                          {.fallback = "chosen by Swarm", .min = 1, .max = 65535}),
    field<&model::PortMapping::protocol>("protocol", Shape::text, "Transport protocol.",
                                         {.fallback = "tcp", .choices = kProtocols}),
    field<&model::PortMapping::mode>(
        "mode", Shape::text, "ingress: published on every node; host: published on the node that runs the task.",
        {.fallback = "ingress", .choices = kModes}),
};
const Record kPortRecord{
    "port", "A published port. Short form: \"8080:80\".",
    R"([services.web]
image = "nginx:1.27"
ports = [{ target = 80, published = 8080, mode = "host" }])",
    kPortFields, nullptr, port_from};

const Field kMountFields[] = {
    field<&model::Mount::type>("type", Shape::text, "Kind of mount.", {.fallback = "volume", .choices = kMountTypes}),
    field<&model::Mount::source>("source", Shape::text, "Volume name, or path on the host.", {.grammar = &kNotEmpty}),
    field<&model::Mount::target>("target", Shape::text, "Path in the container.",
                                 {.grammar = &kNotEmpty, .required = true}),
    field<&model::Mount::read_only>("read_only", Shape::boolean, "Whether the mount is read-only.",
                                    {.fallback = "false"}),
};
const Record kMountRecord{
    "mount", "A mount. Short form: \"data:/path\".",
    R"([services.web]
image = "nginx:1.27"
volumes = [{ type = "bind", source = "/srv/www", target = "/www", read_only = true }])",
    kMountFields, nullptr, mount_from};

const Field kGrantFields[] = {
    field<&model::FileGrant::source>("source", Shape::text, "Name in the Swarm.",
                                     {.grammar = &kNotEmpty, .required = true}),
    field<&model::FileGrant::target>("target", Shape::text, "Path or name in the container."),
    field<&model::FileGrant::uid>("uid", Shape::text, "User id of the owner.", {.fallback = "0"}),
    field<&model::FileGrant::gid>("gid", Shape::text, "Group id of the owner.", {.fallback = "0"}),
    field<&model::FileGrant::mode>("mode", Shape::integer, "Permission bits, such as 0o440.",
                                   {.fallback = "0o444", .min = 0, .max = 07777}),
};
const Record kGrantRecord{
    "grant", "A secret or config that already exists in the Swarm. Short form: its name.",
    R"([services.web]
image = "nginx:1.27"
secrets = [{ source = "tls_key", target = "key.pem", mode = 0o400 }])",
    kGrantFields, nullptr, grant_from};

const Field kHealthFields[] = {
    {"test", Shape::text_or_texts, "Command line, or [\"CMD\", …], [\"CMD-SHELL\", …], [\"NONE\"].", {}, store_test},
    field<&model::Healthcheck::interval>("interval", Shape::text, "Time between checks.", {.grammar = &kGoDuration}),
    field<&model::Healthcheck::timeout>("timeout", Shape::text, "Time after which a check fails.",
                                        {.grammar = &kGoDuration}),
    field<&model::Healthcheck::start_period>(
        "start_period", Shape::text, "Time after the start in which failures do not count.", {.grammar = &kGoDuration}),
    field<&model::Healthcheck::retries>("retries", Shape::integer,
                                        "Number of consecutive failures after which the container is unhealthy.",
                                        {.min = 0, .max = 1e6}),
};
const Record kHealthRecord{
    "healthcheck", "Test that decides whether a container is healthy.",
    R"([services.web]
image = "nginx:1.27"
healthcheck = { test = "curl -f http://localhost/", interval = "10s" })",
    kHealthFields};

const Field kReserveFields[] = {
    field<&model::Resources::cpus>("cpus", Shape::number, "Processors reserved for each task.",
                                   {.min = 0.001, .max = 1e5}),
    field<&model::Resources::memory>("memory", Shape::size, "Memory reserved for each task.",
                                     {.unit = "bytes", .min = 4194304}),
    field<&model::Resources::generic>("generic", Shape::integer_map,
                                      "Generic resources reserved for each task: { gpu = 1 }.", {.min = 1, .max = 1e9}),
};
const Record kReserveRecord{
    "reserve", "Resources that the scheduler reserves for each task.",
    R"([services.web]
image = "nginx:1.27"
reserve = { cpus = 0.5, memory = "256MiB" })",
    kReserveFields};

const Field kLimitFields[] = {
    field<&model::Resources::cpus>("cpus", Shape::number, "Maximum number of processors for each task.",
                                   {.min = 0.001, .max = 1e5}),
    field<&model::Resources::memory>("memory", Shape::size, "Maximum memory for each task.",
                                     {.unit = "bytes", .min = 4194304}),
    field<&model::Resources::pids>("pids", Shape::integer,
                                   "Maximum number of processes for each task. Needs stack format 3.9.",
                                   {.min = 1, .max = 1e9}),
};
const Record kLimitRecord{
    "limit", "Maximum resources for each task.",
    R"([services.web]
image = "nginx:1.27"
limit = { cpus = 2, memory = "1GiB" })",
    kLimitFields};

const Field kRestartFields[] = {
    field<&model::RestartPolicy::condition>("condition", Shape::text, "When Swarm restarts a task.",
                                            {.fallback = "any", .choices = kConditions}),
    field<&model::RestartPolicy::delay>("delay", Shape::text, "Delay before the restart.",
                                        {.fallback = "5s", .grammar = &kGoDuration}),
    field<&model::RestartPolicy::window>("window", Shape::text, "Period over which attempts are counted.",
                                         {.grammar = &kGoDuration}),
    field<&model::RestartPolicy::max_attempts>(
        "max_attempts", Shape::integer, "Number of attempts after which Swarm gives up and the slot stays empty.",
        {.fallback = "no limit", .min = 0, .max = 1e9}),
};
const Record kRestartRecord{
    "restart", "Restart policy: what Swarm does when a task ends.",
    R"([services.web]
image = "nginx:1.27"
restart = { condition = "any", delay = "10s" })",
    kRestartFields};

const Field kUpdateFields[] = {
    field<&model::UpdatePolicy::parallelism>("parallelism", Shape::integer,
                                             "Number of tasks updated at the same time; 0 updates all at once.",
                                             {.fallback = "1", .min = 0, .max = 1e6}),
    field<&model::UpdatePolicy::delay>("delay", Shape::text, "Time between batches.", {.grammar = &kGoDuration}),
    field<&model::UpdatePolicy::failure_action>("failure_action", Shape::text, "What Swarm does when a new task fails.",
                                                {.choices = kUpdateActions}),
    field<&model::UpdatePolicy::monitor>("monitor", Shape::text, "How long Swarm watches each new task for failure.",
                                         {.grammar = &kGoDuration}),
    field<&model::UpdatePolicy::order>(
        "order", Shape::text,
        "start-first starts the new task before it stops the old one; stop-first does the reverse.",
        {.choices = kOrders}),
    field<&model::UpdatePolicy::max_failure_ratio>("max_failure_ratio", Shape::number,
                                                   "Fraction of failed tasks that is tolerated.", {.min = 0, .max = 1}),
};
const Record kUpdateRecord{
    "update", "How Swarm rolls out a change, or rolls it back.",
    R"([services.web]
image = "nginx:1.27"
update = { order = "start-first", failure_action = "rollback" })",
    kUpdateFields};

const Field kServiceFields[] = {
    field<kOwn, &model::Service::image>(
        "image", Shape::text, "Image reference, such as \"nginx:1.27\".",
        {.fallback = "image in the Compose file; required without one", .grammar = &kNotEmpty}),
    field<&ServiceSpec::on>("on", Shape::text_or_texts, "Role, or roles, of the nodes that may run it.",
                            {.fallback = "`on` under [stack]", .choices = kRoles}),
    field<kOwn, &model::Service::constraints>("where", Shape::text_or_texts,
                                              "Placement constraints; a node must match all of them."),
    field<kOwn, &model::Service::replicas>("replicas", Shape::integer, "Total number of tasks.",
                                           {.fallback = "that of the Compose file, else 1", .min = 0, .max = 1e6}),
    field<&ServiceSpec::per_zone>("per_zone", Shape::integer, "Number of tasks in each zone.", {.min = 1, .max = 1e6}),
    field<&ServiceSpec::global>("global", Shape::boolean, "One task on every node."),
    field<&ServiceSpec::spread>("spread", Shape::text_or_texts,
                                "Node label keys; tasks are spread evenly over the values. Outermost key first.",
                                {.fallback = "[\"zone\"]", .grammar = &kNotEmpty}),
    field<&ServiceSpec::strict_zone>("strict_zone", Shape::boolean,
                                     "Ties replicas to zones: creates one Swarm service for each zone.",
                                     {.fallback = "false"}),
    field<&ServiceSpec::edge>("edge", Shape::boolean, "Also runs at every edge. It must hold no data.",
                              {.fallback = "false"}),
    field<kOwn, &model::Service::max_per_node>("max_per_node", Shape::integer, "Maximum number of tasks on one node.",
                                               {.min = 1, .max = 1e6}),
    field<kOwn, &model::Service::arch>("arch", Shape::text_or_texts, "Architectures that the image supports.",
                                       {.fallback = "any", .grammar = &kArchitecture}),
    {"command", Shape::text_or_texts, "Arguments. A single string is split by shell rules.", {}, store_command},
    {"entrypoint", Shape::text_or_texts, "Overrides the entrypoint of the image.", {}, store_entrypoint},
    field<kOwn, &model::Service::env>("env", Shape::text_map_or_texts, "Environment variables: { NAME = \"value\" }."),
    field<kOwn, &model::Service::ports>("ports", Shape::records, "Published ports.",
                                        {.record = &kPortRecord, .shorthand_integer = true, .shorthand_text = true}),
    field<kOwn, &model::Service::networks>("networks", Shape::texts, "Overlay networks to join.",
                                           {.fallback = "the stack's own network", .grammar = &kObjectName}),
    field<kOwn, &model::Service::volumes>("volumes", Shape::records, "Mounts.",
                                          {.record = &kMountRecord, .shorthand_text = true}),
    field<&ServiceSpec::data>("data", Shape::text,
                              "Which nodes reach the data that a task writes; disposable: it may be lost. It becomes "
                              "the label swarmplan.data.",
                              {.fallback = "what the mounts show", .choices = model::kDataValues}),
    field<&ServiceSpec::uses>("uses", Shape::text_or_texts,
                              "The services and quorums without which it cannot work, and \"database\" or "
                              "\"storage\". It becomes the label swarmplan.uses.",
                              {.fallback = "what its settings name", .grammar = &kNotEmpty}),
    field<&ServiceSpec::optional>("optional", Shape::boolean,
                                  "The application works without it. It becomes the label swarmplan.optional.",
                                  {.fallback = "true for unused monitoring and admin services"}),
    field<kOwn, &model::Service::secrets>("secrets", Shape::records, "Secrets that already exist in the Swarm.",
                                          {.record = &kGrantRecord, .shorthand_text = true}),
    field<kOwn, &model::Service::configs>("configs", Shape::records, "Configs that already exist in the Swarm.",
                                          {.record = &kGrantRecord, .shorthand_text = true}),
    field<kOwn, &model::Service::healthcheck>("healthcheck", Shape::record, "Health check.",
                                              {.record = &kHealthRecord}),
    field<kOwn, &model::Service::reserve>("reserve", Shape::record, "Resources reserved for each task.",
                                          {.record = &kReserveRecord}),
    field<kOwn, &model::Service::limit>("limit", Shape::record, "Maximum resources for each task.",
                                        {.record = &kLimitRecord}),
    field<kOwn, &model::Service::restart>("restart", Shape::record, "What Swarm does when a task ends.",
                                          {.record = &kRestartRecord}),
    field<kOwn, &model::Service::update>("update", Shape::record, "How Swarm rolls out a change.",
                                         {.record = &kUpdateRecord}),
    field<kOwn, &model::Service::rollback>("rollback", Shape::record, "How Swarm rolls back a change.",
                                           {.record = &kUpdateRecord}),
    field<kOwn, &model::Service::labels>("labels", Shape::text_map, "Labels of the service."),
    field<kOwn, &model::Service::stop_grace_period>("stop_grace_period", Shape::text,
                                                    "Time between the stop signal and SIGKILL.",
                                                    {.fallback = "10s", .grammar = &kGoDuration}),
};

}  // namespace

const Record kServiceRecord{
    "service",
    "Set at most one of replicas, per_zone and global. A service also takes every key and form of Compose, such as "
    "`environment`, `user` or `restart = \"always\"`. The keys of `deploy`, and of its `placement` and `resources`, "
    "may stand directly in the service. Two keys for one setting are an error.",
    R"([services.web]
image = "nginx:1.27"
replicas = 3
ports = ["80:80"]
environment = { TZ = "UTC" })",
    kServiceFields};

}  // namespace planner::layout
