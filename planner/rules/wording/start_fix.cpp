#include "planner/rules/wording/start_fix.hpp"

#include <fmt/format.h>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::rules {
namespace {

/// Returns the image without its digest, which the registry may have lost, or "IMAGE" if a table has cut the name.
std::string image_to_pull(const outage::ServiceNow& service) {
  const std::string image = service.image.substr(0, service.image.find('@'));
  return image.empty() || image.ends_with("…") ? "IMAGE" : text::shell_word(image);
}

std::string command_for(const outage::TaskError& cause, const outage::ServiceNow& service) {
  return fmt::format(fmt::runtime(cause.command), fmt::arg("service", text::shell_word(service.name)),
                     fmt::arg("image", image_to_pull(service)),
                     fmt::arg("label", service.label.empty() ? "KEY=VALUE" : text::shell_word(service.label)));
}

std::string in_one_text(const StartFix& fix) {
  const std::string text = fix.command.empty() ? fix.words : fmt::format("{}: {}", fix.words, fix.command);
  return fix.after.empty() ? text : fmt::format("{}. {}", text, fix.after);
}

std::string nodes_left_words(const outage::LeftBehind& left) {
  return left.nodes.empty() ? "the nodes that are down" : text::enumerate(left.nodes);
}

std::string activate_command(const std::string& node) {
  return "docker node update --availability active " + text::shell_word(node);
}

/// The path that other nodes lack is on the node on which the service last ran.
StartFix return_fix(const outage::ServiceNow& service) {
  const std::string& node = service.ran_on->name;
  const std::string after = fmt::format(
      "To run it on another node, first copy the path from {}: with a new, empty path it starts without its data",
      node);
  if (!service.ran_on->drained) return {fmt::format("pin it to {}, where it last ran", node), "", after};
  return {fmt::format("make {} active again, where it last ran", node), activate_command(node), after};
}

StartFix rollback_fix(const outage::TaskError& cause, const outage::ServiceNow& service) {
  const std::string earlier = service.earlier_image.substr(0, service.earlier_image.find('@'));
  return {fmt::format("roll back the update, before which it ran {}", earlier),
          "docker service rollback " + text::shell_word(service.name),
          "To keep the new image, " + in_one_text({std::string(cause.fix), command_for(cause, service)})};
}

StartFix fix_of_cause(const outage::TaskError& cause, const outage::ServiceNow& service) {
  if (cause.of_path && service.ran_on) return return_fix(service);
  if (cause.of_image && !service.earlier_image.empty()) return rollback_fix(cause, service);
  const std::string_view caution = !cause.moves || service.data == outage::LocalData::none ? ""
                                   : service.data == outage::LocalData::some
                                       ? ". Only the node that it last ran on has its data"
                                       : ". If it has a volume, keep it on the node that has the data";
  return {fmt::format("{}{}", cause.fix, caution), command_for(cause, service)};
}

}  // namespace

const outage::TaskError* cause_of(const outage::ServiceNow& service) {
  if (service.forgotten) return &outage::forgotten_task();
  if (const outage::TaskError* known = outage::find_task_error(service.error)) return known;
  return service.unallocated ? &outage::not_allocated() : nullptr;
}

std::string error_words(const outage::ServiceNow& service) {
  const outage::TaskError* cause = service.forgotten ? cause_of(service) : outage::find_task_error(service.error);
  return outage::quoted_error(service.error) +
         (cause == nullptr ? "" : fmt::format(", which means that {}", cause->meaning));
}

bool waits_for_its_data(const outage::ServiceNow& service) {
  if (!service.is_stranded()) return false;
  const outage::TaskError* cause = cause_of(service);
  if (cause == nullptr || cause->moves) return !service.global || service.keeps_data();
  return !service.global && (service.left->seen || service.keeps_data());
}

StartFix start_fix(const outage::ServiceNow& service) {
  if (!service.drained.empty())
    return {fmt::format("make {} active again", text::enumerate(service.drained)),
            activate_command(service.drained.front())};
  if (!service.waits_for.empty()) return {"start " + text::enumerate(service.waits_for)};
  const outage::TaskError* cause = cause_of(service);
  if (cause == nullptr)
    return {service.error.empty() ? "read why its tasks do not run" : "read the whole error of each task",
            "docker service ps --no-trunc " + text::shell_word(service.name)};
  StartFix fix = fix_of_cause(*cause, service);
  if (service.is_stranded() && !service.global)
    fix.after += fmt::format("{}If {} has a volume, first start {}, where its data may be",
                             fix.after.empty() ? "" : ". ", service.name, nodes_left_words(*service.left));
  return fix;
}

std::string start_help(const outage::ServiceNow& service) {
  const outage::TaskError* cause = cause_of(service);
  if (!waits_for_its_data(service)) return in_one_text(start_fix(service));
  if (cause == nullptr || cause->moves) return wait_words(service);
  return fmt::format("{}. If it still fails after that, {}", wait_words(service),
                     in_one_text({std::string(cause->fix), command_for(*cause, service)}));
}

std::string wait_words(const outage::ServiceNow& service) {
  const std::string start =
      fmt::format("first start {}, where {} may have its data", nodes_left_words(*service.left), service.name);
  if (service.global) return start;
  return start + ". Until then, do not change or update the service: it may start empty on another node";
}

}  // namespace planner::rules
