#include "planner/base/docker/value_forms.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <string>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/task_template.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::docker {
namespace {

template <std::size_t N>
bool one_of(const yaml::YamlValue& value, const std::array<std::string_view, N>& words) {
  return std::ranges::find(words, value.text) != words.end();
}

bool duration(const yaml::YamlValue& value) { return parse_docker_duration(value.text).has_value(); }

/// Malformed durations have a separate message, here and below.
bool forward(const yaml::YamlValue& value) { return parse_docker_duration(value.text).value_or(0) >= 0; }

bool check_interval(const yaml::YamlValue& value) {
  const double seconds = parse_docker_duration(value.text).value_or(0);
  return seconds == 0 || seconds >= 0.001;
}

bool order(const yaml::YamlValue& value) {
  return one_of(value, std::array<std::string_view, 2>{"start-first", "stop-first"});
}

bool mode(const yaml::YamlValue& value) {
  return one_of(value, std::array<std::string_view, 4>{"replicated", "global", "replicated-job", "global-job"});
}

/// Ignores case: github.com/docker/cli cli/compose/convert/service.go convertEndpointSpec
bool endpoint_mode(const yaml::YamlValue& value) {
  const std::string word = text::lower_case(value.text);
  return word.empty() || word == "vip" || word == "dnsrr";
}

bool update_failure(const yaml::YamlValue& value) {
  return one_of(value, std::array<std::string_view, 4>{"", "pause", "continue", "rollback"});
}

bool restart_condition(const yaml::YamlValue& value) {
  return one_of(value, std::array<std::string_view, 4>{"", "none", "on-failure", "any"});
}

bool restart(const yaml::YamlValue& value) {
  if (one_of(value, std::array<std::string_view, 5>{"", "no", "always", "unless-stopped", "on-failure"})) return true;
  const std::string_view text = value.text;
  constexpr std::string_view with_count = "on-failure:";
  return text.starts_with(with_count) && text.size() > with_count.size() &&
         std::ranges::all_of(text.substr(with_count.size()), text::is_digit);
}

bool not_negative(const yaml::YamlValue& value) { return number_of(value) >= 0; }

/// The client reduces larger numbers to 2^63, which the engine reads as a negative number. 2^63 - 1 is no double, so
/// digits are compared as they are.
bool of_63_bits(const yaml::YamlValue& value) {
  std::int64_t number = 0;
  const char* const end = value.text.data() + value.text.size();
  const auto [stop, error] = std::from_chars(value.text.data(), end, number);
  return (error == std::errc() && stop == end) || number_of(value) < 9223372036854775808.0;
}

bool ratio(const yaml::YamlValue& value) { return number_of(value) >= 0 && number_of(value) <= 1; }

bool port(const yaml::YamlValue& value) {
  if (yaml::type_of(value) == yaml::ScalarType::text)
    return parse_port(value.text).has_value() && !has_bare_ipv6(value.text);
  return yaml::type_of(value) == yaml::ScalarType::integer && number_of(value) >= 0 && number_of(value) <= 65535;
}

bool volume(const yaml::YamlValue& value) { return parse_volume(value.text).has_value(); }

bool mount_type(const yaml::YamlValue& value) {
  return one_of(value, std::array<std::string_view, 5>{"volume", "bind", "tmpfs", "npipe", "cluster"});
}

/// Ignores case: github.com/moby/moby daemon/cluster/convert/container.go containerToGRPC
bool propagation(const yaml::YamlValue& value) {
  const std::string word =
      text::lower_case(value.text).substr(value.text.starts_with('r') || value.text.starts_with('R') ? 1 : 0);
  return value.text.empty() || word == "private" || word == "shared" || word == "slave";
}

bool size(const yaml::YamlValue& value) { return docker_size(value.text).has_value(); }

bool enough_memory(const yaml::YamlValue& value) {
  const std::optional<std::int64_t> amount = docker_size(value.text);
  return !amount || *amount == 0 || *amount >= kLeastMemory;  // malformed sizes have a separate message
}

/// 0, or at least 0.001: see validateResources.
bool processors(const yaml::YamlValue& value) {
  const std::optional<double> number = docker_processors(value.text);
  return number && (*number == 0 || *number >= 0.001);
}

bool words(const yaml::YamlValue& value) { return split_words(value.text).has_value(); }

bool image(const yaml::YamlValue& value) { return parse_image_name(value.text).has_value(); }

bool task_template(const yaml::YamlValue& value) {
  // A variable inside an action may give any part of it.
  for (std::size_t open = value.text.find("{{"); open != std::string::npos; open = value.text.find("{{", open + 2))
    if (holds_variable(std::string_view(value.text).substr(open, value.text.find("}}", open) - open))) return true;
  return value.text.find("{{") == std::string::npos || is_task_template(with_variables_as(value.text, "x"));
}

constexpr std::string_view kATemplate =
    "a text whose templates name .Service.ID, .Service.Name, index .Service.Labels \"KEY\", .Node.ID, .Node.Hostname, "
    ".Node.Platform, .Task.ID, .Task.Name or .Task.Slot";
constexpr std::string_view kADuration = "a duration such as 1m30s: numbers, each with its unit";
constexpr std::string_view kZeroOrMore = "0 or more";
constexpr std::string_view kNoLess = "0s or more";
constexpr std::string_view kFrom1ms = "0 or 1ms and more";
constexpr std::string_view kQuotesClose = "a text whose quotes all close";
constexpr std::string_view kASize = "a size such as 512M";
constexpr std::string_view kMemoryWords = "0, or 4M and more";
constexpr std::string_view kProcessorWords = "a number such as 0.5, 0 or from 0.001";

constexpr FormCheck kCheckTime[] = {{duration, kADuration, Refuser::client, Form::duration},
                                    {check_interval, kFrom1ms, Refuser::engine}};
constexpr FormCheck kDuration[] = {{duration, kADuration, Refuser::client, Form::duration}};
constexpr FormCheck kDurationFromZero[] = {{duration, kADuration, Refuser::client, Form::duration},
                                           {forward, kNoLess, Refuser::engine}};
constexpr FormCheck kEndpointMode[] = {{endpoint_mode, "vip or dnsrr", Refuser::engine}};
constexpr FormCheck kFailureAction[] = {{update_failure, "one of pause, continue, rollback", Refuser::engine}};
constexpr FormCheck kFromZero[] = {{not_negative, kZeroOrMore, Refuser::client}};
constexpr FormCheck kImage[] = {
    {image, "the name of an image such as registry.example/shop/api:1.4, its path in lower case", Refuser::engine}};
constexpr FormCheck kMemory[] = {{size, kASize, Refuser::client}, {enough_memory, kMemoryWords, Refuser::engine}};
constexpr FormCheck kMountType[] = {{mount_type, "one of volume, bind, tmpfs, npipe, cluster", Refuser::engine}};
constexpr FormCheck kOrder[] = {{order, "start-first or stop-first", Refuser::client}};
constexpr FormCheck kPorts[] = {
    {port, "ports such as 8080:80 or 8080:80/udp, from 0 to 65535, an IPv6 address before them in brackets",
     Refuser::client}};
constexpr FormCheck kProcessors[] = {{processors, kProcessorWords, Refuser::engine}};
constexpr FormCheck kPropagation[] = {
    {propagation, "one of private, rprivate, shared, rshared, slave, rslave", Refuser::engine}};
constexpr FormCheck kRatio[] = {{ratio, "from 0 to 1", Refuser::engine}};
constexpr FormCheck kReplicas[] = {{not_negative, kZeroOrMore, Refuser::client},
                                   {of_63_bits, "at most 9223372036854775807", Refuser::engine}};
constexpr FormCheck kRestart[] = {
    {restart, "one of no, always, unless-stopped, on-failure, on-failure:N", Refuser::engine}};
constexpr FormCheck kRestartCondition[] = {{restart_condition, "one of none, on-failure, any", Refuser::engine}};
constexpr FormCheck kServiceMode[] = {{mode, "one of replicated, global, replicated-job, global-job", Refuser::engine}};
constexpr FormCheck kTaskTemplate[] = {{task_template, kATemplate, Refuser::engine, Form::task_template}};
constexpr FormCheck kVolume[] = {{volume, "SOURCE:TARGET or TARGET, none of them empty", Refuser::client},
                                 {task_template, kATemplate, Refuser::engine, Form::task_template}};
constexpr FormCheck kWords[] = {{words, kQuotesClose, Refuser::client}};

}  // namespace

std::span<const FormCheck> checks_of(Form form) {
  switch (form) {
    case Form::any: break;
    case Form::check_time: return kCheckTime;
    case Form::duration: return kDuration;
    case Form::duration_from_zero: return kDurationFromZero;
    case Form::endpoint_mode: return kEndpointMode;
    case Form::failure_action: return kFailureAction;
    case Form::from_zero: return kFromZero;
    case Form::image: return kImage;
    case Form::memory: return kMemory;
    case Form::mount_type: return kMountType;
    case Form::order: return kOrder;
    case Form::ports: return kPorts;
    case Form::processors: return kProcessors;
    case Form::propagation: return kPropagation;
    case Form::ratio: return kRatio;
    case Form::replicas: return kReplicas;
    case Form::restart: return kRestart;
    case Form::restart_condition: return kRestartCondition;
    case Form::service_mode: return kServiceMode;
    case Form::task_template: return kTaskTemplate;
    case Form::volume: return kVolume;
    case Form::words: return kWords;
  }
  return {};
}

}  // namespace planner::docker
