// Reports a RabbitMQ that has a volume, but whose node name changes with every task.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/recognise_quorums.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/only_copies.hpp"

namespace planner::rules::rabbitmq_name_changes {
namespace {

bool keeps_broker_data(const model::Mount& mount) {
  constexpr std::string_view kData = "/var/lib/rabbitmq/mnesia/";
  const std::string target = *mount.target + (mount.target->ends_with('/') ? "" : "/");
  return mount.type != "tmpfs" && !model::is_blank(mount.source) && target.starts_with("/var/lib/rabbitmq/") &&
         kData.starts_with(target);
}

bool changes_with_task(std::string_view name) { return systems::has_word(name, {".task.id", ".task.name"}); }

/// Also returns true if the input cannot tell, because the name may be in a file, in a variable or in a script.
bool has_fixed_name(const ServiceInFile& in) {
  const systems::ProgramSettings& settings = systems::settings_of(in.service);
  if (const systems::Setting* name = settings.find({"nodename", "node_name"}))
    if (name->value.empty() || systems::contains_any(name->value, {"@", "$"})) return !changes_with_task(name->value);
  if (in.written.value.get("env_file") != nullptr || systems::has_word(settings.files, {"rabbitmq-env"})) return true;
  const std::string hostname = systems::with_hostname(in.service, in.written.value).hostname;
  return !hostname.empty() && !changes_with_task(hostname);
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& service = in.service;
  const auto data = std::ranges::find_if(service.volumes, keeps_broker_data);
  if (data == service.volumes.end()) return {};
  const std::optional<systems::Server>& server = systems::server_of(service);
  if (!server || server->system->name != "RabbitMQ" || has_fixed_name(in)) return {};
  const std::string hostname = service.is_global()   ? "\"{{.Node.Hostname}}\""
                               : service.count() > 1 ? "\"rabbitmq-{{.Task.Slot}}\""
                                                     : "\"" + service.name + "\"";
  const bool is_disposable = stackfile::stated_reach(service) == stackfile::DataReach::none;
  return {
      {.severity = is_disposable ? text::Severity::warning : text::Severity::error,
       .message = text::service_that(
           service.name,
           {"runs RabbitMQ, which stores its data under its host name, and each new task gets another host name",
            "after an update or a restart it starts without its queues, messages and users"}),
       .where = data->where,
       .help = "if the broker already has data, export its definitions and empty its queues first. Then " +
               line_to_write(in.stack, service, {"", "hostname: " + hostname, "hostname = " + hostname}),
       .bearing =
           {text::Bearing::Kind::certain,
            "RabbitMQ keeps its queues, messages and users under its host name, and each new task gets another one"},
       .has_lines = true,
       .settings = {{"", service.name, "", text::HarmfulSetting::When::restarted}}}};
}

}  // namespace

extern const RulePage page;  // rabbitmq_name_changes.md

extern const Rule rule{
    .name = "rabbitmq-name-changes",
    .severity = text::Severity::error,
    .harm = model::Harm::comeback,
    .stops_stack = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::rabbitmq_name_changes
