// Keys and values that Docker refuses.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/value_forms.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/hazards.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_key_refused {
namespace {

/// A platform that is a variable counts as its default.
std::string cure_of_platform(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  std::string written;
  for (const yaml::YamlField& service : stackfile::written_services(stack))
    if (const yaml::YamlField* platform = service.value.find("platform");
        text::shortened(service.key) == trouble.service)
      written = platform == nullptr ? "" : platform->value.text;
  const auto platform = docker::parse_platform(docker::default_of(written).value_or(""));
  std::vector<std::string> constraints;
  if (platform && !platform->os.empty() && platform->os != "linux")
    constraints.push_back("node.platform.os == " + platform->os);
  if (platform && !platform->arch.empty()) constraints.push_back("node.platform.arch == " + platform->arch);
  if (constraints.empty()) return "";
  return fmt::format("replace it with deploy.placement.constraints: [{}]", fmt::join(constraints, ", "));
}

/// The conversion comes first, because it leaves the file as Compose needs it.
std::string cure_of(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  const docker::ComposeKey* key = docker::find_compose_key(trouble.pattern);
  if (key != nullptr && key->outcome == docker::Outcome::refused) return instead_of(trouble);
  std::string by_hand = trouble.instead.empty() || trouble.instead.starts_with("nothing: ") ? "" : instead_of(trouble);
  if (trouble.pattern == "services.*.platform") by_hand = cure_of_platform(stack, trouble);
  return fmt::format("{}{}{}{}", kConvertTheFile,
                     is_settled_by_conversion(trouble) ? "" : ". The service then runs without this key",
                     by_hand.empty() ? "" : ". To use Docker alone, ", by_hand);
}

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  return {.message = {trouble.path, "docker compose knows this key, but docker stack deploy refuses the file"},
          .help = cure_of(stack, trouble)};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::refused}, word);
}

}  // namespace planner::rules::stack_key_refused

namespace planner::rules::stack_key_too_new {
namespace {

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  return {.message = {fmt::format("{} came with version 3.{} of the format, and this file says 3.{}", trouble.path,
                                  trouble.since, stack.version),
                      "docker stack deploy refuses it"},
          .help = fmt::format("version: \"3.{}\"", trouble.since)};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::too_new}, word);
}

}  // namespace planner::rules::stack_key_too_new

namespace planner::rules::stack_key_unknown {
namespace {

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  const std::size_t dot = trouble.path.rfind('.');
  const bool extension = trouble.path.substr(dot == std::string::npos ? 0 : dot + 1).starts_with("x-");
  return {.message = {trouble.path, "there is no such key here, and docker stack deploy refuses the file"},
          .help = !trouble.detail.empty() ? trouble.detail
                  : extension
                      ? "x- keys are allowed at the top, in a service, a network, a volume, a secret and a config, "
                        "and nowhere else"
                      : "remove the key, or check its indentation"};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::unknown}, word);
}

}  // namespace planner::rules::stack_key_unknown

namespace planner::rules::stack_refused {
namespace {

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  std::string cure = port_range_cure(stack, trouble);
  const std::string last = trouble.path.substr(trouble.path.rfind('.') + 1);
  if (trouble.pattern.starts_with("services.*.") && trouble.pattern.ends_with(".*") &&
      docker::find_compose_key("services.*", last) != nullptr)
    cure = fmt::format("if {} is indented too deep, move it to services.{}", last, trouble.service);
  if (is_form_of_compose(trouble)) cure = kConvertTheFile;
  if (cure.empty() && !stack.planned)
    cure = "correct the value. If docker compose accepts it, run `swarmplan init` instead, which converts the file";
  if (trouble.path == "version") cure = "version: \"3.8\"; lint then names the keys that this format lacks";
  return {
      .message = {fmt::format("{} has to be {}", trouble.path, trouble.detail), "docker stack deploy refuses the file"},
      .help = cure.empty() ? "correct the value, and check the file with docker stack config -c FILE" : cure};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings = report_troubles(stack, {stackfile::StackTrouble::Kind::misshapen}, word);
  for (text::Finding finding : stack.refused) {
    if (finding.help.empty()) finding.help = "see the example of swarmplan explain stack-refused";
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace planner::rules::stack_refused

namespace planner::rules::stack_value_refused {
namespace {

constexpr std::string_view kOnVariable[] = {"variable-in-spec"};

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  text::Finding finding{
      .message = {fmt::format("{} has to be {}", trouble.path, trouble.detail),
                  "docker stack deploy refuses the service, after it has created the networks, secrets and configs"},
      .help = trouble.syntax != docker::Form::task_template
                  ? "correct the value; docker stack config does not find this mistake"
                  : R"(correct the name; for braces that the program is to get, write {{"{{"}})"};
  const auto service = std::ranges::find(stack.services, trouble.service, &model::Service::name);
  if (trouble.path.ends_with(".image") && service != stack.services.end() &&
      service->image->find("${") != std::string::npos && stack.planned) {
    finding.same_as = kOnVariable;
    finding.help = R"(to use a variable in the spec, write variables = "deploy" under [stack])";
  }
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::ill_formed}, word);
}

}  // namespace planner::rules::stack_value_refused

namespace planner::rules::task_rejected {
namespace {

/// The users of the network or volume that has the trouble; empty if it is in a service.
std::vector<std::string> users_of_object(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  const bool network = trouble.path.starts_with("networks.");
  const std::string section = network ? "networks" : "volumes";
  for (const stackfile::StackObject& object : network ? stack.networks : stack.volumes)
    if (trouble.path.starts_with(fmt::format("{}.{}.", section, object.key)))
      return services_with(stack, section, object.key);
  return {};
}

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  if (trouble.may_be_default)
    return {.severity = text::Severity::warning,
            .message = {fmt::format("{}: {}", trouble.path, trouble.detail),
                        "no task starts on a node unless its daemon.json sets it"},
            .help = std::string(trouble.instead)};
  const std::string_view result = !trouble.service.empty()
                                      ? "Swarm creates the service, but none of its tasks ever starts"
                                  : trouble.path.starts_with("networks.") ? "no task on it ever starts"
                                                                          : "no task that mounts it ever starts";
  return {
      .message = {fmt::format("{}: {}", trouble.path, trouble.detail), result},
      .help = std::string(trouble.instead),
      .bearing = {.services = trouble.service.empty() ? users_of_object(stack, trouble) : std::vector<std::string>()}};
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::rejected}, word);
}

}  // namespace planner::rules::task_rejected
